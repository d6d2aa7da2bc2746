package raftnode

import (
	"context"
	"errors"
	"fmt"

	"github.com/hashicorp/raft"
)

// TransferLeadershipTo is like [Node.TransferLeadership], but hands the leadership to the given voter.
func (n *Node) TransferLeadershipTo(ctx context.Context, voter raft.Server) error {
	return n.transfer(ctx, func() raft.Future { return n.raft.LeadershipTransferToServer(voter.ID, voter.Address) })
}

// transfer starts a transfer of the leadership and waits for its result. The time limit grows with the election timeout.
func (n *Node) transfer(ctx context.Context, start func() raft.Future) error {
	if err := n.guard.failure(); err != nil {
		return err
	}
	timeout := transferTimeout + n.Timings().Election - n.timings.Election
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_, err := await(ctx, n.calls, func() (struct{}, error) {
		n.pacer.wake()
		return struct{}{}, start().Error()
	})
	if errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%w after %s", ErrTransferTimeout, timeout)
	}
	return err
}
