package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Failures groups the runs that have failed in a time range by their cause.
type Failures struct {
	// Range holds the times at which the runs have ended.
	model.Range
	// Runs is the number of failed runs. A run whose tasks have failed with different causes is in several groups.
	Runs int `json:"runs"`
	// Groups lists the causes. Those with jobs that are still failing come first, and then those with the most jobs.
	Groups []FailureGroup `json:"groups"`
	// Truncated is true if more than 10,000 runs have failed. Only the newest of them are counted.
	Truncated bool `json:"truncated,omitempty"`
	// Incomplete is set if runs of the range may be missing.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// FailureGroup describes the failed runs that have the same cause.
type FailureGroup struct {
	// ID identifies the cause. The parameter failure_group of GET /v1/runs lists its runs.
	ID string `json:"id"`
	// Runs is the number of runs in the group.
	Runs int `json:"runs"`
	// FirstAt is the time at which the first of the runs ended.
	FirstAt model.Time `json:"first_at"`
	// ErrorLine is the error_line of the latest run.
	ErrorLine string `json:"error_line,omitempty"`
	// Failure explains why the latest run failed.
	Failure *model.Cause `json:"failure,omitempty"`
	// LastAt is the time at which the latest run ended.
	LastAt model.Time `json:"last_at"`
	// Jobs lists the jobs of the runs, by name.
	Jobs []FailedJob `json:"jobs"`
	// RetryCancelled is true if the latest run had failed, and its retry was cancelled. The field failure then describes
	// the cancellation.
	RetryCancelled bool `json:"retry_cancelled,omitempty"`
}

// FailedJob describes the runs of one job in a group of failures.
type FailedJob struct {
	// Namespace is the namespace of the job.
	Namespace string `json:"namespace"`
	// Job is the name of the job.
	Job string `json:"job"`
	// Runs is the number of the job's runs in the group.
	Runs int `json:"runs"`
	// Failing is true if no run with the same params has succeeded since one of these runs failed.
	Failing bool `json:"failing,omitempty"`
	// RunID is the ID of the latest such run, or else of the latest of all these runs.
	RunID string `json:"run_id"`
	// EndedAt is the time at which that run ended.
	EndedAt model.Time `json:"ended_at"`
	// TaskFailure is the failure of that run that belongs to the group.
	model.TaskFailure
	// Archived is true if that run is archived, and so cannot be retried.
	Archived bool `json:"archived,omitempty"`
}

// Failures returns the runs of some jobs that have failed in a period, grouped by their cause. The period defaults to
// the last 24 hours.
func (c *Client) Failures(ctx context.Context, jobs Selection, period Period) (Failures, error) {
	return readOne[Failures](ctx, c, "/v1/failures", jobs.query("from", period.From, "to", period.To), Read{})
}
