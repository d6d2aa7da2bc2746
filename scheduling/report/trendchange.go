package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file decides whether a job or a task has become slower. The comments of api.DurationChange state its numbers.

const (
	// A job with more than maxSampledRuns runs in a range is represented by the newest runs of sampleParts equal parts.
	maxSampledRuns = 300
	sampleParts    = 30
	// maxSampledTasks bounds the memory of a sample to about 40 MB.
	maxSampledTasks = 5000

	minComparedSuccesses = 4
	minSlowdown          = model.Duration(time.Second)
)

// success is the duration of a run or a task that has succeeded.
type success struct {
	due  model.Time
	took model.Duration
}

// durationSample holds the successes of a job and of its tasks, the newest first.
type durationSample struct {
	runs      []success
	tasks     map[string][]success
	moreTasks bool
}

// sample returns the successes among at most maxSampledRuns runs that are spread over a range.
func (e *endedRuns) sample(r model.Range) *durationSample {
	sample := &durationSample{tasks: map[string][]success{}}
	if sample.addNewest(e, r, maxSampledRuns) {
		return sample
	}
	sample = &durationSample{tasks: map[string][]success{}}
	width := (r.To-r.From-1)/sampleParts + 1
	for to := r.To; to > r.From; to -= width {
		sample.addNewest(e, model.Range{From: max(to-width, r.From), To: to}, maxSampledRuns/sampleParts)
	}
	return sample
}

// addNewest adds the newest n runs of a range, and reports whether these were all.
func (d *durationSample) addNewest(runs *endedRuns, r model.Range, n int) (all bool) {
	for run := range runs.dueIn(r) {
		if n == 0 {
			return false
		}
		n--
		d.add(run)
	}
	return true
}

func (d *durationSample) add(run endedRun) {
	if run.started && run.state == model.RunSucceeded {
		d.runs = append(d.runs, success{run.due, run.took})
	}
	for task := range run.tasks {
		if !task.Started || task.State != model.TaskSucceeded {
			continue
		}
		successes := d.tasks[task.Name]
		if successes == nil && len(d.tasks) == maxSampledTasks {
			d.moreTasks = true
			continue
		}
		d.tasks[task.Name] = append(successes, success{run.due, task.Took})
	}
}

// slowerTasks returns the tasks that have become slower, in no particular order.
func (d *durationSample) slowerTasks(job model.JobKey) (slower []api.SlowerTask) {
	for name, successes := range d.tasks {
		if change := changeOf(successes); change.Slowdown > 0 {
			slower = append(slower, api.SlowerTask{Job: job, Task: name, Change: change})
		}
	}
	return slower
}

// changeOf compares the oldest successes with the newest. It sorts its argument.
func changeOf(successes []success) api.DurationChange {
	slices.SortStableFunc(successes, func(a, b success) int { return cmp.Compare(b.due, a.due) })
	total := len(successes)
	if total < minComparedSuccesses {
		return api.DurationChange{Usual: medianOf(sortedDurations(successes))}
	}
	n := min(max(total/6, 3), total/2)
	last, first := sortedDurations(successes[:n]), sortedDurations(successes[total-n:])
	change := api.DurationChange{Usual: medianOf(last), Before: medianOf(first)}
	added := change.Usual - change.Before
	// If the quartiles overlap, the difference is likely to be the task's usual variation.
	distinct := last[n/4] > first[n-1-n/4]
	if distinct && added >= max(minSlowdown, change.Before/4) {
		change.Slowdown = added
	}
	return change
}

func sortedDurations(successes []success) []model.Duration {
	durations := make([]model.Duration, len(successes))
	for i := range successes {
		durations[i] = successes[i].took
	}
	slices.Sort(durations)
	return durations
}

// medianOf returns the median of sorted durations, or 0 if there are none.
func medianOf(sorted []model.Duration) model.Duration {
	n := len(sorted)
	if n == 0 {
		return 0
	}
	return (sorted[(n-1)/2] + sorted[n/2]) / 2
}
