package raftnode

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// farRoundTrip is the round trip from which a node lengthens its timeouts without waiting for the cluster to agree.
	// Below it the default timings elect a leader, and a busy machine on a LAN must not seem far away.
	farRoundTrip = 50 * time.Millisecond
	// maxAllowance bounds how much Extend adds.
	maxAllowance = 2 * time.Second
	// retimeRounds is the number of heartbeat rounds between two looks at the agreed timings: one second by default.
	retimeRounds = 8
)

// Timings returns the timings in force on this node. Each is the longest of Config.Timings, the timings that the
// cluster has agreed on, and the timings that this node's own measurements call for.
//
// The last of these let a cluster elect a leader before it has agreed on anything: when it is bootstrapped, while it
// is upgraded, after a restart, and when its links have become slower or an operator has set too short a timeout.
func (n *Node) Timings() Timings { return *n.inForce.Load() }

// Extend returns a timeout that suits a LAN, lengthened for the links between the voters. The result leaves time to
// open a connection to another node and to make one request.
func (n *Node) Extend(timeout time.Duration) time.Duration {
	return timeout + min(n.leaseSlack(), maxAllowance)
}

// leaseSlack is how much longer the leader's lease is than the lease that the library was started with.
func (n *Node) leaseSlack() time.Duration { return n.Timings().LeaderLease - n.timings.LeaderLease }

// RoundTrip returns the round trip in which this node reaches a quorum. It is zero on a LAN, and unless this node leads:
// the few requests of a candidate mostly include the time to open a connection.
func (n *Node) RoundTrip() time.Duration {
	if !n.IsLeader() {
		return 0
	}
	return n.ownRoundTrip()
}

// ownRoundTrip returns the round trip in which this node has lately reached a quorum, or zero on a LAN.
func (n *Node) ownRoundTrip() time.Duration {
	if d := n.contacts.quorumRoundTrip(n.Servers(), n.id); d >= farRoundTrip {
		return d
	}
	return 0
}

// LogWrite returns the median duration of this node's latest small writes, or zero if there have been too few.
func (n *Node) LogWrite() time.Duration { return n.guard.latency.median() }

// expectedWrite is LogWrite, or until that is known, an estimate from the measurement at the start.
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
	if need != model.RaftTimingsFor(0, 0) { // Config.Timings may be shorter than the default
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
