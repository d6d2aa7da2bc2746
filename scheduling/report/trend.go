package report

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const maxTrendTasks = 200

// TrendQuery asks for the trend of a job.
type TrendQuery struct {
	Job model.JobKey
	model.Range
	Zone *time.Location
	// Task is the only task to describe, or empty for all.
	Task string
	// Step is the length of a period: "hour", "day" or "week". Empty means a day.
	Step string
}

// dayTally collects the runs of a job or a task in one period.
type dayTally struct {
	api.TrendDay
	successes []model.Duration
}

func (t *dayTally) add(state model.RunState, took model.Duration, started bool) {
	t.Add(state, 1)
	t.Longest = max(t.Longest, took)
	if started && state == model.RunSucceeded {
		t.successes = append(t.successes, took)
	}
}

// finish appends the period to days, unless it has no runs, and empties the tally.
func (t *dayTally) finish(days []api.TrendDay, period model.Range, day string) []api.TrendDay {
	if t.Runs == 0 {
		return days
	}
	slices.Sort(t.successes)
	t.Day, t.Range, t.Median = day, period, medianOf(t.successes)
	days = append(days, t.TrendDay)
	*t = dayTally{successes: t.successes[:0]}
	return days
}

// trend is a response that is being made. It goes from the newest period to the oldest, so that the job's current tasks are
// within maxTrendTasks, and holds the durations of only one period.
type trend struct {
	api.Trend
	only  string
	runs  dayTally
	tasks map[string]*taskTally
}

type taskTally struct {
	dayTally
	days []api.TrendDay
}

// Trend returns the results and durations of a job's ended runs by period. The error wraps model.ErrInvalid, or is that of ctx.
func (s *State) Trend(ctx context.Context, q TrendQuery) (api.Trend, error) {
	starts, err := periodsOf(q.Range, q.Zone, q.Step, s.Now)
	if err != nil {
		return api.Trend{}, err
	}
	whole := model.Range{From: starts[0], To: starts[len(starts)-1]}
	t := &trend{Trend: api.Trend{Job: q.Job, Range: whole, Timezone: q.Zone.String(), Days: []api.TrendDay{}, Tasks: []api.TaskTrend{}}, only: q.Task, tasks: map[string]*taskTally{}}
	runs := s.endedRunsOf(q.Job, true)
	sample := runs.sample(whole)
	// A task that has become slower must not be among those that exceed maxTrendTasks.
	for _, task := range largestSlowdowns(sample.slowerTasks(q.Job), maxTrendTasks) {
		if t.only == "" {
			t.tasks[task.Task] = &taskTally{}
		}
	}
	for i := len(starts) - 2; i >= 0 && ctx.Err() == nil; i-- {
		period := model.Range{From: starts[i], To: starts[i+1]}
		for run := range runs.dueIn(period) {
			t.add(run)
		}
		t.finishPeriod(period, q.Zone)
	}
	slices.Reverse(t.Days)
	t.Change = changeOf(sample.runs)
	for _, name := range slices.Sorted(maps.Keys(t.tasks)) {
		slices.Reverse(t.tasks[name].days)
		t.Tasks = append(t.Tasks, api.TaskTrend{Name: name, Days: t.tasks[name].days, Change: changeOf(sample.tasks[name])})
	}
	t.Incomplete = s.MissingRuns(catalog.RunQuery{Jobs: selectorOf(q.Job), Range: whole})
	return t.Trend, ctx.Err()
}

func (t *trend) add(run endedRun) {
	t.runs.add(run.state, run.took, run.started)
	for task := range run.tasks {
		result := resultOfTask(task.State)
		if result == "" || t.only != "" && task.Name != t.only {
			continue
		}
		tally := t.tasks[task.Name]
		if tally == nil && len(t.tasks) == maxTrendTasks {
			t.MoreTasks = true
			continue
		}
		if tally == nil {
			tally = &taskTally{}
			t.tasks[task.Name] = tally
		}
		tally.add(result, task.Took, task.Started)
	}
}

// resultOfTask returns the state of a run that corresponds to that of a task, or "" if the task does not count.
func resultOfTask(state model.TaskState) model.RunState {
	switch state { //nolint:exhaustive // a task in another state has not run
	case model.TaskSucceeded:
		return model.RunSucceeded
	case model.TaskFailed:
		return model.RunFailed
	case model.TaskCancelled:
		return model.RunCancelled
	}
	return ""
}

func (t *trend) finishPeriod(period model.Range, zone *time.Location) {
	day := period.From.Time().In(zone).Format(time.DateOnly)
	t.Days = t.runs.finish(t.Days, period, day)
	for _, task := range t.tasks {
		task.days = task.finish(task.days, period, day)
	}
}
