package metrics

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// TestTwoPeriods: a job is applied on Monday, 2 March, at 00:30. Its success is overdue after a time, and not before.
func TestTwoPeriods(t *testing.T) {
	type schedules = []model.Schedule
	succeed := func(start string, took time.Duration) func(*lab) {
		return func(l *lab) {
			l.now = at(start)
			l.end(l.start(l.request("a")), took, model.AttemptSucceeded)
		}
	}
	hang := func(l *lab) { l.start(l.request("a")) }
	pause := func(when string, paused bool) func(*lab) {
		return func(l *lab) {
			l.Do(model.OpSetPaused, fsm.SetPaused{At: at(when), Job: fsmtest.Key("a"), Paused: paused})
		}
	}
	apply := func(when, cron string, expected time.Duration) func(*lab) {
		return func(l *lab) {
			spec := fsmtest.Spec("a", model.Schedule{Cron: cron})
			l.now, spec.Description, spec.ExpectedDuration = at(when), when, model.Duration(expected)
			l.put(spec)
		}
	}
	setClock := func(by model.Duration) func(*lab) {
		return func(l *lab) { l.Do(model.OpSetClock, fsm.SetClock{At: l.now, Correction: by}) }
	}
	fail := func(l *lab) {
		l.now = at("03-02 02:00")
		l.end(l.start(l.request("a")), time.Nanosecond, model.AttemptFailed)
	}
	repeatDaily := func(l *lab) {
		spec := fsmtest.Spec("a")
		spec.Triggers = []model.Trigger{{Kind: model.TriggerRepeat, Delay: model.Day}}
		l.put(spec)
	}
	type steps = []func(*lab)
	daily, everyHour := schedules{{Cron: "0 2 * * *"}}, schedules{{Cron: "0 * * * *"}}
	for name, c := range map[string]struct {
		schedules schedules
		steps     steps
		after     string // empty: never
	}{
		"never succeeded": {daily, nil, "03-03 02:00"},
		"daily":           {daily, steps{succeed("03-04 02:00", time.Minute)}, "03-06 02:00"},
		"weekdays":        {schedules{{Cron: "0 9 * * 1-5"}}, steps{succeed("03-06 09:00", time.Minute)}, "03-10 09:00"},
		"the 31st":        {schedules{{Cron: "0 0 31 * *"}}, steps{succeed("03-31 00:00", time.Minute)}, "07-31 00:00"},
		"two schedules":   {schedules{{Cron: "0 2 * * *"}, {Cron: "0 2,14 * * *"}}, nil, "03-02 14:00"},
		"a long run":      {everyHour, steps{succeed("03-02 01:00", 150*time.Minute), hang}, "03-02 10:00"},
		"no run":          {everyHour, steps{succeed("03-02 01:00", 150*time.Minute)}, "03-02 05:00"},
		"expected":        {everyHour, steps{apply("03-02 00:40", "0 * * * *", 3*time.Hour), hang}, "03-02 05:00"},
		"blackout":        {schedules{{Cron: "0 2 * * *", Blackout: []model.Blackout{{From: at("03-03 00:00"), To: at("03-20 00:00")}}}}, nil, "03-20 02:00"},
		"holidays": {
			schedules{{Cron: "0 9 * * *", OnlyOn: "c.workdays", Calendar: &model.WorkCalendar{
				Namespace: "default", Name: "c", Holidays: []model.DaySpan{{From: "2026-03-09", To: "2026-03-10"}},
			}}},
			steps{succeed("03-06 09:00", time.Second)}, "03-12 09:00",
		},
		"weekends off": {
			schedules{{Cron: "* * * * *", Blackout: []model.Blackout{{Cron: "0 0 * * 6", Duration: 2 * model.Day}}}},
			steps{succeed("03-06 23:59", time.Second)}, "03-09 00:01",
		},
		"resumed":        {daily, steps{pause("03-02 01:00", true), pause("03-10 12:00", false)}, "03-12 02:00"},
		"applied again":  {daily, steps{apply("03-02 12:00", "0 2 * * *", 0)}, "03-03 02:00"},
		"other schedule": {schedules{{Cron: "0 0 1 * *"}}, steps{apply("03-20 12:30", "0 * * * *", 0), apply("03-20 13:30", "0 * * * *", 0)}, "03-20 14:00"},
		"clock set back": {daily, steps{succeed("04-04 02:00", time.Minute), setClock(-30 * model.Day)}, "03-07 02:00"},
		"clock set on":   {daily, steps{succeed("03-02 02:00", time.Minute), setClock(3 * model.Day)}, "03-07 02:00"},
		"failed since":   {everyHour, steps{apply("03-02 00:40", "0 * * * *", 3*time.Hour), fail, hang}, "03-02 02:00"},
		"paused":         {daily, steps{pause("03-02 01:00", true)}, ""},
		"no schedule":    {nil, nil, ""},
		"repeat":         {nil, steps{repeatDaily, succeed("03-02 01:00", 0)}, "03-04 01:00"},
		"first repeat":   {nil, steps{repeatDaily, hang}, ""},
		"once":           {schedules{{At: []model.Time{at("03-03 00:00")}}}, nil, ""},
	} {
		for mode, settings := range map[string]Settings{"by job": byJob, "grouped": {}} {
			t.Run(name+" "+mode, func(t *testing.T) {
				l := newLab(t)
				l.put(fsmtest.Spec("a", c.schedules...))
				for _, step := range c.steps {
					step(l)
				}
				n := l.node(settings)
				n.leading.Store(true)
				if l.now = at("12-31 00:00"); c.after != "" {
					l.now = at(c.after).Add(model.Duration(time.Minute))
					p := n.scrape()
					p.want(t, 1, "rota_job_success_overdue")
					p.want(t, 60, "rota_job_success_overdue_seconds")
					l.now = at(c.after)
				}
				n.scrape().want(t, 0, "rota_job_success_overdue")
			})
		}
	}
}

// TestSuccessJustAheadOfNow: cluster time was corrected by seconds, or a node's clock is ahead.
func TestSuccessJustAheadOfNow(t *testing.T) {
	l := newLab(t)
	l.put(hourly("a"))
	l.now = at("03-09 00:30")
	l.end(l.start(l.request("a")), time.Second, model.AttemptSucceeded)
	l.now = l.now.Add(-model.Duration(6 * time.Second))
	n := l.node(byJob)
	n.leading.Store(true)
	n.scrape().want(t, 0, "rota_job_success_overdue")
}

func TestJobsKeepTheirOwnHashedTimes(t *testing.T) {
	l := newLab(t)
	schedule := model.Schedule{Cron: "H 2 * * *"}
	l.put(fsmtest.Spec("a", schedule), fsmtest.Spec("b", schedule))
	n := l.node(byJob)
	n.leading.Store(true)
	p := n.scrape()
	for _, name := range []string{"a", "b"} {
		own, err := cronspec.Compile(fsmtest.Key(name), &schedule)
		if err != nil {
			t.Fatal(err)
		}
		want, _, _ := own.Next(l.now.Time())
		p.want(t, timestamp(model.At(want)), "rota_job_next_due_timestamp_seconds", fmt.Sprintf("rota_job=%q", name))
	}
}

// TestJitter: jobs with the same schedule keep their own times.
func TestJitter(t *testing.T) {
	l := newLab(t)
	schedule := model.Schedule{Cron: "0 2 * * *", Jitter: model.Duration(time.Hour)}
	l.put(fsmtest.Spec("a", schedule), fsmtest.Spec("b", schedule))
	n := l.node(byJob)
	n.leading.Store(true)
	p := n.scrape()
	for _, name := range []string{"a", "b"} {
		want := at("03-02 02:00").Add(model.Duration(cronspec.Offset(fsmtest.Key(name), schedule.Jitter)))
		p.want(t, timestamp(want), "rota_job_next_due_timestamp_seconds", fmt.Sprintf("rota_job=%q", name))
	}
}
