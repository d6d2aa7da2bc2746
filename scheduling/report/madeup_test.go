package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestACancelledRetryStaysAFailure(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	run := fsm.First(w.state().Runs(fsmtest.Key("a"))).ID
	w.now += 5 * oneSecond
	w.Do(model.OpRetryRun, fsm.RetryRun{At: w.now, ID: run, Number: 1})
	w.Do(model.OpCancelRun, fsm.CancelRun{At: w.now, ID: run})
	w.now += oneSecond
	groups := w.state().Failures(model.Selector{}, model.Range{}).Groups
	if len(groups) != 1 || !groups[0].RetryCancelled || !groups[0].Jobs[0].Failing {
		t.Errorf("the failures are %+v", groups)
	}
	same(t, "failed runs in the summary", w.state().Summary(model.Selector{}, model.Day).FailedRuns, 1)
}

func TestAMadeUpTimeIsShownAsHealed(t *testing.T) {
	w := newWorld(t, hourly("a"))
	skipped := model.Fire{Namespace: "default", Job: "a", ScheduledAt: midnight, Outcome: model.OutcomeSkipped, Reason: model.ReasonPaused, HealedBy: "other"}
	for result, want := range map[model.RunState][2]string{
		model.RunFailed:    {model.OutcomeSkipped, model.UndoneFailed},
		model.RunCancelled: {model.OutcomeSkipped, model.UndoneCancelled},
		model.RunSucceeded: {api.StateHealed, ""},
	} {
		skipped.HealResult = result
		s := w.state()
		same(t, string(result), [2]string{s.show(record{fire: &skipped}).State, s.withMakeUp(&skipped).Undone}, want)
	}
}

func TestAFollowersRunIsCountedOnce(t *testing.T) {
	follower := keepingOneRun(hourly("a"))
	follower.Schedules, follower.After = nil, []string{"b"}
	w := newWorld(t, hourly("b"), follower)
	for range 3 {
		w.run("b", model.AttemptSucceeded, 1)
		w.now += 5 * oneSecond
		run := fsm.First(w.state().RunsBack(follower.Key())).ID
		w.Do(model.OpCancelRun, fsm.CancelRun{At: w.now, ID: run})
	}
	w.now += oneSecond
	total := w.state().Account(selectorOf(follower.Key()), model.Range{})
	jobs, _ := w.state().JobAccounts(selectorOf(follower.Key()), model.Range{}, model.JobKey{}, 1)
	same(t, "times, and other runs in both accounts", []int{total.Due, total.OtherRuns.Runs, jobs[0].OtherRuns.Runs}, []int{3, 0, 0})
	same(t, "rows that the summary links to", w.state().Summary(selectorOf(follower.Key()), model.Day).Due.Rows, 3)
}
