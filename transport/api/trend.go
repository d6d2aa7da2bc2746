package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Trend holds the results and durations of a job's ended runs, and of each of its tasks, by hour, day or week. A run
// counts for the period in which it was due or requested, as in the list of runs.
type Trend struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	model.Range
	// Timezone is the time zone in which the days are counted.
	Timezone string `json:"timezone"`
	// Days lists the periods that have runs, oldest first.
	Days []TrendDay `json:"days"`
	// Change describes how the duration of the job's runs has changed. It is omitted if none has succeeded.
	Change DurationChange `json:"change,omitzero"`
	// Tasks lists the tasks that these runs had, by name.
	Tasks []TaskTrend `json:"tasks"`
	// MoreTasks is true if the runs had more than 200 different tasks. The parameter task selects one of the others.
	MoreTasks bool `json:"more_tasks,omitempty"`
	// Incomplete is set if runs of the range may be missing.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// TaskTrend is the part of a trend that describes one task.
type TaskTrend struct {
	// Name is the name of the task.
	Name string `json:"name"`
	// Days lists the periods in which the task has succeeded, failed or been cancelled, oldest first. It does not count runs
	// in which the task was skipped, or could not run because a dependency failed.
	Days []TrendDay `json:"days"`
	// Change describes how the duration of the task has changed. It is omitted if no success of it was sampled.
	Change DurationChange `json:"change,omitzero"`
}

// TrendDay describes the runs of a job or a task in one period, which is a day by default. A duration excludes the time
// between an end and a retry.
type TrendDay struct {
	// Day is the date on which the period begins, such as 2026-03-01.
	Day string `json:"day"`
	// Range is the period. The list of runs has the job's counted runs for this range and the three ended states.
	model.Range
	RunCounts
	// Median is the median duration of the runs that succeeded. It is omitted if there are none.
	Median model.Duration `json:"median,omitempty"`
	// Longest is the longest duration of any run, whatever its result. It is omitted if none has started.
	Longest model.Duration `json:"longest,omitempty"`
}

// TrendQuery selects the runs of a trend. Fields with zero values are ignored.
type TrendQuery struct {
	// Period defaults to the last 30 days. It is widened to whole steps.
	Period
	// Timezone is an IANA name or a UTC offset. It defaults to the job's time zone, or UTC.
	Timezone string
	// Task limits the tasks of the response to one.
	Task string
	// Step is the length of a period: hour, day or week. It defaults to day.
	Step string
}

// Trend returns the results and durations of a job's runs by period.
func (c *Client) Trend(ctx context.Context, key model.JobKey, q TrendQuery) (Trend, error) {
	query := queryOf("namespace", key.Namespace, "from", q.From, "to", q.To, "tz", q.Timezone, "task", q.Task, "step", q.Step)
	return readOne[Trend](ctx, c, jobPath(key)+"/trend", query, Read{})
}

// DurationChange compares the first sixth of the successes in a time range with the last sixth, but at least three with
// three if there are that many. If a job has more than 300 runs in the range, a sample of them is used.
type DurationChange struct {
	// Usual is the median duration of the last successes.
	Usual model.Duration `json:"usual"`
	// Before is the median duration of the first successes. It is omitted if there are fewer than four successes.
	Before model.Duration `json:"before,omitempty"`
	// Slowdown is usual minus before. It is set only if that is at least a second and a quarter of before, and if three
	// quarters of the last successes took longer than three quarters of the first ones.
	Slowdown model.Duration `json:"slowdown,omitempty"`
}

// Slowdowns lists the tasks that have become slower during a time range.
type Slowdowns struct {
	model.Range
	// Tasks lists up to 200 tasks, the largest slowdown first.
	Tasks []SlowerTask `json:"tasks"`
	// Total is the number of tasks that have become slower, including those that are not listed.
	Total int `json:"total"`
	// Jobs is the number of jobs that were examined.
	Jobs int `json:"jobs"`
	// SkippedJobs is the number of selected jobs that were not examined, because the request reached its time limit.
	// Select fewer jobs to include them.
	SkippedJobs int `json:"skipped_jobs,omitempty"`
	// MoreTasks is true if the runs of a job had more than 5,000 different tasks, and the others were not examined.
	MoreTasks bool `json:"more_tasks,omitempty"`
	// Incomplete is set if runs of the range may be missing.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// SlowerTask is a task that has become slower.
type SlowerTask struct {
	// Job identifies the task's job.
	Job model.JobKey `json:"job"`
	// Task is the name of the task.
	Task string `json:"task"`
	// Change describes how the duration of the task has changed.
	Change DurationChange `json:"change"`
}

// SlowdownQuery selects the jobs and the runs to examine for slowdowns. Fields with zero values are ignored.
type SlowdownQuery struct {
	Selection
	// Period, Timezone and Step are as in TrendQuery, except that Timezone defaults to UTC.
	Period
	Timezone, Step string
}

// Slowdowns returns the tasks of the selected jobs that have become slower.
func (c *Client) Slowdowns(ctx context.Context, q SlowdownQuery) (Slowdowns, error) {
	return readOne[Slowdowns](ctx, c, "/v1/slowdowns", q.query("from", q.From, "to", q.To, "tz", q.Timezone, "step", q.Step), Read{})
}
