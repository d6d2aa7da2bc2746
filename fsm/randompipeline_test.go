package fsm

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// randomPipeline returns a version of job j in which any task may wait in some way.
func randomPipeline(rng *rand.Rand, old model.JobSpec) model.JobSpec {
	s := changedGraph(rng, old)
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if was := old.Task(t.Name); was != nil && rng.IntN(6) > 0 {
			continue
		}
		other := []model.Task{*t, process(t.Name), polling(t.Name), approval(t.Name), calling(t.Name, "called"), awaiting(t.Name, "called")}[rng.IntN(6)]
		other.DependsOn, other.RunIf = t.DependsOn, t.RunIf
		if t.Shards != nil && rng.IntN(3) == 0 {
			other = model.Task{Name: t.Name, Driver: model.DriverJob, DependsOn: t.DependsOn, RunIf: t.RunIf, Other: &model.OtherJob{Job: "called"}, Shards: t.Shards}
		}
		if *t = other; rng.IntN(3) == 0 {
			t.When = []string{"true", "${run.last_success}", "${run.task_last_success}"}[rng.IntN(3)]
		}
		if t.RunIf == "" && len(t.DependsOn) > 0 && rng.IntN(3) == 0 {
			t.RunIf = []string{model.RunIfNoneFailed, model.RunIfSuccessOrSkipped}[len(t.DependsOn)%2]
		}
		if t.Driver == model.DriverExec {
			t.ExitCodes = &model.ExitCodes{Skip: []int{2}}
		}
		if t.Driver == model.DriverJob && rng.IntN(2) == 0 {
			t.Retry, t.Timeout = model.Retry{Attempts: 2}, model.Duration(10*second)
		}
	}
	s.Workspace = true
	_, s.Workspace = s.WorkspaceUser()
	s.Workspace = s.Workspace && rng.IntN(3) > 0
	return s
}

// pipelineCommand draws a command that concerns a waiting task or the retry of a pipeline. It may well be refused.
func (a *author) pipelineCommand(v *View) (model.Opcode, any) {
	var waiting []*model.Shard
	for s := range scan[model.Shard](v, tableShards, indexID, nil) {
		if s.Wait != nil {
			waiting = append(waiting, s)
		}
	}
	if len(waiting) > 0 && a.rng.IntN(5) > 0 {
		return a.decideAbout(v, waiting[a.rng.IntN(len(waiting))])
	}
	runs := slices.DeleteFunc(slices.Collect(v.AllRuns("")), func(r *model.Run) bool { return !needsRetry(r) })
	if len(runs) == 0 || a.rng.IntN(4) == 0 {
		if a.rng.IntN(2) == 0 {
			return model.OpDecideWaits, DecideWaits{a.now, []WaitDecision{{RunID: "none", Action: WaitExpire}}}
		}
		return model.OpDecideApproval, DecideApproval{At: a.now, ID: "none"}
	}
	r := runs[a.rng.IntN(len(runs))]
	cmd := RetryRunWithOptions{RetryRun: RetryRun{At: a.now, ID: r.ID, Number: r.Retries + 1}, Version: v.Job(r.JobKey()).Version * uint64(min(a.rng.IntN(4), 1))}
	if tasks := slices.Collect(v.Tasks(r.ID)); a.rng.IntN(2) == 0 {
		cmd.From = []string{tasks[a.rng.IntN(len(tasks))].Name}
	}
	if a.rng.IntN(3) == 0 {
		for rt := range v.Tasks(r.ID) {
			if rt.State == model.TaskFailed || rt.State.Failed() && a.rng.IntN(3) == 0 {
				cmd.MarkDone = append(cmd.MarkDone, rt.Name)
			}
		}
		cmd.MarkUnstarted = r.Retries%2 == 0 && v.Settings().Supports(model.FeatureMarkUnstarted)
	}
	return model.OpRetryRunWithOptions, cmd
}

// decideAbout draws one of the decisions that a leader or a person could make about a waiting shard.
func (a *author) decideAbout(v *View, s *model.Shard) (model.Opcode, any) {
	actions := map[string][]WaitAction{
		model.WaitCondition: {WaitRelease, WaitRelease, WaitRelease, WaitSkip, WaitFail},
		model.WaitRun:       {WaitEvaluated, WaitSucceed, WaitSucceed, WaitFail, WaitExpire},
		model.WaitChild:     {WaitCall, WaitCall, WaitCall, WaitCollect, WaitCollect, WaitCollect, WaitExpire, WaitFail},
		model.WaitApproval:  {WaitEvaluated, WaitExpire},
		model.WaitPoll:      {WaitExpire},
		model.WaitRetry:     {WaitExpire},
	}[s.Wait.Kind]
	if s.Wait.Kind == model.WaitApproval && a.rng.IntN(2) == 0 {
		return model.OpDecideApproval, DecideApproval{At: a.now, ID: s.RunID, Task: s.Task, Attempt: s.Current.Number, Approve: a.rng.IntN(4) > 0}
	}
	action := actions[a.rng.IntN(len(actions))]
	if action == WaitExpire {
		a.now = max(a.now, s.Wait.Until)
	}
	return model.OpDecideWaits, DecideWaits{a.now, []WaitDecision{v.decisionOn(s, action)}}
}

// finishPipelines ends every run as a leader and its nodes would, and reports whether that is possible.
func (a *author) finishPipelines() bool {
	for range 3000 {
		v := a.view()
		if First(v.AllActiveRuns()) == nil {
			return true
		}
		live := slices.DeleteFunc(slices.Collect(scan[model.Shard](v, tableShards, indexID, nil)), func(s *model.Shard) bool { return s.State.Ended() })
		if len(live) == 0 {
			return false
		}
		switch s := live[a.rng.IntN(len(live))]; {
		case s.Wait != nil:
			a.apply(a.decideAbout(v, s))
		case s.Uncut:
			_ = a.cut(s, "n1") // it may wait for an earlier run
		case s.State == model.ShardPending:
			a.apply(a.command(v, s, "arm"))
		case s.State == model.ShardRetracting:
			a.apply(a.command(v, s, "never"))
		default:
			a.apply(a.command(v, s, "succeeded"))
		}
	}
	return false
}

// TestPipelinesThatChange checks that, whatever happens to runs with conditions, polls, calls, approvals and
// workspaces, no task is live before its dependencies allow it, the files of a run stay on one node, and all runs end.
func TestPipelinesThatChange(t *testing.T) {
	seeds, taken := 200, map[model.Opcode]int{}
	if testing.Short() || slow {
		seeds = 20
	}
	for seed := range seeds {
		a := newAuthor(newLab(t), uint64(seed))
		called, s := spec("called", 0, process("a"), approval("b", "a")), spec("j", seed%2)
		called.Workspace, called.RunOverlap, called.History.Runs = seed%3 == 0, model.OverlapPolicies()[seed/8%4], 2
		s.RunOverlap, s.History.Runs = model.OverlapPolicies()[seed/2%4], 50
		a.put(called)
		for step := range 150 {
			if step == 0 || a.rng.IntN(20) == 0 {
				s = randomPipeline(a.rng, s)
				a.put(s)
			}
			op, command := a.graphStep(a.view())
			if a.rng.IntN(5) < 2 {
				op, command = a.pipelineCommand(a.view())
			}
			if a.apply(op, command).Err == nil {
				taken[op]++
			}
			checkInvariants(t, a.view())
			checkWorkspaces(t, a.view())
			if checkOrder(t, a.view()); t.Failed() || len(a.faults) > 0 {
				t.Fatalf("seed %d, step %d: %d %+v; faults %v", seed, step, op, command, a.faults)
			}
		}
		if !a.finishPipelines() {
			t.Fatalf("seed %d: a run never ends: %s", seed, (&audit{v: a.view()}).describe(First(a.view().AllActiveRuns())))
		}
	}
	for _, op := range []model.Opcode{model.OpRetryRunWithOptions, model.OpDecideApproval, model.OpDecideWaits} {
		if taken[op] < seeds/2 {
			t.Errorf("only %d commands of opcode %d were taken", taken[op], op)
		}
	}
}

func checkWorkspaces(t *testing.T, v *View) {
	t.Helper()
	for s := range v.Held() {
		if w := v.Run(s.RunID).Workspace; s.InWorkspace && (w == nil || w.Node != s.Current.Node) {
			t.Error(fmt.Sprint(s.Ref(), " is on ", s.Current.Node, ", and its workspace is ", w))
		}
	}
}
