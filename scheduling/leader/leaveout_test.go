package leader

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// perNodeScene has the nodes n1 to n3, and the job "each", whose task "main" has a shard for each node.
type perNodeScene struct {
	*world
	// stops has the function that silences each node.
	stops map[string]func()
}

// withPerNodeJob runs a test from 2 s before the first run of the job is due. If that run begins with the per_node task,
// it has been cut by then.
func withPerNodeJob(t *testing.T, change func(*model.JobSpec), test func(*perNodeScene)) {
	bubble(t, func(w *world) {
		s := &perNodeScene{w, map[string]func(){}}
		w.open()
		for _, id := range []string{"n1", "n2", "n3"} {
			s.start(id, 1)
		}
		spec := specOf("each", every(5*time.Minute))
		spec.Tasks[0].Shards = &model.Shards{PerNode: true}
		change(&spec)
		w.put(specOf("steps"), spec)
		l := w.leader()
		defer w.lead(l.commitFires, l.placeShards, l.reassignWork, l.evaluateWaits, l.trackAwaitedRuns)()
		defer func() {
			for _, stop := range s.stops {
				stop()
			}
		}()
		next, err := FirstInstants(&spec, w.now())
		if err != nil {
			t.Fatal(err)
		}
		w.after(next[0].Sub(w.now()) - 2*time.Second)
		test(s)
	})
}

func (s *perNodeScene) start(id string, incarnation uint64) {
	s.apply(model.OpRegisterNode, fsm.RegisterNode{At: s.now(), Node: model.Node{ID: id, Name: id, Incarnation: incarnation, Capacity: 100, Format: model.Format}})
	s.stops[id] = s.lead(s.beating(id), s.node(id))
}

func (s *perNodeScene) setStatus(status model.NodeStatus, ids ...string) {
	for _, id := range ids {
		s.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: s.now(), ID: id, Status: status, By: "test"})
	}
}

func (s *perNodeScene) want(want string) {
	s.t.Helper()
	v, got := s.store.Read(), "no run"
	for run := range v.Runs(key("each")) {
		rt := v.Task(run.ID, "main")
		got = fmt.Sprintf("%s: %d done, %d failed, left out %v", run.State, rt.Done, rt.Failed, rt.LeftOut)
		break
	}
	if got != want {
		s.t.Errorf("got %q, want %q", got, want)
	}
}

func rolling(s *model.JobSpec) {
	s.Tasks[0].Shards.MaxParallel, s.Tasks[0].Shards.MaxFailures = 1, new(0)
}

func dividing(s *model.JobSpec) { s.Tasks[0].Shards.Range = &[2]int64{0, 9} }

func callingSteps(s *model.JobSpec) {
	s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "steps"}, Shards: s.Tasks[0].Shards}
}

func TestANodeThatBecomesAbsentAfterTheCutIsLeftOut(t *testing.T) {
	events := map[string]func(*perNodeScene, string){
		"silent":      func(s *perNodeScene, id string) { s.stops[id]() },
		"just silent": func(s *perNodeScene, id string) { s.after(1900 * time.Millisecond); s.stops[id]() },
		"drained":     func(s *perNodeScene, id string) { s.setStatus(model.NodeDraining, id) },
		"maintenance": func(s *perNodeScene, id string) { s.setStatus(model.NodeMaintenance, id) },
		"removed":     func(s *perNodeScene, id string) { s.stops[id](); s.setStatus(model.NodeLeft, id) },
	}
	for kind, change := range map[string]func(*model.JobSpec){
		"plain":      func(*model.JobSpec) {},
		"idempotent": func(s *model.JobSpec) { s.Tasks[0].Idempotent = true },
		"rolling":    rolling,
		"range":      dividing,
	} {
		for event, happen := range events {
			for _, id := range []string{"n1", "n2", "n3"} { // one of them has the gate
				t.Run(strings.Join([]string{kind, event, id}, "/"), func(t *testing.T) {
					withPerNodeJob(t, change, func(s *perNodeScene) {
						happen(s, id)
						s.after(12 * time.Second)
						done := 2
						if kind == "range" {
							done = 3
						}
						s.want(fmt.Sprintf("succeeded: %d done, 0 failed, left out [%s]", done, id))
					})
				})
			}
		}
	}
}

func TestANodeThatNoLongerMatchesIsLeftOut(t *testing.T) {
	for policy, want := range map[string]string{
		model.AbsentSkip: "succeeded: 2 done, 0 failed, left out [n2]",
		model.AbsentFail: "failed: 2 done, 1 failed, left out []",
	} {
		constrain := func(s *model.JobSpec) {
			s.Tasks[0].Shards.AbsentNodes = policy
			s.Constraints = []model.Constraint{{Attribute: "label.role", Operator: "!=", Value: "db"}}
		}
		withPerNodeJob(t, constrain, func(s *perNodeScene) {
			node := *s.store.Read().Node("n2")
			node.Labels = map[string]string{"role": "db"}
			s.apply(model.OpRegisterNode, fsm.RegisterNode{At: s.now(), Node: node})
			s.after(12 * time.Second)
			s.want(want)
		})
	}
}

func TestAShortRestartKeepsTheShard(t *testing.T) {
	withPerNodeJob(t, rolling, func(s *perNodeScene) {
		s.stops["n2"]()
		s.after(8 * time.Second)
		s.start("n2", 2)
		s.after(3 * time.Second)
		s.want("succeeded: 3 done, 0 failed, left out []")
	})
}

func TestOtherPoliciesLeaveNoNodeOut(t *testing.T) {
	for policy, want := range map[string]string{model.AbsentFail: "failed: 2 done, 1 failed", model.AbsentWait: "running: 2 done, 0 failed"} {
		withPerNodeJob(t, func(s *model.JobSpec) { s.Tasks[0].Shards.AbsentNodes = policy }, func(s *perNodeScene) {
			s.setStatus(model.NodeDraining, "n2")
			s.after(time.Minute)
			s.want(want + ", left out []")
		})
	}
}

func TestAGateWithoutNodesIsCutAgain(t *testing.T) {
	withPerNodeJob(t, dividing, func(s *perNodeScene) {
		s.setStatus(model.NodeDraining, "n1", "n2", "n3")
		s.after(15 * time.Second)
		s.want("pending: 0 done, 0 failed, left out []")
		s.start("n4", 1)
		s.after(2 * time.Second)
		s.want("succeeded: 1 done, 0 failed, left out []")
		for run := range s.store.Read().Runs(key("each")) {
			if got := s.store.Read().Shard(run.ID, "main", 0).Count; got > 1 {
				t.Errorf("the only shard has one of %d parts", got)
			}
		}
	})
}

func TestACommandGivesUpWhenNoNodeIsAvailable(t *testing.T) {
	for _, silence := range []time.Duration{0, 2 * time.Second, 7 * time.Second} {
		withPerNodeJob(t, func(*model.JobSpec) {}, func(s *perNodeScene) {
			s.after(10 * time.Second)
			s.stops["n2"]()
			s.after(silence)
			spec := specOf("command")
			spec.Tasks[0].Shards = &model.Shards{PerNode: true, AbsentNodes: model.AbsentFail}
			spec.Tasks[0].OnNodeLoss, spec.Tasks[0].StopAfter = model.OnLossFail, model.Duration(40*time.Second)
			selection := &model.RunSelection{NodeSelection: model.NodeSelection{Names: []string{"n2"}}}
			s.apply(model.OpRunCommand, fsm.RunCommand{Start: fsm.StartRun{At: s.now(), ID: "c1", Job: spec.Key(), Selection: selection}, Spec: spec, Line: "id"})
			s.after(20 * time.Second)
			if run := s.store.Read().Run("c1"); run == nil || run.State.Ended() {
				t.Errorf("after a silence of %s, the command has not waited for a restart", silence)
			}
			s.after(40 * time.Second)
			if run := s.store.Read().Run("c1"); run != nil && !run.State.Ended() { // an ended command leaves the state
				t.Errorf("after a silence of %s, the run is %s", silence, run.State)
			}
		})
	}
}

func TestTheCallForAnAbsentNodeIsLeftOut(t *testing.T) {
	for name, tt := range map[string]struct {
		divides bool
		removed bool
		want    string
	}{
		"silent":            {want: "succeeded: 2 done, 0 failed, left out [n3]"},
		"removed":           {removed: true, want: "succeeded: 2 done, 0 failed, left out [n3]"},
		"silent with range": {divides: true, want: "succeeded: 3 done, 0 failed, left out [n3]"},
	} {
		t.Run(name, func(t *testing.T) {
			change := func(s *model.JobSpec) {
				rolling(s)
				callingSteps(s)
				if tt.divides {
					dividing(s)
				}
			}
			withPerNodeJob(t, change, func(s *perNodeScene) {
				s.after(1900 * time.Millisecond)
				s.stops["n2"]() // its call holds up that of n3
				s.after(6 * time.Second)
				s.stops["n3"]()
				if tt.removed {
					s.setStatus(model.NodeLeft, "n3")
				}
				s.start("n2", 2)
				s.after(15 * time.Second)
				s.want(tt.want)
			})
		})
	}
}
