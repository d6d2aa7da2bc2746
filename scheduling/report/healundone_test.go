package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/undone"
)

// toMakeUp returns the plan for the undone times, and the times as "job hour state".
func (w *world) toMakeUp(t *testing.T, node string) (plan []*PastTimes, listed []string) {
	t.Helper()
	plan, times, err := w.state().ToMakeUp(model.Selector{}, model.Range{From: midnight, To: w.now + 1}, node)
	if err != nil {
		t.Fatal(err)
	}
	for _, u := range times {
		listed = append(listed, fmt.Sprint(u.Name, " ", int((u.Time-midnight)/hour), " ", u.State))
	}
	return plan, listed
}

func TestMakingUpTakesOnlyAccidents(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 3)
	w.skip("a", model.ReasonPaused, 1)
	w.skip("a", model.ReasonRestored, 1)
	w.run("a", model.AttemptSucceeded, 1)
	plan, listed := w.toMakeUp(t, "")
	same(t, "all", listed, []string{"a 1 failed", "a 2 missed", "a 3 missed", "a 4 missed"})
	same(t, "the count of alerts and explanations", undone.OfJob(w.Store.Read(), fsmtest.Key("a"), midnight, w.now),
		&model.Undone{Failed: 1, Missed: 3, From: midnight + hour, Until: midnight + 4*hour})
	why := strings.Join(w.state().WhyJob(w.state().Catalog().Job(fsmtest.Key("a")), time.UTC).Lines, "\n")
	if !strings.Contains(why, "Not done: 4 scheduled times") || !strings.Contains(why, "rota heal a --undone --from "+(midnight+hour).Seconds()) {
		t.Errorf("the explanation is:\n%s", why)
	}
	_, listed = w.toMakeUp(t, "n1")
	same(t, "the node of the failure", listed, []string{"a 1 failed"})
	_, listed = w.toMakeUp(t, "n2")
	same(t, "another node", listed, nil)

	queue := func(times []fsm.BackfillTime) any {
		w.now++
		cmd := fsm.QueueBackfills{At: w.now, Trigger: model.TriggerHeal, Again: true, Undone: true, Jobs: []fsm.BackfillJob{{Job: plan[0].JobKey, Times: times}}}
		return w.Do(model.OpQueueBackfills, cmd)
	}
	same(t, "one time of a range", queue(plan[0].Times[2:3]), any([]int{1}))
	left := undone.OfJob(w.Store.Read(), fsmtest.Key("a"), midnight, w.now)
	same(t, "the rest of the range, and the time that is being made up", []int{left.Missed, left.Queued}, []int{2, 1})
	others := []fsm.BackfillTime{{Time: midnight + 5*hour}, {Time: midnight + 6*hour}, {Time: midnight + 7*hour}}
	same(t, "a stale plan", queue(append(plan[0].Times, others...)), any([]int{3}))
	same(t, "a repeated request", queue(plan[0].Times), any([]int{0}))
	plan, listed = w.toMakeUp(t, "")
	same(t, "while they are queued", listed, nil)
	same(t, "the period to wait for", []model.Time{plan[0].First, plan[0].Last}, []model.Time{midnight + hour, midnight + 4*hour})
}
