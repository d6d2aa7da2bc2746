package forecast

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxDecoded bounds the specs that one forecast decodes to find their timeouts.
const maxDecoded = 10_000

// unlimited is the duration of work that no timeout ends. Sums of a few such durations do not overflow.
const unlimited = 3650 * model.Day

// longestRun returns how long the timeouts of a job and of its tasks let a run last.
func (f *forecaster) longestRun(v *model.JobVersion) model.Duration {
	if v == nil || !v.Outline().HasTimeout {
		return unlimited
	}
	if longest, known := f.longest[v]; known {
		return longest
	}
	if len(f.longest) >= maxDecoded {
		return unlimited
	}
	spec := v.Spec()
	f.longest[v] = min(cmp.Or(spec.Timeout, unlimited), longestPath(spec.Tasks))
	return f.longest[v]
}

// longestPath returns the duration of the slowest chain of dependent tasks, if each task reaches its timeout.
func longestPath(tasks []model.Task) (longest model.Duration) {
	byName := make(map[string]*model.Task, len(tasks))
	for i := range tasks {
		if byName[tasks[i].Name] = &tasks[i]; tasks[i].Timeout == 0 {
			return unlimited
		}
	}
	ends := map[string]model.Duration{}
	var endOf func(name string) model.Duration
	endOf = func(name string) model.Duration {
		if _, known := ends[name]; !known {
			var start model.Duration
			for _, upstream := range byName[name].DependsOn {
				start = max(start, endOf(upstream))
			}
			ends[name] = min(start+longestTask(byName[name]), unlimited)
		}
		return ends[name]
	}
	for name := range byName {
		longest = max(longest, endOf(name))
	}
	return longest
}

// longestTask returns the duration of a task whose attempts all reach their timeout. A task that polls, or whose
// shards take turns, has no such bound.
func longestTask(t *model.Task) model.Duration {
	if t.Poll != nil || t.Shards != nil && (t.Shards.MaxParallel > 0 || t.MaxPerNode > 0 || t.CallsJob()) {
		return unlimited
	}
	timeout := min(t.Timeout, unlimited)
	total := timeout
	for attempt := 1; attempt < t.Retry.Attempts && total < unlimited; attempt++ {
		total += min(t.Retry.Delay(attempt), unlimited) + timeout
	}
	return min(total, unlimited)
}

// latestEnd returns when a timeout will have ended an active run. Task timeouts say nothing about a run that has
// already outlasted them, because it has waited or has been retried.
func (f *forecaster) latestEnd(r *model.Run) model.Time {
	deadline := cmp.Or(r.Deadline, never)
	longest := f.longestRun(f.view.Version(r.JobKey(), r.Version))
	if end := r.StartedAt.Add(longest); longest < unlimited && f.query.Now <= end.Add(model.DefaultGrace) {
		return min(end, deadline)
	}
	return deadline
}
