package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Why explains a job, one of its times, or a run.
type Why struct {
	Job model.JobKey `json:"job"`
	// ScheduledAt and RunID are what is explained, if there are such.
	ScheduledAt model.Time `json:"scheduled_at,omitzero"`
	RunID       string     `json:"run_id,omitempty"`
	// State is that of the run, or one of skipped, ran, paused, deleted, waiting, due, not_due and unknown.
	State string `json:"state"`
	// Cause is the first of the chain; nil if nothing is amiss.
	Cause *model.Cause `json:"cause,omitempty"`
	// Lines are at most ten sentences: what happened, its causes, and what to do.
	Lines []string `json:"lines"`
}

// WhyJob explains the latest time of a job, or that at a time. zone is the caller's: a name, or an offset such
// as "+01:00". A time without an offset is in the zone that the job names, or else in that one.
func (c *Client) WhyJob(ctx context.Context, key model.JobKey, at, zone string) (Why, error) {
	return readOne[Why](ctx, c, jobPath(key)+"/why", queryOf("namespace", key.Namespace, "at", at, "tz", zone), Read{})
}

// WhyRun explains a run, by its ID or a beginning of it.
func (c *Client) WhyRun(ctx context.Context, id, zone string) (Why, error) {
	return readOne[Why](ctx, c, runPath(id)+"/why", queryOf("tz", zone), Read{})
}
