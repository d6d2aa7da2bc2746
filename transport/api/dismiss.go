package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Dismiss is a request to stop reporting the failures and missed times of a job.
type Dismiss struct {
	// Params selects the groups of runs that have these parameter values. By default, all groups are selected.
	Params map[string]string `json:"params,omitempty"`
	// DryRun only lists what would be dismissed.
	DryRun bool `json:"dry_run,omitempty"`
}

// Dismissed is the result of a dismissal.
type Dismissed struct {
	// Groups lists the selected groups that were failing or had missed a time. A job without overlap_by or params in a
	// schedule has at most one.
	Groups []TroubledGroup `json:"groups"`
	// DryRun is true if nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`
}

// TroubledGroup is a group of a job's runs that is failing or has missed a scheduled time.
type TroubledGroup struct {
	// Group identifies the runs. It is omitted for the job as a whole.
	Group *model.ParamGroup `json:"group,omitempty"`
	// FailedInRow is the number of the group's runs that have failed since its last success.
	FailedInRow int `json:"failed_in_row,omitempty"`
	// FailingSince is the time at which the first of these runs ended.
	FailingSince model.Time `json:"failing_since,omitzero"`
	// RunID is the ID of the latest of these runs, if it is known.
	RunID string `json:"run_id,omitempty"`
	// MissedAt is the latest scheduled time that the group has missed.
	MissedAt model.Time `json:"missed_at,omitzero"`
}

// Dismiss ends the failures and missed times of a job without a successful run, and closes their alerts. The history of
// the job does not change.
func (c *Client) Dismiss(ctx context.Context, key model.JobKey, body Dismiss) (Dismissed, error) {
	return writeJSON[Dismissed](ctx, c, request{method: http.MethodPost, path: jobPath(key) + "/dismiss", query: jobQuery(key)}, body)
}
