package leader

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// CompileSchedule makes a schedule block of a job ready to be evaluated.
func CompileSchedule(job model.JobKey, s *model.Schedule) (*cron.Schedule, error) {
	compiled, err := cronspec.Compile(job, s)
	if err != nil {
		return nil, fmt.Errorf("job %s: %w", job, err)
	}
	return compiled, nil
}

// FirstInstants returns the first instant after the given time of each of a
// job's schedules; unset for one that has none left.
func FirstInstants(spec *model.JobSpec, after model.Time) ([]model.Time, error) {
	next := make([]model.Time, len(spec.Schedules))
	for i := range spec.Schedules {
		s, err := CompileSchedule(spec.Key(), &spec.Schedules[i])
		if err != nil {
			return nil, err
		}
		if next[i], err = nextInstant(s, after); err != nil {
			return nil, fmt.Errorf("job %s: %w", spec.Key(), err)
		}
	}
	return next, nil
}

func nextInstant(s *cron.Schedule, after model.Time) (model.Time, error) {
	t, ok, err := s.Next(after.Time())
	if err != nil || !ok {
		return 0, err
	}
	return model.At(t), nil
}

// schedules caches the timetables of the jobs that fire often. It is not safe for concurrent use.
type schedules struct {
	compiled map[model.JobKey]compiledJob
	// rules is the value of [cron.ZoneChanges] for which they are valid.
	rules uint64
}

// compiledJob is a timetable with the spec that it was compiled from. A version number would not identify that spec,
// because a job that was deleted, forgotten and applied again starts with version 1.
type compiledJob struct {
	from  *model.JobSpec
	table cronspec.Timetable
}

type scheduleKey struct {
	job     model.JobKey
	version uint64
	index   int
}

// maxCompiled bounds the cache; past it, it starts anew.
const maxCompiled = 20_000

func newSchedules() *schedules { return &schedules{compiled: map[model.JobKey]compiledJob{}} }

// get returns the results of [cronspec.NewTimetable] for a job.
func (c *schedules) get(spec *model.JobSpec) (cronspec.Timetable, error) {
	if current := cron.ZoneChanges(); current != c.rules || len(c.compiled) > maxCompiled {
		c.rules = current
		clear(c.compiled)
	}
	if known, ok := c.compiled[spec.Key()]; ok && known.from == spec {
		return known.table, nil
	}
	table, err := cronspec.NewTimetable(spec.Key(), spec.Schedules)
	if err == nil {
		c.compiled[spec.Key()] = compiledJob{spec, table}
	}
	return table, err
}
