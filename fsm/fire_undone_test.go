package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// healUndone requests some times of a job a second later, and returns how many were queued. Other runs are no doubt.
func (l *lab) healUndone(job string, times ...model.Time) int {
	l.t.Helper()
	defer l.leadQueues()
	return l.queueHeal(job, nil, times...)
}

func (l *lab) failNow() *model.Run {
	run := l.fireNow()
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
	return run
}

func (l *lab) wantUndone(run *model.Run, want string) {
	l.t.Helper()
	v := l.view()
	if got := UndoneAs(v, v.Fire(run.JobKey(), run.ScheduledAt), v.Backfill(run.JobKey(), run.ScheduledAt)); got != want {
		l.t.Fatalf("the time is undone as %q, want %q", got, want)
	}
}

func (l *lab) wantActiveRuns(job string, want int) {
	l.t.Helper()
	if got := count(l.view().ActiveRuns(key(job))); got != want {
		l.t.Fatalf("job %s has %d active runs, want %d", job, got, want)
	}
}

func TestAQueuedTimeWaitsForARetry(t *testing.T) {
	for outcome, want := range map[string]int{model.AttemptSucceeded: 0, model.AttemptFailed: 1} {
		l := healthLab(t, model.OverlapAllow)
		first, retried := l.failNow(), l.failNow()
		l.healUndone("a", first.ScheduledAt, retried.ScheduledAt)
		heal := First(l.view().ActiveRuns(key("a")))
		l.took(l.retry(retried.ID, 1))
		l.took(l.report(l.armed(heal.ID, heal.Gate, "n1"), ReportEnded, model.AttemptSucceeded))
		l.wantActiveRuns("a", 1)
		l.endOldest(outcome)
		l.wantActiveRuns("a", want)
	}
}

func TestALateSuccessWithdrawsTheHeal(t *testing.T) {
	for _, stillQueued := range []bool{true, false} {
		l := newLossLab(t, onLoss(model.OnLossFail, task("a")), true)
		l.pause("j", stillQueued)
		if n := l.healUndone("j", l.run.ScheduledAt); n != 1 {
			t.Fatalf("%d times were queued", n)
		}
		l.took(l.returns(model.AttemptSucceeded))
		l.pause("j", false)
		l.wantActiveRuns("j", 0)
		l.wantUndone(l.run, "")
	}
}

func TestARetryHoldsOnlyItsOwnTime(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	retried, other := l.failNow(), l.failNow()
	l.pause("a", true)
	l.healUndone("a", retried.ScheduledAt, other.ScheduledAt)
	l.took(l.retry(retried.ID, 1))
	l.pause("a", false)
	l.wantActiveRuns("a", 2)
}

func TestALateSuccessCountsAfterAFailedHeal(t *testing.T) {
	for _, healAgain := range []bool{false, true} {
		l := newLossLab(t, onLoss(model.OnLossFail, task("a")), true)
		l.healUndone("j", l.run.ScheduledAt)
		heal := First(l.view().ActiveRuns(key("j")))
		l.took(l.report(l.armed(heal.ID, "a", "n2"), ReportEnded, model.AttemptFailed))
		l.pause("j", true)
		if healAgain {
			l.healUndone("j", l.run.ScheduledAt)
		}
		l.took(l.returns(model.AttemptSucceeded))
		l.pause("j", false)
		l.wantActiveRuns("j", 0)
		l.wantUndone(l.run, "")
	}
}

func TestALateSuccessOfAHealWithdrawsTheNextOne(t *testing.T) {
	l := newLossLab(t, onLoss(model.OnLossFail, task("a")), true)
	l.healUndone("j", l.run.ScheduledAt)
	heal := First(l.view().ActiveRuns(key("j")))
	l.lost = l.armed(heal.ID, "a", "n1")
	l.took(l.report(l.lost, ReportStarted, ""))
	l.ended, l.now = l.now+second, l.now+41*second
	l.took(l.displace(l.lost, DisplaceLose))
	if n := l.healUndone("j", l.run.ScheduledAt); n != 1 {
		t.Fatalf("%d times were queued", n)
	}
	l.took(l.returns(model.AttemptSucceeded))
	l.wantActiveRuns("j", 0)
	l.wantUndone(l.run, "")
}

func TestACancelledQueueKeepsWhatIsKnownOfATime(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	run := l.failNow()
	l.healUndone("a", run.ScheduledAt)
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: First(l.view().ActiveRuns(key("a"))).ID})
	l.pause("a", true)
	l.healUndone("a", run.ScheduledAt)
	l.must(model.OpCancelBackfills, CancelBackfills{At: l.now, Job: key("a")})
	l.wantUndone(run, model.UndoneFailed)
	l.took(l.retry(run.ID, 1))
	l.endOldest(model.AttemptSucceeded)
	l.wantUndone(run, "")
}

func TestATimeThatWasQueuedInABackupStaysUndone(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	run := l.failNow()
	l.healUndone("a", run.ScheduledAt)
	l.endOldest(model.AttemptFailed)
	l.pause("a", true)
	l.healUndone("a", run.ScheduledAt)
	l.mustRestore(l.backedUp(), model.RestoreOptions{Force: true})
	l.wantUndone(run, model.UndoneFailed)
	l.pause("a", false)
	l.wantActiveRuns("a", 0)
}

func TestCancellingARepeatOfDoneWorkIsNotMissed(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	run := l.fireNow()
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	l.now += second
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true}, run.ScheduledAt)
	l.now += 20 * minute
	l.must(model.OpCancelRun, CancelRun{At: l.now, ID: First(l.view().ActiveRuns(key("a"))).ID})
	l.wantEvents("chat")
}
