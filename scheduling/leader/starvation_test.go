package leader

import (
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

func (w *world) pool(name string, limit int) {
	w.t.Helper()
	w.apply(model.OpApplyFile, model.ApplyFile{Pools: []model.PutPool{{Name: name, Limit: limit}}, PutJobs: model.PutJobs{At: w.now()}})
}

func (w *world) start(job, run string) {
	w.t.Helper()
	w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: run, Job: key(job)})
}

// end reports the success of what a run holds of a task.
func (w *world) end(run, task string) {
	w.t.Helper()
	s := w.store.Read().Shard(run, task, 0)
	if s == nil || !s.State.Held() {
		w.t.Fatalf("run %s, task %s: %+v, want it held", run, task, s)
	}
	w.report(s.Current.Node, fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportEnded, StartedAt: w.now(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
}

// What waits for a pool and can never have it keeps nothing of it from others.
func TestAPoolIsNotKeptForWhatCannotRun(t *testing.T) {
	for name, hopeless := range map[string]func(w *world, s *model.JobSpec){
		"its limit was lowered": func(_ *world, s *model.JobSpec) { s.Tasks[0].Pools[0].Weight = 3 },
		"no node meets its constraints": func(_ *world, s *model.JobSpec) {
			s.Constraints = []model.Constraint{{Attribute: "region", Value: "nowhere"}}
		},
		"no node is as large": func(_ *world, s *model.JobSpec) { s.Tasks[0].Weight = 101 },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				w.open("n1")
				defer w.lead(w.leader().placeShards, w.beating("n1"))()
				w.pool("db", 3)
				stuck, other := specOf("stuck"), specOf("other")
				stuck.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 2}}
				other.Tasks[0].Pools = []model.PoolUse{{Name: "db", Weight: 1}}
				hopeless(w, &stuck)
				w.put(stuck, other)
				w.start("other", "r1") // so that the pool has less than stuck takes
				w.pool("db", 2)
				w.start("stuck", "r2")
				w.after(time.Hour) // it has waited for long
				w.wantState("r1", model.ShardArmed)
				w.wantState("r2", model.ShardPending)
				w.start("other", "r3")
				w.after(time.Second)
				w.wantState("r3", model.ShardArmed)
			})
		})
	}
}

// A run that waits for the one before it holds nothing that this one needs to end:
// else both would wait for ever.
func TestARunInTheQueueHoldsNothingThatItWaitsFor(t *testing.T) {
	for name, bound := range map[string]func(w *world, s *model.JobSpec){
		"a pool": func(w *world, s *model.JobSpec) {
			w.pool("db", 1)
			for i := range s.Tasks {
				s.Tasks[i].Pools = []model.PoolUse{{Name: "db", Weight: 1}}
			}
		},
		"max_per_node": func(_ *world, s *model.JobSpec) { s.Tasks[0].MaxPerNode = 1 },
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				w.register("n1", 1, 100)
				s := specOf("a", model.Schedule{Every: model.Duration(10 * time.Second), Overlap: model.OverlapQueue})
				s.Tasks[0].Shards = &model.Shards{Count: 2, MaxParallel: 1}
				s.Tasks = append(s.Tasks, model.Task{Name: "then", Driver: model.DriverNoop, DependsOn: []string{"main"}})
				bound(w, &s)
				w.put(s)
				first := w.now().Add(model.Duration(10 * time.Second))
				defer w.firing()()
				w.after(25 * time.Second) // two are due
				runOf := func(at model.Time) string { return w.store.Read().Fire(s.Key(), at).RunID }
				one, two := runOf(first), runOf(first.Add(model.Duration(10*time.Second)))
				w.end(one, "main")
				w.after(time.Second)
				last := w.store.Read().Shard(one, "main", 1)
				if last.State != model.ShardArmed {
					t.Fatalf("the second shard is %s: %s", last.State, w.why(last))
				}
				if gate := w.gate(two); gate.State == model.ShardPending && w.why(gate) != "waiting for an earlier run of the same job to end; it uses no pool slots until then" {
					t.Errorf("the next run %s", w.why(gate))
				}
				w.report("n1", fsm.AttemptReport{AttemptRef: last.Ref(), Kind: fsm.ReportEnded, StartedAt: w.now(), ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
				w.after(time.Second)
				w.end(one, "then")
				w.after(time.Second)
				w.wantState(two, model.ShardArmed)
			})
		})
	}
}

// why says what a shard waits for.
func (w *world) why(s *model.Shard) string {
	return placement.NewExplainer(w.store.Read(), placement.Facts{Ready: w.leases.Ready}, w.now()).WhyPending(s)
}

// A run that had started, and was lost, waits for the run before it if that is run
// again as well. It must not take the room that this one needs.
func TestALostRunTakesNoRoomFromTheOneThatItWaitsFor(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("n2", 1, 60)
		status := func(node string, s model.NodeStatus) {
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: node, Status: s})
		}
		status("n2", model.NodeMaintenance)
		s := specOf("a", model.Schedule{Every: model.Duration(10 * time.Second), Overlap: model.OverlapQueue})
		s.Tasks[0].Weight = 50
		w.put(s)
		first := w.now().Add(model.Duration(10 * time.Second))
		defer w.firing()()
		w.after(21 * time.Second)
		runOf := func(at model.Time) string { return w.store.Read().Fire(s.Key(), at).RunID }
		one, two := runOf(first), runOf(first.Add(model.Duration(10*time.Second)))
		for _, run := range []string{one, two} { // the node knows that the first has succeeded
			w.report("n1", fsm.AttemptReport{AttemptRef: w.gate(run).Ref(), Kind: fsm.ReportStarted, StartedAt: w.now()})
		}
		status("n2", model.NodeReady)
		status("n1", model.NodeMaintenance)
		for _, run := range []string{two, one} {
			w.apply(model.OpDisplaceShards, fsm.DisplaceShards{At: w.now(), Kind: fsm.DisplaceLose, Items: []model.AttemptRef{w.gate(run).Ref()}})
			w.after(2 * time.Second)
			w.wantState(run, model.ShardArmed)
		}
	})
}
