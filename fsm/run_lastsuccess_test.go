package fsm

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func incremental(name string) model.Task {
	t := process(name)
	t.Args = []string{"${run.last_success}"}
	return t
}

func incrementalLab(t *testing.T, overlap string, main model.Task) *lab {
	l, s := labWithNodes(t), spec("a", 1, main)
	s.RunOverlap, s.History.Runs = overlap, 1
	l.put(s)
	return l
}

func (l *lab) wantLastSuccess(id string, want model.Time) {
	l.t.Helper()
	if got := l.view().Run(id).LastSuccess; got != want {
		l.t.Errorf("run.last_success of run %s is %s, want %s", id, got, want)
	}
}

func TestLastSuccessOutlivesTheHistory(t *testing.T) {
	l := incrementalLab(t, model.OverlapAllow, incremental("main"))
	l.succeed("a", "first", false)
	l.wantLastSuccess("first", 0)
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "future", Job: key("a"), Time: l.now + 30*second})
	work(l, "future", nil)
	for _, id := range []string{"f1", "f2", "f3"} {
		l.succeed("a", id, true)
		l.wantLastSuccess(id, start)
		l.now += minute
	}
	l.setClock(model.Day, false)
	l.succeed("a", "ahead", false)
	l.setClock(-model.Day, false)
	l.now += 2 * model.Time(model.Day)
	l.succeed("a", "later", true)
	l.wantLastSuccess("later", start)
}

func TestLastSuccessIsFixedWhenTheRunStarts(t *testing.T) {
	for _, overlap := range []string{model.OverlapQueue, model.OverlapAllow} {
		l := incrementalLab(t, overlap, incremental("main"))
		first := l.fired("a", on("n1"))
		l.now = first.ScheduledAt + 7*second
		next := l.fired("a", on("n1"))
		l.took(l.report(l.gate(first), ReportEnded, model.AttemptSucceeded))
		if overlap == model.OverlapAllow { // it was armed ahead, and is now being retracted
			l.took(l.report(l.gate(next), ReportNever, ""))
		}
		l.took(l.arm(l.gate(next), "n1"))
		l.wantLastSuccess(next.ID, first.ScheduledAt)
	}
	l := incrementalLab(t, model.OverlapAllow, incremental("main"))
	l.took(l.start("a", "older"))
	l.now += minute
	l.succeed("a", "newer", true)
	l.took(l.retry("newer", 1))
	work(l, "older", nil)
	work(l, "newer", nil)
	l.wantLastSuccess("newer", 0)
}

func TestConditionsSeeTheLastSuccessWithWhichTheRunStarts(t *testing.T) {
	main := process("main")
	main.When = "${run.last_success}"
	l := incrementalLab(t, model.OverlapQueue, main)
	for _, id := range []string{"first", "next"} {
		l.took(l.start("a", id))
		l.took(l.decideWait(id, "main", WaitRelease))
	}
	work(l, "first", nil)
	l.took(l.arm(l.view().Shard("next", "main", 0), "n1"))
	l.wantLastSuccess("next", start)
	if s := l.view().Shard("next", "main", 0); !s.Wait.Is(model.WaitCondition) {
		t.Errorf("the condition is not evaluated again: %+v", s)
	}
}

func TestTheLastSuccessOfABackfillPrecedesItsTime(t *testing.T) {
	l := incrementalLab(t, model.OverlapForbid, incremental("main"))
	var times []model.Time
	for i := range 6 {
		run := l.fired("a", nil)
		l.now, times = run.ScheduledAt, append(times, run.ScheduledAt)
		work(l, run.ID, map[string]bool{"main/0": i == 1})
	}
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true}, times[0], times[2], times[5])
	for _, want := range []model.Time{0, times[0], times[4]} {
		l.wantLastSuccess(l.endOldest(model.AttemptFailed).ID, want)
	}
}
