package placement

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

// pipeline returns a job with a workspace whose task "second" has three shards and follows the task "first".
func pipeline() model.JobSpec {
	spec := overlapping("j")
	spec.Workspace = true
	spec.Tasks = []model.Task{
		{Name: "first", Command: "/bin/work"},
		{Name: "second", Command: "/bin/work", DependsOn: []string{"first"}, Shards: &model.Shards{Count: 3}},
	}
	return spec
}

func nameIs(name string) []model.Constraint {
	return []model.Constraint{{Attribute: "name", Operator: model.OpEqual, Value: name}}
}

func (s *site) succeed(p fsm.Placement) {
	s.end(p, fsm.AttemptReport{ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
}

// afterFirst starts a run, lets its first task succeed, and returns the run and the node of its workspace.
func (s *site) afterFirst() (run, node string) {
	run = s.start("j")
	first := s.place()[0]
	s.succeed(first)
	return run, first.Node
}

func nodesOf(placed []fsm.Placement) string {
	var ids []string
	for _, p := range placed {
		ids = append(ids, p.Node)
	}
	return strings.Join(ids, "")
}

func TestTheNodeOfAWorkspaceSuitsAllItsTasks(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(second *model.Task)
		want   string
	}{
		"constraint": {func(t *model.Task) { t.Constraints = nameIs("b") }, "b"},
		"weight":     {func(t *model.Task) { t.Weight = 20 }, "z"},
		"podman":     {func(t *model.Task) { t.Driver, t.Container = model.DriverPodman, &model.Container{Image: "alpine"} }, ""},
		"opted out":  {func(t *model.Task) { t.Constraints, t.NoWorkspace = nameIs("nowhere"), true }, "a"},
	} {
		spec := pipeline()
		spec.Tasks[0].Affinities = []model.Affinity{{Constraint: nameIs("a")[0]}}
		tc.change(&spec.Tasks[1])
		s := newSite(t, 10, spec)
		s.Register(noon, "z", 1, 20)
		run := s.start("j")
		if got := nodesOf(s.place()); got != tc.want {
			t.Errorf("%s: the first task is placed on %q, want %q", name, got, tc.want)
		}
		if v := s.Store.Read(); tc.want == "" {
			if why := NewExplainer(v, s.facts(), s.now).WhyPending(v.Shard(run, "first", 0)); !strings.Contains(why, "podman, which a task in the workspace requires") {
				t.Errorf("%s: it waits for %q", name, why)
			}
		}
	}
}

func TestShardsOfOnePlanShareTheirNewWorkspace(t *testing.T) {
	spec := pipeline()
	spec.Tasks[0].NoWorkspace = true
	s := newSite(t, 2, spec)
	run, _ := s.afterFirst()
	if got := nodesOf(s.place()); got != "aa" {
		t.Fatalf("the shards are placed on %q, want as many as fit on one node", got)
	}
	v := s.Store.Read()
	shard := v.Shard(run, "second", 2)
	if why := NewExplainer(v, s.facts(), s.now).WhyPending(shard); !strings.HasPrefix(why, "its workspace is on node a: not enough free capacity") {
		t.Errorf("the last shard waits for %q", why)
	}
	if NewDemand(v, NewRuleBook(), slices.Collect(v.Nodes()), s.now).Helps(shard) {
		t.Error("a shard that is bound to a workspace counts as demand for more nodes")
	}
}

func TestADrainingNodeFinishesItsWorkspacesInAFullCluster(t *testing.T) {
	filler := overlapping("filler")
	filler.Tasks[0].Shards = &model.Shards{Count: 20}
	s := newSite(t, 3, pipeline(), filler)
	s.start("j")
	first := s.place()[0]
	s.Do(model.OpReportAttempts, fsm.ReportAttempts{At: s.now, Node: first.Node, Incarnation: 1, Reports: []fsm.AttemptReport{
		{AttemptRef: model.AttemptRef{RunID: first.RunID, Task: "first", Attempt: 1}, Kind: fsm.ReportStarted},
	}})
	s.Do(model.OpDrainNode, fsm.DrainNode{At: s.now, ID: first.Node, Status: model.NodeDraining})
	s.start("filler")
	s.succeed(s.place()[0])
	s.place()
	s.now = s.now.Add(model.Duration(time.Second)) // the next task is behind the fillers that wait
	s.succeed(first)
	if got := nodesOf(s.place()); got != strings.Repeat(first.Node, 3) {
		t.Errorf("placed on %q, want three shards on the draining node %s", got, first.Node)
	}
	v := s.Store.Read()
	if got := query.AwaitedWorkspaceRuns(v, v.Node(first.Node), s.now); got != 1 || len(slices.Collect(v.HeldBy(first.Node))) != 3 {
		t.Errorf("the drain waits for %d runs, or Apply has refused the shards", got)
	}
}

func TestAShardStopsWaitingForALostWorkspace(t *testing.T) {
	status := func(status model.NodeStatus) func(*site, *Facts) {
		return func(s *site, _ *Facts) {
			s.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: s.now, ID: "a", Status: status})
		}
	}
	silent := func(span model.Duration) func(*site, *Facts) {
		return func(_ *site, facts *Facts) {
			facts.Ready = func(id string) (uint64, bool) { return 1, id != "a" }
			facts.LastContact = func(string) time.Duration { return time.Duration(span) }
		}
	}
	for name, tc := range map[string]struct {
		event func(*site, *Facts)
		want  string
	}{
		"left":           {status(model.NodeLeft), "has left the cluster"},
		"briefly silent": {silent(model.AbsentAfter - 1), ""},
		"silent":         {silent(model.AbsentAfter), "has been unreachable for 30s"},
		"shrunk":         {func(s *site, _ *Facts) { s.Register(s.now, "a", 1, 1) }, "does not meet the requirements of the run's tasks: its capacity is less than the weight 2"},
		"deadline": {func(s *site, _ *Facts) {
			s.Do(model.OpDrainNode, fsm.DrainNode{At: s.now, ID: "a", Status: model.NodeDraining, EvictAt: s.now})
		}, "was drained, and the deadline of the drain has passed"},
	} {
		spec := pipeline()
		spec.Tasks[1].Weight = 2
		s := newSite(t, 10, spec)
		run, _ := s.afterFirst()
		facts := s.facts()
		tc.event(s, &facts)
		plan := s.plan(facts)
		if stranded := len(plan.Orphaned["its workspace is on node a, which "+tc.want]); len(plan.Placements) > 0 || (stranded == 3) != (tc.want != "") || (plan.Wake != 0) != (tc.want == "") {
			t.Errorf("%s: plan %+v", name, plan)
		}
		if v := s.Store.Read(); tc.want == "" {
			if why := NewExplainer(v, facts, s.now).WhyPending(v.Shard(run, "second", 0)); why != "its workspace is on node a, which is unreachable" {
				t.Errorf("%s: it waits for %q", name, why)
			}
		}
	}
}

func TestARunLeavesAnEmptyWorkspaceWhereItCannotStart(t *testing.T) {
	s := newSite(t, 10, pipeline())
	s.start("j")
	first := s.place()[0]
	s.fail(first, model.FaultOfTask)
	if got := nodesOf(s.place()); got == "" || got == first.Node {
		t.Errorf("after a failed start on %s, the task is placed on %q", first.Node, got)
	}
}

func TestAnOpenerHasNoRequirements(t *testing.T) {
	spec := overlapping("j")
	spec.Constraints, spec.Tasks[0] = nameIs("nowhere"), model.Task{Name: "ask", Driver: model.DriverApproval, Timeout: model.Day}
	s := newSite(t, 10, spec)
	s.start("j")
	if got := len(s.place()); got != 1 {
		t.Errorf("%d placements, want the opener", got)
	}
}

func TestAPollDoesNotAvoidItsLastNode(t *testing.T) {
	s := newSite(t, 10)
	v := s.Store.Read()
	shard := &model.Shard{Past: []model.Attempt{{Node: "a", ExitResult: model.ExitResult{Outcome: model.AttemptNotYet}}}}
	if r := NewCluster(v, s.facts(), s.now).requestFor(v, &model.Run{Opened: true}, shard, nil, s.now); r.Avoid != "" {
		t.Errorf("the next poll avoids node %s", r.Avoid)
	}
}

func TestWarningOfAWorkspaceThatNoNodeSuits(t *testing.T) {
	spec := pipeline()
	spec.Tasks[0].Constraints, spec.Tasks[1].Constraints = nameIs("a"), nameIs("b")
	got := Warnings(newSite(t, 10).Store.Read(), []model.PutJob{{Spec: spec}})
	if len(got) != 1 || !strings.Contains(got[0], "its workspace is on one node") {
		t.Errorf("warnings %q", got)
	}
}
