package jobspec

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

// Upcoming returns up to n times at which a job will run after the given time, earliest first, each in the time zone of
// its schedule. Times in blackouts and on excluded days are omitted, within the search limit of cron.Schedule.NextRun.
// A time that several schedules share appears once.
func Upcoming(spec *model.JobSpec, after time.Time, n int) ([]time.Time, error) {
	var all []time.Time
	for i := range spec.Schedules {
		instants, err := upcoming(spec.Key(), &spec.Schedules[i], after, n)
		if err != nil {
			return nil, fmt.Errorf("job %s: %w", spec.Key(), err)
		}
		all = append(all, instants...)
	}
	slices.SortStableFunc(all, time.Time.Compare)
	all = slices.CompactFunc(all, time.Time.Equal)
	return all[:min(n, len(all))], nil
}

func upcoming(job model.JobKey, s *model.Schedule, after time.Time, n int) ([]time.Time, error) {
	schedule, err := cronspec.Compile(job, s)
	if err != nil {
		return nil, err
	}
	zone, err := cron.LoadZone(s.Timezone)
	if err != nil {
		return nil, err
	}
	var instants []time.Time
	for len(instants) < n {
		next, ok, err := schedule.NextRun(after)
		if err != nil {
			return nil, err
		}
		if !ok {
			break
		}
		after = next
		instants = append(instants, next.In(zone))
	}
	return instants, nil
}
