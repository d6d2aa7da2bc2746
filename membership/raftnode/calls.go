package raftnode

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxCalls limits the number of calls that wait for Raft at the same time. Each of them occupies a goroutine.
	maxCalls = 1024
	// enqueueTimeout is the longest wait for Raft's main loop to accept a call.
	enqueueTimeout  = 5 * time.Second
	transferTimeout = 2 * time.Second
	// transferStuck is the time after which a leadership transfer is certainly stuck. Raft normally abandons a transfer
	// after two election timeouts.
	transferStuck = 10 * time.Second
)

// calls counts the Raft calls in flight, so that Shutdown can wait for them: once stopped, Raft never completes a call.
type calls struct {
	mu     sync.Mutex
	n      int
	closed bool
	idle   chan struct{} // closed once close has been called and no call is in flight
}

func newCalls() *calls { return &calls{idle: make(chan struct{})} }

func (c *calls) enter() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return ErrClosed
	}
	if c.n >= maxCalls {
		return ErrBusy
	}
	c.n++
	return nil
}

func (c *calls) leave() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.n--
	if c.closed && c.n == 0 {
		close(c.idle)
	}
}

// close rejects further calls, and returns a channel that is closed when all calls in flight have ended.
func (c *calls) close() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.closed = true
		if c.n == 0 {
			close(c.idle)
		}
	}
	return c.idle
}

// await runs f, which blocks on a Raft future, in a separate goroutine, because futures do not accept a context. If
// ctx ends first, f keeps running until Raft responds, and its result is discarded.
func await[T any](ctx context.Context, c *calls, f func() (T, error)) (T, error) {
	type result struct {
		v   T
		err error
	}
	var none T
	if err := ctx.Err(); err != nil {
		return none, fmt.Errorf("%w: %w", ErrNotApplied, err)
	}
	if err := c.enter(); err != nil {
		return none, fmt.Errorf("%w: %w", ErrNotApplied, err)
	}
	done := make(chan result, 1)
	go func() {
		defer c.leave()
		v, err := f()
		done <- result{v, err}
	}()
	select {
	case r := <-done:
		return r.v, r.err
	case <-ctx.Done():
		return none, fmt.Errorf("%w: %w", model.ErrUnknownFate, ctx.Err())
	}
}

// enqueueWait returns how long a call may wait for Raft's main loop to accept it.
func enqueueWait(ctx context.Context) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return enqueueTimeout
	}
	return max(min(time.Until(deadline), enqueueTimeout), time.Millisecond)
}

// Applied is the result of Apply.
type Applied struct {
	Index    uint64 // the log index of the entry
	Response any    // the result of FSM.Apply
}

// Apply appends cmd to the log and waits until this node has applied it. A
// failure wraps ErrNotApplied or model.ErrUnknownFate. Several calls that wait at the
// same time share one write to disk.
func (n *Node) Apply(ctx context.Context, cmd []byte) (Applied, error) {
	wait := enqueueWait(ctx)
	return await(ctx, n.calls, func() (Applied, error) {
		n.pacer.wake()
		f := n.raft.Apply(cmd, wait)
		if err := n.classify(f.Error()); err != nil {
			return Applied{}, err
		}
		return Applied{Index: f.Index(), Response: f.Response()}, nil
	})
}

// Barrier waits until this node has applied every entry that was committed before the call, and returns an index up to
// which the log is applied. It fails unless this node is the leader.
func (n *Node) Barrier(ctx context.Context) (uint64, error) {
	wait := enqueueWait(ctx)
	return await(ctx, n.calls, func() (uint64, error) {
		n.pacer.wake()
		f := n.raft.Barrier(wait)
		if err := n.classify(f.Error()); err != nil {
			return 0, err
		}
		// A barrier is a log entry, so its future has an index, although the declared type does not expose it.
		if entry, ok := f.(raft.IndexFuture); ok {
			return entry.Index(), nil
		}
		return n.raft.AppliedIndex(), nil
	})
}

// TransferLeadership transfers the leadership to the most up-to-date follower, and returns nil once this node is no
// longer the leader. It takes at most two seconds on a LAN. After ErrTransferTimeout, the transfer may still complete.
// If the node's store has failed, the call fails at once, because Raft would block on the store.
func (n *Node) TransferLeadership(ctx context.Context) error {
	return n.transfer(ctx, n.raft.LeadershipTransfer)
}

// Bootstrap creates a new cluster with the given servers. It is called only when the cluster is first formed, and
// returns raft.ErrCantBootstrap if this node already has state.
func (n *Node) Bootstrap(ctx context.Context, servers []raft.Server) error {
	_, err := await(ctx, n.calls, func() (struct{}, error) {
		return struct{}{}, n.raft.BootstrapCluster(raft.Configuration{Servers: servers}).Error()
	})
	return err
}

// Snapshot takes a snapshot now. It may return raft.ErrNothingNewToSnapshot, which is harmless.
func (n *Node) Snapshot(ctx context.Context) error {
	_, err := await(ctx, n.calls, func() (struct{}, error) {
		return struct{}{}, n.raft.Snapshot().Error()
	})
	return err
}

// classify wraps a Raft error in ErrNotApplied if the entry is certainly not in the log, and otherwise in model.ErrUnknownFate.
func (n *Node) classify(err error) error {
	if errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		n.noteTransfer()
		return fmt.Errorf("%w: %w", ErrNotApplied, err)
	}
	n.transferSince.Store(0)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrEnqueueTimeout):
		return fmt.Errorf("%w: %w", ErrNotApplied, err)
	default:
		return fmt.Errorf("%w: %w", model.ErrUnknownFate, err)
	}
}

// noteTransfer records that a leadership transfer made Raft refuse a call. If refusals go on too long, it fails the node.
func (n *Node) noteTransfer() {
	now := time.Since(n.opened) + 1 // add 1, because 0 means that no transfer is in progress
	if n.transferSince.CompareAndSwap(0, int64(now)) {
		return
	}
	limit := transferStuck + 2*leaderPace*(n.Timings().Election-n.timings.Election)
	if now-time.Duration(n.transferSince.Load()) > limit {
		n.guard.fail(fmt.Errorf("%w: raft has refused every write for %s: the agent must restart", ErrTransferStuck, limit))
	}
}
