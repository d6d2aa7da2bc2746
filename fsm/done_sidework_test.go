package fsm

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func withDryRun(s model.JobSpec) model.JobSpec {
	s.Params = []model.Param{{Name: "dry", Default: new("no")}}
	return s
}

// waitingTimes lets the given number of times fall due while a side run is active, and returns how many of them wait.
func (l *lab) waitingTimes(times int) (waiting int) {
	l.must(model.OpStartRun, StartRun{At: l.now, ID: "side", Job: key("a"), Params: map[string]string{"dry": "yes"}})
	for range times {
		if l.fired("a", nil).Overlap == model.OverlapQueue {
			waiting++
		}
	}
	return waiting
}

func TestTimesWaitForASideRunWithinABound(t *testing.T) {
	l := newLab(t)
	l.put(withDryRun(spec("a", 1)))
	if n := l.waitingTimes(MaxQueuedRuns + 5); n != MaxQueuedRuns {
		t.Errorf("%d times wait", n)
	}
}

func TestTheTimesOfASlowJobDoNotWait(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withDryRun(spec("a", 1)))
	run := l.fired("a", on("n1"))
	l.now = run.ScheduledAt
	l.took(l.report(l.gate(run), ReportStarted, ""))
	l.now += 11 * second
	l.took(l.report(l.gate(run), ReportEnded, model.AttemptSucceeded))
	if n := l.waitingTimes(3); n != 0 {
		t.Errorf("%d times wait", n)
	}
}

func TestSlowDelayedRunsLetNoMoreTimesWait(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withDryRun(spec("a", 1)))
	l.waitingTimes(1)
	work(l, "side", nil)
	delayed := First(l.view().ActiveRuns(key("a")))
	l.took(l.arm(l.gate(delayed), "n1"))
	l.now = delayed.ScheduledAt + second
	l.took(l.report(l.gate(delayed), ReportStarted, ""))
	for i, want := range []string{model.OverlapQueue, model.OverlapForbid, model.OverlapForbid} {
		l.now = delayed.ScheduledAt + model.Time(i+1)*10*second
		if got := l.fired("a", nil).Overlap; got != want {
			t.Errorf("time %d has the policy %s, want %s", i+1, got, want)
		}
	}
}

func TestACalledRunWithOtherParamsIsASideRun(t *testing.T) {
	for _, c := range []struct {
		schedules int
		value     string
		side      bool
	}{{1, "yes", true}, {1, "no", false}, {0, "yes", false}} {
		l := newLab(t)
		l.node("n1", 1)
		l.put(withDryRun(spec("b", c.schedules)))
		l.put(spec("a", 0, model.Task{Name: "call", Driver: model.DriverJob, Other: &model.OtherJob{Job: "b"}}))
		l.took(l.start("a", "r"))
		l.open("r")
		d := DecisionOn(l.view().Shard("r", "call", 0), WaitCall, "")
		d.Version, d.Params = 1, map[string]string{"dry": c.value}
		l.took(l.one(model.OpDecideWaits, DecideWaits{At: l.now, Decisions: []WaitDecision{d}}))
		if child := l.runsOf("b")[0]; child.Side != c.side {
			t.Errorf("%+v: side is %v", c, child.Side)
		}
	}
}

func TestAManualRunWithOtherParamsLeavesTheLastSuccess(t *testing.T) {
	l := newLab(t)
	l.node("n1", 1)
	l.put(withDryRun(spec("a", 0, incremental("main"))))
	first := l.now
	for i, value := range []string{"no", "yes", "no"} {
		id := fmt.Sprint("r", i)
		l.must(model.OpStartRun, StartRun{At: l.now, ID: id, Job: key("a"), Params: map[string]string{"dry": value}})
		work(l, id, nil)
		l.now += minute
	}
	l.wantLastSuccess("r2", first)
}
