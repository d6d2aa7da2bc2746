package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Why explains the state of a job, of one of its scheduled times, or of a run.
type Why struct {
	// Job identifies the job.
	Job model.JobKey `json:"job"`
	// ScheduledAt is the scheduled time that is explained, if any.
	ScheduledAt model.Time `json:"scheduled_at,omitzero"`
	// RunID is the ID of the run that is explained, if any.
	RunID string `json:"run_id,omitempty"`
	// State is the state of the run, or one of skipped, ran, paused, shadow, deleted, waiting, due, not_due and unknown.
	State string `json:"state"`
	// Cause is the first cause in the chain of causes. It is omitted if nothing is wrong.
	Cause *model.Cause `json:"cause,omitempty"`
	// Lines holds at most ten sentences that describe the event, its causes, and the suggested action.
	Lines []string `json:"lines"`
	// OutputLines lists the indexes of the lines that end with the output of a task, which may contain terminal colors.
	OutputLines []int `json:"output_lines,omitempty"`
	// PlacementLines lists the indexes of the lines that explain the choice of a node, with its scores.
	PlacementLines []int `json:"placement_lines,omitempty"`
	// Untranslated lists the lines that end with the English text of a cause although another language was requested. A
	// client can describe these causes from their fields. It is omitted if the language is English.
	Untranslated []LineCause `json:"untranslated,omitempty"`
	// Problems lists the current problems of the job, as the health check reports them. It is set only in the explanation
	// of a job without a time.
	Problems []Problem `json:"problems,omitempty"`
	// Incomplete is set if a record that could change the explanation may be missing. One of the lines then says so.
	Incomplete *Incomplete `json:"incomplete,omitempty"`
}

// LineCause is the cause that one line of an explanation describes.
type LineCause struct {
	// Line is the index of the line, starting at 0.
	Line int `json:"line"`
	// Label is the translated part of the line that precedes the cause.
	Label string `json:"label"`
	// Cause is the cause whose text ends the line.
	Cause model.Cause `json:"cause"`
}

// WhyJob explains what happened at a job's latest scheduled time, or at the given time. zone is the caller's time zone,
// as a name or as an offset such as "+01:00". A time without an offset is read in the job's time zone or, if the job
// has none, in the caller's.
func (c *Client) WhyJob(ctx context.Context, key model.JobKey, at, zone string) (Why, error) {
	return readOne[Why](ctx, c, jobPath(key)+"/why", queryOf("namespace", key.Namespace, "at", at, "tz", zone), Read{})
}

// WhyRun explains the state of a run, given its ID or a prefix of it.
func (c *Client) WhyRun(ctx context.Context, id, zone string) (Why, error) {
	return readOne[Why](ctx, c, runPath(id)+"/why", queryOf("tz", zone), Read{})
}
