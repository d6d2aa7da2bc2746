package leader

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
)

// TestFence: what a lost node holds is done elsewhere as soon as its machine is surely off. A fence
// that proves nothing changes nothing.
func TestFence(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(w *world, l *Leader)
		calls  int32 // while the node is out of reach; 0: the fence must not be asked
		proves bool
	}{
		"ends the machine": {calls: 1, proves: true},
		"fails": {calls: 3, change: func(_ *world, l *Leader) {
			fence := l.Fence
			l.Fence = func(ctx context.Context, n *model.Node) error { return errors.Join(fence(ctx, n), errNoQuorum) }
		}},
		"another node hears it": {change: func(_ *world, l *Leader) {
			l.Heard = func(context.Context, string) string { return "n2" }
		}},
		"its address belongs to another node": {change: func(w *world, _ *Leader) {
			w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: "n3", Name: "n3", Incarnation: 1, HTTPAddr: "n1:7700"}})
		}},
		"this node leads no more": {change: func(_ *world, l *Leader) {
			l.Verify = func(context.Context) error { return errNoQuorum }
		}},
		"it answers all the same": {calls: 3, change: func(w *world, l *Leader) {
			fence := l.Fence
			l.Fence = func(ctx context.Context, n *model.Node) error {
				w.beat("n1")
				return fence(ctx, n)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				e := newEnsemble(w)
				w.register("n3", 1, 1000)
				w.open("n1", "n2", "n3")
				l := w.leader()
				var calls atomic.Int32
				l.Heard = func(context.Context, string) string { return "" }
				l.Fence = func(_ context.Context, n *model.Node) error {
					calls.Add(1)
					if n.Name != "n1" {
						t.Errorf("%s is fenced", n.Name)
					}
					return nil
				}
				if tc.change != nil {
					tc.change(w, l)
				}
				defer w.lead(l.reassignWork, l.fenceLostNodes, w.beating("n2"), w.beating("n3"))()
				w.after(quiet - time.Millisecond)
				if calls.Load() != 0 {
					t.Fatal("fenced before its lease has lapsed")
				}
				w.after(loss - quiet - 2*looks)
				if calls.Load() != tc.calls || e.lost(e.running) != tc.proves || e.lost(e.armed[0]) != tc.proves {
					t.Errorf("the fence was asked %d times, want %d; lost: %t, %t; want %t", calls.Load(), tc.calls, e.lost(e.running), e.lost(e.armed[0]), tc.proves)
				}
			})
		})
	}
}

// TestNobodyFencesTheMajority: who has lost so many has rather lost the network.
func TestNobodyFencesTheMajority(t *testing.T) {
	bubble(t, func(w *world) {
		newEnsemble(w)
		l := w.leader()
		l.Heard = func(context.Context, string) string { return "" }
		l.Fence = func(context.Context, *model.Node) error { t.Error("it did"); return nil }
		defer w.lead(l.fenceLostNodes, w.beating("n2"))()
		w.after(2 * loss)
	})
}

// TestAProofIsOfOneLife: what a machine has started since it was ended is left alone.
func TestAProofIsOfOneLife(t *testing.T) {
	bubble(t, func(w *world) {
		e := newEnsemble(w)
		w.apply(model.OpConfirmDead, fsm.ConfirmDead{At: w.now(), ID: "n1", Life: 6, By: "ann"})
		defer w.lead(w.leader().reassignWork, w.beating("n1"), w.beating("n2"))()
		w.after(time.Second)
		if e.lost(e.running) {
			t.Error("the proof of a former life condemns this one's work")
		}
		w.apply(model.OpConfirmDead, fsm.ConfirmDead{At: w.now(), ID: "n1", Life: 7, By: "ann"})
		w.after(looks)
		if !e.lost(e.running) {
			t.Error("the proof changes nothing")
		}
		if s := e.store.Read().Shard(e.armed[9].RunID, e.armed[9].Task, 0); s.State != model.ShardPending || s.Maybe {
			t.Errorf("what was due after the end of the machine is %s, may have started: %t", s.State, s.Maybe)
		}
	})
}

// TestFenceIsTriedOn, until it works: a node that has been out of reach for long may hold work for
// hours.
func TestFenceIsTriedOn(t *testing.T) {
	bubble(t, func(w *world) {
		for _, id := range []string{"n1", "n2", "n3"} {
			w.register(id, 1, 1000)
		}
		w.open("n1", "n2", "n3")
		night := specOf("night")
		night.Tasks[0].StopAfter = model.Duration(6 * time.Hour)
		w.put(night)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: night.Key()})
		ref := w.store.Read().Shard("r", "main", 0).Ref()
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: "n1", Incarnation: 1}}})
		l, began := w.leader(), time.Now()
		l.Errors = nodeerrors.NewBoard(w.now)
		l.Heard = func(context.Context, string) string { return "" }
		l.Fence = func(context.Context, *model.Node) error {
			if time.Since(began) < 2*l.Timing.goneAfter() {
				return errNoQuorum
			}
			return nil
		}
		defer w.lead(l.reassignWork, l.fenceLostNodes, w.beating("n2"), w.beating("n3"))()
		w.after(l.Timing.goneAfter())
		failing := l.Errors.Current(0)
		w.after(2 * l.Timing.goneAfter())
		if fenced := l.Errors.Current(0); len(failing) != 1 || fenced != nil {
			t.Errorf("errors while the fence fails: %+v, and afterwards: %+v", failing, fenced)
		}
		if s := w.store.Read().Shard("r", "main", 0); s.State != model.ShardPending {
			t.Errorf("the run is %s on a node that is %s", s.State, w.store.Read().Node("n1").Status)
		}
	})
}
