package api

import (
	"context"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// CreateSilence is a request to silence alerts. Exactly one of job, labels and node must be set.
type CreateSilence struct {
	model.SilenceScope
	// For is the duration of the silence, at most 30 days.
	For model.Duration `json:"for"`
	// Reason tells others why the alerts are silenced. It is one line of at most 256 bytes.
	Reason string `json:"reason,omitempty"`
}

// CreateSilence holds back the alerts of a job, of the jobs with some labels, or of a node. It replaces an active silence
// with the same scope, so repeating the call is safe. An empty namespace means the default namespace.
func (c *Client) CreateSilence(ctx context.Context, silence CreateSilence) (model.Silence, error) {
	return writeJSON[model.Silence](ctx, c, request{method: http.MethodPost, path: "/v1/silences"}, silence)
}

// Silences lists the active silences that apply to a namespace or to [AllNamespaces], and those of nodes. With ended, it
// also lists the silences that ended in the last 24 hours.
func (c *Client) Silences(ctx context.Context, namespace string, ended bool, page Page, opt Read) (List[model.Silence], error) {
	query := queryOf("namespace", namespace, "ended", ifTrue(ended))
	return readList[model.Silence](ctx, c, "/v1/silences", query, page, opt)
}

// ExpireSilence ends a silence now and returns it. Expiring a silence that has already ended is not an error.
func (c *Client) ExpireSilence(ctx context.Context, id string) (model.Silence, error) {
	return writeJSON[model.Silence](ctx, c, request{method: http.MethodPost, path: "/v1/silences/" + url.PathEscape(id) + "/expire"}, Empty{})
}
