package raftnode

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// sleepingFSM takes as many milliseconds for an entry as its index says.
type sleepingFSM struct{ raft.FSM }

func (sleepingFSM) Apply(entry *raft.Log) any {
	time.Sleep(time.Duration(entry.Index) * time.Millisecond)
	return nil
}

func (sleepingFSM) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }

// TestReplayIsBounded: a few entries that took long lead to one snapshot, when the work is over.
func TestReplayIsBounded(t *testing.T) {
	for name, c := range map[string]struct {
		entries, millis uint64
		refused, want   int
	}{
		"little":     {10, 100, 0, 0},
		"much":       {5, 500, 0, 1},
		"refused":    {5, 500, 1, 2},
		"never over": {4000, 500, 0, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Minute)
			defer cancel()
			fsm, snapshots, applied := &timedFSM{FSM: sleepingFSM{}}, 0, make(chan struct{})
			go func() {
				defer close(applied)
				for range c.entries {
					fsm.Apply(&raft.Log{Index: c.millis})
				}
			}()
			fsm.boundReplay(ctx, func(context.Context) bool {
				snapshots++
				_, _ = fsm.Snapshot()
				return snapshots > c.refused
			})
			if <-applied; snapshots != c.want {
				t.Errorf("%s: %d snapshots, want %d", name, snapshots, c.want)
			}
		})
	}
}
