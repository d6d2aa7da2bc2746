package agent

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"golang.org/x/sys/unix"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/fanout"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

const (
	// syncWait is how long a node that bootstraps waits for its clock to be synchronised.
	syncWait = 10 * time.Second
	syncPoll = 500 * time.Millisecond
	// pathClock answers with the wall clock of a node.
	pathClock = "/v1/internal/clock"
	// clockTimeout bounds asking the other voters for theirs.
	clockTimeout = time.Second
	// maxClockError is where the kernel's estimate of a clock's error ends: nothing
	// disciplines a clock that has got there.
	maxClockError = 16_000_000 // microseconds
)

// KernelSynchronised reports whether something keeps this machine's clock right, by the
// kernel's account. chrony without rtcsync leaves the status at unsynchronised, and so does
// systemd-timesyncd at times, but not the error at its maximum. Machines whose hypervisor
// keeps the time may never count as synchronised.
func KernelSynchronised() bool {
	var t unix.Timex // no modes: it is read only
	state, err := unix.Adjtimex(&t)
	return err == nil && ((state != unix.TIME_ERROR && t.Status&unix.STA_UNSYNC == 0) || t.Maxerror < maxClockError)
}

// wallClock is a node's clock as the others see it.
type wallClock struct {
	Now          model.Time `json:"now"`
	Synchronised bool       `json:"synchronised"`
	// Machine names the machine and its uptime: nodes on one share its clock.
	Machine string `json:"machine"`
}

func (b *bootstrapper) wallClock() wallClock {
	c := wallClock{Now: model.At(b.wall()), Machine: b.machine}
	c.Synchronised = b.synchronised != nil && b.synchronised()
	return c
}

// awaitClock has a new cluster begin with the right time: that of this wall clock once it is
// synchronised, or of most voters' clocks where this one differs. The cluster goes on from
// it for good. Nodes of one machine share its clock.
func (b *bootstrapper) awaitClock(ctx context.Context, voters []raft.Server) {
	if b.synchronised == nil || b.loopback {
		return
	}
	own := b.wallClock()
	others := b.askClocks(ctx, voters)
	if len(others) > 0 && sameMachine(own, others) {
		return
	}
	if !own.Synchronised {
		b.awaitSync(ctx)
		own, others = b.wallClock(), b.askClocks(ctx, voters)
	}
	ahead := aheadOf(own.Synchronised, others)
	if ahead != 0 {
		b.logger.Warn("this machine's wall clock is far from those of the other founders: the cluster begins with their time; see to the time synchronisation of this machine",
			"others_ahead_by", ahead, "synchronised", own.Synchronised)
	}
	b.clock.Begin(ahead)
}

// awaitSync returns once this machine's clock is synchronised, this node is in a cluster after
// all, or enough time has passed.
func (b *bootstrapper) awaitSync(ctx context.Context) {
	b.logger.Info("waiting for this machine's clock to be synchronised before the cluster is founded", "at_most", syncWait)
	limited, cancel := context.WithTimeout(ctx, syncWait)
	defer cancel()
	tick := time.NewTicker(syncPoll)
	defer tick.Stop()
	for !b.synchronised() && !b.hasState() {
		select {
		case <-tick.C:
		case <-limited.Done():
			if ctx.Err() == nil {
				b.logger.Warn("founding the cluster although the kernel does not call this machine's clock synchronised: see timedatectl, or chronyc tracking and ntpq -p; " +
					"if its time is right (a virtual machine may get it from its host), there is nothing to do; if not, correct it, then see rota clock")
			}
			return
		}
	}
}

// peerClock is how far the clock of another voter is ahead of this machine's.
type peerClock struct {
	ahead model.Duration
	wallClock
}

// askClocks asks the other voters for their clocks. Those that do not answer are left out.
func (b *bootstrapper) askClocks(ctx context.Context, voters []raft.Server) []peerClock {
	ctx, cancel := context.WithTimeout(ctx, clockTimeout)
	defer cancel()
	var others []membership.Member
	for _, server := range voters {
		if m, known := b.gossip.Member(string(server.ID)); known && m.ID != b.self.ID {
			others = append(others, m)
		}
	}
	var clocks []peerClock
	for _, a := range fanout.Ask(others, func(m membership.Member) (peerClock, error) {
		sent := b.wall()
		c, err := fetch[wallClock](ctx, b.cluster, m, pathClock)
		middle := model.At(sent.Add(b.wall().Sub(sent) / 2))
		return peerClock{model.Duration(c.Now - middle), c}, err
	}) {
		if a.Err == nil {
			clocks = append(clocks, a.Value)
		}
	}
	return clocks
}

func sameMachine(own wallClock, others []peerClock) bool {
	for _, c := range others {
		if c.Machine == "" || c.Machine != own.Machine {
			return false
		}
	}
	return true
}

// aheadOf returns how far the time to begin with is ahead of this machine's clock; 0 where that
// is as good as any. Where some clocks are synchronised only those count. With two that differ
// and are worth the same it is uncertain which one is wrong.
func aheadOf(synchronised bool, others []peerClock) model.Duration {
	best := synchronised || slices.ContainsFunc(others, func(c peerClock) bool { return c.Synchronised })
	var count []model.Duration
	for _, c := range others {
		if c.Synchronised == best {
			count = append(count, c.ahead)
		}
	}
	own := synchronised == best
	if own {
		count = append(count, 0)
	}
	median, agreed := model.MostClocks(count, len(count))
	if !agreed || max(median, -median) <= model.ClocksAgree || (own && len(count) < 3) {
		return 0
	}
	return median
}
