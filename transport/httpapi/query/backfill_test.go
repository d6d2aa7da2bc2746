package query

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
)

// queue applies a plan, and returns the hours that have been asked for so far.
func (w *world) queue(trigger string, p *PastTimes) (hours []int) {
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: trigger, Jobs: []fsm.BackfillJob{{Job: p.JobKey, Times: p.Times}}})
	for b := range w.Store.Read().Backfills(p.JobKey, 0) {
		hours = append(hours, int((b.Time-midnight)/hour))
	}
	return hours
}

func TestWhichTimesAreMadeUpFor(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 4)
	w.skip("a", model.ReasonPaused, 1)
	w.skip("a", model.ReasonRestored, 1)
	w.now += hour // not decided yet
	heal := func(from model.Time, reasons ...string) []int {
		jobs, err := w.state().ToHeal(model.Selector{}, model.Range{From: midnight + from*hour, To: w.now + 1}, reasons)
		if err != nil {
			t.Fatal(err)
		}
		return w.queue(model.TriggerHeal, jobs[0])
	}
	same(t, "a part of a row", heal(4, model.ReasonMissed), []int{4, 5})
	same(t, "any reason", heal(3), []int{3, 4, 5, 6})
	p, err := w.state().ToBackfill(fsmtest.Key("a"), model.Range{From: midnight - hour, To: w.now + 1}, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "backfill", w.queue(model.TriggerBackfill, p), []int{-1, 0, 2, 3, 4, 5, 6})
}

func TestBackfillOfForgottenTimes(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptSucceeded, 1)
	w.skip("a", model.ReasonMissed, 1)
	r := model.Range{From: midnight + 1, To: w.now + 1}
	w.now += 8 * day
	w.prune("a")
	for again, want := range map[bool]int{false: 0, true: 2} {
		if p, err := w.state().ToBackfill(fsmtest.Key("a"), r, 1, again); err != nil || len(p.Times) != want || p.LeftOut != 2-want {
			t.Errorf("again %v: %+v, %v", again, p, err)
		}
	}
	if jobs, _ := w.state().ToHeal(model.Selector{}, r, nil); len(jobs) != 1 || !strings.Contains(jobs[0].Note, "only daily sums") {
		t.Errorf("heal does not say what it cannot know: %+v", jobs)
	}
}

func TestBackfillIsRefused(t *testing.T) {
	w := newWorld(t, hourly("a"), fsmtest.Spec("manual"))
	for want, c := range map[string]struct {
		job      string
		parallel int
	}{"no schedule": {"manual", 1}, "one at a time": {"a", 2}, "more than 100000": {"a", 1}, "not found": {"b", 1}} {
		if _, err := w.state().ToBackfill(fsmtest.Key(c.job), model.Range{From: 1, To: midnight}, c.parallel, false); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}

func TestBackfillAfterAChangeOfJitter(t *testing.T) {
	spec := hourly("a")
	w := newWorld(t, spec)
	w.run("a", model.AttemptSucceeded, 1)
	w.now += hour / 2
	spec.Schedules[0].Jitter = model.Duration(hour / 12)
	w.Put(w.now, spec)
	if p, err := w.state().ToBackfill(spec.Key(), model.Range{From: midnight + hour, To: w.now}, 1, false); err != nil || len(p.Times) != 0 || p.LeftOut != 1 {
		t.Errorf("%+v, %v", p, err)
	}
}

// TestRowWithinAnotherStays: without it, heal would take its time for one that was missed.
func TestRowWithinAnotherStays(t *testing.T) {
	spec := fsmtest.Spec("a", model.Schedule{Every: model.Duration(hour)}, model.Schedule{Every: model.Day})
	w := newWorld(t, spec)
	w.skip("a", model.ReasonMissed, 40)
	w.Do(model.OpDecideFires, fsm.DecideFires{At: w.now, Decisions: []fsm.FireDecision{{Job: spec.Key(), Version: 1, Schedule: 1, Instant: midnight + day, Skip: model.ReasonBlackout}}})
	same(t, "due", w.tally(model.Range{}).Due, 40)
	w.now = midnight + 8*day + hour
	if w.prune("a"); w.Store.Read().Fire(spec.Key(), midnight+day) == nil {
		t.Error("it was dropped first")
	}
}

func TestExcludedDaysAreNotMadeUpFor(t *testing.T) {
	spec := hourly("a")
	spec.Schedules[0].OnlyOn, spec.Schedules[0].Calendar = "c.workdays", &model.WorkCalendar{
		Namespace: "default", Name: "c", Weekend: []string{model.NoWeekend}, Holidays: []model.DaySpan{{From: (midnight + day).Time().Format(time.DateOnly)}},
	}
	w := newWorld(t, spec)
	w.skip("a", model.ReasonMissed, 25) // the last two on the holiday
	w.skip("a", model.ReasonCalendar, 1)
	r := model.Range{From: midnight + 22*hour, To: w.now + 1}
	for want, reasons := range map[int][]string{2: nil, 1: {model.ReasonCalendar}, 5: {model.ReasonMissed, model.ReasonCalendar}} {
		if jobs, err := w.state().ToHeal(model.Selector{}, r, reasons); err != nil || len(jobs) != 1 || len(jobs[0].Times) != want {
			t.Errorf("heal for %v: %+v, %v", reasons, jobs, err)
		}
	}
	if p, err := w.state().ToBackfill(spec.Key(), r, 1, false); err != nil || len(p.Times) != 2 {
		t.Errorf("backfill: %+v, %v", p, err)
	}
}
