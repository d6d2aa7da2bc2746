package raftnode

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/transport/tick"
)

// These constants limit the time that a restart needs to replay the log. Raft takes snapshots by the number of entries, but
// one entry can hold a thousand jobs or a whole backup, and a quiet cluster may take weeks to reach that number. A snapshot
// is therefore also taken once Apply has used maxReplay since the last one. That snapshot waits for a quiet period, in which
// Apply uses less than lullReplay per replayCheck. Under more load, Raft soon reaches its own threshold.
const (
	maxReplay   = 2 * time.Second
	replayCheck = 10 * time.Second
	replayRetry = 5 * time.Minute
	lullReplay  = 50 * time.Millisecond
)

// timedFSM adds up the time that Apply has taken since the last snapshot.
type timedFSM struct {
	raft.FSM
	replay atomic.Int64
}

func (f *timedFSM) Apply(entry *raft.Log) any {
	start := time.Now()
	defer func() { f.replay.Add(int64(time.Since(start))) }()
	return f.FSM.Apply(entry)
}

func (f *timedFSM) Snapshot() (raft.FSMSnapshot, error) {
	f.replay.Store(0)
	return f.FSM.Snapshot()
}

func (f *timedFSM) Restore(snapshot io.ReadCloser) error {
	f.replay.Store(0)
	return f.FSM.Restore(snapshot)
}

// boundReplay calls snapshot whenever the replay time has reached maxReplay and the node is quiet, until ctx ends.
func (f *timedFSM) boundReplay(ctx context.Context, snapshot func(context.Context) (made bool)) {
	for before, pause := time.Duration(0), replayCheck; ; {
		if !tick.Sleep(ctx, pause) {
			return
		}
		replay := time.Duration(f.replay.Load())
		pause = replayCheck
		if replay >= maxReplay && replay-before < lullReplay && !snapshot(ctx) {
			f.replay.Store(int64(replay)) // undo the reset that the failed snapshot may have caused
			pause = replayRetry
		}
		before = replay
	}
}

// boundReplay starts a goroutine that takes snapshots to limit the replay time. The returned function stops it.
func (n *Node) boundReplay(fsm *timedFSM) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() {
		defer close(done)
		fsm.boundReplay(ctx, func(ctx context.Context) bool {
			err := n.Snapshot(ctx)
			if err != nil && ctx.Err() == nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
				n.logger.Warn("cannot take a Raft snapshot, which would make this node's next start faster; trying again", "in", replayRetry, "error", err)
			}
			return err == nil
		})
	}()
	return func() {
		cancel()
		<-done
	}
}
