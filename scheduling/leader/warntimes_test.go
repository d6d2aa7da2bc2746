package leader

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/warn"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

func TestAChangeOfJitterWarnsOfARepeatedOrLostRun(t *testing.T) {
	const hour = model.Duration(time.Hour)
	plain, delayed := model.Schedule{Cron: "0 9 * * *"}, model.Schedule{Cron: "0 9 * * *", Jitter: hour}
	nine, offset := january("01 09:00:00"), model.Duration(cronspec.Offset(fsmtest.Key("pay"), hour))
	between := nine.Add(offset / 2)
	for name, tc := range map[string]struct {
		before, after    model.Schedule
		created, changed model.Time
		want             string
	}{
		"added between the times":    {plain, delayed, 0, between, "is due again"},
		"added to a period":          {model.Schedule{Every: hour}, model.Schedule{Every: hour, Jitter: hour}, 0, between, "is due again"},
		"added before both times":    {plain, delayed, 0, nine.Add(-hour), ""},
		"added after both times":     {plain, delayed, 0, nine.Add(hour), ""},
		"added before the first run": {plain, delayed, nine.Add(offset / 4), between, ""},
		"added with another cron":    {plain, model.Schedule{Cron: "0 12 * * *", Jitter: hour}, 0, between, "is due again"},
		"removed between the times":  {delayed, plain, 0, between, "--again --from 2000-01-01T09:00:00Z --to 2000-01-01T09:00:01Z"},
		"removed before both times":  {delayed, plain, 0, nine.Add(-hour), ""},
		"removed after both times":   {delayed, plain, 0, nine.Add(hour), ""},
		"unchanged":                  {delayed, delayed, 0, between, ""},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				o := newOffice(w)
				o.until(tc.created)
				o.edit(tc.before)
				o.until(tc.changed)
				got := strings.Join(o.edit(tc.after), "\n")
				if !strings.Contains(got, tc.want) || tc.want == "" && got != "" {
					w.t.Errorf("warnings = %q, want %q", got, tc.want)
				}
			})
		})
	}
}

func TestUndoingAChangeOfJitterGivesNoWarning(t *testing.T) {
	plain, delayed := model.Schedule{Cron: "0 9 * * *"}, model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)}
	for _, schedules := range [][2]model.Schedule{{plain, delayed}, {delayed, plain}} {
		bubble(t, func(w *world) {
			o := newOffice(w)
			o.edit(schedules[0])
			o.until(january("01 09:00:01"))
			if changed, undone := o.edit(schedules[1]), o.edit(schedules[0]); len(changed) != 1 || len(undone) != 0 {
				w.t.Errorf("warnings = %q and then %q, want one and then none", changed, undone)
			}
		})
	}
}

func TestASecondChangeOfJitterFindsTheRunOfAnEarlierVersion(t *testing.T) {
	nine := func(jitter time.Duration) model.Schedule {
		return model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(jitter)}
	}
	bubble(t, func(w *world) {
		o := newOffice(w)
		o.edit(nine(0))
		o.until(january("01 09:00:02"))
		for _, step := range []struct {
			jitter time.Duration
			want   int
		}{{time.Hour, 1}, {time.Second, 0}, {time.Hour, 1}} {
			if got := o.edit(nine(step.jitter)); len(got) != step.want {
				w.t.Errorf("jitter %s: warnings = %q, want %d", step.jitter, got, step.want)
			}
		}
	})
}

func TestAChangeOfJitterWarnsOfABackfilledTime(t *testing.T) {
	bubble(t, func(w *world) {
		o := newOffice(w)
		o.until(january("01 09:00:01"))
		o.edit(model.Schedule{Cron: "0 9 * * *"})
		job := fsm.BackfillJob{Job: key("pay"), Times: []fsm.BackfillTime{{Time: january("01 09:00:00")}}}
		o.apply(model.OpQueueBackfills, fsm.QueueBackfills{At: o.now(), Trigger: model.TriggerBackfill, Jobs: []fsm.BackfillJob{job}})
		if got := o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)}); len(got) != 1 {
			w.t.Errorf("warnings = %q, want one", got)
		}
	})
}

func TestJitterWarningsIgnoreTheRunsOfOtherSchedules(t *testing.T) {
	const hour = model.Duration(time.Hour)
	bubble(t, func(w *world) {
		o, other := newOffice(w), model.Schedule{Cron: "0 9 1 * *"}
		o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: hour}, other)
		o.until(january("01 09:00:02"))
		// The other schedule ran at 09:00. The first one moves to within a second of that time, which has passed.
		got := o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Second)}, other)
		if len(got) != 1 || !strings.Contains(got[0], "loses a run") {
			w.t.Errorf("warnings = %q, want one about an omitted run", got)
		}
	})
}

func TestAChangeOfJitterWarnsOfALostRunDuringAPause(t *testing.T) {
	bubble(t, func(w *world) {
		o := newOffice(w)
		o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)})
		o.until(january("01 09:00:02"))
		o.pause(true)
		if got := o.edit(model.Schedule{Cron: "0 9 * * *"}); len(got) != 1 || !strings.Contains(got[0], "loses a run") {
			w.t.Errorf("warnings = %q, want one about an omitted run", got)
		}
	})
}

// 1 January 2000 is a Saturday.
func TestAnEditWarnsOfAPeriodThatLosesOrGainsARun(t *testing.T) {
	at := func(exprs ...string) (schedules []model.Schedule) {
		for _, expr := range exprs {
			schedules = append(schedules, model.Schedule{Cron: expr})
		}
		return schedules
	}
	frozen := func(day string) []model.Schedule {
		return []model.Schedule{{Cron: "0 9 * * *", Blackout: []model.Blackout{{From: january(day + " 00:00:00"), To: january(day + " 23:00:00")}}}}
	}
	shifts := func(holidays ...string) []model.Schedule {
		late := moving("0 14 * * *", "", holidays...)
		late.OnlyOn = "c.holidays"
		return []model.Schedule{moving("0 9 * * *", "", holidays...), late}
	}
	once := func(day string) []model.Schedule {
		return []model.Schedule{{At: []model.Time{january(day + " 09:00:00")}}}
	}
	for name, tt := range map[string]struct {
		before, after []model.Schedule
		day, want     string
	}{
		"earlier":                 {at("0 14 * * *"), at("0 11 * * *"), "02", "the day 2000-01-02 loses a run"},
		"later":                   {at("0 11 * * *"), at("0 14 * * *"), "02", "the day 2000-01-02 gets an extra run"},
		"both passed":             {at("0 9 * * *"), at("0 11 * * *"), "02", ""},
		"hourly":                  {at("50 * * * *"), at("10 * * * *"), "01", "the hour from 2000-01-01 12:00 loses"},
		"one of two times":        {at("0 12,14 * * *"), at("0 8,12 * * *"), "02", "the day 2000-01-02 loses"},
		"one of two schedules":    {at("0 1 * * *", "0 9 * * 1"), at("0 9 * * 5", "0 1 * * *"), "05", "the week from 2000-01-03 gets"},
		"the ledger has expired":  {at("0 9 2 * *"), at("0 9 25 * *"), "20", "the month 2000-01 gets"},
		"two lost runs":           {at("0 7,13,14 * * *"), at("0 6,7,8 * * *"), "02", "--from 2000-01-02T06:00:00Z"},
		"across a month's start":  {at("0 8 L * *"), at("0 8 1 * *"), "02", "the month 2000-01 loses"},
		"more often":              {at("0 9 * * *"), at("0 9,14 * * *"), "02", ""},
		"less often":              {at("0 * * * *"), at("0 9 * * *"), "01", ""},
		"a later blackout":        {frozen("03"), frozen("07"), "05", ""},
		"a later date":            {once("03"), once("07"), "05", ""},
		"today becomes a holiday": {shifts("09"), shifts("02"), "02", "the day 2000-01-02 gets"},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(w *world) {
				o := newOffice(w)
				o.edit(tt.before...)
				o.until(january(tt.day + " 12:30:00"))
				w.apply(model.OpPruneHistory, fsm.PruneHistory{At: w.now(), Jobs: []model.JobKey{key("pay")}})
				got := strings.Join(o.edit(tt.after...), "\n")
				if !strings.Contains(got, tt.want) || tt.want == "" && got != "" {
					w.t.Errorf("warnings = %q, want %q", got, tt.want)
				}
			})
		})
	}
}

// A daily job gets a random time, zone and jitter at a random moment. The scheduler's runs are the oracle.
func TestWarningsAboutEditsComeTrue(t *testing.T) {
	for seed := range uint64(150) {
		rng := rand.New(rand.NewPCG(seed, 1))
		var schedules [2]model.Schedule
		for i := range schedules {
			schedules[i] = model.Schedule{
				Cron: fmt.Sprintf("%d %d * * *", 10+i, rng.IntN(24)), Jitter: model.Duration(rng.IntN(2)*rng.IntN(20)) * model.Duration(time.Hour),
				Timezone: []string{"UTC", "UTC", "Asia/Tokyo", "America/New_York"}[rng.IntN(4)],
			}
		}
		bubble(t, func(w *world) {
			o := newOffice(w)
			o.edit(schedules[0])
			o.until(january("04 00:00:30").Add(model.Duration(rng.IntN(1440)) * model.Duration(time.Minute)))
			cmd, warnings := o.prepare(specOf("pay", schedules[1]))
			changes, _ := warn.Review(w.store.Read(), &model.Edit{PutJobs: cmd.Rest.File.PutJobs})
			o.apply(model.OpApplyDeclared, cmd)
			o.until(january("09 00:00:00"))
			perDay, times := map[int]int{}, [2][]model.Time{}
			for run := range w.store.Read().Runs(key("pay")) {
				zone, _ := time.LoadLocation(schedules[run.Version-1].Timezone)
				perDay[run.RunTime().Time().In(zone).Day()]++
				times[run.Version-1] = append(times[run.Version-1], run.ScheduledAt)
			}
			got, surplus := strings.Join(warnings, "\n"), perDay[3]+perDay[4]+perDay[5]-3
			if strings.Contains(got, "loses") != (surplus < 0) || strings.Contains(got, "extra") != (surplus > 0) {
				t.Errorf("seed %d: runs by day %v, warnings %q", seed, perDay, got)
			}
			last := slices.Max(times[0])
			if c := changes[0]; c.LastRun != last || c.OldNext != last.Add(model.Day) || c.NewNext != times[1][0] {
				t.Errorf("seed %d: predicted %+v, recorded %v", seed, c, times)
			}
		})
	}
}

// The jitter depends on the name, so one of the two renames drops today's run, and the other repeats it.
func TestARenameWarnsOfAMovedTime(t *testing.T) {
	schedule := model.Schedule{Cron: "0 6 * * *", Jitter: model.Duration(6 * time.Hour)}
	for from, to := range map[string]string{"old": "new", "new": "old"} {
		bubble(t, func(w *world) {
			o := newOffice(w)
			w.put(specOf(from, schedule))
			before, after := cronspec.Offset(key(from), schedule.Jitter), cronspec.Offset(key(to), schedule.Jitter)
			o.until(january("01 06:00:00").Add(model.Duration(before+after) / 2))
			want := "gets an extra run"
			if after < before {
				want = "rota backfill " + to
			}
			paused, renamed := specOf(from, schedule), specOf(to, schedule)
			paused.Paused, renamed.Paused, renamed.Tasks[0].Name = true, true, to
			w.put(paused)
			put := model.PutJobs{At: w.now(), Jobs: []model.PutJob{{Spec: renamed}}}
			if _, got := warn.Review(w.store.Read(), &model.Edit{PutJobs: put, Deleted: []model.JobKey{key(from)}}); len(got) != 1 || !strings.Contains(got[0], want) {
				t.Errorf("%s to %s: got %q, want %q", from, to, got, want)
			}
		})
	}
}

func TestAManualRunForTheNewTimeIsNotLost(t *testing.T) {
	bubble(t, func(w *world) {
		o := newOffice(w)
		o.edit(model.Schedule{Cron: "0 14 * * *"})
		o.until(january("01 12:00:00"))
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: key("pay"), Time: january("01 08:00:00")})
		if got := o.edit(model.Schedule{Cron: "0 8 * * *"}); len(got) > 0 {
			t.Errorf("warnings = %q, want none", got)
		}
	})
}
