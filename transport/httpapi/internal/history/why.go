package history

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
)

// WhyJob serves GET /v1/jobs/{name}/why.
func (a *API) WhyJob(r *http.Request, s *report.State) (any, error) {
	job, notFound := lookup.KnownJob(r, s)
	zone, err := decode.AskerZone(r.URL.Query().Get("tz"))
	_, badLanguage := decode.ChoiceOf(r.URL.Query(), "lang", "en", "zh")
	if err := cmp.Or(notFound, err, badLanguage); err != nil {
		return nil, err
	}
	s.Language = r.URL.Query().Get("lang")
	if at := r.URL.Query().Get("at"); at != "" {
		return s.WhyAt(job, at, zone)
	}
	s.ProblemsOf = func(key model.JobKey) []api.Problem {
		return a.Lookup.ProblemsOf(a.Lookup.NodeStates(r.Context()), s.View, key, s.Language)
	}
	return s.WhyJob(job, zone), nil
}

// WhyRun serves GET /v1/runs/{id}/why.
func WhyRun(r *http.Request, s *report.State) (any, error) {
	run, notFound := lookup.FindAnyRun(s, r.PathValue("id"))
	zone, err := decode.AskerZone(r.URL.Query().Get("tz"))
	_, badLanguage := decode.ChoiceOf(r.URL.Query(), "lang", "en", "zh")
	if err := cmp.Or(notFound, err, badLanguage); err != nil {
		return nil, err
	}
	s.Language = r.URL.Query().Get("lang")
	s = s.WithRun(run.ID)
	if s.Run(run.ID) == nil { // its file has just been found to be damaged
		return nil, model.Reason("no_run").Errorf("run %s: %w", run.ID, model.ErrNotFound)
	}
	return s.WhyRun(s.Run(run.ID), zone), nil
}
