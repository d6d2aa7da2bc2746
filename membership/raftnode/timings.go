package raftnode

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// farRoundTrip is the threshold for a slow link. From this round-trip time on, a node lengthens its timeouts without
	// waiting for the cluster to agree. Below it, the default timings can elect a leader. Even a busy LAN stays below it.
	farRoundTrip = 50 * time.Millisecond
	// maxAllowance is the most that Node.Extend adds to a timeout to allow for slow links.
	maxAllowance = 2 * time.Second
	// retimeRounds is how often a node recomputes its Raft timeouts, in heartbeat intervals: once a second by default.
	retimeRounds = 8
)

// Timings returns the timings in force on this node. Each is the longest of Config.Timings, the timings that the
// cluster has agreed on, and the timings that this node's own measurements call for.
//
// The node's own measurements let a cluster elect a leader when no suitable timings have been agreed: during the bootstrap
// or an upgrade, after a restart, when the links have become slower, or when an operator has set too short a timeout.
func (n *Node) Timings() Timings { return *n.inForce.Load() }

// Extend takes a timeout that suits a LAN and lengthens it according to the latency between the voters. The result
// leaves time to open a connection to another node and to make one request.
func (n *Node) Extend(timeout time.Duration) time.Duration {
	return timeout + min(n.leaseSlack(), maxAllowance)
}

// leaseSlack returns how much longer the current leader lease is than the lease that the Raft library was started with.
func (n *Node) leaseSlack() time.Duration { return n.Timings().LeaderLease - n.timings.LeaderLease }

// RoundTrip returns the round-trip time that this node needs to reach a quorum, or zero on a LAN. It is also zero
// unless this node is the leader, because a candidate's few measurements mostly include the time to connect.
func (n *Node) RoundTrip() time.Duration {
	if !n.IsLeader() {
		return 0
	}
	return n.ownRoundTrip()
}

// ownRoundTrip returns the round-trip time that this node has recently needed to reach a quorum, or zero on a LAN.
func (n *Node) ownRoundTrip() time.Duration {
	if d := n.contacts.quorumRoundTrip(n.Servers(), n.id); d >= farRoundTrip {
		return d
	}
	return 0
}

// LogWrite returns the median duration of this node's latest small writes, or zero if there have been too few.
func (n *Node) LogWrite() time.Duration { return n.guard.latency.median() }

// expectedWrite returns LogWrite or, until that is known, an estimate from the fsyncs measured at startup.
func (n *Node) expectedWrite() time.Duration {
	if d := n.LogWrite(); d > 0 {
		return d
	}
	return syncsPerWrite * n.fsyncP99
}

// retime computes the timings in force, and passes them to the library if they have changed.
func (n *Node) retime() {
	n.retiming.Lock()
	defer n.retiming.Unlock()
	need := model.RaftTimingsFor(model.Duration(n.ownRoundTrip()), model.Duration(n.expectedWrite()))
	if n.agreed != nil {
		need = need.Max(n.agreed())
	}
	t := n.timings
	if need != model.RaftTimingsFor(0, 0) { // on a fast LAN, keep Config.Timings even if shorter than the default
		t.Heartbeat = max(t.Heartbeat, time.Duration(need.Heartbeat))
		t.Election = max(t.Election, t.Heartbeat, time.Duration(need.Election))
		t.LeaderLease += t.Heartbeat - n.timings.Heartbeat
	}
	if t != n.Timings() {
		n.inForce.Store(&t)
		n.pacer.retime(t)
		n.logger.Debug("applied new Raft timeouts on this node", "heartbeat", t.Heartbeat, "election", t.Election, "lease", t.LeaderLease)
	}
}

// followTimings keeps the timings in force up to date until ctx ends.
func (n *Node) followTimings(ctx context.Context) {
	for tick.Wait(ctx, retimeRounds*n.pacer.round()) {
		n.contacts.keepOnly(n.Servers())
		n.retime()
	}
}
