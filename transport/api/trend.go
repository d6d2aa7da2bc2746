package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Trend holds the results and durations of a job's ended runs, and of each of its tasks, by day. A run counts for the day
// on which it was due or requested.
type Trend struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	model.Range
	// Timezone is the time zone in which the days are counted.
	Timezone string `json:"timezone"`
	// Days lists the days that have runs, oldest first.
	Days []TrendDay `json:"days"`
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
	// Days lists the days on which the task has succeeded, failed or been cancelled, oldest first. It does not count runs
	// in which the task was skipped, or could not run because a dependency failed.
	Days []TrendDay `json:"days"`
}

// TrendDay describes the runs of a job or a task on one day. A duration excludes the time between an end and a retry.
type TrendDay struct {
	// Day is the date, such as 2026-03-01.
	Day string `json:"day"`
	RunCounts
	// Median is the median duration of the runs that succeeded. It is omitted if there are none.
	Median model.Duration `json:"median,omitempty"`
	// Longest is the longest duration of any run, whatever its result. It is omitted if none has started.
	Longest model.Duration `json:"longest,omitempty"`
}

// TrendQuery selects the runs of a trend. Fields with zero values are ignored.
type TrendQuery struct {
	// Period defaults to the last 30 days. It is widened to whole days.
	Period
	// Timezone is an IANA name or a UTC offset. It defaults to the job's time zone, or UTC.
	Timezone string
	// Task limits the tasks of the response to one.
	Task string
}

// Trend returns the results and durations of a job's runs by day.
func (c *Client) Trend(ctx context.Context, key model.JobKey, q TrendQuery) (Trend, error) {
	query := queryOf("namespace", key.Namespace, "from", q.From, "to", q.To, "tz", q.Timezone, "task", q.Task)
	return readOne[Trend](ctx, c, jobPath(key)+"/trend", query, Read{})
}
