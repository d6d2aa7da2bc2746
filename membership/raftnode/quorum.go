package raftnode

import (
	"context"
	"fmt"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// VerifyLeader returns nil only if no newer leader had been elected when the call began. As proof, a majority of the
// current voters must accept a request that this node sends in its term after the call began. If the node's store has
// failed, VerifyLeader fails at once, because Raft would never respond.
func (n *Node) VerifyLeader(ctx context.Context) error {
	if err := n.guard.failure(); err != nil {
		return err
	}
	term, check := n.raft.CurrentTerm(), n.contacts.beginCheck()
	_, err := await(ctx, n.calls, func() (struct{}, error) {
		// The library's check sends the heartbeats, and makes a deposed leader step down. Its success proves nothing:
		// it counts non-voters, and responses to requests that were sent earlier.
		if err := n.raft.VerifyLeader().Error(); err != nil {
			return struct{}{}, err
		}
		return struct{}{}, n.awaitQuorum(ctx, term, check)
	})
	return err
}

// awaitQuorum waits until a quorum has confirmed the check, the term is over, or ctx ends.
func (n *Node) awaitQuorum(ctx context.Context, term, check uint64) error {
	for {
		changed := n.contacts.nextChange()
		if !n.IsLeader() || n.raft.CurrentTerm() != term {
			return raft.ErrLeadershipLost
		}
		if n.contacts.hasQuorum(n.Servers(), n.id, term, check) {
			return nil
		}
		select {
		case <-changed:
		case <-n.leadership.stop:
			return raft.ErrRaftShutdown
		case <-ctx.Done():
			return fmt.Errorf("%w: %w", model.ErrUnknownFate, ctx.Err())
		}
	}
}
