package leader

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// term runs all loops of a new leader, with heartbeats of n2.
func (w *world) term() (stop func()) {
	l := w.leader()
	return w.lead(func(ctx context.Context) error { return l.Run(ctx, w.store.Index()) }, w.beating("n2"))
}

func (e *ensemble) wasLost() bool { return e.gate("running").Losses > 0 }

func TestTheWaitForALostNodeSurvivesElections(t *testing.T) {
	for name, tc := range map[string]struct {
		restarts bool
		within   time.Duration
	}{
		"every leader was a follower before": {false, loss + time.Second},
		// Such a leader knows only what the latest entry says, and counts from replaying it.
		"every leader has just started": {true, loss + 20*time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				e, began := newEnsemble(w), time.Now()
				if !tc.restarts {
					defer w.lead(func(ctx context.Context) error { return w.leases.WatchRevocations(ctx, w.store) })()
				}
				for !e.wasLost() && time.Since(began) < tc.within {
					if tc.restarts {
						w.leases = NewLeases(w.mono, w.timing)
					}
					stop := w.term()
					for until := time.Now().Add(9 * time.Second); !e.wasLost() && time.Now().Before(until); {
						w.after(looks)
					}
					stop()
				}
				if took := time.Since(began); !e.wasLost() || took < loss || took > tc.within {
					t.Errorf("lost: %t after %s, want between %s and %s", e.wasLost(), took, loss, tc.within)
				}
			})
		})
	}
}

func TestARevokedNodeGetsNoLeaseBeforeItRegisters(t *testing.T) {
	bubble(t, func(w *world) {
		e := newEnsemble(w)
		before := w.store.Read().Node("n1").RegisteredAt(7)
		stop := w.term()
		w.after(quiet + 2*looks)
		n := w.store.Read().Node("n1")
		if n.Revoked == nil || n.RegisteredAt(7) != 0 {
			t.Fatalf("the node's row is %+v", n)
		}
		if w.leases.Heartbeat("n1", 7, before).OK {
			t.Error("a heartbeat that read the row before the revocation got a lease")
		}
		w.after(30 * time.Second)
		if w.beat("n1").OK || !w.beat("n1").OK {
			t.Error("want no lease with the heartbeat that registers the node, and one with the next")
		}
		stop()
		defer w.term()() // the old revocation must not shorten this leader's wait
		if w.after(loss - 2*looks); e.wasLost() {
			t.Error("lost although the node had a new lease")
		}
	})
}

// The proposer puts concurrent commands into one entry, where they share an index.
func TestARegistrationInTheEntryOfTheRevocation(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		_, index := w.entry(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: *w.store.Read().Node("n1")})
		w.leases.noteRevoked("n1", index)
		if !w.beat("n1").OK {
			t.Error("the node gets no lease, and has no reason to register again")
		}
	})
}

func TestANodeGetsNoWorkWhileItCatchesUp(t *testing.T) {
	bubble(t, func(w *world) {
		w.open()
		w.leases.Contact("n1")
		const returned = 5000 // the index of its registration
		for _, applied := range []uint64{0, returned - maxBacklog - 1, returned - maxBacklog} {
			changed := w.leases.Changed()
			w.leases.ObserveApplied("n1", applied)
			if !w.leases.Heartbeat("n1", 1, returned).OK {
				t.Fatal("it gets no lease, so what it runs would be killed")
			}
			_, ready := w.leases.Ready("n1")
			if ready != (applied == returned-maxBacklog) {
				t.Errorf("at index %d it is ready: %t", applied, ready)
			}
			if ready {
				<-changed // placement must be woken
			}
		}
	})
}

func TestANodeThatStaysAwayCostsFewEntries(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		defer w.lead(w.leader().reassignWork)()
		w.after(time.Hour)
		if n := w.proposed(model.OpRevokeLeases); n == 0 || n > 40 {
			t.Errorf("%d entries in an hour", n)
		}
	})
}

func TestATaskThatWaitsForItsNode(t *testing.T) {
	bubble(t, func(w *world) {
		for _, id := range []string{"n1", "n2", "n3"} {
			w.register(id, 1, 100)
		}
		w.open("n1", "n2", "n3")
		s := specOf("a")
		s.Tasks[0].OnNodeLoss = model.OnLossWait
		w.put(s)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "run", Job: s.Key()})
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate("run").Ref(), Node: "n1", Incarnation: 1}}})
		l := w.leader()
		var fenced atomic.Bool
		l.Heard = func(context.Context, string) string { return "" }
		l.Fence = func(context.Context, *model.Node) error { fenced.Store(true); return nil }
		defer w.lead(l.reassignWork, l.fenceLostNodes, w.beating("n2"), w.beating("n3"))()
		w.after(10 * time.Minute)
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "n1", Status: model.NodeLeft})
		w.after(10 * time.Minute)
		if got := w.gate("run").State; !got.Held() || fenced.Load() {
			t.Fatalf("the shard on a node that is down and removed is %s; fenced: %t", got, fenced.Load())
		}
		w.apply(model.OpConfirmDead, fsm.ConfirmDead{At: w.now(), ID: "n1", Life: 1})
		if w.after(2 * looks); w.gate("run").State != model.ShardPending {
			t.Errorf("the shard is %s after its node was confirmed dead", w.gate("run").State)
		}
	})
}

func TestARestartedWorkerIsNotRevokedBeforeItsFirstHeartbeat(t *testing.T) {
	bubble(t, func(w *world) {
		w.state.Enroll(w.now(), "w", model.Format, model.DefaultNamespace)
		w.open("w")
		l := w.leader()
		revokedAfter := func(d time.Duration) bool {
			w.after(d)
			l.revokeSilent(w.t.Context(), w.store.Read())
			return w.store.Read().Node("w").Revoked != nil
		}
		if !revokedAfter(time.Minute) {
			w.t.Fatal("a silent worker was not revoked")
		}
		restarted := model.WorkerDescription{Name: "w", Incarnation: 2, Host: "w", Capacity: 100, Format: model.Format}
		if _, err := l.RegisterWorker(w.t.Context(), fsm.RegisterWorker{ID: "w", Worker: restarted}, 0); err != nil {
			w.t.Fatal(err)
		}
		if revokedAfter(w.timing.Heartbeat) {
			w.t.Error("the worker was revoked just after its registration, so it must register again")
		}
		if !revokedAfter(w.timing.leaseExpiry()) {
			w.t.Error("a worker that sends no heartbeat after its registration was not revoked")
		}
	})
}
