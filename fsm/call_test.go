package fsm

import (
	"errors"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// callLab has a run "r" whose task "call" is about to call the job "child".
func callLab(t *testing.T, change func(call *model.Task, child *model.JobSpec)) *lab {
	call, child := calling("call", "child"), spec("child", 0, process("first"), process("last", "first"))
	child.OutputFrom = "last"
	if change != nil {
		change(&call, &child)
	}
	l := pipelineLab(t, spec("j", 0, call), child)
	l.open("r")
	return l
}

// call lets the task "call" of run "r" start or resume its child, and returns the child's ID.
func (l *lab) call() string {
	l.t.Helper()
	l.took(l.decideWait("r", "call", WaitCall))
	return l.view().Task("r", "call").Child
}

// crowdHistory ends a further run of the job "child", which pushes older runs out of a history of one run.
func (l *lab) crowdHistory() {
	l.t.Helper()
	l.took(l.start("child", "unrelated"))
	work(l, "unrelated", nil)
}

func TestACallTakesTheResultOfItsChild(t *testing.T) {
	l := callLab(t, nil)
	l.now += minute
	proposal := DecideWaits{l.now, []WaitDecision{l.view().decisionOn(l.view().Shard("r", "call", 0), WaitCall)}}
	child := l.call()
	if err := l.one(model.OpDecideWaits, proposal); !errors.Is(err, model.ErrStale) || len(l.runsOf("child")) != 1 {
		t.Errorf("the proposal of another leader: %v", err)
	}
	if got, want := l.view().Run(child).RunTime(), l.view().Run("r").RunTime(); got != want {
		t.Errorf("the child's time is %s, want %s", got, want)
	}
	l.exit(child, "first", "n1", 0)
	l.exit(child, "last", "n2", 0)
	l.took(l.decideWait("r", "call", WaitCollect))
	if output, _, err := l.view().OpenOutput("r", "call"); output != "output of last" || err != nil {
		t.Errorf("the output is %q, %v", output, err)
	}
	l.wantStates("r", "succeeded: call=succeeded")
}

func TestARetryResumesTheSameChild(t *testing.T) {
	l := callLab(t, func(_ *model.Task, child *model.JobSpec) { child.History.Runs = 1 })
	child := l.call()
	l.exit(child, "first", "n1", 0)
	l.exit(child, "last", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.crowdHistory()
	l.took(l.resumeWith("r", false))
	if again := l.call(); again != child {
		t.Fatalf("the retry has started run %s instead of resuming %s", again, child)
	}
	l.wantStates(child, "running: first=succeeded last=pending")
	l.exit(child, "last", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	if l.took(l.resumeWith("r", false, "call")); l.call() == child {
		t.Error("--from-task has resumed the old child")
	}
}

func TestStoppingACallerStopsItsChild(t *testing.T) {
	for want, stop := range map[string]func(*lab){
		"cancelled: call=cancelled": func(l *lab) { l.must(model.OpCancelRun, CancelRun{l.now, "r"}) },
		"failed: call=failed":       func(l *lab) { l.expire("r", "call") },
	} {
		l := callLab(t, func(call *model.Task, _ *model.JobSpec) { call.Timeout = model.Duration(minute) })
		child := l.call()
		running := l.armed(child, "first", "n1")
		l.took(l.report(running, ReportStarted, ""))
		stop(l)
		if err := l.decideWait("r", "call", WaitCollect); err == nil || !l.view().Run(child).Cancelling {
			t.Errorf("the caller has not waited for its child to stop: %v", err)
		}
		l.took(l.report(running, ReportEnded, model.AttemptCancelled))
		l.took(l.decideWait("r", "call", WaitCollect))
		l.wantStates("r", want)
	}
}

func TestACallWaitsForAPausedOrBusyJob(t *testing.T) {
	l := callLab(t, func(_ *model.Task, child *model.JobSpec) { child.RunOverlap = model.OverlapForbid })
	l.took(l.start("child", "busy"))
	l.exit("busy", "first", "n1", 0)
	l.pause("child", true)
	child := l.call()
	l.wantRefusal(errors.New(l.view().WaitCause(l.view().Shard("r", "call", 0)).Text), "held because its job is paused")
	l.pause("child", false)
	l.wantRefusal(errors.New(l.view().WaitCause(l.view().Shard("r", "call", 0)).Text), "queued behind an earlier run")
	l.exit("busy", "last", "n1", 0)
	work(l, child, nil)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantStates("r", "succeeded: call=succeeded")
}

func TestJobsCannotCallEachOtherInACycle(t *testing.T) {
	l := callLab(t, nil)
	err := l.apply(model.OpPutJobs, model.PutJobs{At: l.now, Jobs: []model.PutJob{{Spec: spec("child", 0, calling("back", "j"))}}}).Err
	l.wantRefusal(err, "task: the jobs would start each other for ever: child -> j -> child")
}

func TestAWorkspaceKeepsARunOnOneNode(t *testing.T) {
	elsewhere := process("notify", "fetch")
	elsewhere.NoWorkspace = true
	job, child := spec("j", 0, process("fetch"), process("load", "fetch"), elsewhere, calling("call", "child", "fetch")), spec("child", 0, process("main"))
	job.Workspace, child.Workspace = true, true
	l := pipelineLab(t, job, child)
	l.exit("r", "fetch", "n2", 0)
	called := l.call()
	for _, s := range []*model.Shard{l.view().Shard("r", "load", 0), l.view().Shard(called, "main", 0)} {
		if l.arm(s, "n1") == nil {
			t.Errorf("%s was placed away from its workspace", s.Ref())
		}
	}
	l.exit("r", "notify", "n1", 0)
	l.exit(called, "main", "n2", 0)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.exit("r", "load", "n2", 1)
	old := l.view().Run("r").Workspace.ID

	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n2", Status: model.NodeDown})
	l.wantRefusal(l.resumeWith("r", false), "--from-task fetch")
	l.took(l.resumeWith("r", false, "fetch"))
	if l.exit("r", "fetch", "n1", 0); l.view().Run("r").Workspace.ID == old {
		t.Error("the run has kept the name of its old workspace")
	}
}

func asUser(user string, t model.Task) model.Task {
	t.User = user
	return t
}

func TestAResultStaysLessTrustedAfterARetry(t *testing.T) {
	child := spec("child", 0, asUser("alice", process("last")))
	child.OutputFrom = "last"
	l := pipelineLab(t, spec("j", 0, calling("call", "child"), process("as-root", "call")), child)
	l.open("r")
	l.exit(l.call(), "last", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.took(l.resumeWith("r", false))
	l.must(model.OpCancelRun, CancelRun{l.now, l.call()})
	l.took(l.decideWait("r", "call", WaitCollect))
	if rt := l.view().Task("r", "call"); rt.Output == "" || !rt.LessTrusted {
		t.Errorf("the task is %+v", rt)
	}
}

func TestAWorkspaceIsNotSharedAcrossAChangeOfTrust(t *testing.T) {
	asRoot := process("as-root", "first")
	asRoot.NoWorkspace = true
	for _, trusted := range []string{"j", "child"} {
		first := asUser("alice", process("first"))
		jobs := map[string]*model.JobSpec{"j": new(spec("j", 0, first, calling("call", "child", "first"))), "child": new(spec("child", 0, first))}
		jobs["j"].Workspace, jobs["child"].Workspace = true, true
		jobs[trusted].Tasks = append(jobs[trusted].Tasks, asRoot)
		l := pipelineLab(t, *jobs["j"], *jobs["child"])
		l.exit("r", "first", "n1", 0)
		if child := l.call(); l.view().Run(child).Workspace != nil {
			t.Errorf("the workspace is shared although only job %s runs as root", trusted)
		}
	}
}

func TestARetryAdoptsTheRunThatHasRepeatedItsChild(t *testing.T) {
	l := callLab(t, func(_ *model.Task, child *model.JobSpec) { child.History.Runs = 1 })
	child := l.call()
	l.exit(child, "first", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("child"), RetryOf: child})
	work(l, "again", nil)
	l.crowdHistory()
	if l.took(l.resumeWith("r", false)); l.call() != "again" {
		t.Fatal("the work of the child is done a third time")
	}
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantStates("r", "succeeded: call=succeeded")
}

func TestAnOperatorCannotChooseTheServerOfAResult(t *testing.T) {
	job := spec("j", 0, model.Task{Name: "get", Driver: model.DriverHTTP, HTTP: &model.HTTPCall{URL: "https://${params.host}/v"}})
	job.Params, job.OutputFrom = []model.Param{{Name: "host"}}, "get"
	if job.CheckCode(map[string]string{"host": "other.example"}) == nil {
		t.Error("the host is accepted")
	}
}

func TestRetriesThatWouldLackFilesAreRefused(t *testing.T) {
	job, child := spec("j", 0, process("a"), process("b"), calling("call", "child", "a", "b")), spec("child", 0, process("main"))
	job.Workspace, child.Workspace = true, true
	l := pipelineLab(t, job, child)
	l.exit("r", "a", "n2", 0)
	l.exit("r", "b", "n2", 0)
	called := l.call()
	l.exit(called, "main", "n2", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.wantRefusal(l.apply(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("child"), RetryOf: called}).Err, "the workspace of its caller")
	l.must(model.OpSetNodeStatus, SetNodeStatus{At: l.now, ID: "n2", Status: model.NodeDown})
	l.wantRefusal(l.resumeWith("r", false), "--from-task a --from-task b")
}

func TestALessTrustedVersionOfAChildDoesNotGetTheSharedWorkspace(t *testing.T) {
	first, asRoot := asUser("alice", process("first")), process("as-root", "first")
	asRoot.NoWorkspace = true
	job, child := spec("j", 0, first, calling("call", "child", "first"), asRoot), spec("child", 0, first, asRoot)
	job.Workspace, child.Workspace = true, true
	l := pipelineLab(t, job, child)
	l.exit("r", "first", "n1", 0)
	l.exit("r", "as-root", "n1", 0)
	old := l.call()
	l.exit(old, "first", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	child.Tasks, child.Workspace = child.Tasks[:1], false
	l.put(child)
	if plan, err := l.view().PlanRetry(&RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: old, Number: 1}, Version: 2}); err != nil || plan.NewWorkspace == "" {
		t.Errorf("a version without a workspace keeps it for the next version: %+v, %v", plan, err)
	}
	child.Workspace = true
	l.put(child)
	l.wantRefusal(l.resumeWith(old, true), "belongs to its caller")
	l.took(l.resumeWith("r", true))
	if called := l.call(); called == old || l.view().Run(called).Workspace != nil {
		t.Errorf("run %s has the workspace %+v", called, l.view().Run(called).Workspace)
	}
}

func TestTheFirstRunOfASeriesIsKeptForItsCaller(t *testing.T) {
	l := callLab(t, nil)
	child := l.call()
	l.exit(child, "first", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("child"), RetryOf: child})
	l.took(l.resumeWith("r", false))
	l.exit(l.call(), "first", "n1", 1)
	l.took(l.decideWait("r", "call", WaitCollect))
	l.took(l.resumeWith(child, false))
	if work(l, child, nil); !l.view().neededByCaller(l.view().Run(child)) {
		t.Error("the run that has succeeded may leave the history")
	}
}

func TestAnUpdateCanTakeAChildOutOfTheSharedWorkspace(t *testing.T) {
	first := asUser("etl", process("first"))
	job, child := spec("j", 0, first, calling("call", "child", "first")), spec("child", 0, first)
	job.Workspace, child.Workspace = true, true
	l := pipelineLab(t, job, child)
	l.exit("r", "first", "n1", 0)
	called := l.call()
	l.put(spec("child", 0, asUser("report", process("first"))))
	if l.must(model.OpUpdateRun, UpdateRun{l.now, called, 2}); l.view().Run(called).Workspace != nil {
		t.Error("the run keeps the workspace of its caller")
	}
	l.exit(called, "first", "n2", 0)
}
