package api

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PauseChange is the result of starting or ending a bulk pause.
type PauseChange struct {
	// Changed is the number of jobs that were paused or resumed.
	Changed int `json:"changed"`
	// Held is the number of selected jobs that are paused individually or by another bulk pause.
	Held int `json:"held"`
	// Unchanged is the number of jobs that the same bulk pause had already paused, if the request is repeated.
	Unchanged int `json:"unchanged,omitempty"`
	// Active is the number of runs of the selected jobs that continue, because they have started or a user requested
	// them.
	Active int `json:"active"`
	// Waiting is the number of runs of the selected jobs that wait until their job is resumed.
	Waiting int `json:"waiting,omitempty"`
	// Skipped is the number of fires that were skipped because they were due but had not started when the pause began.
	Skipped int `json:"skipped"`
	// SkippedFrom is the scheduled time of the earliest skipped fire.
	SkippedFrom model.Time `json:"skipped_from,omitzero"`
	// ReleasedCalls lists the first 100 calls that the resumed jobs were holding.
	ReleasedCalls []HeldCall `json:"released_calls,omitempty"`
	// MoreReleasedCalls is the number of further such calls.
	MoreReleasedCalls int `json:"more_released_calls,omitempty"`
	// Pauses lists the bulk pauses that are now active.
	Pauses []model.Pause `json:"pauses"`
}

// PauseOptions holds the optional settings of a pause. A cluster that does not support For or Reason yet refuses them
// with CodeUpgrading.
type PauseOptions struct {
	// For is the time after which the pause ends automatically. With 0, the pause lasts until it is resumed. The value
	// replaces the limit of an existing pause.
	For time.Duration
	// Reason explains the pause in one line of at most model.MaxPauseReason bytes. If it is empty, an existing pause keeps
	// its reason.
	Reason string
	// Wait is the maximum time to wait until no further run can start. With 0, the server's default applies.
	Wait time.Duration
}

// BulkPauseOptions holds the optional settings of a bulk pause.
type BulkPauseOptions struct {
	PauseOptions
	// Binding makes the pause binding, as PauseBinding does. It is also required to change a binding pause.
	Binding bool
}

func (o PauseOptions) request(path string, query url.Values) request {
	if o.For != 0 {
		query.Set("for", o.For.String())
	}
	if o.Reason != "" {
		query.Set("pause_reason", o.Reason)
	}
	return settle(http.MethodPost, path, query, o.Wait)
}

// PauseJobWith is like PauseJob, but can also give the pause a time limit and a reason.
func (c *Client) PauseJobWith(ctx context.Context, key model.JobKey, opt PauseOptions) (Job, error) {
	return write[Job](ctx, c, opt.request(jobPath(key)+"/pause", jobQuery(key)))
}

// PauseManyWith is like PauseMany, but can also give the pause a time limit and a reason.
func (c *Client) PauseManyWith(ctx context.Context, s model.PauseScope, opt BulkPauseOptions) (PauseChange, error) {
	query := scopeQuery(s)
	if opt.Binding {
		query.Set("binding", "true")
	}
	return write[PauseChange](ctx, c, opt.request("/v1/pause", query))
}

func scopeQuery(s model.PauseScope) url.Values {
	return Selection{Namespace: cmp.Or(s.Namespace, AllNamespaces), Labels: s.Labels}.query()
}

// PauseMany pauses all jobs in a scope, including jobs that enter the scope later. It waits as PauseJob does. After an
// error, some of the jobs may be paused, and the call is safe to repeat.
func (c *Client) PauseMany(ctx context.Context, s model.PauseScope, wait time.Duration) (PauseChange, error) {
	return c.PauseManyWith(ctx, s, BulkPauseOptions{PauseOptions: PauseOptions{Wait: wait}})
}

// PauseBinding is PauseMany for a pause that only an admin can end. Until then its jobs cannot be resumed, run or
// retried. It requires an admin, and also makes an existing pause of the scope binding.
func (c *Client) PauseBinding(ctx context.Context, s model.PauseScope, wait time.Duration) (PauseChange, error) {
	return c.PauseManyWith(ctx, s, BulkPauseOptions{PauseOptions: PauseOptions{Wait: wait}, Binding: true})
}

// ResumeMany resumes exactly the jobs that the bulk pause of this scope has paused, except those that another pause
// also covers.
func (c *Client) ResumeMany(ctx context.Context, s model.PauseScope) (PauseChange, error) {
	return write[PauseChange](ctx, c, settle(http.MethodPost, "/v1/resume", scopeQuery(s), 0))
}
