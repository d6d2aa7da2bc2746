package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestARedoThatSkipsTheFailedTaskFails(t *testing.T) {
	skipsCheck := map[string]int{"check": skips}
	for name, redo := range map[string]func(*lab, *model.Run) string{
		"a retry from the check": func(l *lab, failed *model.Run) string {
			l.must(model.OpRetryRunWithOptions, RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: failed.ID, Number: 1}, From: []string{"check"}})
			return failed.ID
		},
		"a retry with latest": func(l *lab, failed *model.Run) string {
			l.must(model.OpStartRun, StartRun{At: l.now, ID: "new", Job: key("a"), RetryOf: failed.ID})
			return "new"
		},
		"a run for the time": func(l *lab, failed *model.Run) string {
			l.must(model.OpStartRun, forTimeOf(failed, StartRun{At: l.now, ID: "new", Job: key("a")}))
			return "new"
		},
		"a backfill": func(l *lab, failed *model.Run) string {
			l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true, Anew: true}, failed.ScheduledAt)
			return First(l.view().ActiveRuns(key("a"))).ID
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := doneLab(t, skippable("check"), process("load", "check"))
			failed := l.night(map[string]int{"load": 1})
			l.now += second
			id := redo(l, failed)
			l.play(id, skipsCheck)
			if run := l.view().Run(id); run.State != model.RunFailed || !run.Failure.Is(model.CauseSkipped) || run.Failure.Task != "load" {
				t.Fatalf("the run is %s: %s", run.State, run.Failure)
			}
			l.wantUndone(failed, model.UndoneFailed)
			l.took(l.retry(id, l.view().Run(id).Retries+1))
			if ran := l.play(id, nil); ran != "check load" {
				t.Errorf("a plain retry runs %q", ran)
			}
			l.wantUndone(failed, "")
		})
	}
}

func TestMarkDoneAcceptsASkip(t *testing.T) {
	l := doneLab(t, skippable("load"), process("publish", "load"))
	failed := l.night(map[string]int{"load": 1})
	l.took(l.retry(failed.ID, 1))
	l.play(failed.ID, map[string]int{"load": skips})
	l.wantStates(failed.ID, "failed: load=skipped publish=skipped")
	l.must(model.OpRetryRunWithOptions, RetryRunWithOptions{RetryRun: RetryRun{At: l.now, ID: failed.ID, Number: 2}, MarkDone: []string{"load"}})
	l.wantStates(failed.ID, "succeeded: load=skipped publish=skipped")
	l.wantUndone(failed, "")
	l.wantActiveRuns("b", 0)
}

func TestATaskStaysOwedWhileAnEarlierOneFails(t *testing.T) {
	l := doneLab(t, process("first"), skippable("check", "first"), process("load", "check"))
	failed := l.night(map[string]int{"load": 1})
	l.byHand(forTimeOf(failed, StartRun{}), map[string]int{"first": 1})
	if run := l.byHand(forTimeOf(failed, StartRun{}), map[string]int{"check": skips}); run.State != model.RunFailed {
		t.Errorf("the run is %s", run.State)
	}
}

func TestAFailedHandlerIsNotOwed(t *testing.T) {
	handler := process("alert", "work")
	handler.RunIf = model.RunIfAnyFailed
	l := doneLab(t, process("work"), handler)
	failed := l.night(map[string]int{"work": 1, "alert": 1})
	l.took(l.retry(failed.ID, 1))
	l.play(failed.ID, nil)
	l.wantStates(failed.ID, "succeeded: alert=skipped work=succeeded")
}

func TestAFollowerOwesTheTaskThatFailedForItsTime(t *testing.T) {
	l := doneLab(t, process("main"))
	b := spec("b", 0, skippable("main"))
	b.After = []string{"a"}
	l.put(b)
	upstream := l.night(nil)
	l.play(First(l.view().ActiveRuns(key("b"))).ID, map[string]int{"main": 1})
	l.byHand(forTimeOf(upstream, StartRun{}), nil)
	again := First(l.view().ActiveRuns(key("b")))
	l.play(again.ID, map[string]int{"main": skips})
	l.wantStates(again.ID, "failed: main=skipped")
}

func TestOnlyALaterRunThatDidTheWorkCoversUnderNextRun(t *testing.T) {
	for name, c := range map[string]struct {
		later   func(*lab)
		covered bool
	}{
		"a success":           {func(l *lab) { l.night(nil) }, true},
		"a manual success":    {func(l *lab) { l.byHand(StartRun{}, nil) }, true},
		"another task skips":  {func(l *lab) { l.night(map[string]int{"other": skips}) }, true},
		"the same task skips": {func(l *lab) { l.night(map[string]int{"sync": skips}) }, false},
		"an idle run":         {func(l *lab) { l.night(map[string]int{"sync": skips, "other": skips}) }, false},
		"other params":        {func(l *lab) { l.byHand(dry("yes"), nil) }, false},
		"a failure":           {func(l *lab) { l.night(map[string]int{"other": 1}) }, false},
		"a follower": {func(l *lab) {
			b := spec("b", 0)
			b.After = []string{"a"}
			l.put(b)
			l.night(nil)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			l, s := labWithNodes(t), doneSpec(skippable("sync"), skippable("other"))
			l.put(s)
			l.night(nil)
			failed := l.night(map[string]int{"sync": 1})
			c.later(l)
			l.wantUndone(failed, model.UndoneFailed)
			s.MakeUp = model.MakeUpNextRun // it also applies to what has happened before
			l.put(s)
			l.wantUndone(failed, map[bool]string{false: model.UndoneFailed}[c.covered])
		})
	}
}
