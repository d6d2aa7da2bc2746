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

// Raft makes a snapshot after so many entries. But one entry may hold a thousand jobs, or a whole backup: a
// cluster that works at night only would take weeks to get there, and apply all of them again at each start. So a
// snapshot is also made when applying what came after the last has taken maxReplay. That waits for a lull, in
// which Apply has taken less than lullReplay within a replayCheck. Under more load raft's own count is soon reached.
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

// boundReplay calls snapshot when one is due, until ctx ends.
func (f *timedFSM) boundReplay(ctx context.Context, snapshot func(context.Context) (made bool)) {
	for before, pause := time.Duration(0), replayCheck; ; {
		if !tick.Sleep(ctx, pause) {
			return
		}
		replay := time.Duration(f.replay.Load())
		pause = replayCheck
		if replay >= maxReplay && replay-before < lullReplay && !snapshot(ctx) {
			f.replay.Store(int64(replay)) // raft may refuse after it has asked the FSM
			pause = replayRetry
		}
		before = replay
	}
}

// boundReplay makes those snapshots. It returns a function that stops it, and waits for that.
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
