package raftnode

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// leaderPace is the factor by which a leader's timeouts exceed a follower's. On a leader, the heartbeat timeout only
// sets the interval between heartbeats, which is a tenth to a fifth of it. With a factor of 2, a follower can still
// miss one heartbeat without timing out. Followers keep the shorter timeout, so that failover stays fast. Because
// responses are less frequent, LeaderLease is close to Heartbeat.
const leaderPace = 2

// restAfter is the number of rounds without a write or a failure after which a leader is at rest (idle). That takes
// longer than a request to an unresponsive follower needs to fail.
const restAfter = 32

// pacer decides when a leader sends heartbeats.
//
// Raft sends heartbeats to each follower at random times, and each wakes the process. A leader at rest instead sends
// all heartbeats in one round, at least twice per lease, when the process wakes anyway. The pacer triggers a round
// with a quorum check, and lengthens Raft's own timer so that it does not fire between rounds.
//
// A write, a failed heartbeat or a leadership transfer ends the rest, because a write blocks quorum checks in Raft's main loop,
// and because the lengthened timeout would also slow down retries and transfers. A membership change ends the rest only once it
// is written; until then, Raft's own timer sends the heartbeats. All methods except close are safe for concurrent use.
type pacer struct {
	raft    *raft.Raft
	timings Timings // the shortest timings, which always determine a leader's heartbeat interval

	stop   context.CancelFunc // stops the rounds of the current term
	rounds sync.WaitGroup

	mu      sync.Mutex
	inForce Timings
	leads   bool
	quiet   int // rounds since the last write or failure; stays at restAfter while at rest
}

func newPacer(r *raft.Raft, timings Timings) *pacer {
	p := &pacer{raft: r, timings: timings, inForce: timings, stop: func() {}}
	r.RegisterObserver(raft.NewObserver(nil, false, p.wakeOnFailure))
	return p
}

// round returns the time between the heartbeats of a leader at rest.
func (p *pacer) round() time.Duration { return cmp.Or(p.timings.Round, p.timings.LeaderLease/2) }

// lead records that this node has gained or lost the leadership, and starts or stops the rounds.
func (p *pacer) lead(leads bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.leads, p.quiet = leads, 0
	p.reload()
	if p.stop(); leads {
		ctx, cancel := context.WithCancel(context.Background())
		p.stop = cancel
		p.rounds.Go(func() { p.run(ctx) })
	}
}

// retime sets the current timings and passes them to Raft.
func (p *pacer) retime(t Timings) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inForce = t
	p.reload()
}

// close stops the rounds. It must be called after Raft has shut down and the last call of lead has returned.
func (p *pacer) close() {
	p.stop()
	p.rounds.Wait()
}

// wake takes the leader out of its idle state (rest). Raft then sends heartbeats at once.
func (p *pacer) wake() {
	p.mu.Lock()
	defer p.mu.Unlock()
	rested := p.quiet == restAfter
	if p.quiet = 0; rested {
		p.reload()
	}
}

// wakeOnFailure calls wake when a heartbeat fails. It is registered as an observation filter that rejects everything.
func (p *pacer) wakeOnFailure(o *raft.Observation) bool {
	if _, failed := o.Data.(raft.FailedHeartbeatObservation); failed {
		p.wake()
	}
	return false
}

// run performs the heartbeat rounds of one term, until ctx ends.
func (p *pacer) run(ctx context.Context) {
	for last := p.raft.LastIndex(); tick.Wait(ctx, p.round()); {
		if index := p.raft.LastIndex(); index != last { // detects membership changes, which do not call wake
			last = index
			p.wake()
		}
		if p.rests() {
			p.raft.VerifyLeader() // called only to send heartbeats; the result is ignored
		}
	}
}

// rests counts a round, and reports whether the leader is at rest.
func (p *pacer) rests() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.leads && p.quiet < restAfter {
		if p.quiet++; p.quiet == restAfter {
			p.reload()
		}
	}
	return p.quiet == restAfter
}

func (p *pacer) reload() {
	c := p.raft.ReloadableConfig()
	c.HeartbeatTimeout, c.ElectionTimeout = p.inForce.Heartbeat, p.inForce.Election
	if p.leads {
		c.HeartbeatTimeout = leaderPace * p.timings.Heartbeat // the library's lease also stays at its initial length
		c.ElectionTimeout *= leaderPace
	}
	if p.quiet == restAfter {
		c.HeartbeatTimeout = max(c.HeartbeatTimeout, p.round()*21/2) // Raft's timer is at least a tenth of this
		c.ElectionTimeout = max(c.ElectionTimeout, c.HeartbeatTimeout)
	}
	_ = p.raft.ReloadConfig(c) // cannot fail, because Raft has already accepted shorter timings
}
