package fsm

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func (l *lab) backfill(cmd QueueBackfills, times ...model.Time) int {
	l.t.Helper()
	cmd.At, cmd.Jobs = l.now, []BackfillJob{{Job: key("a")}}
	for _, t := range times {
		cmd.Jobs[0].Times = append(cmd.Jobs[0].Times, BackfillTime{Time: t})
	}
	return l.must(model.OpQueueBackfills, cmd).([]int)[0]
}

// endOldest ends the oldest active run of job a.
func (l *lab) endOldest(outcome string) *model.Run {
	l.t.Helper()
	run := First(l.view().ActiveRuns(key("a")))
	l.took(l.report(l.armed(run.ID, run.Gate, "n1"), ReportEnded, outcome))
	checkInvariants(l.t, l.view())
	return run
}

func TestHealRunsOnce(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withAgeLimit(spec("a", 1)))
	missed, next := l.fired("a", nil), l.fired("a", nil)
	l.now = next.ScheduledAt
	l.took(l.displace(l.gate(missed), DisplaceMiss))
	heal := func(want int) {
		t.Helper()
		l.now++
		if got := l.backfill(QueueBackfills{Trigger: model.TriggerHeal}, second, missed.ScheduledAt, next.ScheduledAt); got != want {
			t.Fatalf("%d times were queued, want %d", got, want)
		}
	}
	heal(1)
	heal(0)
	l.endOldest(model.AttemptSucceeded)
	run := l.endOldest(model.AttemptFailed)
	heal(0)
	f := l.view().Fire(key("a"), missed.ScheduledAt)
	if f.Outcome != model.OutcomeSkipped || f.HealedBy != run.ID || f.HealResult != model.RunFailed || f.Healed != 0 || run.For != f.ScheduledAt || !slices.Equal(run.Condition, []string{next.ID}) {
		t.Errorf("fire %+v\nrun %+v", f, run)
	}
	l.must(model.OpRetryRun, RetryRun{At: l.now, ID: run.ID, Number: 1})
	l.endOldest(model.AttemptSucceeded)
	if f := l.view().Fire(key("a"), missed.ScheduledAt); f.HealResult != model.RunSucceeded || f.Healed != 1 {
		t.Errorf("after a retry: %+v", f)
	}
	l.now = l.now.Add(8 * model.Day)
	l.must(model.OpPruneHistory, PruneHistory{At: l.now, Jobs: []model.JobKey{key("a")}})
	if n := l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, missed.ScheduledAt); n != 0 || l.view().Stats(key("a")).Backfills != 0 {
		t.Errorf("once only sums are left, %d times were queued", n)
	}
}

func TestQueueOfBackfills(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	s := spec("a", 1)
	s.RunOverlap = model.OverlapAllow
	l.put(s)
	want := func(active, queued int) {
		t.Helper()
		if a, q := count(l.view().ActiveRuns(key("a"))), count(l.view().QueuedBackfills(key("a"))); a != active || q != queued {
			t.Fatalf("%d are active and %d queued, want %d and %d", a, q, active, queued)
		}
	}
	cmd := QueueBackfills{Trigger: model.TriggerBackfill, Parallel: 2}
	l.backfill(cmd, 1, 2, 3, 4, 5, l.now+1)
	want(2, 3)
	l.endOldest(model.AttemptFailed)
	want(2, 2)
	oldest := l.armed(First(l.view().ActiveRuns(key("a"))).ID, "main", "n1")
	l.pause("a", true)
	l.took(l.report(oldest, ReportEnded, model.AttemptSucceeded))
	want(1, 2)
	l.pause("a", false)
	want(2, 1)
	l.now, cmd.Again = l.now+1, true
	l.backfill(cmd, 1, 2, 3, 4, 5)
	want(2, 3)
	l.must(model.OpCancelBackfills, CancelBackfills{l.now, key("a")})
	want(2, 0)
	cmd.Again = false
	l.backfill(cmd, 1, 2, 3, 4, 5)
	want(2, 1)
}

// TestBackfillTakesTurns: by the policy of a schedule too, and it is not replaced.
func TestBackfillTakesTurns(t *testing.T) {
	l, s := newLab(t), spec("a", 1)
	s.RunOverlap, s.Schedules[0].Overlap = model.OverlapAllow, model.OverlapReplace
	l.put(s)
	before := l.fired("a", nil)
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, second)
	l.must(model.OpReplaceRuns, ReplaceRuns{l.now, l.fired("a", nil).ID})
	if run := l.view().Run(l.view().Backfill(key("a"), second).RunID); run.State != model.RunPending || !slices.Contains(run.Condition, before.ID) {
		t.Errorf("%+v", run)
	}
}

func TestBackfillQueueResumesWithANewVersion(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 1))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, 10*second, 20*second)
	blocking := spec("a", 0)
	blocking.Params = []model.Param{{Name: "p"}}
	l.put(blocking)
	l.endOldest(model.AttemptSucceeded)
	if why := l.view().BackfillsBlocked(key("a")); !strings.Contains(why, `param "p" has no default`) {
		t.Errorf("the queue is blocked because %q", why)
	}
	l.put(spec("a", 1))
	if run := First(l.view().ActiveRuns(key("a"))); run == nil || run.For != 20*second {
		t.Errorf("the active run is %+v", run)
	}
}

func TestBackfillOfFailedTimesIsCheckedWhenApplied(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(spec("a", 1))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, 10*second, 20*second)
	l.endOldest(model.AttemptFailed)
	l.endOldest(model.AttemptSucceeded)
	repeat := func(want int) {
		t.Helper()
		l.now += second
		if got := l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true, Failed: true}, 10*second, 20*second, 30*second); got != want {
			t.Fatalf("%d times were queued, want %d", got, want)
		}
	}
	repeat(1)
	repeat(0) // it is running
	l.endOldest(model.AttemptSucceeded)
	repeat(0)
}
