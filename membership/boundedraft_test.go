package membership

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

// hungRaft is a leader whose disk hangs when a server is added.
type hungRaft struct {
	autopilot.Raft
	entered, released chan struct{}
}

func (h hungRaft) AddNonvoter(raft.ServerID, raft.ServerAddress, uint64, time.Duration) raft.IndexFuture {
	close(h.entered)
	<-h.released
	return failedFuture{raft.ErrRaftShutdown}
}

type constantMembers []Member

func (m constantMembers) Watch() ([]Member, <-chan struct{}) { return m, nil }

func TestReconcilerStopsWhileAChangeHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		me := member(1, StatusAlive, 0)
		leader, stop := l.found(me)
		stop()
		hung := hungRaft{leader, make(chan struct{}), make(chan struct{})}
		defer close(hung.released)
		r, err := NewReconciler(ReconcilerConfig{
			Raft: hung, LocalID: raft.ServerID(me.ID), Members: constantMembers{me, member(2, StatusAlive, 0)}, Logger: testLogger(t),
			Stats: func(context.Context, map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats {
				return nil
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		done := make(chan error, 1)
		go func() { done <- r.Run(ctx) }()
		select {
		case <-hung.entered:
		case <-time.After(time.Minute):
			t.Fatal("the new member was not added")
		}
		cancel()
		select {
		case <-done:
		case <-time.After(2 * abandonAfter):
			t.Error("Run has not returned")
		}
	})
}

func TestNoChangeBeginsAfterTheStop(t *testing.T) {
	closed := make(chan struct{})
	close(closed)
	leader := boundedRaft{hungRaft{entered: make(chan struct{}), released: closed}, closed}
	if err := leader.AddNonvoter("id", "address", 0, 0).Error(); !errors.Is(err, context.Canceled) {
		t.Errorf("error = %v, want %v", err, context.Canceled)
	}
}
