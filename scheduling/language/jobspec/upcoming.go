package jobspec

import (
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// Upcoming returns up to n times at which a job will run after the given time, earliest first, each in the time zone of
// its schedule. Times in blackouts and on excluded days are omitted, within the search limit of cron.Schedule.NextRun.
// A time that several schedules share appears once.
func Upcoming(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error) {
	table, err := cronspec.NewTimetable(spec.Key(), spec.Schedules)
	if err != nil {
		return nil, err
	}
	var times []time.Time
	for due := table.NextRun(model.At(after)); due.Time != 0 && len(times) < n; due = table.NextRun(due.Time) {
		times = append(times, due.Time.Time().In(due.Block.Zone()))
	}
	return times, nil
}
