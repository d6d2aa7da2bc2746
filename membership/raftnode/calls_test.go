package raftnode

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// slowFSM takes a moment for each entry, so that committed ones queue up.
type slowFSM struct{ listFSM }

func (f *slowFSM) Apply(l *raft.Log) any {
	time.Sleep(time.Microsecond) // virtual
	return f.listFSM.Apply(l)
}

// TestHurriedShutdownAnswersWhatIsCommitted: raft drops its queues when it stops, and a call that
// waits in one would wait for ever.
func TestHurriedShutdownAnswersWhatIsCommitted(t *testing.T) {
	for name, hurry := range map[string]func(*Node, context.CancelFunc){
		"the context has ended": func(_ *Node, cancel context.CancelFunc) { cancel() },
		"the store has failed":  func(n *Node, _ context.CancelFunc) { n.guard.fail(ErrWriteFailed) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := slowLeader(t)
				answers := make(chan error, 32)
				for range cap(answers) {
					go func() {
						_, err := n.Apply(t.Context(), nil)
						answers <- err
					}()
					synctest.Wait() // each is committed by itself
				}
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				hurry(n, cancel)
				_ = n.Shutdown(ctx) // an ended context may be reported
				synctest.Wait()
				if len(answers) != cap(answers) {
					t.Fatalf("%d of %d calls were answered", len(answers), cap(answers))
				}
				for range cap(answers) {
					if err := <-answers; err != nil {
						t.Errorf("a committed entry: %v", err)
					}
				}
			})
		})
	}
}

// slowLeader is the only node of its cluster, with a slowFSM.
func slowLeader(t *testing.T) *Node {
	t.Helper()
	store := raft.NewInmemStore()
	addr, transport := raft.NewInmemTransport("n")
	n, err := Open(Config{
		ID: "n", Transport: transport, FSM: &slowFSM{}, Logger: testLogger(t), OnFatal: func(error) {},
		Stores: &Stores{Log: store, Stable: store, Snapshots: raft.NewInmemSnapshotStore()},
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := n.Bootstrap(t.Context(), []raft.Server{{ID: "n", Address: addr}}); err != nil {
		t.Fatal(err)
	}
	return simLeader(t, []*simNode{{Node: n}}).Node
}
