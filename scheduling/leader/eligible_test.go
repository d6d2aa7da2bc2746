package leader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

// TestPerNodeWhereItMay: a per_node task has shards for the nodes that may take it, and
// none that waits for ever for one that may not.
func TestPerNodeWhereItMay(t *testing.T) {
	for name, ask := range map[string]func(*model.JobSpec){
		"constraint": func(s *model.JobSpec) { s.Constraints = []model.Constraint{{Attribute: "label.disk", Value: "ssd"}} },
		"expression": func(s *model.JobSpec) {
			s.Tasks[0].Constraints = []model.Constraint{{Attribute: "name", Operator: model.OpRegexp, Value: "^n1$"}}
		},
		"weight": func(s *model.JobSpec) { s.Tasks[0].Weight = 5 },
		"region": func(s *model.JobSpec) { s.Region, s.RegionPolicy = "eu", model.RegionRequire },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n2", 1, 2)
				w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{
					ID: "n1", Name: "n1", Incarnation: 1, Capacity: 100, Region: "eu", Labels: map[string]string{"disk": "ssd"},
				}})
				w.open("n1", "n2")
				s := specOf("pn", every(time.Minute))
				s.Schedules[0].Overlap = ""
				s.Tasks[0].Shards = &model.Shards{PerNode: true}
				ask(&s)
				w.put(s)
				l := w.leader()
				stop := w.lead(l.commitFires, l.placeShards, w.beating("n1"), w.beating("n2"), w.node("n1"), w.node("n2"))
				w.after(10*time.Minute + time.Second)
				stop()
				if st := w.store.Read().Stats(key("pn")); st.Ran != 10 || len(st.Skipped) > 0 {
					t.Errorf("%d ran, skipped %v", st.Ran, st.Skipped)
				}
				for r := range w.store.Read().Runs(key("pn")) {
					if rt := w.store.Read().Task(r.ID, "main"); r.StartedAt != 0 && (rt.Shards != 1 || rt.Done != 1) {
						t.Errorf("run of %s: %d of %d shards done", r.ScheduledAt, rt.Done, rt.Shards)
					}
				}
			})
		})
	}
}

// TestPerNodeOfNoNode: with no node that may take it the task waits for the first one.
func TestPerNodeOfNoNode(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 1)
		w.open("n1")
		l := w.leader()
		defer w.lead(l.placeShards, w.beating("n1"), w.beating("n2"), w.node("n1"), w.node("n2"))()
		w.sharded("heavy", model.Shards{PerNode: true}, 50)
		w.after(time.Minute)
		if r := w.store.Read().Run("heavy-1"); r.State != model.RunRunning && r.State != model.RunPending {
			t.Errorf("the run is %s (%s)", r.State, r.Reason)
		}
		w.register("n2", 1, 100)
		w.after(5 * time.Second)
		if r := w.store.Read().Run("heavy-1"); r.State != model.RunSucceeded {
			t.Errorf("with a node that may take it the run is %s", r.State)
		}
	})
}

// TestStrandedByItsLabels: a shard whose node came back as one that may not take it fails,
// and holds up nothing.
func TestStrandedByItsLabels(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open()
		defer w.lead(w.leader().placeShards, w.beating("n1"))()
		w.leases.Close() // it is cut for its node, and cannot be placed there before that is back
		w.sharded("j", model.Shards{PerNode: true}, 50)
		w.after(2 * time.Second)
		w.register("n1", 2, 10)
		w.open("n1")
		w.after(2 * time.Second)
		if r := w.store.Read().Run("j-1"); r.State != model.RunFailed {
			t.Errorf("the run is %s", r.State)
		}
	})
}

// TestWhatMoreMachinesHelp: the autoscaler counts only work that one more machine could
// take.
func TestWhatMoreMachinesHelp(t *testing.T) {
	one := func(change func(*model.JobSpec)) model.JobSpec {
		s := specOf("j")
		s.Tasks[0].Shards = &model.Shards{Count: 50}
		change(&s)
		return s
	}
	for name, c := range map[string]struct {
		spec model.JobSpec
		want int
	}{
		"room":                       {one(func(s *model.JobSpec) {}), 50},
		"max_per_node":               {one(func(s *model.JobSpec) { s.Tasks[0].MaxPerNode = 1 }), 50},
		"a pool with room for three": {one(func(s *model.JobSpec) { s.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 2}} }), 3},
		"a machine that nobody has":  {one(func(s *model.JobSpec) { s.Constraints = []model.Constraint{{Attribute: "label.gpu", Value: "yes"}} }), 0},
		"more than any machine has":  {one(func(s *model.JobSpec) { s.Tasks[0].Weight = 11 }), 0},
		"one node by its name":       {one(func(s *model.JobSpec) { s.Constraints = []model.Constraint{{Attribute: "name", Value: "n1"}} }), 0},
		"a pattern of names": {one(func(s *model.JobSpec) {
			s.Constraints = []model.Constraint{{Attribute: "name", Operator: model.OpRegexp, Value: `^n\d+$`}}
		}), 50},
		"its own node": {one(func(s *model.JobSpec) { s.Tasks[0].Shards = &model.Shards{PerNode: true} }), 0},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 10)
				w.register("n2", 1, 10)
				w.open("n1", "n2")
				w.apply(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: "db", Limit: 7}}, PutJobs: model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: c.spec}}}})
				w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r1", Job: key("j")})
				if c.spec.Tasks[0].Shards.PerNode {
					s := w.store.Read().Shard("r1", "main", 0)
					w.apply(model.OpCutTasks, fsm.CutTasks{At: w.now(), Cuts: []fsm.Cut{{AttemptRef: s.Ref(), Nodes: []string{"n1", "n2"}}}})
				}
				l := w.leader()
				if s := l.scaler().Sample(w.store.Read(), new(scaling(1, 9)), w.now()); s.Waiting != c.want {
					t.Errorf("%d waits, want %d", s.Waiting, c.want)
				}
			})
		})
	}
}

// TestManyPerNodeTasks: the cuts of a wide job come in several entries, none of them large.
func TestManyPerNodeTasks(t *testing.T) {
	const tasks, nodes = 60, 50
	bubble(t, func(w *world) {
		for i := range nodes {
			w.register(fmt.Sprint("n", i), 1, 100)
		}
		w.open()
		s := specOf("wide")
		s.Tasks = nil
		for i := range tasks {
			s.Tasks = append(s.Tasks, model.Task{Name: fmt.Sprint("t", i), Driver: model.DriverNoop, Shards: &model.Shards{PerNode: true}})
		}
		w.put(s)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r1", Job: s.Key()})
		stop := w.lead(w.leader().placeShards)
		w.after(time.Second)
		stop()
		if n := w.proposed(model.OpCutTasks); n != tasks*nodes/placement.MaxPlacements {
			t.Errorf("%d entries", n)
		}
		for rt := range w.store.Read().Tasks("r1") {
			if rt.Shards != nodes {
				t.Errorf("task %s has %d shards", rt.Name, rt.Shards)
			}
		}
	})
}

// TestPerNodeWithoutADeadNode: a fire every minute, and n2 is dead.
func TestPerNodeWithoutADeadNode(t *testing.T) {
	for rule, want := range map[string]string{
		"":               "succeeded: 1 of 1, left out [n2]",
		model.AbsentFail: "failed: 1 of 2, left out [] its node n2 is unreachable",
		model.AbsentWait: "running: 1 of 2, left out []",
	} {
		bubble(t, func(w *world) {
			w.register("n1", 1, 100)
			w.register("n2", 1, 100)
			w.open("n1", "n2")
			s := specOf("pn", every(time.Minute))
			s.Tasks[0].Shards = &model.Shards{PerNode: true, AbsentNodes: rule}
			w.put(s)
			l := w.leader()
			stop := w.lead(l.commitFires, l.placeShards, l.reassignWork, w.beating("n1"), w.node("n1"))
			w.after(10*time.Minute + time.Second) // by then the log has n2 as down
			stop()
			seen := 0
			for r := range w.store.Read().Runs(key("pn")) {
				rt := w.store.Read().Task(r.ID, "main")
				if got := fmt.Sprintf("%s: %d of %d, left out %v %s", rt.State, rt.Done, rt.Shards, rt.LeftOut, rt.Reason); r.StartedAt != 0 && strings.TrimSpace(got) != want {
					t.Errorf("absent_nodes = %q, run of %s: %s", rule, r.ScheduledAt, got)
				}
				seen++
			}
			if seen == 0 {
				t.Error("nothing ran")
			}
		})
	}
}

// TestPerNodeWhileANodeIsSuspect: it has a shard if it is back soon, and none if not.
func TestPerNodeWhileANodeIsSuspect(t *testing.T) {
	for shards, back := range map[int]time.Duration{2: 2 * time.Second, 1: 6 * time.Second} {
		bubble(t, func(w *world) {
			w.register("n1", 1, 100)
			w.register("n2", 1, 100)
			w.open("n1", "n2")
			defer w.lead(w.leader().placeShards, w.beating("n1"))()
			w.after(2 * time.Second)
			w.sharded("each", model.Shards{PerNode: true}, 1)
			w.after(back)
			defer w.lead(w.beating("n2"))()
			w.after(2 * time.Second)
			if rt := w.store.Read().Task("each-1", "main"); len(rt.Nodes) != shards {
				t.Errorf("back after %s: cut for %v", back, rt.Nodes)
			}
		})
	}
}

// An empty list is often that of machines which a cluster does not have.
func TestAnEmptyTaskNeedsNoNodeOfItsKind(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		s := specOf("none", every(time.Minute))
		s.Tasks[0].Shards, s.Constraints = &model.Shards{NoItems: true}, []model.Constraint{{Attribute: "label.gpu", Value: "yes"}}
		w.put(s)
		l := w.leader()
		defer w.lead(l.commitFires, l.placeShards, w.beating("n1"), w.node("n1"))()
		if w.after(2*time.Minute + time.Second); w.store.Read().Stats(key("none")).Ran != 2 {
			t.Errorf("%+v", w.store.Read().Stats(key("none")))
		}
	})
}

func TestAnUnknownRegionIsAWarning(t *testing.T) {
	bubble(t, func(w *world) {
		w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: "n1", Name: "n1", Incarnation: 1, Capacity: 1, Region: "asia"}})
		for region, want := range map[string]int{"asia": 0, "aisa": 1} {
			s := specOf("j")
			s.Region = region
			if got := placement.Warnings(w.store.Read(), []model.PutJob{{Spec: s}}); len(got) != want {
				t.Errorf("region %s: %q", region, got)
			}
		}
	})
}
