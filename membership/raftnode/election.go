package raftnode

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// lastLeader is the most recent leader that this node has known. It is kept here because Raft forgets the leader at the
// first vote request, which may arrive before PeerDied reports that the leader is dead.
type lastLeader struct {
	id      string
	term    uint64
	contact time.Time // the last contact with the leader; valid once Raft has forgotten that leader
}

// watchLeaders starts to keep n.lastLeader up to date. Raft is already running, and may already know a leader.
func (n *Node) watchLeaders() {
	none := &lastLeader{}
	n.lastLeader.Store(none)
	n.raft.RegisterObserver(raft.NewObserver(nil, false, n.noteLeader))
	id, _ := n.Leader()
	n.lastLeader.CompareAndSwap(none, &lastLeader{id: id, term: n.raft.CurrentTerm()})
	n.reportLeader()
}

// reportLeader calls Config.OnLeader. It asks Raft for the current leader, because Raft's events can arrive out of order.
func (n *Node) reportLeader() {
	if n.onLeader == nil {
		return
	}
	n.onLeaderMu.Lock()
	defer n.onLeaderMu.Unlock()
	id, _ := n.Leader()
	n.onLeader(id)
}

// noteLeader records a change of leader. It is registered as the filter of a Raft observer and always returns false:
// Raft calls a filter synchronously, whereas the observer's channel could deliver the change late.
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

// PeerDied tells the node that a peer's process is proven dead. If that peer was the leader, the node starts an election
// without waiting for Raft's timeout. All voters get the proof at about the same time, so they take turns in the order of
// the configuration to avoid a split vote. The first starts at once. Each later voter waits one more Timings.Election, in
// case the earlier voters are slow, down, or run an older version. A voter waits half as long if it has rejected a candidate
// whose log was behind. If all of these elections fail, Raft's normal timeouts elect a leader.
//
// PeerDied returns when this node has started an election or no longer needs to, or when ctx ends. A request that is already
// in flight ends within the transport's timeout. Wrongly reporting a peer as dead causes an extra election, but is safe.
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

// undecidedAfter sleeps for the given duration, and then reports whether an election is still needed. It is if this
// node is a follower, knows no leader but the dead one, and has not voted since its last contact with that leader.
func (n *Node) undecidedAfter(ctx context.Context, wait time.Duration, dead *lastLeader) bool {
	if !tick.Sleep(ctx, wait) {
		return false
	}
	// Wait until Raft's main loop has stored any vote in progress. VerifyLeader does that, and then fails on a follower.
	_ = n.VerifyLeader(ctx)
	leader, _ := n.Leader()
	last := n.lastLeader.Load()
	hasVoted := leader == "" && n.raft.LastContact().After(last.contact) // Raft counts a granted vote as contact
	leadsAgain := leader != "" && last.term != dead.term                 // the dead leader may have restarted and been elected again
	return ctx.Err() == nil && n.raft.State() == raft.Follower && last.id == dead.id && !hasVoted && !leadsAgain
}

// turnOf returns this node's position in the order in which voters try to replace a dead leader, or -1 for a non-voter.
func turnOf(servers []raft.Server, self, leader raft.ServerID) int {
	others := slices.DeleteFunc(slices.Clone(servers), func(s raft.Server) bool { return s.Suffrage != raft.Voter || s.ID == leader })
	return slices.IndexFunc(others, func(s raft.Server) bool { return s.ID == self })
}

// stand starts an election by sending this node the TimeoutNow request of a leadership transfer. That is the only way
// to make Raft start an election at once, and to make followers vote although they still know a leader.
func (n *Node) stand() error {
	self := n.announcer.self
	n.observed.unplanned.Store(n.raft.CurrentTerm() + 1)
	return n.transport.TimeoutNow(raft.ServerID(self.ID), n.transport.LocalAddr(), &raft.TimeoutNowRequest{RPCHeader: self}, &raft.TimeoutNowResponse{})
}

// UnplannedTerm returns the current term if this node started that term's election because it had lost its leader.
// Otherwise, for example after a leadership transfer, it returns zero.
func (n *Node) UnplannedTerm() uint64 {
	if term := n.raft.CurrentTerm(); n.observed.unplanned.Load() == term {
		return term
	}
	return 0
}
