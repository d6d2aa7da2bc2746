package httpapi

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// planJobs serves POST /v1/plan: a dry run of job files, with what it would change.
func (a *API) planJobs(w http.ResponseWriter, r *http.Request) error {
	withBody, err := flagOf(r.URL.Query(), "with_body")
	if err != nil {
		return err
	}
	put, err := a.filesOf(r)
	if err != nil {
		return err
	}
	bare := put
	bare.Sources = nil
	command, err := a.preparePut(r, &bare)
	if err != nil {
		return err
	}
	results, index, err := a.commitPut(r, command, &put, true)
	if err != nil {
		return err
	}
	v, tried := a.cfg.Store.Read(), a.answerPut(w, command, &put, results, index, true)
	planner := jobdiff.Planner{Now: command.At.Time(), NextTimes: a.cfg.Jobs.NextTimes, Current: func(key model.JobKey) (*model.JobSpec, error) {
		if job := v.Job(key); job != nil {
			return v.Version(key, job.Version).Spec(), nil
		}
		return nil, nil
	}}
	plan, err := planner.Plan(put.Jobs, tried)
	if err != nil {
		return err
	}
	if withBody {
		plan.Apply = &put // it holds nothing but what the caller has sent
	}
	return writeJSON(w, http.StatusOK, plan)
}

// filesOf reads the job files of a plan.
func (a *API) filesOf(r *http.Request) (api.PutJobs, error) {
	var files api.PlanRequest
	ns, err := namespaceOf(r.URL.Query())
	if err = cmp.Or(err, decodeBody(r, &files)); err != nil {
		return api.PutJobs{}, err
	}
	if _, nameless := files.Variables[""]; nameless || len(files.Files) == 0 {
		return api.PutJobs{}, badRequest(`want a body such as {"files": [{"name": "a.hcl", "text": "…"}], "variables": {"NAME": "VALUE"}}`)
	}
	for i := range files.Files {
		files.Files[i].Name = cmp.Or(files.Files[i].Name, defaultFilename)
	}
	put, diagnostics := a.cfg.Jobs.ParseFiles(a.cfg.Store.Read(), &files, ns)
	if len(diagnostics) > 0 {
		return put, refused(diagnostics)
	}
	if put.Jobs == nil {
		put.Jobs = []model.JobSpec{}
	}
	put.Shadow = files.Shadow
	return put, nil
}

// How many times of a cron expression are answered.
const defaultCronTimes, maxCronTimes = 10, 10_000

// getCron serves GET /v1/cron.
func (a *API) getCron(w http.ResponseWriter, r *http.Request) error {
	q, now := r.URL.Query(), a.cfg.Clock()
	after, badTime := timeOf(q, "after", now, input.Future)
	n, badNumber := numberOf(q, "n", defaultCronTimes, maxCronTimes)
	_, badLanguage := choiceOf(q, "lang", "en", "zh")
	if err := cmp.Or(badTime, badNumber, badLanguage); err != nil {
		return err
	}
	answer, err := a.cfg.Jobs.Cron(api.CronQuery{
		Expr: q.Get("expr"), Timezone: q.Get("tz"), Language: q.Get("lang"), After: cmp.Or(after, now).Time(), Count: int(n),
		Job: model.JobKey{Namespace: input.Name(cmp.Or(q.Get("namespace"), model.DefaultNamespace)), Name: input.Name(q.Get("job"))},
	})
	if err != nil {
		return badRequest("%s", err)
	}
	return writeJSON(w, http.StatusOK, answer)
}
