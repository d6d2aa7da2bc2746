package fsm

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// markWith retries a run as the user ada, and checks that the dry run agrees. It returns the planned actions.
func (l *lab) markWith(id string, cmd RetryRunWithOptions) (string, error) {
	l.t.Helper()
	cmd.RetryRun = RetryRun{At: l.now, ID: id, Number: l.view().Run(id).Retries + 1}
	plan, planned := l.view().PlanRetry(&cmd)
	err := l.entry(EncodeBy(&model.Actor{Kind: model.ActorToken, Name: "ada", At: l.now}, model.OpRetryRunWithOptions, cmd)).(Result).Err
	if fmt.Sprint(err) != fmt.Sprint(planned) {
		l.t.Fatalf("the retry returns %v, and its dry run %v", err, planned)
	}
	checkInvariants(l.t, l.view())
	if err != nil {
		return "", err
	}
	var actions []string
	for _, step := range plan.Tasks {
		actions = append(actions, step.Name+":"+step.Action)
	}
	return strings.Join(actions, " "), nil
}

func (l *lab) markDone(id string, tasks ...string) error {
	l.t.Helper()
	_, err := l.markWith(id, RetryRunWithOptions{MarkDone: tasks})
	return err
}

func TestMarkDonePlansAndRefusals(t *testing.T) {
	reads := func(job *model.JobSpec) { job.Tasks[2].Env = map[string]string{"X": "${tasks.b.output}"} }
	for _, c := range []struct {
		name, marks, from string
		change            func(job *model.JobSpec)
		want              string
	}{
		{"the failed task", "b", "", nil, "a:keep b:mark_done c:repeat ran [c/0]"},
		{"all remaining tasks", "b c", "", reads, "a:keep b:mark_done c:mark_done ran []"},
		{"shards", "b", "", func(job *model.JobSpec) { job.Tasks[1].Shards = &model.Shards{Count: 3} }, "c:repeat ran [c/0]"},
		{"a rollback", "b", "", func(job *model.JobSpec) { reads(job); job.Tasks[2].RunIf = model.RunIfAnyFailed }, "c:skip ran []"},
		{"a cleanup", "b", "", func(job *model.JobSpec) { job.Tasks[2].RunIf = model.RunIfAllDone }, "c:repeat ran [c/0]"},
		{"a succeeded task", "a", "", nil, "would not run it: it succeeded"},
		{"an unknown task", "x", "", nil, `has no task "x"`},
		{"after a failed task", "c", "", nil, "add --mark-done b"},
		{"after a repeated task", "b", "a", nil, "reopens task a"},
		{"both flags", "b", "b", nil, "also named with --from-task"},
		{"an output", "b", "", reads, "task c reads its output"},
		{"a list", "b", "", func(job *model.JobSpec) { job.Tasks[2].Shards = &model.Shards{ItemsFrom: "b"} }, "task c reads its output"},
		{"the job's result", "b", "", func(job *model.JobSpec) { job.OutputFrom = "b" }, "output_from reads its output"},
		{"a notify block", "b", "", func(job *model.JobSpec) {
			job.Notify = []model.Notify{{Kind: model.NotifyJob, Job: "other", On: []string{model.EventSuccess}, ParamsFrom: "b"}}
		}, "a notify block reads its output"},
	} {
		t.Run(c.name, func(t *testing.T) {
			job := spec("j", 0, process("a"), process("b", "a"), process("c", "b"))
			if c.change != nil {
				c.change(&job)
			}
			l := pipelineLab(t, job, spec("other", 0))
			work(l, "r", map[string]bool{"b/0": true})
			plan, err := l.markWith("r", RetryRunWithOptions{MarkDone: strings.Fields(c.marks), From: strings.Fields(c.from)})
			if err != nil {
				l.wantRefusal(err, c.want)
			} else if got := fmt.Sprint(plan, " ran ", work(l, "r", nil)); !strings.HasSuffix(got, c.want) || l.view().Run("r").State != model.RunSucceeded {
				t.Errorf("got %q, want %q; the run is %s", got, c.want, l.view().Run("r").State)
			}
		})
	}
}

func TestMarkDoneLastsUntilTheTaskIsRepeated(t *testing.T) {
	l, job := failedChain(t)
	l.pause("j", true)
	l.took(l.markDone("r", "c"))
	l.wantRefusal(l.apply(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "c", Seen: l.index}).Err, "was marked as done")
	l.exit("r", "d", "n1", 1)
	l.took(l.resumeWith("r", false))
	l.exit("r", "d", "n1", 1)
	if rt := l.view().Task("r", "c"); rt.MarkedDone == nil || !strings.Contains(rt.MarkedDone.By, "ada") || rt.MarkedDone.At != l.now || rt.Output != "" {
		t.Errorf("the marked task is %+v", rt)
	}
	job.Tasks[3].Env = map[string]string{"X": "${tasks.c.output}"}
	l.put(job)
	l.wantRefusal(l.resumeWith("r", true), "was marked as done and has none: add --from-task c")
	l.took(l.resumeWith("r", true, "c"))
	if ran, rt := work(l, "r", nil), l.view().Task("r", "c"); len(ran) != 2 || rt.MarkedDone != nil || rt.Unread != "" {
		t.Errorf("%v ran, and the task is %+v", ran, rt)
	}
}

func TestMarkDonePassesNoApproval(t *testing.T) {
	job := spec("j", 0, process("a"), approval("ok", "a"), process("b", "ok"), process("c", "b"))
	l := pipelineLab(t, job)
	l.open("r")
	l.took(l.answer("r", "ok", false))
	l.wantRefusal(l.markDone("r", "ok"), "it is an approval")
	l.wantRefusal(l.markDone("r", "c"), "needs the approval ok")
	l.took(l.resumeWith("r", false))
	l.took(l.answer("r", "ok", true))
	work(l, "r", map[string]bool{"c/0": true})
	job.Tasks[3].Command = "/bin/other"
	_, err := l.markWith("r", RetryRunWithOptions{MarkDone: []string{"c"}, Version: l.put(job).Version})
	l.wantRefusal(err, "needs the approval ok")
	l.took(l.markDone("r", "c"))
}

func TestMarkDoneAndCalls(t *testing.T) {
	for _, inChild := range []bool{true, false} {
		called := spec("child", 0, process("a"), approval("ok", "a"), process("b", "ok"))
		l := pipelineLab(t, spec("j", 0, calling("call", "child"), calling("next", "middle", "call")), called, spec("middle", 0, calling("call", "child")))
		l.open("r")
		child := l.call()
		l.exit(child, "a", "n1", 1)
		l.took(l.decideWait("r", "call", WaitCollect))
		l.wantRefusal(l.markDone("r", "call"), "approval ok of the called job child")
		l.took(l.markDone(child, "a"))
		l.took(l.answer(child, "ok", true))
		l.wantRefusal(l.markDone("r", "call"), "is active")
		l.exit(child, "b", "n1", 1)
		l.wantRefusal(l.markDone("r", "call", "next"), "task next of run r cannot be marked as done, because it needs the approval ok")
		if inChild {
			l.took(l.markDone(child, "b"))
			l.took(l.resumeWith("r", false))
			l.call()
			l.took(l.decideWait("r", "call", WaitCollect))
		} else {
			l.took(l.markDone("r", "call"))
		}
		l.wantStates("r", "running: call=succeeded next=running")
	}
}

func TestMarkDoneOfTheLastTaskIsASuccess(t *testing.T) {
	job, follower := onLoss(model.OnLossFail, task("a")), spec("follower", 0)
	job.Notify = []model.Notify{{Kind: model.NotifyJob, Task: "a", Job: "other", On: []string{model.EventSuccess}}}
	follower.After = []string{"j"}
	bothStarts(t, job, func(l *lossLab) {
		l.put(follower)
		l.took(l.markDone(l.run.ID, "a"))
		v := l.view()
		if v.Run(l.run.ID).StartedAt == 0 || v.Fire(key("j"), l.run.ScheduledAt).Result != model.RunSucceeded || len(l.runsOf("follower")) != 1 {
			l.t.Errorf("the run is %+v, and has %d followers", v.Run(l.run.ID), len(l.runsOf("follower")))
		}
		for _, event := range []string{model.EventSuccess, model.EventRecovered} {
			if !slices.ContainsFunc(slices.Collect(v.Notifications(0)), func(n *model.Notification) bool { return n.Name == event }) {
				l.t.Errorf("the event %s was not sent", event)
			}
		}
		l.took(l.returns(model.AttemptSucceeded))
		l.want(model.RunSucceeded, model.ShardFailed, false, "marked as done")
	})
}

func TestMarkDoneOfALostGate(t *testing.T) {
	bothStarts(t, onLoss(model.OnLossFail, task("a"), task("b", "a")), func(l *lossLab) {
		l.took(l.markDone(l.run.ID, "a"))
		l.finish("b", model.AttemptSucceeded)
		l.wantStates(l.run.ID, "succeeded: a=succeeded b=succeeded")
	})
}

func TestMarkDoneNeedsItsFormat(t *testing.T) {
	l, _ := failedChain(t)
	settings := *l.view().Settings()
	settings.Format = model.FeatureMarkDone.Format() - 1
	l.putRow(tableSettings, &settings)
	if err := l.markDone("r", "c"); !errors.Is(err, model.ErrFormat) {
		t.Errorf("got %v", err)
	}
}

func TestAWaitForAnApprovalCannotBeMarked(t *testing.T) {
	wait := awaiting("approved", "other")
	wait.Other.Task = "ok"
	l := pipelineLab(t, spec("j", 0, wait), spec("other", 0, approval("ok")))
	l.open("r")
	l.expire("r", "approved")
	l.wantRefusal(l.markDone("r", "approved"), "waits for the approval ok")
}
