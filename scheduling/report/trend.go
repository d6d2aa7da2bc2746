package report

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	defaultTrendDays = 30
	maxTrendDays     = 4000
	maxTrendTasks    = 200
)

// TrendQuery asks for the trend of a job.
type TrendQuery struct {
	Job model.JobKey
	model.Range
	Zone *time.Location
	// Task is the only task to describe, or empty for all.
	Task string
}

// dayTally collects the runs of a job or a task on one day.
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

// finish appends the day to days, unless it has no runs, and empties the tally.
func (t *dayTally) finish(days []api.TrendDay, day string) []api.TrendDay {
	if t.Runs == 0 {
		return days
	}
	if n := len(t.successes); n > 0 {
		slices.Sort(t.successes)
		t.Median = (t.successes[(n-1)/2] + t.successes[n/2]) / 2
	}
	t.Day = day
	days = append(days, t.TrendDay)
	*t = dayTally{successes: t.successes[:0]}
	return days
}

// trend is a response that is being made. It goes from the newest day to the oldest, so that the job's current tasks are
// within maxTrendTasks, and holds the durations of only one day.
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

// Trend returns the results and durations of a job's ended runs by day. The error wraps model.ErrInvalid, or is that of ctx.
func (s *State) Trend(ctx context.Context, q TrendQuery) (api.Trend, error) {
	starts, err := daysOf(q, s.Now)
	if err != nil {
		return api.Trend{}, err
	}
	whole := model.Range{From: starts[0], To: starts[len(starts)-1]}
	t := &trend{Trend: api.Trend{Job: q.Job, Range: whole, Timezone: q.Zone.String(), Days: []api.TrendDay{}, Tasks: []api.TaskTrend{}}, only: q.Task, tasks: map[string]*taskTally{}}
	memory := slices.DeleteFunc(slices.Collect(s.Runs(q.Job)), func(r *model.Run) bool { return !r.State.Ended() || !whole.Has(r.DueAt()) })
	slices.SortFunc(memory, func(a, b *model.Run) int { return cmp.Compare(b.DueAt(), a.DueAt()) })
	for i := len(starts) - 2; i >= 0 && ctx.Err() == nil; i-- {
		for ; len(memory) > 0 && memory[0].DueAt() >= starts[i]; memory = memory[1:] {
			took, started := memory[0].Took()
			t.add(memory[0].State, took, started, s.tasksOf(memory[0].ID))
		}
		if reader := s.archived(); reader != nil {
			reader.ScanRuns([]model.JobKey{q.Job}, model.Range{From: starts[i], To: starts[i+1]}, model.Range{}, nil, func(e *archive.Entry) bool {
				took, started := e.Took()
				t.add(e.Class().Result(), took, started, e.Tasks())
				return true
			})
		}
		t.finishDay(starts[i].Time().In(q.Zone).Format(time.DateOnly))
	}
	slices.Reverse(t.Days)
	for _, name := range slices.Sorted(maps.Keys(t.tasks)) {
		slices.Reverse(t.tasks[name].days)
		t.Tasks = append(t.Tasks, api.TaskTrend{Name: name, Days: t.tasks[name].days})
	}
	t.Incomplete = s.MissingRuns(catalog.RunQuery{Jobs: selectorOf(q.Job), Range: whole})
	return t.Trend, ctx.Err()
}

// daysOf returns the start of each day that a query touches, followed by the end of the last one.
func daysOf(q TrendQuery, now model.Time) (starts []model.Time, err error) {
	to := min(q.End(), now+1)
	first := q.From.Time().In(q.Zone)
	if q.From == 0 {
		first = (to - 1).Time().In(q.Zone).AddDate(0, 0, 1-defaultTrendDays)
	}
	for i := 0; len(starts) < 2 || starts[len(starts)-1] < to; i++ {
		if i > maxTrendDays {
			return nil, fmt.Errorf("%w: a trend covers at most %d days: choose a later start", model.ErrInvalid, maxTrendDays)
		}
		noon := time.Date(first.Year(), first.Month(), first.Day()+i, 12, 0, 0, 0, q.Zone)
		start := time.Date(noon.Year(), noon.Month(), noon.Day(), 0, 0, 0, 0, q.Zone)
		if start.Day() != noon.Day() { // daylight saving time has skipped midnight
			_, start = start.ZoneBounds()
		}
		starts = append(starts, model.At(start))
	}
	return starts, nil
}

func (s *State) tasksOf(run string) iter.Seq[archive.Task] {
	return func(yield func(archive.Task) bool) {
		for t := range s.Tasks(run) {
			if !yield(archive.TaskOf(t)) {
				return
			}
		}
	}
}

func (t *trend) add(state model.RunState, took model.Duration, started bool, tasks iter.Seq[archive.Task]) {
	t.runs.add(state, took, started)
	for task := range tasks {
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

func (t *trend) finishDay(day string) {
	t.Days = t.runs.finish(t.Days, day)
	for _, task := range t.tasks {
		task.days = task.finish(task.days, day)
	}
}
