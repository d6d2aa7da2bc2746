package api

import (
	"context"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Erase is a request to erase the past of a run, a job or a namespace. Set either run, or namespace with or without job.
type Erase struct {
	// Run is the ID of a run, or a unique prefix of it.
	Run string `json:"run,omitempty"`
	// Namespace is the namespace of the job, or the namespace to erase.
	Namespace string `json:"namespace,omitempty"`
	// Job is the name of a job, which may have been deleted.
	Job string `json:"job,omitempty"`
	// DryRun only reports what would be erased.
	DryRun bool `json:"dry_run,omitempty"`
}

// Erased describes an erasure.
type Erased struct {
	// Run is the whole ID of the erased run, if one run was erased.
	Run string `json:"run,omitempty"`
	// Namespace is the namespace of the erased runs.
	Namespace string `json:"namespace"`
	// Job is the name of their job. It is omitted if a namespace was erased.
	Job string `json:"job,omitempty"`
	// Runs is the number of ended runs that the leader could read before the erasure.
	Runs int `json:"runs"`
	// Kept is the number of runs that were not erased, because they or the runs that have called them are active.
	Kept int `json:"kept,omitempty"`
	// Related describes the further runs that are erased. It is omitted if there are none.
	Related *RelatedRuns `json:"related,omitempty"`
	// GapUntil is set if the leader's archive is incomplete before that time, so that related runs may have been missed.
	GapUntil model.Time `json:"gap_until,omitzero"`
	// DryRun is true if nothing was changed.
	DryRun bool `json:"dry_run,omitempty"`
}

// RelatedRuns describes the runs that are erased because they can have received parameters from the others: the runs that
// those have called or notified, new runs that have repeated them, and so on.
type RelatedRuns struct {
	// Runs lists the first 100 of them.
	Runs []RelatedRun `json:"runs"`
	// Total is the number of all of them.
	Total int `json:"total"`
}

// RelatedRun is a run that is erased together with another one of its namespace.
type RelatedRun struct {
	// ID is the ID of the run.
	ID string `json:"id"`
	// Job is the name of its job.
	Job string `json:"job"`
}

// Erase removes ended runs from memory and from the archive. This cannot be undone.
func (c *Client) Erase(ctx context.Context, body Erase) (Erased, error) {
	return writeJSON[Erased](ctx, c, request{method: http.MethodPost, path: "/v1/erase"}, body)
}
