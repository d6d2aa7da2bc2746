package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

func TestJudgeHealth(t *testing.T) {
	timing := DefaultTiming()
	fenced := timing.fenceAfter(&model.Task{})
	for _, tt := range []struct {
		name    string
		quiet   time.Duration
		refused bool
		gossip  model.Gossip
		want    model.Health
	}{
		{"just answered", 0, false, model.GossipAlive, model.HealthOK},
		{"two heartbeats missing", 1499 * time.Millisecond, false, model.GossipAlive, model.HealthOK},
		{"three missing", 1500 * time.Millisecond, false, model.GossipAlive, model.HealthSuspect},
		{"gossip has lost it", 0, false, model.GossipFailed, model.HealthSuspect},
		{"its agent restarts", 100 * time.Millisecond, true, model.GossipAlive, model.HealthSuspect},
		{"its agent is gone", 2 * time.Second, true, model.GossipAlive, model.HealthDown},
		{"it said good-bye", 2 * time.Second, false, model.GossipLeft, model.HealthDown},
		{"it says good-bye, and beats still", 0, false, model.GossipLeft, model.HealthOK},
		{"silent", fenced - 1, false, model.GossipFailed, model.HealthSuspect},
		{"silent until it was surely fenced", fenced, false, model.GossipAlive, model.HealthDown},
	} {
		if got := classifyHealth(tt.quiet, tt.refused, tt.gossip, timing); got != tt.want {
			t.Errorf("%s: %s, want %s", tt.name, got, tt.want)
		}
	}
}

// TestEvicts: only past the deadline, only what runs, and only once.
func TestEvicts(t *testing.T) {
	bubble(t, func(w *world) {
		e := newEnsemble(w)
		why := func() string {
			return w.store.Read().Shard(e.running.RunID, e.running.Task, 0).Why
		}
		w.apply(model.OpDrainNode, fsm.DrainNode{At: w.now(), ID: "n1", Status: model.NodeDraining, EvictAt: w.now() + 1e9})
		defer w.lead(w.leader().reassignWork, w.beating("n1"), w.beating("n2"))()
		w.after(time.Second - time.Millisecond)
		if why() != "" {
			t.Fatal("evicted before the deadline")
		}
		w.after(time.Second)
		if why() != model.WhyDrain || w.proposed(model.OpEvictShards) != 1 {
			t.Errorf("running because %q after %d proposals", why(), w.proposed(model.OpEvictShards))
		}
	})
}

// TestLeft: a node that said good-bye is left as soon as it surely starts nothing
// any more, whatever an operator had said of it.
func TestLeft(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("n2", 1, 100)
		w.open("n1", "n2")
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeDraining})
		l := w.leader()
		l.Gossip = func(id string) model.Gossip {
			if id == "n1" {
				return model.GossipLeft
			}
			return model.GossipAlive
		}
		defer w.lead(l.reassignWork, w.beating("n2"))()
		w.after(quiet - time.Millisecond)
		if s := w.store.Read().Node("n1").Status; s != model.NodeDraining {
			t.Errorf("%s while it may have a lease", s)
		}
		w.after(looks)
		if s := w.store.Read().Node("n1").Status; s != model.NodeLeft {
			t.Errorf("%s after its lease", s)
		}
		if s := w.store.Read().Node("n2").Status; s != model.NodeReady {
			t.Errorf("the other one is %s", s)
		}
	})
}
