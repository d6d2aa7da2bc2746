package overview

import (
	"cmp"
	"net/http"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ClusterHealth serves GET /v1/health. Unlike other reads it needs neither a leader nor a replica that has
// caught up: their absence is its answer.
func (a *API) ClusterHealth(w http.ResponseWriter, r *http.Request) error {
	h, err := healthQueryOf(r.URL.Query())
	if err != nil {
		return err
	}
	caller := auth.CallerOf(r)
	a.Lookup.Gather(r.Context(), caller.View, &h)
	h.WithReplacedRuns = a.Lookup.State(h.View).WithReplacedRuns
	respond.SetIndex(w, h.View.Index())
	return limits.Hold(r.Context(), func() error {
		body, err := respond.EncodeJSON(h.Check())
		if err == nil {
			respond.SendJSON(w, http.StatusOK, []byte(caller.Scope().HideHolders(string(body))))
		}
		return err
	})
}

func healthQueryOf(q url.Values) (h health.Health, err error) {
	h.Overdue = api.DefaultOverdue
	if text := q.Get("overdue"); text != "" {
		if h.Overdue, err = input.Duration(text); err != nil || h.Overdue <= 0 {
			return h, respond.BadRequest("overdue=%.64s: use a positive duration such as 5m", text)
		}
	}
	skip, badSkip := decode.ChoicesOf(q, "skip", api.OptionalChecks()...)
	_, badLanguage := decode.ChoiceOf(q, "lang", "en", "zh")
	jobs, badJobs := decode.ClusterSelectorOf(q)
	limit, badLimit := decode.NumberOf(q, "limit", 0, api.MaxHealthLimit)
	h.Skip, h.Language, h.Jobs, h.Limit = skip, q.Get("lang"), jobs, int(limit)
	return h, cmp.Or(badSkip, badLanguage, badJobs, badLimit)
}
