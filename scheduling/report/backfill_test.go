package report

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
	"github.com/rota-scheduler/rota/transport/api"
)

// queue applies a plan, and returns the hours that have been asked for so far.
func (w *world) queue(trigger string, p *PastTimes) (hours []int) {
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: trigger, Jobs: []fsm.BackfillJob{{Job: p.JobKey, Times: p.Times}}})
	for b := range w.Store.Read().Backfills(p.JobKey, 0) {
		hours = append(hours, int((b.Time-midnight)/hour))
	}
	return hours
}

func (w *world) toHeal(r model.Range, reasons []string) ([]*PastTimes, error) {
	plan, err := w.state().ToHeal(MakeUpRequest{Range: r}, reasons)
	if err != nil {
		return nil, err
	}
	return plan.Jobs, nil
}

func TestWhichTimesAreMadeUpFor(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptFailed, 1)
	w.skip("a", model.ReasonMissed, 4)
	w.skip("a", model.ReasonPaused, 1)
	w.skip("a", model.ReasonRestored, 1)
	w.now += hour // not decided yet
	heal := func(from model.Time, reasons ...string) []int {
		jobs, err := w.toHeal(model.Range{From: midnight + from*hour, To: w.now + 1}, reasons)
		if err != nil {
			t.Fatal(err)
		}
		return w.queue(model.TriggerHeal, jobs[0])
	}
	same(t, "a part of a row", heal(4, model.ReasonMissed), []int{4, 5})
	same(t, "any reason", heal(3), []int{3, 4, 5, 6})
	p, err := w.toBackfill(fsmtest.Key("a"), model.Range{From: midnight - hour, To: w.now + 1}, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "backfill", w.queue(model.TriggerBackfill, p), []int{-1, 0, 2, 3, 4, 5, 6})
}

// The account gives a time to the newest range whose schedule has it, so a run must be credited to the same range.
func TestPastTimesOfOverlappingRanges(t *testing.T) {
	w := overdue(t, model.Format, "1-5", "1,4")
	w.skipSinceOne(model.ReasonMissed, 0, 5, 5)
	w.skipSinceOne(model.ReasonMissed, 1, 4, 2)
	r := model.Range{From: midnight, To: w.now}
	healed, err := w.toHeal(r, nil)
	if err != nil {
		t.Fatal(err)
	}
	filled, err := w.toBackfill(fsmtest.Key("a"), r, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	for name, p := range map[string]*PastTimes{"heal": healed[0], "backfill": filled} {
		var schedules []int
		for _, at := range p.Times {
			schedules = append(schedules, w.Store.Read().Fire(p.JobKey, at.Row).Schedule)
		}
		same(t, name, schedules, []int{0, 0, 0, 1, 0})
	}
}

func TestBackfillOfForgottenTimes(t *testing.T) {
	spec := hourly("a")
	spec.History.Age = model.DefaultHistoryAge
	w := newWorld(t, spec)
	w.run("a", model.AttemptSucceeded, 1)
	w.skip("a", model.ReasonMissed, 1)
	r := model.Range{From: midnight + 1, To: w.now + 1}
	w.now += 8 * day
	w.prune("a")
	for again, want := range map[bool]int{false: 0, true: 2} {
		if p, err := w.toBackfill(fsmtest.Key("a"), r, 1, again); err != nil || len(p.Times) != want || p.LeftOut != 2-want {
			t.Errorf("again %v: %+v, %v", again, p, err)
		}
	}
	if jobs, _ := w.toHeal(r, nil); len(jobs) != 1 || !strings.Contains(jobs[0].Note, "the history lacks outcomes") {
		t.Errorf("heal does not say what it cannot know: %+v", jobs)
	}
}

func TestBackfillIsRefused(t *testing.T) {
	w := newWorld(t, hourly("a"), fsmtest.Spec("manual"))
	for want, c := range map[string]struct {
		job      string
		parallel int
	}{"no schedule": {"manual", 1}, "one at a time": {"a", 2}, "more than 100000": {"a", 1}, "not found": {"b", 1}} {
		if _, err := w.toBackfill(fsmtest.Key(c.job), model.Range{From: 1, To: midnight}, c.parallel, false); !strings.Contains(fmt.Sprint(err), want) {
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
	if p, err := w.toBackfill(spec.Key(), model.Range{From: midnight + hour, To: w.now}, 1, false); err != nil || len(p.Times) != 0 || p.LeftOut != 1 {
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
		if jobs, err := w.toHeal(r, reasons); err != nil || len(jobs) != 1 || len(jobs[0].Times) != want {
			t.Errorf("heal for %v: %+v, %v", reasons, jobs, err)
		}
	}
	if p, err := w.toBackfill(spec.Key(), r, 1, false); err != nil || len(p.Times) != 2 {
		t.Errorf("backfill: %+v, %v", p, err)
	}
}

func TestBackfillRespectsBoundsAndBlackouts(t *testing.T) {
	every := model.Duration(hour)
	w, spec := newWorld(t), fsmtest.Spec("a",
		model.Schedule{Every: every, NotAfter: midnight - 6*hour, Blackout: []model.Blackout{{From: midnight - 7*hour, To: midnight - 5*hour}}},
		model.Schedule{Every: every, NotBefore: midnight - 2*hour},
		model.Schedule{At: []model.Time{midnight - 6*hour}},
	)
	w.Do(model.OpPutJobs, model.PutJobs{At: w.now, Jobs: []model.PutJob{{Spec: spec, Next: make([]model.Time, 3)}}})
	for _, again := range []bool{false, true} {
		p, err := w.toBackfill(fsmtest.Key("a"), model.Range{From: midnight - 8*hour, To: midnight}, 1, again)
		if err != nil {
			t.Fatal(err)
		}
		same(t, "hours", w.queue(model.TriggerBackfill, p), []int{-8, -6, -2, -1})
		same(t, "excluded", p.Excluded, api.ExcludedTimes{Bounds: 3, Blackout: 1})
	}
}

func TestPastTimesKnowTheirJitter(t *testing.T) {
	spec := hourly("a")
	spec.Schedules[0].Jitter = model.Duration(hour)
	want := model.Duration(cronspec.Offset(spec.Key(), spec.Schedules[0].Jitter))
	w := newWorld(t, spec)
	w.skip("a", model.ReasonMissed, 1)
	healed, err := w.toHeal(model.Range{From: midnight, To: w.now + 1}, nil)
	if err != nil {
		t.Fatal(err)
	}
	same(t, "jitter of a healed time", healed[0].Times[0].Jitter, want)
	p, err := w.toBackfill(spec.Key(), model.Range{From: midnight - hour, To: midnight}, 1, false)
	if err != nil {
		t.Fatal(err)
	}
	w.queue(model.TriggerBackfill, p)
	same(t, "time that the run counts for", fsm.First(w.Store.Read().ActiveRuns(spec.Key())).WorkTime(), midnight-hour)
}

func TestFailedTimesAreRepeatedWithoutTheirRuns(t *testing.T) {
	spec := hourly("a")
	spec.History.Runs = 1
	w := newWorld(t, spec)
	finish := func(outcome string) {
		run := fsm.First(w.Store.Read().ActiveRuns(spec.Key()))
		w.Do(model.OpArmShards, fsm.ArmShards{At: w.now, Placements: []fsm.Placement{{AttemptRef: model.AttemptRef{RunID: run.ID, Task: run.Gate}, Node: "n1", Incarnation: 1}}})
		w.Do(model.OpReportAttempts, fsm.ReportAttempts{At: w.now, Node: "n1", Incarnation: 1, Reports: []fsm.AttemptReport{{
			AttemptRef: fsm.First(w.Store.Read().Held()).Ref(), Kind: fsm.ReportEnded, StartedAt: w.now, EndedAt: w.now, ExitResult: model.ExitResult{Outcome: outcome},
		}}})
	}
	failed := func() (p *PastTimes, hours []int) {
		plan, err := w.state().ToRepeat(MakeUpRequest{Jobs: selectorOf(spec.Key()), Range: model.Range{To: w.now + 1}}, 1)
		if err != nil {
			t.Fatal(err)
		}
		p = plan.Jobs[0]
		for _, at := range p.Times {
			hours = append(hours, int((at.Time-midnight)/hour))
		}
		return p, hours
	}
	w.queue(model.TriggerBackfill, &PastTimes{api.BackfilledJob{JobKey: spec.Key()}, []fsm.BackfillTime{{Time: midnight - 2*hour}, {Time: midnight - hour}}})
	finish(model.AttemptFailed)
	finish(model.AttemptSucceeded)
	w.run("a", model.AttemptFailed, 1)
	w.run("a", model.AttemptSucceeded, 1)
	w.run("a", model.AttemptSucceeded, 1)
	p, hours := failed()
	same(t, "failed hours", hours, []int{-2, 1})
	for _, at := range p.Times {
		why, err := w.state().WhyAt(w.state().Catalog().Job(spec.Key()), at.Time.Seconds(), time.UTC)
		if text := fmt.Sprint(why); err != nil || !strings.Contains(text, "rota heal a --undone --from "+at.Time.Seconds()) {
			t.Errorf("why does not name the command: %s, %v", text, err)
		}
	}
	w.Do(model.OpQueueBackfills, fsm.QueueBackfills{At: w.now, Trigger: model.TriggerBackfill, Again: true, Failed: true, Jobs: []fsm.BackfillJob{{Job: p.JobKey, Times: p.Times}}})
	finish(model.AttemptFailed)
	finish(model.AttemptSucceeded)
	_, hours = failed()
	same(t, "failed hours after the repetition", hours, []int{-2})
}

func TestWhyReportsABlockedQueue(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.queue(model.TriggerBackfill, &PastTimes{api.BackfilledJob{JobKey: fsmtest.Key("a")}, []fsm.BackfillTime{{Time: hour}, {Time: 2 * hour}}})
	blocking := fsmtest.Spec("a")
	blocking.Params = []model.Param{{Name: "p"}}
	w.Put(w.now, blocking)
	if why := fmt.Sprint(w.state().WhyJob(w.state().Catalog().Job(blocking.Key()), time.UTC)); !strings.Contains(why, `queue is blocked, because param "p"`) {
		t.Error(why)
	}
}

// toBackfill returns the times that a backfill of one job would queue.
func (w *world) toBackfill(key model.JobKey, r model.Range, parallel int, again bool) (*PastTimes, error) {
	plan, err := w.state().ToBackfill(MakeUpRequest{Jobs: selectorOf(key), Range: r, Again: again}, parallel)
	if err != nil {
		return nil, err
	}
	return plan.Jobs[0], nil
}
