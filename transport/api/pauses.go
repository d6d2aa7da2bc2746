package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PauseChange is the answer of POST /v1/pause and POST /v1/resume.
type PauseChange struct {
	// Changed counts the jobs that were paused or resumed, Held those in the scope that something else has paused.
	Changed int `json:"changed"`
	Held    int `json:"held"`
	// Unchanged counts the jobs that the same pause had already paused, if a pause is repeated.
	Unchanged int `json:"unchanged,omitempty"`
	// Active counts the runs in the scope that go on: those that have started, or that a person has asked for.
	Active int `json:"active"`
	// Waiting counts the runs in the scope that wait until their job is resumed.
	Waiting int `json:"waiting,omitempty"`
	// Skipped counts the fires that were due and had not started when the pause came, the first at SkippedFrom.
	Skipped     int        `json:"skipped"`
	SkippedFrom model.Time `json:"skipped_from,omitzero"`
	// Pauses are those of many jobs that stand now.
	Pauses []model.Pause `json:"pauses"`
}

func scopeQuery(s model.PauseScope) url.Values {
	return Selection{Namespace: cmp.Or(s.Namespace, AllNamespaces), Labels: s.Labels}.query()
}

// PauseMany pauses the jobs of a scope, and those that enter it later. It waits as PauseJob does. After an error
// some may be paused: it is safe to repeat.
func (c *Client) PauseMany(ctx context.Context, s model.PauseScope, wait time.Duration) (PauseChange, error) {
	return write[PauseChange](ctx, c, settle(http.MethodPost, "/v1/pause", scopeQuery(s), wait))
}

// PauseBinding is PauseMany for a pause that only an admin can end. Until then its jobs cannot be resumed, run or
// retried. It requires an admin, and also makes an existing pause of the scope binding.
func (c *Client) PauseBinding(ctx context.Context, s model.PauseScope, wait time.Duration) (PauseChange, error) {
	query := scopeQuery(s)
	query.Set("binding", "true")
	change, err := write[PauseChange](ctx, c, settle(http.MethodPost, "/v1/pause", query, wait))
	if err == nil && !slices.ContainsFunc(change.Pauses, func(p model.Pause) bool { return p.Binding }) {
		err = fmt.Errorf("%w: the jobs are paused, but the pause is not binding: upgrade every node, then repeat the request", errors.ErrUnsupported)
	}
	return change, err
}

// ResumeMany resumes exactly the jobs that the pause of this scope has paused, unless another pause has them.
func (c *Client) ResumeMany(ctx context.Context, s model.PauseScope) (PauseChange, error) {
	return write[PauseChange](ctx, c, settle(http.MethodPost, "/v1/resume", scopeQuery(s), 0))
}
