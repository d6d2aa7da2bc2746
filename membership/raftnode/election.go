package raftnode

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// lastLeader is the latest leader that this node has known. Raft itself forgets it with the first request
// for a vote, which may come before the proof of its death.
type lastLeader struct {
	id      string
	term    uint64
	contact time.Time // the last one, once raft has forgotten it
}

// watchLeaders keeps lastLeader from now on. Raft runs already, and may know a leader.
func (n *Node) watchLeaders() {
	none := &lastLeader{}
	n.lastLeader.Store(none)
	n.raft.RegisterObserver(raft.NewObserver(nil, false, n.noteLeader))
	id, _ := n.Leader()
	n.lastLeader.CompareAndSwap(none, &lastLeader{id: id, term: n.raft.CurrentTerm()})
	n.reportLeader()
}

// reportLeader calls Config.OnLeader. It reads the leader itself, because Raft's observations can overtake each other.
func (n *Node) reportLeader() {
	if n.onLeader == nil {
		return
	}
	n.onLeaderMu.Lock()
	defer n.onLeaderMu.Unlock()
	id, _ := n.Leader()
	n.onLeader(id)
}

// noteLeader is a filter of raft's observations that passes none: unlike a channel it is never late.
func (n *Node) noteLeader(o *raft.Observation) bool {
	change, ok := o.Data.(raft.LeaderObservation)
	if !ok {
		return false
	}
	last := lastLeader{id: string(change.LeaderID), term: o.Raft.CurrentTerm(), contact: o.Raft.LastContact()}
	if last.id == "" {
		last.id = n.lastLeader.Load().id
	}
	n.lastLeader.Store(&last)
	n.reportLeader()
	return false
}

// PeerDied takes proof that a peer's process has ended. If that was the leader, this node does not wait for
// raft's timeout. All voters get the proof at about the same time, and two that stand at once split the
// vote. So they take turns, in the order of the configuration. The first stands at once. Each further one
// gives those before it Timings.Election more: they may be slow, or down, or run an older program. It waits
// half as long if it has refused a candidate, which lacks entries. If all fail, raft's timeouts elect a leader.
//
// It returns when this node has stood or need not, or when ctx ends; a request to stand that is under way by then
// ends with the timeout of the transport at the latest. A wrong proof costs an election, and no safety.
func (n *Node) PeerDied(ctx context.Context, peer string) {
	turn := turnOf(n.Servers(), raft.ServerID(n.announcer.self.ID), raft.ServerID(peer))
	last := n.lastLeader.Load()
	if last.id != peer || turn < 0 {
		return
	}
	half := time.Duration(turn) * n.Timings().Election / 2
	if !n.undecidedAfter(ctx, half, last) {
		return
	}
	if refused := n.raft.CurrentTerm() > last.term; !refused && !n.undecidedAfter(ctx, half, last) {
		return
	}
	n.logger.Info("the leader's agent has exited; starting an election", "leader", peer, "turn", turn)
	if err := n.stand(); err != nil {
		n.logger.Warn("cannot start an election immediately; it will start after the Raft timeout", "error", err)
	}
}

// undecidedAfter waits, and reports whether this node is then still a follower that knows no leader but the
// dead one, and has given no vote since its last contact with that.
func (n *Node) undecidedAfter(ctx context.Context, wait time.Duration, dead *lastLeader) bool {
	if !tick.Sleep(ctx, wait) {
		return false
	}
	// A follower refuses this, but only once raft's main loop is through with a vote that it is storing.
	_ = n.VerifyLeader(ctx)
	leader, _ := n.Leader()
	last := n.lastLeader.Load()
	hasVoted := leader == "" && n.raft.LastContact().After(last.contact) // to raft a vote is contact
	leadsAgain := leader != "" && last.term != dead.term                 // its next process may have been elected by now
	return ctx.Err() == nil && n.raft.State() == raft.Follower && last.id == dead.id && !hasVoted && !leadsAgain
}

// turnOf returns how many voters stand before self when the leader is dead; -1 if self has no vote.
func turnOf(servers []raft.Server, self, leader raft.ServerID) int {
	others := slices.DeleteFunc(slices.Clone(servers), func(s raft.Server) bool { return s.Suffrage != raft.Voter || s.ID == leader })
	return slices.IndexFunc(others, func(s raft.Server) bool { return s.ID == self })
}

// stand sends this node the request with which a leader hands the leadership on. It is raft's only way to
// start an election at once, and the only election in which followers vote although they know a leader.
func (n *Node) stand() error {
	self := n.announcer.self
	n.observed.unplanned.Store(n.raft.CurrentTerm() + 1)
	return n.transport.TimeoutNow(raft.ServerID(self.ID), n.transport.LocalAddr(), &raft.TimeoutNowRequest{RPCHeader: self}, &raft.TimeoutNowResponse{})
}

// UnplannedTerm returns the current term if this node asked for votes in it because it had lost its leader. It returns
// zero after a transfer of the leadership.
func (n *Node) UnplannedTerm() uint64 {
	if term := n.raft.CurrentTerm(); n.observed.unplanned.Load() == term {
		return term
	}
	return 0
}
