package try

import (
	"errors"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// setTime sets run.time as "rota run --time" does, and returns the schedules that are due then.
func (t *Trial) setTime(text string, now model.Time) (model.ScheduleSet, error) {
	t.time = now
	if text == "" {
		return 0, nil
	}
	job := t.jobs[0]
	at, err := expr.TimeInJob(job, text, now, input.Past)
	if err != nil {
		return 0, err
	}
	t.time = at.WholeSeconds()
	table := cronspec.Of(job, cronspec.Unbounded)
	if end := expr.DayEndInJob(job, text); end != 0 {
		t.time, err = cronspec.RunTimeOfDate(job.Key(), at, table.FirstRunTimes(model.Range{From: at, To: end}))
		if err != nil {
			return 0, errors.New(model.ProblemOf(err))
		}
	}
	t.due = table.ForRunTime(t.time)
	return table.SchedulesAt(t.due.Time), t.checkCalendars()
}

// checkCalendars refuses to guess run.original_time without the calendar that moves the job's times.
func (t *Trial) checkCalendars() error {
	schedules := t.jobs[0].Schedules
	i := slices.IndexFunc(schedules, func(s model.Schedule) bool {
		return s.Calendar == nil && (s.Otherwise == model.OtherwiseNext || s.Otherwise == model.OtherwisePrevious)
	})
	for _, task := range t.tasks {
		if i >= 0 && t.stubs[task] == nil && slices.Contains(task.References(), model.OriginalTimeReference) {
			return fmt.Errorf("run.original_time depends on calendar %s, which is not in the files: add its file", schedules[i].CalendarName())
		}
	}
	return nil
}

// keepMove gives the rewritten job the schedule whose calendar has moved run.time, so that the node finds the same
// run.original_time. The job is paused, so the schedule starts nothing. It returns the calendars that must be applied.
func (t *Trial) keepMove(job *model.JobSpec) []model.WorkCalendar {
	if t.due.Moved() == 0 {
		return nil
	}
	schedule := t.jobs[0].Schedules[t.due.Block.Index]
	if schedule.Calendar == nil {
		return nil
	}
	schedule.Overlap = job.RunOverlap
	job.Schedules, job.Paused = []model.Schedule{schedule}, true
	return []model.WorkCalendar{*schedule.Calendar}
}
