package raftnode

import (
	"context"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// turnsPerElection is how many voters stand, one after the other, in the time of Timings.Election. A turn
// must outlast a candidate's request for votes: a write to its disk, and a new connection.
const turnsPerElection = 2

// PeerDied takes proof that a peer's process has ended. If that was the leader, this node does not wait for
// raft's timeout. All voters get the proof at about the same time, and two that stand at once split the
// vote. So they take turns, in the order of the configuration. The next one's turn counts if the one before
// it is down, lacks entries, or runs an older program. If all fail, raft's timeouts elect a leader.
//
// It returns when this node has stood or need not, or when ctx ends. A wrong proof costs an election, and
// no safety.
func (n *Node) PeerDied(ctx context.Context, peer string) {
	turn := turnOf(n.Servers(), raft.ServerID(n.announcer.self.ID), raft.ServerID(peer))
	if leader, _ := n.Leader(); leader != peer || turn < 0 {
		return
	}
	contact := n.raft.LastContact()
	select {
	case <-ctx.Done():
		return
	case <-time.After(time.Duration(turn) * n.timings.Election / turnsPerElection):
	}
	// A follower refuses this, but only once raft's main loop is through with a vote that it is storing.
	_ = n.VerifyLeader(ctx)
	leader, _ := n.Leader()
	hasVoted := leader == "" && n.raft.LastContact().After(contact) // to raft a vote is contact
	if ctx.Err() != nil || n.raft.State() != raft.Follower || hasVoted || leader != "" && leader != peer {
		return
	}
	n.logger.Info("the leader's agent is gone; asking for votes", "leader", peer, "turn", turn)
	if err := n.stand(); err != nil {
		n.logger.Warn("the election waits for raft's timeout", "error", err)
	}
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
	return n.transport.TimeoutNow(raft.ServerID(self.ID), n.transport.LocalAddr(), &raft.TimeoutNowRequest{RPCHeader: self}, &raft.TimeoutNowResponse{})
}
