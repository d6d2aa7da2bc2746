package fsm

import (
	"reflect"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

// timesThatStay lists the fields of the rows about jobs that a clock change does not move, with the reason.
var timesThatStay = map[string]string{
	"Job.CreatedAt": "eras of the clock are compared with it", "Job.UpdatedAt": "it equals the time in the version's history",
	"Job.DeletedAt":  "history",
	"Job.RestoredAt": "rewindJobs limits it", "Job.ReleasedAt": "rewindJobs limits it",
	"JobStats.MissedAt": "a due time", "JobStats.Stall.Until": "never set",
	"JobStats.SucceededFor": "a run.time", "JobStats.SucceededBefore": "a run.time",
	"JobStats.UncountedSince": "a run.time",
	"JobStats.Removed.From":   "rewindJobs limits it", "JobStats.Removed.Until": "rewindJobs limits it", "JobStats.BackfillsRemovedUntil": "rewindJobs limits it",
	"JobStats.DiscardedUntil": "rewindJobs limits it", "JobStats.OtherSums.From": "a due time", "JobStats.OtherSums.Until": "rewindJobs limits it",
	"JobStats.Troubled.MissedAt": "a due time", "JobStats.Troubled.UndoneFrom": "a due time",
	"Backfill.Time": "a due time", "Backfill.LoadsFrom": "a run.time", "Backfill.Row": "a due time", "Backfill.Upstream.DueAt": "a copy that nothing reads",
	"Follow.Days.For": "a due time", "Follow.For": "a due time",
	"Follow.GapFrom": "the end of a run", "Follow.GapUntil": "the end of a run",
}

// eachTime calls visit for every time in a row, and allocates what is needed to reach it.
func eachTime(path string, v reflect.Value, visit func(path string, t *model.Time)) {
	switch t, ok := v.Addr().Interface().(*model.Time); {
	case ok:
		visit(path, t)
	case v.Type() == reflect.TypeFor[*model.Sums](): // due times
	case v.Kind() == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(v.Type().Elem()))
		}
		eachTime(path, v.Elem(), visit)
	case v.Kind() == reflect.Slice:
		if v.Len() == 0 {
			v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		}
		eachTime(path, v.Index(0), visit)
	case v.Kind() == reflect.Struct:
		for field, value := range v.Fields() {
			eachTime(path+"."+field.Name, value, visit)
		}
	}
}

// TestEveryStoredTimeMoves fails for a new time field until shiftJobs moves it or timesThatStay explains it.
func TestEveryStoredTimeMoves(t *testing.T) {
	rows := map[table]any{
		tableJobs: &model.Job{Name: "a"}, tableStats: &model.JobStats{Job: "a"}, tableBackfills: &model.Backfill{Job: "a"}, tableFollows: &Follow{Job: "a"},
	}
	c := newLab(t).store.state.Load().change(2)
	walk := func(row any, visit func(string, *model.Time)) {
		eachTime(reflect.TypeOf(row).Elem().Name(), reflect.ValueOf(row).Elem(), visit)
	}
	for table, row := range rows {
		walk(row, func(_ string, t *model.Time) { *t = start })
		c.put(table, row)
	}
	shiftTimes(c, start, model.Duration(-minute))
	for _, row := range []any{
		First(c.Jobs(model.JobKey{})), First(c.AllStats()),
		First(scan[model.Backfill](&c.View, tableBackfills, indexID, nil)), First(scan[Follow](&c.View, tableFollows, indexID, nil)),
	} {
		walk(row, func(path string, at *model.Time) {
			if moved := *at == start-minute; moved == (timesThatStay[path] != "") {
				t.Errorf("%s has moved: %v; listed as staying: %q", path, moved, timesThatStay[path])
			}
		})
	}
}

func TestBackfillAgainAfterTheClockWasSetBack(t *testing.T) {
	l := labWithNodes(t)
	l.put(spec("a", 1))
	l.backfill(QueueBackfills{Trigger: model.TriggerBackfill}, 10*second)
	l.endOldest(model.AttemptFailed)
	l.setClock(model.Duration(-10*minute), false)
	l.now += second
	if n := l.backfill(QueueBackfills{Trigger: model.TriggerBackfill, Again: true}, 10*second); n != 1 {
		t.Errorf("%d times were queued, want 1", n)
	}
}

func TestAPauseCoversItsTimesAcrossAClockChange(t *testing.T) {
	for _, by := range []model.Time{-10 * minute, 10 * minute} {
		l := newLab(t)
		l.put(spec("during", 1))
		l.put(spec("before", 1))
		l.pause("before", true)
		l.pause("during", true)
		l.now += minute
		l.pause("before", false)
		l.setClock(model.Duration(by), false)
		l.now += minute
		l.pause("during", false)
		times := []model.Time{l.now - second}
		if by > 0 {
			times = append(times, l.now-minute-second) // it was passed over
		}
		for _, due := range times {
			if v := l.view(); !v.Job(key("during")).SkippedByPause(due) || v.Job(key("before")).SkippedByPause(due) {
				t.Errorf("clock moved by %d, time %s: %+v, %+v", by, due, v.Job(key("during")), v.Job(key("before")))
			}
		}
	}
}
