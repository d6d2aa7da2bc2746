package fsm

import (
	"errors"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestConditionsChooseABranch(t *testing.T) {
	join := task("join", "left", "right")
	join.RunIf = model.RunIfNoneFailed
	for _, c := range []struct {
		left, right WaitAction
		want        string
	}{
		{WaitRelease, WaitSkip, "succeeded: after=skipped check=succeeded join=succeeded left=succeeded right=skipped"},
		{WaitSkip, WaitRelease, "succeeded: after=succeeded check=succeeded join=succeeded left=skipped right=succeeded"},
		{WaitSkip, WaitSkip, "succeeded: after=skipped check=succeeded join=skipped left=skipped right=skipped"},
		{WaitRelease, WaitFail, "failed: after=upstream_failed check=succeeded join=upstream_failed left=succeeded right=failed"},
	} {
		l := pipelineLab(t, spec("j", 0, task("check"), withWhen(task("left", "check")), withWhen(task("right", "check")), task("after", "right"), join))
		l.open("r")
		if s := First(l.view().Pending()); s != nil {
			t.Errorf("%s can be placed before its condition is decided", s.Ref())
		}
		l.took(l.decideWait("r", "left", c.left))
		l.took(l.decideWait("r", "right", c.right))
		work(l, "r", nil)
		l.wantStates("r", c.want)
	}
}

func TestARetryKeepsAConditionUnlessADependencyRunsAgain(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, task("check"), withWhen(task("build", "check"))))
	l.open("r")
	old := l.view().decisionOn(l.view().Shard("r", "build", 0), WaitSkip)
	l.took(l.decideWait("r", "build", WaitRelease))
	l.exit("r", "build", "n1", 1)
	l.took(l.resumeWith("r", false))
	l.exit("r", "build", "n1", 1) // it is placed without another decision
	l.took(l.resumeWith("r", false, "check"))
	l.open("r")
	if err := l.one(model.OpDecideWaits, DecideWaits{l.now, []WaitDecision{old}}); !errors.Is(err, model.ErrStale) {
		t.Errorf("an answer from before the retry: %v", err)
	}
	l.took(l.decideWait("r", "build", WaitSkip))
	l.wantStates("r", "failed: build=skipped check=succeeded") // the retry owes the task that had failed
}

func TestAWaitingFirstTaskLeavesOverlapToANode(t *testing.T) {
	for _, first := range []model.Task{withWhen(task("a")), approval("a"), calling("a", "other"), awaiting("a", "other")} {
		l := pipelineLab(t, spec("j", 0, first), spec("other", 0))
		if first.When != "" {
			l.took(l.decideWait("r", "a", WaitSkip))
		}
		if s := l.view().Shard("r", "a", 0); !s.Opener || s.Wait != nil {
			t.Errorf("driver %s: the gate is %+v", first.Driver, s)
		}
		l.open("r")
		if s := l.view().Shard("r", "a", 0); s.Wait == nil || l.view().HoldsAny("n1") || l.view().WaitCause(s).Text == "" {
			t.Errorf("driver %s: after the start, the shard is %+v", first.Driver, s)
		}
		l.must(model.OpCancelRun, CancelRun{l.now, "r"})
		l.wantStates("r", "cancelled: a=cancelled")
	}
}

func TestAPollUsesNoTryAndHoldsNothing(t *testing.T) {
	poll := polling("a")
	poll.Retry.Attempts = 2
	l := pipelineLab(t, spec("j", 0, poll))
	first := l.now
	for _, next := range []model.Time{10 * second, 20 * second, 25 * second} { // the last poll is at the deadline
		l.exit("r", "a", "n1", 1)
		s := l.view().Shard("r", "a", 0)
		if s.Tries != 0 || len(s.Past) != 1 || s.Wait.Until != first+next || l.view().HoldsAny("n1") || l.arm(s, "n1") == nil {
			t.Fatalf("after a poll, the shard is %+v", s)
		}
		if err := l.decideWait("r", "a", WaitExpire); !errors.Is(err, model.ErrStale) {
			t.Fatalf("an early poll: %v", err)
		}
		l.expire("r", "a")
	}
	l.exit("r", "a", "n2", 1)
	if run := l.view().Run("r"); run.State != model.RunFailed || !strings.Contains(run.Failure.Text, "the poll timed out after 25s") {
		t.Fatalf("the run is %s: %v", run.State, run.Failure)
	}
	l.took(l.resumeWith("r", false))
	l.exit("r", "a", "n1", 1) // the deadline has restarted
	l.expire("r", "a")
	l.exit("r", "a", "n1", 0)
	l.wantStates("r", "succeeded: a=succeeded")
}

func TestExitCodes(t *testing.T) {
	first := process("a")
	first.Retry.Attempts, first.ExitCodes = 3, &model.ExitCodes{Skip: []int{3}, NoRetry: []int{4}}
	for code, want := range map[int]string{1: "running: a=running b=waiting", 3: "succeeded: a=skipped b=skipped", 4: "failed: a=failed b=upstream_failed"} {
		l := pipelineLab(t, spec("j", 0, first, task("b", "a")))
		l.exit("r", "a", "n1", code)
		l.wantStates("r", want)
		if output := l.view().Task("r", "a").Output; code == 3 && output != "" {
			t.Errorf("the skipped task has the output %q", output)
		}
	}
}

func TestApproval(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, task("build"), approval("ask", "build"), task("deploy", "ask")))
	l.wantRefusal(l.answer("r", "ask", true), "its turn has not come yet")
	l.open("r")
	l.wantRefusal(l.answer("r", "build", true), "its driver is noop")
	late := DecideApproval{ID: "r", Task: "ask", Attempt: l.view().Shard("r", "ask", 0).Current.Number, Approve: true}
	l.expire("r", "ask")
	l.wantStates("r", "failed: ask=failed build=succeeded deploy=upstream_failed")
	l.took(l.resumeWith("r", false))
	late.At = l.now
	l.wantRefusal(l.apply(model.OpDecideApproval, late).Err, "has asked again")
	l.took(l.answer("r", "ask", false))
	l.wantRefusal(l.answer("r", "ask", true), "it was rejected")
	l.took(l.resumeWith("r", false))
	l.took(l.answer("r", "ask", true))
	l.took(l.answer("r", "ask", true)) // a repeated request
	work(l, "r", nil)
	l.wantStates("r", "succeeded: ask=succeeded build=succeeded deploy=succeeded")
}

func TestWaitsKeepTheirLengthWhenTheClockIsSet(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, polling("a"), approval("b")))
	l.exit("r", "a", "n1", 1)
	l.exit("r", "b", "n1", 0) // its opener
	runTime := l.view().Run("r").RunTime()
	l.setClock(model.Day, false)
	poll, ask := l.view().Shard("r", "a", 0), l.view().Shard("r", "b", 0)
	if poll.Wait.Until-l.now != 10*second || poll.PollUntil-l.now != 25*second || ask.Wait.Until-l.now != minute || l.view().Run("r").RunTime() != runTime {
		t.Errorf("at %s, the poll waits for %+v and the approval for %+v", l.now, poll.Wait, ask.Wait)
	}
}

func TestARestoreCancelsWaits(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, polling("a"), approval("b"), calling("c", "other"), awaiting("d", "other"), withWhen(task("e"))), spec("other", 0))
	l.exit("r", "a", "n1", 1)
	for _, opener := range []string{"b", "c", "d"} {
		l.exit("r", opener, "n1", 0)
	}
	l.took(l.decideWait("r", "c", WaitCall))
	l.mustRestore(l.backedUp(), model.RestoreOptions{Force: true})
	l.wantStates("r", "cancelled: a=cancelled b=cancelled c=cancelled d=cancelled e=cancelled")
	if a := l.view().Shard("r", "b", 0).LastAttempt(); a.Outcome != model.AttemptCancelled {
		t.Errorf("the attempt of the approval is %+v", a)
	}
	if v := l.view(); First(v.TimedWaits()) != nil || First(v.FollowingWaits()) != nil || First(v.AllActiveRuns()) != nil {
		t.Error("something still waits")
	}
	l.took(l.resumeWith("r", false))
	if !newAuthor(l, 1).finishPipelines() {
		t.Error("the retry does not end")
	}
}

func TestDelayedRunsAreBounded(t *testing.T) {
	l := labWithNodes(t)
	l.put(spec("j", 0))
	delay := func(id string, by model.Duration) error {
		return l.apply(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("j"), NotBefore: l.now.Add(by)}).Err
	}
	l.wantRefusal(delay("far", model.MaxDelay+model.Day), "at most 366 days")
	for i := range model.MaxDelayedRuns {
		l.took(delay(numberedName("r", i), model.Day))
	}
	l.wantRefusal(delay("more", model.Day), "which is the limit")
	l.took(l.start("j", "now")) // delayed runs do not count for overlap
	l.must(model.OpCancelRun, CancelRun{l.now, numberedName("r", 0)})
	l.took(delay("more", model.Day))
}

func TestTheSameDecisionCountsAgainAfterTheRetryOfATask(t *testing.T) {
	l := pipelineLab(t, spec("j", 0, approval("ask")))
	l.open("r")
	l.took(l.answer("r", "ask", false))
	l.must(model.OpRetryShards, RetryShards{At: l.now, ID: "r", Task: "ask", Seen: l.index})
	l.took(l.answer("r", "ask", false))
	l.wantStates("r", "failed: ask=failed")
}

func TestAFailureBeforeTheTimeoutOfItsRunIsNotRetriedAfterIt(t *testing.T) {
	clean := ifStopped(task("clean", "work"), model.RunIfAllDone)
	clean.Retry.Attempts = 3
	job := spec("j", 0, task("work"), clean)
	job.Timeout = model.Duration(minute)
	l := pipelineLab(t, job)
	l.open("r")
	s := l.armed("r", "clean", "n1")
	l.took(l.report(s, ReportStarted, ""))
	late := AttemptReport{AttemptRef: s.Ref(), Kind: ReportEnded, StartedAt: l.now, EndedAt: l.now, ExitResult: model.ExitResult{Outcome: model.AttemptFailed}}
	l.timeOutR()
	l.took(l.one(model.OpReportAttempts, ReportAttempts{At: l.now, Node: "n1", Incarnation: 1, Reports: []AttemptReport{late}}))
	l.wantStates("r", "failed: clean=failed work=succeeded")
}

func TestOpeningARunUsesNoAttempt(t *testing.T) {
	for _, first := range []model.Task{process("a"), approval("a"), calling("a", "other"), awaiting("a", "other")} {
		job := spec("j", 0, withWhen(first), process("b", "a"))
		job.Workspace = true
		l := pipelineLab(t, job, spec("other", 0))
		l.took(l.decideWait("r", "a", WaitRelease))
		l.wantStates("r", "pending: a=pending b=waiting")
		l.open("r")
		if s := l.view().Shard("r", "a", 0); s.Current.Number != 1 || len(s.Past) > 0 || s.Opener {
			t.Errorf("driver %s: the shard is %+v", first.Driver, s)
		}
	}
}

func TestASkippedGateDoesNotStartTheRun(t *testing.T) {
	l := labWithNodes(t)
	l.put(spec("j", 1, withWhen(process("full")), process("delta")))
	run := l.fired("j", nil)
	skip := l.view().decisionOn(l.gate(run), WaitSkip)
	skip.Gate = "delta"
	l.took(l.one(model.OpDecideWaits, DecideWaits{l.now, []WaitDecision{skip}}))
	l.wantStates(run.ID, "pending: delta=pending full=waiting")
	l.took(l.displace(l.gate(l.view().Run(run.ID)), DisplaceMiss))
	if fire := l.view().Fire(key("j"), run.ScheduledAt); fire.Reason != model.ReasonMissed {
		t.Errorf("the fire is %+v", fire)
	}
	checkInvariants(t, l.view())
}
