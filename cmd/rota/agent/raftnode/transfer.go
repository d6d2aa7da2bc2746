package raftnode

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
)

// TransferLeadershipTo is like [Node.TransferLeadership], but hands the leadership to the given voter.
func (n *Node) TransferLeadershipTo(ctx context.Context, voter raft.Server) error {
	if err := n.guard.failure(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	_, err := await(ctx, n.calls, func() (struct{}, error) {
		n.pacer.wake()
		return struct{}{}, n.raft.LeadershipTransferToServer(voter.ID, voter.Address).Error()
	})
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%w after %s", ErrTransferTimeout, transferTimeout)
	}
	return err
}
