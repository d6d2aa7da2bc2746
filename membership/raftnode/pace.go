package raftnode

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// leaderPace is the factor by which a leader's Raft timeouts are longer than a follower's. A leader sends a heartbeat
// every tenth to fifth of its heartbeat timeout, so with a factor of 2 a follower can still miss one without timing
// out. Followers keep the shorter timeout for fast failover. Because heartbeat responses are less frequent,
// Timings.LeaderLease is set close to Timings.Heartbeat.
const leaderPace = 2

// restAfter is the number of heartbeat intervals without a write or a failure after which a leader counts as idle. This
// period is longer than the timeout of a request to an unresponsive follower.
const restAfter = 32

// pacer decides when a leader sends heartbeats.
//
// Raft sends heartbeats to each follower at random times, and each wakes the process. An idle leader instead sends all
// heartbeats in one round, at least twice per lease, when the process wakes anyway. The pacer triggers a round with a
// quorum check, and lengthens Raft's own timer so that it does not fire between rounds.
//
// A write ends the idle mode, because it blocks quorum checks in Raft's main loop. A failed heartbeat or a leadership
// transfer also ends it, because the lengthened timer would delay the retry or the transfer. A membership change ends
// the idle mode only once it is written; until then, Raft's own timer sends the heartbeats. All methods except close are
// safe for concurrent use.
type pacer struct {
	raft    *raft.Raft
	timings Timings // the shortest timings, which always determine a leader's heartbeat interval

	stop   context.CancelFunc // stops the goroutine that sends this term's heartbeat rounds
	rounds sync.WaitGroup

	mu      sync.Mutex
	inForce Timings
	leads   bool
	quiet   int // intervals since the last write or failure; restAfter means that the leader is idle
}

func newPacer(r *raft.Raft, timings Timings) *pacer {
	p := &pacer{raft: r, timings: timings, inForce: timings, stop: func() {}}
	r.RegisterObserver(raft.NewObserver(nil, false, p.wakeOnFailure))
	return p
}

// round returns the interval at which an idle leader sends heartbeats.
func (p *pacer) round() time.Duration { return cmp.Or(p.timings.Round, p.timings.LeaderLease/2) }

// lead records that this node has gained or lost the leadership, and starts or stops the heartbeat goroutine.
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

// close stops the heartbeat goroutine. Call it after Raft has shut down and the last call of p.lead has returned.
func (p *pacer) close() {
	p.stop()
	p.rounds.Wait()
}

// wake switches an idle leader back to Raft's normal heartbeat timer, which then sends heartbeats at once.
func (p *pacer) wake() {
	p.mu.Lock()
	defer p.mu.Unlock()
	rested := p.quiet == restAfter
	if p.quiet = 0; rested {
		p.reload()
	}
}

// wakeOnFailure ends the leader's idle mode when a heartbeat fails. It is a Raft observer filter that always returns false.
func (p *pacer) wakeOnFailure(o *raft.Observation) bool {
	if _, failed := o.Data.(raft.FailedHeartbeatObservation); failed {
		p.wake()
	}
	return false
}

// run sends heartbeats to all followers at each interval in which the leader is idle, until ctx ends.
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

// rests counts one more heartbeat interval without activity, and reports whether the leader is now idle.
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
		c.HeartbeatTimeout = leaderPace * p.timings.Heartbeat // not extended, because the library's lease is not either
		c.ElectionTimeout *= leaderPace
	}
	if p.quiet == restAfter {
		c.HeartbeatTimeout = max(c.HeartbeatTimeout, p.round()*21/2) // Raft waits at least 1/10 of this, so longer than a round
		c.ElectionTimeout = max(c.ElectionTimeout, c.HeartbeatTimeout)
	}
	_ = p.raft.ReloadConfig(c) // cannot fail, because Raft has already accepted shorter timings
}
