package raftnode

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// leaderPace is how much longer a leader's timeouts are than a follower's. The
// library sends heartbeats every tenth to fifth of the leader's own timeout, which
// says nothing to a leader otherwise: twice the time lets a follower miss one and
// still hear of its leader in time. A follower's own timeout stays, or a
// new leader would come later. Since answers are rarer, LeaderLease is close to Heartbeat.
const leaderPace = 2

// restAfter is how many rounds without a write or a failure bring a leader to rest. It outlasts a try
// to reach a follower that does not answer.
const restAfter = 32

// pacer decides when a leader sends heartbeats.
//
// Raft sends to each follower at random times, and each is a wake-up of its own. A leader at rest sends
// to all in one round, at least twice in a lease, when the node wakes anyway. It does so by a quorum check, and
// makes raft's own timer just too long to run out in between.
//
// A quorum check passes through raft's main loop, which a write blocks. And raft derives from the same
// timeout how soon it tries a failed follower again, and how long a transfer may take. So each of these
// ends the rest; a change of members only once it is written, with raft's own heartbeats until then.
// The methods may be called concurrently, except close.
type pacer struct {
	raft    *raft.Raft
	timings Timings // the shortest, by which a leader always sends

	stop   context.CancelFunc // ends the rounds of the term
	rounds sync.WaitGroup

	mu      sync.Mutex
	inForce Timings
	leads   bool
	quiet   int // rounds since the last write or failure; restAfter at most, which is rest
}

func newPacer(r *raft.Raft, timings Timings) *pacer {
	p := &pacer{raft: r, timings: timings, inForce: timings, stop: func() {}}
	r.RegisterObserver(raft.NewObserver(nil, false, p.wakeOnFailure))
	return p
}

// round is the time between two heartbeats at rest.
func (p *pacer) round() time.Duration { return cmp.Or(p.timings.Round, p.timings.LeaderLease/2) }

// lead notes that this node has just begun or ceased to lead.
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

// retime sets the timings in force.
func (p *pacer) retime(t Timings) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inForce = t
	p.reload()
}

// close ends the rounds. Raft has been shut down, and lead is not called any more.
func (p *pacer) close() {
	p.stop()
	p.rounds.Wait()
}

// wake ends the rest. Raft then sends heartbeats at once.
func (p *pacer) wake() {
	p.mu.Lock()
	defer p.mu.Unlock()
	rested := p.quiet == restAfter
	if p.quiet = 0; rested {
		p.reload()
	}
}

// wakeOnFailure is a filter of raft's observations that passes none.
func (p *pacer) wakeOnFailure(o *raft.Observation) bool {
	if _, failed := o.Data.(raft.FailedHeartbeatObservation); failed {
		p.wake()
	}
	return false
}

// run makes the rounds of one term, until ctx ends.
func (p *pacer) run(ctx context.Context) {
	for last := p.raft.LastIndex(); tick.Wait(ctx, p.round()); {
		if index := p.raft.LastIndex(); index != last { // a change of members does not call wake
			last = index
			p.wake()
		}
		if p.rests() {
			p.raft.VerifyLeader() // for its heartbeats; the answer is not needed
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
		c.HeartbeatTimeout = leaderPace * p.timings.Heartbeat // the library's own lease stays that short
		c.ElectionTimeout *= leaderPace
	}
	if p.quiet == restAfter {
		c.HeartbeatTimeout = max(c.HeartbeatTimeout, p.round()*21/2) // raft waits a tenth of it at least
		c.ElectionTimeout = max(c.ElectionTimeout, c.HeartbeatTimeout)
	}
	_ = p.raft.ReloadConfig(c) // it has taken the timings, and these are only longer
}
