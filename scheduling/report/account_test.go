package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// tally returns the total, which must be that of the one job too.
func (w *world) tally(r model.Range) api.Tally {
	w.t.Helper()
	total := w.state().Account(model.Selector{}, r)
	jobs, _ := w.state().JobAccounts(model.Selector{}, r, model.JobKey{}, 10)
	same(w.t, "the job beside the total", jobs[0].Tally, total.Tally)
	return total.Tally
}

// TestAccountBalances: the account is the same while rows become sums, and after the job is deleted.
func TestAccountBalances(t *testing.T) {
	spec := hourly("a")
	spec.History.Runs = 2
	w := newWorld(t, spec)
	for range 24 {
		w.run("a", model.AttemptSucceeded, 1)
		w.run("a", model.AttemptFailed, 1)
		w.skip("a", model.ReasonBlackout, 1)
	}
	w.skip("a", model.ReasonMissed, 60)
	check := func(when string) {
		t.Helper()
		same(t, when, w.tally(model.Range{}), api.Tally{Due: 132, Ran: 48, Succeeded: 24, Failed: 24, Skipped: map[string]int{"blackout": 24, "missed": 60}})
		for from := midnight + day; from < midnight+5*day; from += day {
			same(t, when+", a day", w.tally(model.Range{From: from, To: from + day}).Due, 24)
		}
	}
	check("with 20 rows")
	same(t, "a part of a row", w.tally(model.Range{From: w.now - 4*hour}).Due, 5)
	cut := w.state().Account(model.Selector{}, model.Range{From: midnight + 30*hour, To: midnight + 31*hour})
	if cut.WidenedBy == nil || cut.From != midnight+day || cut.Due != 24 {
		t.Errorf("an hour of a day that is a sum: %+v", cut)
	}
	w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: spec.Key()})
	check("deleted")
	w.now += 30 * day
	w.prune("a")
	check("with sums alone")
	w.Put(w.now, spec)
	check("applied again")
}

func TestAccountFindsWhatIsLacking(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.Do(model.OpDecideFires, fsm.DecideFires{At: w.now, Decisions: []fsm.FireDecision{ // a leader that passes over two times
		{Job: fsmtest.Key("a"), Version: 1, Instant: midnight + hour, Next: midnight + 4*hour, Skip: model.ReasonMissed},
	}})
	w.run("a", model.AttemptSucceeded, 1)
	same(t, "a hole", w.tally(model.Range{}), api.Tally{Due: 4, Ran: 1, Succeeded: 1, Unaccounted: 2, Skipped: map[string]int{"missed": 1}})
	w.now += 3 * hour
	same(t, "and no leader since", w.tally(model.Range{}).Unaccounted, 5)
	w.Put(w.now, fsmtest.Spec("a"))
	same(t, "which a new version accounts for", w.tally(model.Range{}).Skipped["superseded"], 3)
}

func TestAccountOfManyJobs(t *testing.T) {
	s := &State{View: fsmtest.Large(t, fsmtest.Size{Jobs: 700, Days: 2, Runs: 1}, midnight).Read(), Now: midnight}
	total := s.Account(model.Selector{}, model.Range{})
	if total.Due != 1400 || total.Failed != 28 || total.Unaccounted != 0 || total.Checked == 0 || total.Checked >= total.Jobs {
		t.Errorf("%+v", total)
	}
	some, more := s.JobAccounts(model.Selector{}, model.Range{}, model.JobKey{}, 10_000)
	rest, beyond := s.JobAccounts(model.Selector{}, model.Range{}, some[len(some)-1].JobKey, 10_000)
	if !more || beyond || len(some)+len(rest) != total.Jobs {
		t.Errorf("pages of %d and %d jobs", len(some), len(rest))
	}
}

func TestAccountOfAJobDeletedRightAfterAnOutage(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.now += 3 * hour
	w.Do(model.OpDeleteJob, fsm.DeleteJob{At: w.now, Job: fsmtest.Key("a")})
	same(t, "the account", w.tally(model.Range{}), api.Tally{Due: 3, Skipped: map[string]int{"superseded": 3}})
}

func TestAccountOfSchedulesThatShareTimes(t *testing.T) {
	w := newWorld(t, fsmtest.Spec("a", model.Schedule{Every: model.Duration(hour)}, model.Schedule{Every: model.Duration(2 * hour)}))
	w.now += 10*hour + hour/3
	w.Put(w.now, fsmtest.Spec("a"))
	same(t, "all", w.tally(model.Range{}).Due, 10)
	same(t, "a part", w.tally(model.Range{From: midnight + 5*hour}).Due, 6)
	w.why("a", "02:30", "is not due")
	w.why("a", "", "did not run for .*T10:00:00Z")
}

// overdue returns a cluster at 06:00 with a job whose schedules are due at the given hours, and overdue since 01:00.
func overdue(t *testing.T, format int, hours ...string) *world {
	job := model.PutJob{Spec: fsmtest.Spec("a")}
	for _, list := range hours {
		job.Spec.Schedules = append(job.Spec.Schedules, model.Schedule{Cron: "0 " + list + " * * *"})
		job.Next = append(job.Next, midnight+hour)
	}
	w := &world{fsmtest.NewOf(t, format), t, midnight + 6*hour}
	w.PutJobs(model.PutJobs{At: midnight, Jobs: []model.PutJob{job}})
	return w
}

// skipSinceOne skips the times of one schedule from 01:00 to lastHour with one range.
func (w *world) skipSinceOne(reason string, schedule int, lastHour model.Time, count int) {
	w.Do(model.OpDecideFires, fsm.DecideFires{At: w.now, Decisions: []fsm.FireDecision{{
		Job: fsmtest.Key("a"), Version: 1, Schedule: schedule, Skip: reason,
		Instant: midnight + hour, Until: midnight + lastHour*hour, Count: count, Next: midnight + day + hour,
	}}})
}

func TestAccountOfSchedulesThatAreOverdueSinceTheSameTime(t *testing.T) {
	hours := []string{"1,4", "1,2", "1,5", "1,3"}
	for name, skip := range map[string]func(*world){
		"update": func(w *world) { w.Put(w.now, fsmtest.Spec("a")) },
		"delete": func(w *world) { w.Do(model.OpDeleteJob, fsm.DeleteJob{Job: fsmtest.Key("a"), At: w.now}) },
		"misfire": func(w *world) {
			for i, last := range []model.Time{4, 2, 5, 3} {
				w.skipSinceOne(model.ReasonSuperseded, i, last, 2)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := overdue(t, 7, hours...)
			skip(w)
			same(t, "format 7", w.tally(model.Range{}).Skipped["superseded"], 3) // older logs must replay unchanged

			w = overdue(t, model.Format, hours...)
			skip(w)
			same(t, "all", w.tally(model.Range{}), api.Tally{Due: 5, Skipped: map[string]int{"superseded": 5}})
			same(t, "a part", w.tally(model.Range{From: midnight + 2*hour}).Due, 4)
			for _, at := range []string{"01:00", "02:00", "03:00", "04:00", "05:00"} {
				w.why("a", at, "did not run for [^ ]*T"+at)
			}
			if name != "delete" {
				w.why("a", "", "did not run for [^ ]*T05:00")
			}
		})
	}
}

func TestARangeInsideALongerRange(t *testing.T) {
	w := overdue(t, model.Format, "1-5", "1-3")
	w.skipSinceOne(model.ReasonMissed, 0, 5, 5)
	w.skipSinceOne(model.ReasonMissed, 1, 3, 3)
	same(t, "the account", w.tally(model.Range{}).Due, 5)
	same(t, "the latest missed time", w.Store.Read().Stats(fsmtest.Key("a")).MissedAt, midnight+5*hour)
	w.why("a", "02:00", "All 5 scheduled times")
	w.why("a", "04:00", "All 5 scheduled times")
	if f := w.Store.Read().FireCovering(fsmtest.Key("a"), midnight+4*hour); f == nil || f.Schedule != 0 {
		t.Errorf("04:00 is covered by %+v, want the range of schedule 0", f)
	}
}

// TestSumsOutlastAWrongClock: rows of a time that is years ahead are dropped after the clock is put right.
func TestSumsOutlastAWrongClock(t *testing.T) {
	w := newWorld(t, hourly("a"))
	w.run("a", model.AttemptSucceeded, 1)
	w.now += 800 * day
	w.Put(w.now, fsmtest.Spec("a"))
	w.Do(model.OpSetClock, fsm.SetClock{At: w.now, Correction: -800 * model.Day})
	w.now -= 790 * day
	w.prune("a")
	same(t, "what ran before", w.tally(model.Range{}).Ran, 1)
}
