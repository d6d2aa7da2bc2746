package placement

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// site is a state with the nodes a, b and c, which the test leads.
type site struct {
	*fsmtest.State
	now   model.Time
	loads map[string]model.NodeLoad
	runs  int
}

func newSite(t *testing.T, capacity int, specs ...model.JobSpec) *site {
	s := &site{State: fsmtest.New(t), now: noon}
	for _, id := range []string{"a", "b", "c"} {
		s.Register(noon, id, 1, capacity)
	}
	s.Put(noon, specs...)
	return s
}

func inFirstLife(string) (uint64, bool) { return 1, true }

func (s *site) facts() Facts {
	return Facts{Ready: inFirstLife, Load: func(id string) (model.NodeLoad, bool) { return s.loads[id], true }}
}

func (s *site) start(job string) string {
	s.runs++
	id := fmt.Sprintf("run-%02d", s.runs)
	s.Do(model.OpStartRun, fsm.StartRun{At: s.now, ID: id, Job: fsmtest.Key(job)})
	return id
}

func (s *site) planner(facts func() Facts) *Planner {
	return NewPlanner(PlannerConfig{Store: s.Store, Rules: NewRuleBook(), Facts: facts, Now: func(*fsm.View) model.Time { return s.now }})
}

// plan returns the first plan of a new Planner.
func (s *site) plan(facts Facts) *Plan {
	planner := s.planner(func() Facts { return facts })
	defer planner.Close()
	return planner.Plan()
}

// place arms what it can.
func (s *site) place() []fsm.Placement {
	plan := s.plan(s.facts())
	s.Do(model.OpArmShards, fsm.ArmShards{At: s.now, Placements: plan.Placements})
	return plan.Placements
}

func (s *site) end(p fsm.Placement, r fsm.AttemptReport) {
	r.AttemptRef, r.Kind = p.AttemptRef, fsm.ReportEnded
	r.Attempt++
	batch := fsm.ReportAttempts{At: s.now, Node: p.Node, Incarnation: 1, Reports: []fsm.AttemptReport{r}}
	FindAlternatives(s.Store.Read(), inFirstLife, &batch)
	s.Do(model.OpReportAttempts, batch)
}

func (s *site) fail(p fsm.Placement, fault model.Fault) {
	s.end(p, fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptStartFailed}, Error: "no such file", Fault: fault})
}

func overlapping(name string) model.JobSpec {
	spec := fsmtest.Spec(name)
	spec.RunOverlap, spec.Tasks[0].Driver, spec.Tasks[0].Command = model.OverlapAllow, model.DriverExec, "/bin/work"
	return spec
}

func TestWorkWaitsRatherThanGoWhereItFails(t *testing.T) {
	for fault, want := range map[model.Fault]string{model.FaultOfTask: "the task is quarantined there: no such file", model.FaultOfNode: "processes fail to start on a: no such file"} {
		s := newSite(t, 1, overlapping("j"), overlapping("other"))
		id := s.start("j")
		first := s.place()[0]
		s.start("other")
		s.start("other")
		s.place()
		s.fail(first, fault)
		if placed := s.place(); len(placed) > 0 {
			t.Fatalf("%s: %+v", fault, placed)
		}
		v := s.Store.Read()
		if why := NewExplainer(v, s.facts(), s.now).WhyPending(v.Shard(id, "main", 0)); !strings.Contains(why, want) {
			t.Errorf("%s: it waits for %q", fault, why)
		}
		s.start("other")
		if got := len(s.place()) == 1; got != (fault == model.FaultOfTask) {
			t.Errorf("%s: another task goes there: %t", fault, got)
		}
	}
}

func TestAQuarantineLeavesItsNodeToTasksWithTheSameRules(t *testing.T) {
	first, second := overlapping("j"), overlapping("other")
	first.Tasks[0].Shards, second.Tasks[0].Shards = &model.Shards{Count: 5}, &model.Shards{Count: 2}
	s := newSite(t, 1, first, second)
	for _, job := range []string{"j", "other"} { // a run has its other shards once the gate has started
		s.now++
		s.start(job)
	}
	for _, gate := range s.place() {
		s.now++
		s.end(gate, fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
	}
	s.fail(s.place()[0], model.FaultOfTask)
	if placed := s.place(); len(placed) != 1 || placed[0].RunID != "run-02" {
		t.Errorf("%+v", placed)
	}
}

func TestATaskTriesEachNodeOnceAndThenNoneTwice(t *testing.T) {
	s := newSite(t, 10, overlapping("j"))
	for _, want := range []string{"abc", "a"} {
		id, tried := s.start("j"), ""
		for len(tried) < 5 && s.Store.Read().RunActive(id) {
			p := s.place()[0]
			tried += p.Node
			s.fail(p, model.FaultOfTask)
		}
		if tried != want {
			t.Errorf("tried %q, want %q", tried, want)
		}
	}
}

func TestTheLeastLoadedNode(t *testing.T) {
	const gib = 1 << 30
	load := func(average float64, free int64) model.NodeLoad {
		return model.NodeLoad{Average: average, Cores: 8, MemoryTotal: 16 * gib, MemoryAvailable: free * gib}
	}
	for _, c := range []struct {
		name, strategy string
		past           *model.Use
		want           map[string]int
	}{
		{"by default", "", nil, map[string]int{"a": 2, "b": 2, "c": 2}},
		{"without a past", model.PlaceLeastLoaded, nil, map[string]int{"b": 2, "c": 4}},
		{"a light task", model.PlaceLeastLoaded, &model.Use{MilliCores: 10}, map[string]int{"c": 6}},
		{"one that needs much memory", model.PlaceLeastLoaded, &model.Use{MilliCores: 10, Memory: 5 * gib}, map[string]int{"a": 2, "b": 3, "c": 1}},
	} {
		for _, batch := range []int{1, 6} { // a burst in one plan, and in many
			spec := overlapping("j")
			spec.Tasks[0].Strategy = c.strategy
			s := newSite(t, 100, spec)
			s.loads = map[string]model.NodeLoad{"a": load(7, 15), "b": load(3.2, 15), "c": load(0.5, 8)}
			if c.past != nil {
				s.start("j")
				s.end(s.place()[0], fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Used: c.past})
			}
			got := map[string]int{}
			for range 6 / batch {
				for range batch {
					s.start("j")
				}
				for _, p := range s.place() {
					if got[p.Node]++; strings.Contains(p.Reason, "cores") != (c.strategy != "") {
						t.Errorf("%s: %s", c.name, p.Reason)
					}
				}
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("%s, %d at a time (-want +got):\n%s", c.name, batch, diff)
			}
		}
	}
}

// TestAQuarantineCostsNoSearchForEachShard: a plan is made at every end of one.
func TestAQuarantineCostsNoSearchForEachShard(t *testing.T) {
	spec := overlapping("j")
	spec.Tasks[0].Shards = &model.Shards{Count: 1000}
	s := newSite(t, 1, spec)
	s.start("j")
	s.end(s.place()[0], fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
	s.fail(s.place()[0], model.FaultOfTask)
	planner := s.planner(s.facts)
	if made := testing.AllocsPerRun(1, func() { planner.Plan() }); made > 200 {
		t.Errorf("%.0f allocations for a plan that places nothing", made)
	}
}

func TestANodeWithAFaultGetsItsOwnWorkWhileOthersAreFull(t *testing.T) {
	anywhere, there := overlapping("j"), overlapping("there")
	anywhere.Tasks[0].Shards = &model.Shards{Count: 5}
	there.Constraints = []model.Constraint{{Attribute: "name", Operator: model.OpIn, Values: []string{"a"}}}
	s := newSite(t, 1, anywhere, there)
	s.start("j")
	s.fail(s.place()[0], model.FaultOfNode)
	s.now++
	s.start("there")
	if placed := s.place(); len(placed) != 1 || placed[0].RunID != "run-02" {
		t.Errorf("%+v", placed)
	}
}

func TestCausesDoNotQuoteTheErrorsOfOtherNamespaces(t *testing.T) {
	web := overlapping("web")
	web.Namespace = "web"
	s := newSite(t, 1, overlapping("broken"), overlapping("other"), web)
	s.start("broken")
	first := s.place()[0]
	s.start("other")
	s.start("other")
	s.place()
	s.fail(first, model.FaultOfNode)
	s.Do(model.OpStartRun, fsm.StartRun{At: s.now, ID: "later", Job: web.Key()})
	v := s.Store.Read()
	if why := NewExplainer(v, s.facts(), s.now).WhyPending(v.Shard("later", "main", 0)); !strings.Contains(why, "a task of another namespace failed to start") {
		t.Error(why)
	}
}
