package fsm

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// originLab has job j, which every trigger can start, and its upstream job.
type originLab struct {
	*lab
	spec model.JobSpec
}

func newOriginLab(t *testing.T, overlap, afterWhen string) *originLab {
	l := &originLab{lab: labWithNodes(t), spec: watching("j", overlap)}
	l.put(spec("up", 0))
	l.spec.Schedules, l.spec.After, l.spec.AfterWhen = spec("j", 1).Schedules, []string{"up"}, afterWhen
	l.put(l.spec)
	t.Cleanup(func() { checkInvariants(t, l.view()) })
	return l
}

// newest returns the active run of job j that was created last.
func (l *originLab) newest() (run *model.Run) {
	for r := range l.view().ActiveRuns(key("j")) {
		run = r
	}
	return cmp.Or(run, First(l.view().DelayedRuns(key("j"))))
}

func (l *originLab) fireIsDue() *model.Run {
	run := l.fired("j", nil)
	l.now = run.ScheduledAt + second
	return run
}

func (l *originLab) request(cmd StartRun) {
	cmd.At, cmd.ID, cmd.Job = l.now, fmt.Sprint("r", l.index), key("j")
	l.must(model.OpStartRun, cmd)
}

func (l *originLab) upstreamSucceeds() {
	l.runTo("up", model.AttemptSucceeded)
	(&dayLab{lab: l.lab}).date()
}

func (l *originLab) runPast(trigger string, t model.Time) {
	l.must(model.OpQueueBackfills, QueueBackfills{At: l.now, Trigger: trigger, Jobs: []BackfillJob{{Job: key("j"), Times: []BackfillTime{{Time: t}}}}})
}

// waitingRunOf creates a waiting run for each row of fatesByOrigin.
var waitingRunOf = map[string]func(l *originLab){
	"`schedule`, not yet due": func(l *originLab) { l.fired("j", nil) },
	"`schedule`":              func(l *originLab) { l.fireIsDue() },
	"`heal`": func(l *originLab) {
		missed := l.fireIsDue()
		l.took(l.displace(l.gate(missed), DisplaceMiss))
		l.runPast(model.TriggerHeal, missed.ScheduledAt)
	},
	"`backfill`":              func(l *originLab) { l.runPast(model.TriggerBackfill, 10*second) },
	"`after`":                 (*originLab).upstreamSucceeds,
	"`after` with `same_day`": (*originLab).upstreamSucceeds,
	"`notify`":                func(l *originLab) { l.request(StartRun{Notified: true, Upstream: "u", UpstreamAt: 10 * second}) },
	"`manual`":                func(l *originLab) { l.request(StartRun{}) },
	"`call`":                  func(l *originLab) { l.request(StartRun{Call: true}) },
	"`path`":                  func(l *originLab) { l.happens("j", "n1", inbox) },
	"`boot`":                  func(l *originLab) { l.happens("j", "n1", "boot") },
	"`job`": func(l *originLab) {
		l.put(spec("caller", 0, calling("call", "j")))
		l.took(l.start("caller", "c"))
		l.open("c")
		l.took(l.decideWait("c", "call", WaitCall))
	},
	"`delayed`, not yet due": func(l *originLab) { l.request(StartRun{NotBefore: l.now + 3*model.Time(model.Day)}) },
	"`delayed`": func(l *originLab) {
		l.request(StartRun{NotBefore: l.now + second})
		l.wake(l.newest())
	},
	"`repeat`": func(l *originLab) {
		l.spec.Triggers = append(l.spec.Triggers, model.Trigger{Kind: model.TriggerRepeat, Delay: model.Day})
		l.put(l.spec)
		l.wake(l.newest())
	},
	"a retry of a `schedule` run": func(l *originLab) {
		failed := l.fireIsDue()
		work(l.lab, failed.ID, map[string]bool{"main/0": true})
		l.request(StartRun{RetryOf: failed.ID})
	},
}

// fateOf describes what has become of a waiting run, in the words of fatesByOrigin.
func (l *originLab) fateOf(was *model.Run) string {
	if run := l.view().Run(was.ID); run != nil && run.Delayed() {
		l.wake(run)
	}
	v := l.view()
	run, fire := v.Run(was.ID), v.Fire(key("j"), was.ScheduledAt)
	switch {
	case run == nil && fire == nil && was.ScheduledAt != 0:
		return "decided again"
	case run == nil && fire != nil && fire.Outcome == model.OutcomeSkipped && fire.Cause != nil:
		return "skipped"
	case run == nil:
		return "lost"
	case run.State == model.RunCancelled && run.Failure != nil:
		return "cancelled"
	case !sameOrigin(run, was):
		return "a different origin"
	case l.arm(l.gate(run), "n1") != nil && run.Held && run.Cause.Is(model.CausePaused):
		return "held"
	case l.gate(run).State != model.ShardArmed:
		return "stuck"
	case run.Version != was.Version:
		return "updated"
	}
	return "kept"
}

// sameOrigin compares run.time instead of TimeOffset, which a change of the clock adjusts in order to preserve it.
func sameOrigin(a, b *model.Run) bool {
	origin := model.OriginOf(a)
	origin.TimeOffset = b.TimeOffset
	return origin == model.OriginOf(b) && a.RunTime() == b.RunTime()
}

func (l *originLab) applyChange(description string) {
	l.spec.Description = description
	l.put(l.spec)
}

// retryAndDescribe repeats a cancelled run in both ways, and describes what the new run has kept.
func (l *originLab) retryAndDescribe(run *model.Run) string {
	l.must(model.OpCancelRun, CancelRun{l.now, run.ID})
	inPlace := l.retry(run.ID, 1)
	if inPlace == nil {
		if got := model.OriginOf(l.view().Run(run.ID)); got != model.OriginOf(run) {
			return fmt.Sprintf("a different origin: %+v", got)
		}
		l.must(model.OpCancelRun, CancelRun{l.now, run.ID})
		l.now += model.Time(model.Day)
	}
	l.applyChange("fixed")
	latest := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("j"), RetryOf: run.ID}).Err
	again := l.view().Run("again")
	switch {
	case inPlace != nil && latest != nil:
		return "refused"
	case inPlace != nil || latest != nil:
		return fmt.Sprint(inPlace, latest)
	case again.Version == run.Version, again.Trigger != run.Trigger, again.FireTime() != run.FireTime(), again.WorkTime() != run.WorkTime(),
		again.UpstreamRunID != run.UpstreamRunID, again.UpstreamDay != run.UpstreamDay, again.Origin != run.Origin:
		return fmt.Sprintf("a different origin: %+v", model.OriginOf(again))
	case again.UpstreamDay != "":
		return "same day"
	case again.Origin != "":
		return "same node"
	}
	return "same time"
}

// operations has everything that can be done to a waiting run. Each function returns the run's fate.
var operations = map[string]func(l *originLab, run *model.Run) string{
	"pause": func(l *originLab, run *model.Run) string {
		l.pause("j", true)
		fate := l.fateOf(run)
		if l.pause("j", false); fate == "held" && l.fateOf(run) != "kept" {
			return "held after the resume"
		}
		return fate
	},
	"replace": func(l *originLab, run *model.Run) string {
		newer := l.fireIsDue()
		l.apply(model.OpReplaceRuns, ReplaceRuns{l.now, newer.ID})
		return l.fateOf(run)
	},
	"retry": (*originLab).retryAndDescribe,
	"update": func(l *originLab, run *model.Run) string {
		l.now = max(l.now, run.ScheduledAt) // before that, the apply itself decides the time again
		l.applyChange("new")
		l.must(model.OpUpdateRun, UpdateRun{l.now, run.ID, run.Version + 1})
		return l.fateOf(run)
	},
	"apply, rollback": func(l *originLab, run *model.Run) string {
		l.applyChange("new")
		l.applyChange("")
		return l.fateOf(run)
	},
	"delete": func(l *originLab, run *model.Run) string {
		if run.Delayed() {
			if l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")}); l.view().Run(run.ID) != nil {
				return "not removed"
			}
			return "cancelled"
		}
		l.took(l.arm(l.gate(run), "n1")) // its node keeps the run visible
		l.must(model.OpDeleteJob, DeleteJob{l.now, key("j")})
		if r := l.view().Run(run.ID); !r.Cancelling || r.Reason != "job deleted" {
			return "not cancelled"
		}
		if l.took(l.report(l.gate(run), ReportNever, "")); l.view().Run(run.ID) != nil {
			return "not removed"
		}
		return "cancelled"
	},
	"restore": func(l *originLab, run *model.Run) string {
		backup := l.backedUp()
		l.now += minute
		l.mustRestore(backup, model.RestoreOptions{Force: true})
		return l.fateOf(run)
	},
	"clock change": func(l *originLab, run *model.Run) string {
		left := max(run.NotBefore-l.now, 0)
		for _, by := range []model.Duration{model.Day, -model.Day - model.Duration(minute)} {
			l.setClock(by, false)
			if r := l.view().Run(run.ID); run.Delayed() && r.WakeAt != run.WakeAt || !run.Delayed() && max(r.NotBefore-l.now, 0) != left {
				return "waits for a different time"
			}
		}
		return l.fateOf(run)
	},
}

// originFates describes what the operations do to a waiting run of one origin.
type originFates struct{ pause, replace, retry, apply, restore string }

// byOperation returns the fate for each key of operations, including those that treat all origins alike.
func (f originFates) byOperation() map[string]string {
	return map[string]string{
		"pause": f.pause, "replace": f.replace, "retry": f.retry, "apply, rollback": f.apply, "restore": f.restore,
		"update": "updated", "delete": "cancelled", "clock change": "kept",
	}
}

// fatesByOrigin specifies what happens to a waiting run; docs/runs/start-pause-retry.md has a summary. The fates are:
//
//   - kept: the run starts as it would have, with its version of the job.
//   - held: it waits until the job is resumed.
//   - skipped: it is removed, and its time is recorded as skipped.
//   - cancelled: it ends with a cause.
//   - decided again: it is removed, and the new version's schedule decides whether its time is due.
//   - updated: it moves to the current version, and keeps its origin.
//   - same time, same day, same node: a retry keeps the trigger and the time, and also the day or the node.
var fatesByOrigin = map[string]originFates{
	"`schedule`, not yet due":     {"skipped", "skipped", "refused", "decided again", "skipped"},
	"`schedule`":                  {"skipped", "skipped", "same time", "kept", "skipped"},
	"`heal`":                      {"held", "kept", "same time", "kept", "cancelled"},
	"`backfill`":                  {"held", "kept", "same time", "kept", "cancelled"},
	"`after`":                     {"held", "cancelled", "same time", "kept", "cancelled"},
	"`after` with `same_day`":     {"held", "kept", "same day", "kept", "cancelled"},
	"`notify`":                    {"held", "cancelled", "same time", "kept", "cancelled"},
	"`manual`":                    {"kept", "cancelled", "same time", "kept", "cancelled"},
	"`call`":                      {"held", "cancelled", "same time", "kept", "cancelled"},
	"`path`":                      {"held", "kept", "same node", "kept", "cancelled"},
	"`boot`":                      {"held", "kept", "same node", "kept", "cancelled"},
	"`job`":                       {"held", "kept", "same time", "kept", "cancelled"},
	"`delayed`, not yet due":      {"held", "kept", "refused", "kept", "kept"},
	"`delayed`":                   {"held", "cancelled", "same time", "kept", "cancelled"},
	"`repeat`":                    {"held", "cancelled", "same time", "kept", "cancelled"},
	"a retry of a `schedule` run": {"kept", "kept", "same time", "kept", "cancelled"},
}

// TestTheTableOfOrigins applies every operation to a waiting run of every origin, under each overlap policy.
func TestTheTableOfOrigins(t *testing.T) {
	if len(fatesByOrigin) != len(waitingRunOf) {
		t.Fatalf("the table has %d origins, but the test can create %d", len(fatesByOrigin), len(waitingRunOf))
	}
	for _, trigger := range model.Triggers() {
		if waitingRunOf["`"+trigger+"`"] == nil {
			t.Errorf("the table has no row for the trigger %s", trigger)
		}
	}
	for origin, fates := range fatesByOrigin {
		for name, operation := range operations {
			for _, overlap := range model.OverlapPolicies() {
				if name == "replace" && overlap != model.OverlapReplace {
					continue
				}
				t.Run(origin+"/"+name+"/"+overlap, func(t *testing.T) {
					afterWhen := ""
					if strings.Contains(origin, model.AfterSameDay) {
						afterWhen = model.AfterSameDay
					}
					l := newOriginLab(t, overlap, afterWhen)
					waitingRunOf[origin](l)
					if got, want := operation(l, l.newest()), fates.byOperation()[name]; got != want {
						t.Errorf("the run is %q, want %q", got, want)
					}
				})
			}
		}
	}
}

func TestARunIsReplacedByARunForItsDayOrNode(t *testing.T) {
	l := newOriginLab(t, model.OverlapReplace, model.AfterSameDay)
	replaces := func(create func(), want string) {
		t.Helper()
		older := l.newest()
		create()
		l.apply(model.OpReplaceRuns, ReplaceRuns{l.now, l.newest().ID})
		if run := l.view().Run(older.ID); run.Cancelling != (want == "cancelled") {
			t.Errorf("run %+v is not %s", model.OriginOf(run), want)
		}
	}
	l.upstreamSucceeds()
	replaces(l.upstreamSucceeds, "cancelled")
	l.now += 100 * second // the next day
	replaces(l.upstreamSucceeds, "kept")
	replaces(func() { l.happens("j", "n1", inbox) }, "kept")
	replaces(func() { l.happens("j", "n1", "boot") }, "cancelled")
	replaces(func() { l.happens("j", "n2", inbox) }, "kept")
}

func TestARetryCountsForItsTime(t *testing.T) {
	for _, origin := range []string{"`schedule`", "`heal`", "`backfill`"} {
		l := newOriginLab(t, model.OverlapForbid, "")
		waitingRunOf[origin](l)
		failed := l.newest()
		l.took(l.report(l.armed(failed.ID, failed.Gate, "n1"), ReportEnded, model.AttemptFailed))
		l.request(StartRun{RetryOf: failed.ID})
		again := l.newest()
		refused := func() {
			t.Helper()
			if err := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "twice", Job: key("j"), RetryOf: failed.ID}).Err; sentinel(err) != "conflict" {
				t.Errorf("%s: a second retry: %v", origin, err)
			}
		}
		refused()
		work(l.lab, again.ID, nil)
		refused()
		if id, result := l.view().latestRunFor(failed); id != again.ID || result != model.RunSucceeded || l.view().Stats(key("j")).Failing() {
			t.Errorf("%s: the time has run %s, which is %q; counts %+v", origin, id, result, l.view().Stats(key("j")))
		}
		if f := l.view().Fire(key("j"), failed.For); origin == "`heal`" && f.Healed != 1 {
			t.Errorf("the skipped time is not healed: %+v", f)
		}
	}
}

func TestARetryDoesNotRepeatABackfill(t *testing.T) {
	l := newOriginLab(t, model.OverlapAllow, "")
	failed := l.fireIsDue()
	work(l.lab, failed.ID, map[string]bool{"main/0": true})
	l.must(model.OpQueueBackfills, QueueBackfills{
		At: l.now, Trigger: model.TriggerBackfill, Again: true, Jobs: []BackfillJob{{Job: key("j"), Times: []BackfillTime{{Time: failed.ScheduledAt}}}},
	})
	backfill := l.newest()
	for _, want := range []string{"is already running", "has already succeeded"} {
		if err := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("j"), RetryOf: failed.ID}).Err; !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want an error that the backfill %s", err, want)
		}
		work(l.lab, backfill.ID, nil)
	}
}

func TestTheRetryOfAnOldRunDoesNotReplaceANewerRun(t *testing.T) {
	l := newOriginLab(t, model.OverlapReplace, "")
	old := l.started(StartRun{Call: true})
	work(l.lab, old.ID, map[string]bool{"main/0": true})
	l.now += minute
	newer, again := l.started(StartRun{Call: true}), l.started(StartRun{RetryOf: old.ID})
	l.must(model.OpReplaceRuns, ReplaceRuns{l.now, again.ID})
	l.wantOrder(newer, again)
}

func TestWorkThatARetryHasDoneIsNotRetriedAgain(t *testing.T) {
	for _, origin := range []string{"`schedule`", "`backfill`", "`after` with `same_day`", "`path`", "`manual`"} {
		l := newOriginLab(t, model.OverlapAllow, model.AfterSameDay)
		waitingRunOf[origin](l)
		first := l.newest()
		work(l.lab, first.ID, map[string]bool{"main/0": true})
		second := l.started(StartRun{RetryOf: first.ID})
		work(l.lab, second.ID, map[string]bool{"main/0": true})
		third := l.started(StartRun{RetryOf: second.ID})
		work(l.lab, third.ID, nil)
		latest := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("j"), RetryOf: first.ID}).Err
		for _, err := range []error{latest, l.retry(first.ID, 1), l.retry(second.ID, 1)} {
			if !strings.Contains(fmt.Sprint(err), third.ID+", which has already succeeded") {
				t.Errorf("%s: %v", origin, err)
			}
		}
	}
}

func TestAnyRunOfASeriesOfRetriesCanEndIt(t *testing.T) {
	for _, inPlace := range []bool{true, false} {
		l := newOriginLab(t, model.OverlapAllow, "")
		first := l.started(StartRun{Call: true})
		work(l.lab, first.ID, map[string]bool{"main/0": true})
		second := l.started(StartRun{RetryOf: first.ID})
		work(l.lab, second.ID, map[string]bool{"main/0": true})
		if inPlace {
			l.took(l.retry(first.ID, 1))
		} else {
			l.request(StartRun{RetryOf: first.ID})
		}
		work(l.lab, l.newest().ID, nil)
		if err := l.retry(second.ID, 1); sentinel(err) != "conflict" {
			t.Errorf("in place %v: %v", inPlace, err)
		}
	}
}

func TestARefusedRunCannotRepeatItself(t *testing.T) {
	l := newOriginLab(t, model.OverlapForbid, "")
	fire, refused := l.fired("j", on("n1")), l.started(StartRun{})
	l.took(l.report(l.gate(fire), ReportEnded, model.AttemptSucceeded))
	if err := l.apply(model.OpStartRun, StartRun{At: l.now, ID: refused.ID, Job: key("j"), RetryOf: refused.ID}).Err; sentinel(err) != "conflict" {
		t.Error(err)
	}
}

func TestALateResultDoesNotResumeARunThatWasRepeated(t *testing.T) {
	s := onLoss(model.OnLossFail, task("a"), task("next", "a"))
	s.RunOverlap = model.OverlapAllow
	l := newLossLab(t, s, true)
	l.now = max(l.now, l.run.ScheduledAt)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "again", Job: key("j"), RetryOf: l.run.ID})
	l.took(l.returns(model.AttemptSucceeded))
	if run := l.view().Run(l.run.ID); !run.State.Ended() || !strings.Contains(run.Reason, "run again repeats its work") {
		t.Errorf("the run is %s: %s", run.State, run.Reason)
	}
}

func TestASeriesOfRetriesOutlivesItsFirstRun(t *testing.T) {
	l := newOriginLab(t, model.OverlapAllow, "")
	l.spec.History.Runs = 2
	l.put(l.spec)
	first := l.started(StartRun{Call: true})
	work(l.lab, first.ID, map[string]bool{"main/0": true})
	second := l.started(StartRun{RetryOf: first.ID})
	work(l.lab, second.ID, map[string]bool{"main/0": true})
	work(l.lab, l.started(StartRun{RetryOf: first.ID}).ID, nil)
	if err := l.retry(second.ID, 1); l.view().Run(first.ID) != nil || sentinel(err) != "conflict" {
		t.Error(err)
	}
}

func TestASeriesOfRetriesRemembersASuccessThatHasLeftTheHistory(t *testing.T) {
	l := newOriginLab(t, model.OverlapAllow, "")
	l.spec.History.Runs = 2
	l.put(l.spec)
	first := l.started(StartRun{Call: true})
	work(l.lab, first.ID, map[string]bool{"main/0": true})
	second := l.started(StartRun{RetryOf: first.ID})
	work(l.lab, second.ID, map[string]bool{"main/0": true})
	l.took(l.retry(first.ID, 1))
	work(l.lab, first.ID, nil)
	work(l.lab, l.started(StartRun{}).ID, nil)
	if l.view().Run(first.ID) != nil {
		t.Fatal("the first run is still in the history")
	}
	if err := l.retry(second.ID, 1); sentinel(err) != "conflict" {
		t.Errorf("retry: %v", err)
	}
	if err := l.apply(model.OpStartRun, StartRun{At: l.now, ID: "third", Job: key("j"), RetryOf: second.ID}).Err; sentinel(err) != "conflict" {
		t.Errorf("retry --latest: %v", err)
	}
}
