package apply

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// PlanJobs serves POST /v1/plan: a dry run of job files, with what it would change.
func (a *API) PlanJobs(w http.ResponseWriter, r *http.Request) error {
	withBody, err := decode.FlagOf(r.URL.Query(), "with_body")
	if err != nil {
		return err
	}
	put, err := a.filesOf(r)
	if err != nil {
		return err
	}
	a.dropUnchanged(r, &put)
	return withFreshPins(func() error { return a.plan(w, r, put, withBody) })
}

func (a *API) plan(w http.ResponseWriter, r *http.Request, put api.PutJobs, withBody bool) error {
	bare := put
	bare.Sources = nil
	command, tried, err := a.applyPut(w, r, &bare, &model.Settings{Format: model.Format}, true)
	if err != nil {
		return err
	}
	v := a.Store.Read()
	planner := jobdiff.Planner{Now: command.At.Time(), NextTimes: jobspec.Upcoming, Current: func(key model.JobKey) (*model.JobSpec, error) {
		if job := v.Job(key); job != nil {
			return v.Version(key, job.Version).ExplicitSpec(), nil
		}
		return nil, nil
	}}
	plan, err := planner.Plan(put.Jobs, tried)
	if err != nil {
		return err
	}
	plan.Warnings = append(plan.Warnings, tried.Notes...)
	plan.Changes, err = objectChanges(a.View(r), &command.request, &tried)
	if err != nil {
		return err
	}
	if withBody {
		plan.Apply = &put // it holds nothing but what the caller has sent
	}
	return respond.JSON(w, http.StatusOK, plan)
}

// ParseJobs serves POST /v1/parse.
func (a *API) ParseJobs(w http.ResponseWriter, r *http.Request) error {
	put, err := a.filesOf(r)
	if err != nil {
		return err
	}
	return respond.JSON(w, http.StatusOK, contentOf(put))
}

// contentOf returns the objects of parsed files, in the form that POST /v1/print accepts.
func contentOf(put api.PutJobs) api.PutJobs {
	put.Sources = nil
	for i := range put.Receivers {
		put.Receivers[i] = withAllEvents(put.Receivers[i])
	}
	return put
}

// filesOf reads the job files of a plan.
func (a *API) filesOf(r *http.Request) (api.PutJobs, error) {
	var files api.PlanRequest
	ns, err := decode.NamespaceOf(r.URL.Query())
	if err = cmp.Or(err, decode.Body(r, &files)); err != nil {
		return api.PutJobs{}, err
	}
	if _, nameless := files.Variables[""]; nameless || len(files.Files) == 0 {
		return api.PutJobs{}, respond.BadRequest(`send a body such as {"files": [{"name": "a.hcl", "text": "…"}], "variables": {"NAME": "VALUE"}}`)
	}
	for i := range files.Files {
		files.Files[i].Name = cmp.Or(files.Files[i].Name, defaultFilename)
	}
	var put api.PutJobs
	var diagnostics []api.Diagnostic
	if err := a.Parsing(r, func() { put, diagnostics = parseFiles(a.View(r), &files, ns) }); err != nil {
		return put, err
	}
	put.Shadow, put.Edits = files.Shadow, files.Edits
	return put, respond.Refused(diagnostics)
}
