package scheduling

import (
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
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
		"added with another cron":    {plain, model.Schedule{Cron: "0 12 * * *", Jitter: hour}, 0, between, ""},
		"removed between the times":  {delayed, plain, 0, between, "--again --from 2000-01-01T09:00:00Z --to 2000-01-01T09:00:00.001Z"},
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

func TestUndoingAChangeOfJitterLeavesASkippedTimeAlone(t *testing.T) {
	bubble(t, func(w *world) {
		o, plain := newOffice(w), model.Schedule{Cron: "0 9 * * *"}
		o.edit(plain)
		o.pause(true)
		o.until(january("01 09:00:02"))
		o.pause(false)
		o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)})
		if got := o.edit(plain); len(got) != 0 {
			w.t.Errorf("warnings = %q, want none", got)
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
		if len(got) != 1 || !strings.Contains(got[0], "does not run") {
			w.t.Errorf("warnings = %q, want one about an omitted run", got)
		}
	})
}

func TestJitterWarningsConsiderTheTimesOfASkippedRange(t *testing.T) {
	for first, want := range map[string]int{"0 9 * * *": 0, "0 8 * * *": 1} {
		bubble(t, func(w *world) {
			o := newOffice(w)
			other := model.Schedule{Cron: "0 10 * * *"} // its range overlaps, and is newer
			o.edit(other, model.Schedule{Cron: first})
			o.after(january("03 09:00:02").Sub(o.now())) // no time is decided, so the next version skips three in one row
			o.edit(other, model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)})
			if got := o.edit(other, model.Schedule{Cron: "0 9 * * *"}); len(got) != want {
				w.t.Errorf("after %q: warnings = %q, want %d", first, got, want)
			}
		})
	}
}

func TestAChangeOfJitterWarnsOfALostRunDuringAPause(t *testing.T) {
	bubble(t, func(w *world) {
		o := newOffice(w)
		o.edit(model.Schedule{Cron: "0 9 * * *", Jitter: model.Duration(time.Hour)})
		o.until(january("01 09:00:02"))
		o.pause(true)
		if got := o.edit(model.Schedule{Cron: "0 9 * * *"}); len(got) != 1 || !strings.Contains(got[0], "does not run") {
			w.t.Errorf("warnings = %q, want one about an omitted run", got)
		}
	})
}
