package bootstrapclock

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// confirmWait is how long a leader waits for NTP or for further voters if nothing confirms a time.
	confirmWait = 30 * time.Second
	// bootPeriod is the uptime after which a clock is no longer expected to become synchronised soon.
	bootPeriod = 10 * time.Minute
)

// Resume finds cluster time for a new leader that has had no sample of it since its machine booted. It continues from
// another voter's cluster time if it can, and otherwise chooses among the voters' wall clocks. reached is a time that
// the cluster is known to have passed.
//
// A time from wall clocks may be earlier than cluster time was, so Resume calls record before it uses one. The order
// matters: other servers can take the time from this one as soon as it has a sample. Resume also waits until no node
// can start work by the old time.
//
// Resume returns after about confirmWait at the latest. If it fails, it leaves the clock without a sample.
func (b *Chooser) Resume(ctx context.Context, voters []raft.Server, reached model.Time, record func(context.Context) error) error {
	clock := b.cfg.Clock
	start, restarts := clock.Mono(), clock.Restarts()
	isCurrent := func(r Reading) bool { return r.ClusterTime != 0 && r.Restarts == restarts }
	for first := true; !clock.Sampled(); first = false {
		peers := b.askClocks(ctx, voters, isCurrent)
		if err := ctx.Err(); err != nil {
			return err
		}
		if i := slices.IndexFunc(peers, func(c peerClock) bool { return isCurrent(c.Reading) }); i >= 0 {
			clock.NoteLeaderDoubt(int64(peers[i].Doubt))
			clock.Sample(peers[i].ClusterTime, peers[i].sent, peers[i].received)
			return nil
		}
		choice := b.survey(peers, len(voters)).choose(reached)
		if time.Duration(clock.Mono()-start) >= max(choice.wait, b.cfg.LeaseExpiry) {
			if err := record(ctx); err != nil {
				return err
			}
			b.begin(choice)
			return nil
		}
		if first && choice.wait > 0 {
			b.cfg.Logger.Info("waiting for NTP or the other servers to confirm the time before leading", "at_most", confirmWait)
		}
		tick.Sleep(ctx, syncPoll)
	}
	return nil
}

// begin continues cluster time from the chosen clock.
func (b *Chooser) begin(c choice) {
	b.cfg.Clock.Begin(c.ahead)
	switch {
	case c.wait == confirmWait:
		b.cfg.Logger.Warn(`neither NTP nor a majority of the servers confirms the time; leading anyway, so jobs may start at the wrong time; check "rota clock"`,
			"cluster_time", b.cfg.Clock.Now())
	case c.ahead != 0:
		b.cfg.Logger.Warn("this machine's clock disagrees with those of the other servers, so cluster time follows theirs; check the time synchronization of this machine",
			"others_ahead_by", c.ahead)
	}
}

// survey holds the wall clocks of the voters that have responded. The first is that of this node.
type survey struct {
	clocks []peerClock
	voters int
	// booting is true if NTP may be about to correct the clocks.
	booting bool
}

func (b *Chooser) survey(peers []peerClock, voters int) survey {
	return survey{
		clocks: append([]peerClock{{Reading: b.Read()}}, peers...), voters: voters,
		booting: b.cfg.Synchronised != nil && time.Duration(b.cfg.Clock.Mono()) < bootPeriod,
	}
}

// choice is the most credible time of a survey.
type choice struct {
	// ahead is the amount by which that time is ahead of this machine's wall clock.
	ahead model.Duration
	// wait is how long to look for better evidence before accepting it.
	wait time.Duration
}

// choose prefers synchronised clocks, and then the clocks on which a majority of the voters agrees.
func (s survey) choose(reached model.Time) choice {
	candidates := slices.DeleteFunc(slices.Clone(s.clocks), func(c peerClock) bool { return !c.Synchronised })
	synchronised, electorate := len(candidates) > 0, len(candidates)
	if !synchronised {
		candidates, electorate = slices.Clone(s.clocks), s.voters
	}
	slices.SortFunc(candidates, func(a, b peerClock) int { return cmp.Compare(a.ahead, b.ahead) })
	best, agreed := majorityClock(candidates, electorate)
	possible := earliestPossible(candidates, reached)
	switch {
	case !agreed:
		best = possible
	case !synchronised && best.Now < reached:
		// Clocks that the same power cut has reset agree with each other. Another clock wins only if it is more plausible.
		agreed = false
		if possible.Now >= reached && possible.Now-reached < reached-best.Now {
			best = possible
		}
	}
	var c choice
	if max(best.ahead, -best.ahead) > model.ClocksAgree {
		c.ahead = best.ahead
	}
	awaitNTP := s.booting && !synchronised
	switch {
	case !agreed, 2*len(s.clocks) <= s.voters, awaitNTP && s.voters == 1:
		c.wait = confirmWait
	case awaitNTP:
		c.wait = syncWait
	}
	return c
}

// majorityClock returns the median of a group of sorted clocks that agree and are more than half of the electorate.
// Hardware clocks count whole seconds, so the tolerance is wider than for running nodes.
func majorityClock(sorted []peerClock, electorate int) (peerClock, bool) {
	for size := len(sorted); 2*size > electorate; size-- {
		for i := 0; i+size <= len(sorted); i++ {
			if sorted[i+size-1].ahead-sorted[i].ahead <= model.ClockWrong {
				return sorted[i+(size-1)/2], true
			}
		}
	}
	return peerClock{}, false
}

// earliestPossible returns the first of the sorted clocks that is not before the time reached, or else the last
// clock. A time that is behind only delays jobs, whereas a time that is ahead runs them early and spends their times.
func earliestPossible(sorted []peerClock, reached model.Time) peerClock {
	for _, c := range sorted {
		if c.Now >= reached {
			return c
		}
	}
	return sorted[len(sorted)-1]
}
