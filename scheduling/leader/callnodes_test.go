package leader

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
)

func onNode(name string) []model.Constraint {
	return []model.Constraint{{Attribute: "name", Value: name}}
}

func callOf(job string) model.Task {
	return model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: job}}
}

// balancedSteps returns the job "steps", whose first task runs on n1, directly or by calling the job "balancer".
func balancedSteps(nested bool) []model.JobSpec {
	balancer, steps := specOf("balancer"), specOf("steps")
	balancer.Constraints = onNode("n1")
	restart := steps.Tasks[0]
	restart.Name, restart.DependsOn = "restart", []string{"main"}
	steps.Tasks[0].Constraints = onNode("n1")
	if nested {
		steps.Tasks[0] = callOf("balancer")
	}
	steps.Tasks = append(steps.Tasks, restart)
	return []model.JobSpec{balancer, steps}
}

// wantSteps compares the successful steps of all called runs, each with its node and the node of its run.
func (s *perNodeScene) wantSteps(want string) {
	s.t.Helper()
	var got []string
	v := s.store.Read()
	for run := range v.AllRuns("") {
		for shard := range v.Shards(run.ID) {
			if node := shard.Current.Node; run.Origin != "" && node != "" && shard.State == model.ShardSucceeded {
				got = append(got, run.Origin+":"+shard.Task+"@"+node)
			}
		}
	}
	slices.Sort(got)
	if strings.Join(got, " ") != want {
		s.t.Errorf("the steps are %q, want %q", got, want)
	}
}

func TestAStepRunsOnTheNodeThatItNames(t *testing.T) {
	const first, all = "n1:main@n1 n1:restart@n1 n2:main@n1 n2:restart@n2", " n3:main@n1 n3:restart@n3"
	for policy, want := range map[string]string{
		model.AbsentSkip: "succeeded: 2 done, 0 failed, left out [n3]",
		model.AbsentFail: "failed: 2 done, 1 failed, left out []",
		model.AbsentWait: "running: 2 done, 0 failed, left out []",
	} {
		for _, nested := range []bool{false, true} {
			change := func(s *model.JobSpec) {
				rolling(s)
				callingSteps(s)
				s.Tasks[0].Shards.AbsentNodes = policy
			}
			withPerNodeJob(t, change, func(s *perNodeScene) {
				s.put(balancedSteps(nested)...)
				s.after(1900 * time.Millisecond)
				s.stops["n2"]() // its call holds up that of n3
				s.after(6 * time.Second)
				s.setStatus(model.NodeMaintenance, "n3")
				s.start("n2", 2)
				s.after(time.Duration(model.AbsentAfter) + 15*time.Second)
				s.want(want)
				if policy != model.AbsentWait {
					return
				}
				s.wantSteps(first)
				s.setStatus(model.NodeReady, "n3")
				s.after(5 * time.Second)
				s.wantSteps(first + all)
			})
		}
	}
}

func TestAStepStaysOffANodeThatDoesNotAcceptIt(t *testing.T) {
	withPerNodeJob(t, callingSteps, func(s *perNodeScene) {
		node := model.Node{ID: "lb", Name: "lb", Incarnation: 1, Capacity: 100, Format: model.Format, NoJobs: true}
		s.apply(model.OpRegisterNode, fsm.RegisterNode{At: s.now(), Node: node})
		s.stops["lb"] = s.lead(s.beating("lb"), s.node("lb"))
		jobs := balancedSteps(false)
		jobs[1].Tasks[0].Constraints = onNode("lb")
		s.put(jobs...)
		s.after(time.Minute)
		s.want("running: 0 done, 0 failed, left out []")
		s.wantSteps("")
	})
}

func TestWarningsAboutTheNodesOfCalledSteps(t *testing.T) {
	notN2 := []model.Constraint{{Attribute: "name", Operator: model.OpNotEqual, Value: "n2"}}
	type jobs struct{ each, steps, inner *model.JobSpec }
	pinned := func(host string) func(jobs) {
		return func(j jobs) { j.each.Tasks[0].Other.Params["host"], j.inner.Tasks[0].Constraints = host, onNode("n1") }
	}
	for name, c := range map[string]struct {
		change func(jobs)
		// applied is the only job of the edit.
		applied, want string
	}{
		"no conflict":        {func(jobs) {}, "each", ""},
		"a named node":       {func(j jobs) { j.inner.Tasks[0].Constraints = onNode("n1") }, "each", ""},
		"a changed caller":   {func(j jobs) { j.inner.Constraints = notN2 }, "each", `job each, task "main": step "main" of job inner runs on each node of this task, and would fail on n2`},
		"a changed step":     {func(j jobs) { j.inner.Constraints = notN2 }, "inner", "would fail on n2"},
		"a job between them": {func(j jobs) { j.inner.Constraints = notN2 }, "steps", "would fail on n2"},
		"an excluded node":   {func(j jobs) { j.inner.Constraints, j.each.Constraints = notN2, notN2 }, "each", ""},
		"an optional step":   {func(j jobs) { j.inner.Constraints, j.steps.Tasks[0].When = notN2, "true" }, "each", ""},
		"a heavy step":       {func(j jobs) { j.inner.Tasks[0].Weight = 101 }, "each", "would fail on n1, n2"},
		"a missing node":     {func(j jobs) { j.inner.Constraints = onNode("lb") }, "each", "would wait for node lb"},
		"a workspace": {func(j jobs) { j.inner.Workspace, j.inner.Tasks[0].Constraints = true, onNode("n1") }, "inner",
			"set workspace = false in the step to run it on node n1"},
		"a shared workspace": {func(j jobs) {
			j.steps.Tasks = append(j.steps.Tasks, model.Task{Name: "write", Driver: model.DriverExec, Command: "true"})
			j.steps.Workspace, j.inner.Workspace, j.inner.Constraints = true, true, onNode("n1")
		}, "inner", "shares its workspace with job inner"},
		"the same work": {func(j jobs) {
			j.each.Tasks[0].Other, j.inner.Constraints = &model.OtherJob{Job: "inner"}, onNode("n1")
		}, "each", "the same work"},
		"a constant param":     {pinned("all"), "each", "the same work"},
		"a param of the run":   {pinned("${run.id}"), "inner", "the same work"},
		"a param of the shard": {pinned("${shard.name}"), "each", ""},
		"only the named node":  {func(j jobs) { pinned("all")(j); j.each.Constraints = onNode("n1") }, "each", ""},
		"only another node":    {func(j jobs) { pinned("all")(j); j.each.Constraints = onNode("n2") }, "each", "the same work"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				for _, id := range []string{"n1", "n2"} {
					w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Format: model.Format}})
				}
				each, steps, inner := specOf("each"), specOf("steps"), specOf("inner")
				each.Tasks[0], steps.Tasks[0] = callOf("steps"), callOf("inner")
				each.Tasks[0].Shards, each.Tasks[0].Other.Params = &model.Shards{PerNode: true}, map[string]string{"host": "${node.name}"}
				steps.Params = []model.Param{{Name: "host"}}
				inner.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "true"}
				c.change(jobs{&each, &steps, &inner})
				w.put(inner, steps, each)
				spec := map[string]model.JobSpec{"each": each, "steps": steps, "inner": inner}[c.applied]
				for changed, want := range map[bool]string{true: c.want, false: ""} {
					edit := &model.Edit{PutJobs: model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: spec}}}}
					edit.Result.Jobs = []model.PutResult{{Job: spec.Key(), Changed: changed}}
					_, found := warn.Review(w.store.Read(), edit)
					if len(found) != min(len(want), 1) || !strings.Contains(strings.Join(found, ""), want) {
						t.Errorf("changed %t: got %q, want %q", changed, found, want)
					}
				}
			})
		})
	}
}

// The nested job belongs on the node of the call, but shares a workspace that is on n1.
func TestAStepFailsIfItsWorkspaceIsOnAnotherNode(t *testing.T) {
	withPerNodeJob(t, callingSteps, func(s *perNodeScene) {
		write := model.Task{Name: "write", Driver: model.DriverExec, Command: "true"}
		steps, inner := specOf("steps"), specOf("inner")
		steps.Workspace, steps.Constraints, steps.Tasks = true, onNode("n1"), []model.Task{callOf("inner"), write}
		inner.Workspace, inner.Tasks = true, []model.Task{write}
		s.put(inner, steps)
		s.after(10 * time.Second)
		s.want("failed: 1 done, 2 failed, left out []")
	})
}

func TestACallFailsIfItWouldOnlyRepeatWorkOnAnotherNode(t *testing.T) {
	for host, want := range map[string][2]string{
		"all":          {"failed: 1 done, 2 failed, left out []", "n1:main@n1"},
		"${node.name}": {"succeeded: 3 done, 0 failed, left out []", "n1:main@n1 n2:main@n1 n3:main@n1"},
	} {
		withPerNodeJob(t, callingSteps, func(s *perNodeScene) {
			each, steps := specOf("each"), specOf("steps")
			each.Tasks[0] = callOf("steps")
			each.Tasks[0].Shards, each.Tasks[0].Other.Params = &model.Shards{PerNode: true}, map[string]string{"host": host}
			steps.Params, steps.Constraints = []model.Param{{Name: "host"}}, onNode("n1")
			s.put(steps, each)
			s.startJob("each", "r")
			s.after(10 * time.Second)
			s.want(want[0])
			s.wantSteps(want[1])
		})
	}
}
