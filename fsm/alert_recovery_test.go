package fsm

import (
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// healthLab has a chat receiver, and the scheduled job a.
func healthLab(t *testing.T, overlap string) *lab {
	l := alertLab(t, receiver("chat", model.ReceiverSlack))
	s := spec("a", 1)
	s.RunOverlap = overlap
	l.put(s)
	return l
}

// fireNow decides the next time of job a, and lets that time come.
func (l *lab) fireNow() *model.Run {
	run := l.fired("a", on("n1"))
	l.now = max(l.now, run.ScheduledAt)
	return run
}

func (l *lab) wantFailing(job string, want bool) {
	l.t.Helper()
	if stats := l.view().Stats(key(job)); (stats != nil && stats.Failing()) != want {
		l.t.Fatalf("job %s is failing: %v, want %v; counts %+v", job, !want, want, stats)
	}
}

func TestAnOldBackfillDoesNotRecover(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	l.putReceivers(receiver("pings", model.ReceiverHealthchecks, model.EventSuccess, model.EventFailure))
	tonight := l.fireNow()
	l.took(l.report(l.gate(tonight), ReportEnded, model.AttemptFailed))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, 10*second)
	l.endOldest(model.AttemptSucceeded)
	l.wantFailing("a", true)
	l.wantEvents("chat", "failure a")
	l.wantEvents("pings", "failure a")
	l.took(l.retry(tonight.ID, 1))
	l.endOldest(model.AttemptSucceeded)
	l.wantFailing("a", false)
	l.wantEvents("chat", "recovered a")
	l.wantEvents("pings", "success a")
}

func TestARunThatBeganEarlierDoesNotRecover(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	l.took(l.start("a", "slow"))
	l.now += second
	l.runTo("a", model.AttemptFailed)
	work(l, "slow", nil)
	l.wantFailing("a", true)
	l.wantEvents("chat", "failure a")
}

func TestAnOldBackfillDoesNotMakeUpForAMissedTime(t *testing.T) {
	l := healthLab(t, model.OverlapAllow)
	missed := l.fireNow()
	l.took(l.report(l.gate(missed), ReportMissed, ""))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, 10*second)
	l.endOldest(model.AttemptSucceeded)
	if l.wantEvents("chat", "missed a"); l.view().Stats(key("a")).MissedAt == 0 {
		t.Error("the missed time is forgotten")
	}
	l.backfill(QueueBackfills{Trigger: model.TriggerHeal}, missed.ScheduledAt)
	l.endOldest(model.AttemptSucceeded)
	if l.wantEvents("chat", "recovered a"); l.view().Stats(key("a")).MissedAt != 0 {
		t.Error("the time was healed, and still counts as missed")
	}
}

func TestAJobRecoversAfterTheClockWasSetBack(t *testing.T) {
	for _, failsFirst := range []bool{true, false} {
		l := healthLab(t, model.OverlapAllow)
		run := l.fireNow()
		if failsFirst {
			l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
		}
		l.setClock(model.Duration(-10*minute), false)
		if !failsFirst {
			l.took(l.report(l.gate(run), ReportEnded, model.AttemptFailed))
		}
		l.runTo("a", model.AttemptSucceeded)
		l.wantFailing("a", false)
		l.wantEvents("chat", "failure a", "recovered a")
	}
}

// hang lets the next time of job a come, while none of its runs ends by itself.
func (l *lab) hang() {
	run := l.fireNow()
	l.apply(model.OpReplaceRuns, ReplaceRuns{l.now, run.ID})
	for other := range l.view().Blockers(run) {
		if !other.Cancelling {
			l.took(l.report(l.gate(run), ReportSkipped, ""))
			return
		}
		l.took(l.report(l.gate(other), ReportEnded, model.AttemptCancelled))
	}
	l.took(l.report(l.gate(run), ReportStarted, ""))
}

func (l *lab) succeedActive(job string) {
	for run := range l.view().ActiveRuns(key(job)) {
		l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	}
}

func TestAHungJobThatLosesWorkIsStalled(t *testing.T) {
	for _, overlap := range []string{model.OverlapForbid, model.OverlapReplace} {
		l := healthLab(t, overlap)
		l.hang()
		l.hang()
		l.wantFailing("a", false)
		for range 3 {
			l.hang()
			l.wantFailing("a", true)
		}
		l.wantEvents("chat", "missed a")
		l.succeedActive("a")
		l.wantFailing("a", false)
		if overlap == model.OverlapForbid { // the run that hung is older than the times that it has blocked
			l.wantEvents("chat")
			l.took(l.report(l.gate(l.fireNow()), ReportEnded, model.AttemptSucceeded))
		}
		l.wantEvents("chat", "recovered a")
	}
}

func TestOtherHungJobsAreStalledAfterFiveMinutes(t *testing.T) {
	for _, overlap := range []string{model.OverlapAllow, model.OverlapQueue} {
		l := healthLab(t, overlap)
		first := l.fireNow()
		l.took(l.report(l.gate(first), ReportStarted, ""))
		for range 32 {
			l.wantFailing("a", l.view().Stats(key("a")).Stall != nil && l.now >= first.ScheduledAt+5*minute)
			if run := l.fireNow(); overlap == model.OverlapAllow {
				l.took(l.report(l.gate(run), ReportStarted, ""))
			}
		}
		l.wantFailing("a", true)
		l.wantEvents("chat", "slow a")
		l.took(l.report(l.gate(first), ReportEnded, model.AttemptSucceeded))
		l.wantEvents("chat", "recovered a")
	}
}

func TestAJobThatUsuallyTakesLongIsNotStalled(t *testing.T) {
	for _, format := range []int{model.FeatureStalls.Format() - 1, model.Format} {
		l := emptyLab(t)
		l.must(model.OpRaiseFormat, RaiseFormat{Format: format})
		l.node("n1", 1)
		l.put(spec("a", 1))
		for range 5 {
			l.hang()
		}
		l.succeedActive("a") // after 40 seconds
		l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
		for range 9 {
			l.hang()
		}
		l.wantFailing("a", false)
		l.hang()
		l.wantFailing("a", true)
	}
}

func TestAFailureDoesNotHideALaterStall(t *testing.T) {
	l := healthLab(t, model.OverlapReplace)
	l.runTo("a", model.AttemptFailed)
	for range 3 {
		l.hang()
	}
	l.wantEvents("chat", "failure a", "missed a")
}

func TestAHungFollowerIsStalledOnlyWhenItIsDueAgain(t *testing.T) {
	for _, when := range []string{model.AfterAll, model.AfterSameDay} {
		l := newDayLab(t, when, model.OverlapForbid)
		l.putReceivers(receiver("chat", model.ReceiverSlack))
		succeed := func(job string) {
			l.runTo(job, model.AttemptSucceeded)
			l.date()
		}
		succeed("a")
		succeed("b")
		l.took(l.report(l.armed(l.runsOf("c")[0].ID, "main", "n1"), ReportStarted, ""))
		for range 3 {
			l.now += 10 * minute
			succeed("a")
		}
		l.wantFailing("c", false)
		succeed("b")
		l.wantFailing("c", true)
		l.wantEvents("chat", "missed c")
	}
}

func TestAFollowerWithoutItsUpstreamIsStalled(t *testing.T) {
	l := healthLab(t, "")
	l.put(spec("other", 0))
	either := follower("either", "a", "other")
	either.AfterWhen = model.AfterAny
	l.put(either)
	l.put(follower("b", "a"))
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("a")})
	l.runTo("b", model.AttemptSucceeded) // a manual run does not fix it
	l.wantFailing("b", true)
	if jobs := l.view().Stats(key("b")).Stall.Jobs; !slices.Equal(jobs, []string{"a"}) {
		t.Errorf("the cause names the jobs %q", jobs)
	}
	l.wantFailing("either", false)
	l.wantEvents("chat", "missed b")
	l.put(spec("a", 0))
	l.wantFailing("b", false)
	l.wantEvents("chat", "recovered b")
	l.pause("b", true)
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("a")})
	l.wantEvents("chat")
	l.pause("b", false)
	l.wantEvents("chat", "missed b")
}

func TestAnUpgradeFindsOldProblems(t *testing.T) {
	l := emptyLab(t)
	l.must(model.OpRaiseFormat, RaiseFormat{Format: 2})
	l.node("n1", 1)
	for _, outcome := range []string{model.AttemptSucceeded, model.AttemptFailed, model.AttemptFailed} {
		l.now += second
		l.runTo("broken", outcome)
	}
	l.runTo("fixed", model.AttemptFailed, model.AttemptSucceeded)
	l.put(spec("gone", 0))
	l.put(follower("orphan", "gone"))
	l.must(model.OpDeleteJob, DeleteJob{l.now, key("gone")})
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.FeatureOriginRules.Format() - 1})
	l.putReceivers(receiver("chat", model.ReceiverSlack))
	l.put(watching("paused", model.OverlapAllow))
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "call", Job: key("paused"), Call: true})
	l.pause("paused", true)
	backup := l.backedUp()
	l.must(model.OpRaiseFormat, RaiseFormat{Format: model.Format})
	if l.wantEvents("chat", "failure broken", "missed orphan"); !l.view().Run("call").Held {
		t.Error("the waiting run of a paused job is not held")
	}
	restored := newLab(t)
	restored.mustRestore(backup, model.RestoreOptions{})
	for _, l := range []*lab{l, restored} {
		l.wantFailing("fixed", false)
		l.wantFailing("orphan", true)
		if stats := l.view().Stats(key("broken")); stats.FailedInRow != 2 || stats.FailingSince != start+2*second || stats.FailedFor != start+3*second {
			t.Errorf("counts %+v", stats)
		}
		checkInvariants(t, l.view())
	}
}

func TestARestoreDropsUnconsumedSuccesses(t *testing.T) {
	for _, when := range []string{model.AfterAll, model.AfterSameDay} {
		old := newDayLab(t, when, model.OverlapForbid)
		for day := 11; day <= 12; day++ { // the first day starts a run, and the second waits for it
			old.succeedFor("a", day)
			old.succeedFor("b", day)
		}
		for catchUp, want := range map[bool]int{false: 1, true: 2} {
			l := &dayLab{lab: labWithNodes(t), runs: 100}
			l.now = old.now + minute
			l.mustRestore(old.backedUp(), model.RestoreOptions{CatchUp: catchUp})
			atOnce := len(l.runsOf("c"))
			l.succeedFor("a", 19)
			if later := len(l.runsOf("c")); atOnce != want || later != want {
				t.Errorf("%s, catch-up %v: the follower has %d runs, and %d after an unrelated success; want %d", when, catchUp, atOnce, later, want)
			}
			checkInvariants(t, l.view())
		}
	}
}

func TestNoStallIsReportedForARemovedJob(t *testing.T) {
	l := healthLab(t, "")
	c := l.store.state.Load().change(l.index + 1)
	if notifyStall(c, key("gone"), &model.Cause{Kind: model.CauseQueueFull}, true, l.now); c.notifyStats().Pending != 0 {
		t.Error("a notification was queued")
	}
}
