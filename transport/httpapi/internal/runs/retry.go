package runs

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// RetryRun serves POST /v1/runs/{id}/retry.
func (a *API) RetryRun(w http.ResponseWriter, r *http.Request) error {
	if r.URL.Query().Has(decode.DryRun) {
		return respond.BadRequest("this request has no dry_run: use POST /v1/runs/{id}/retry/plan; nothing was done")
	}
	body, err := retryOptionsOf(r)
	if err != nil {
		return err
	}
	if err := a.checkNotDone(r); err != nil {
		return err
	}
	if body.Latest {
		return a.retryLatest(w, r, body.Keep)
	}
	if request, params, err := a.partOfSuccess(r, body); err != nil {
		return err
	} else if request.part != nil {
		return a.serveRun(w, r, request, params, http.StatusOK)
	}
	_, plan, err := a.planRetry(r, body)
	switch {
	case err != nil:
		return err
	case plan.Refusal() != nil:
		return plan.Refusal()
	case plan.Resume == nil:
		return a.retryLatest(w, r, false)
	}
	return a.serveRetry(w, r, &struct{}{}, func(*fsm.View, *model.Run) (model.Opcode, any, error) {
		if cmd := plan.Resume; cmd.Version == 0 && len(cmd.From)+len(cmd.MarkDone) == 0 {
			return model.OpRetryRun, &cmd.RetryRun, nil
		}
		return model.OpRetryRunWithOptions, plan.Resume, nil
	})
}

// planRetry returns the steps and the plan of the retry that a request asks for. It also checks the parameters that the run
// would carry into another version, which Apply cannot do.
func (a *API) planRetry(r *http.Request, body *api.RetryRun) (*model.RetryPlan, report.PlannedRetry, error) {
	s := a.Lookup.State(a.Store.Read())
	s.Language = decode.AcceptedLanguage(r)
	id, err := lookup.FindRun(s.View, r.PathValue("id"))
	if err != nil {
		return nil, report.PlannedRetry{}, err
	}
	run := s.Run(id)
	retry := redo.Retry{
		Request: redo.Request{Answer: model.Answer{Keep: body.Keep, FromTasks: body.FromTasks}},
		Update:  body.Update, Rebuilt: body.Rebuilt, MarkDone: body.MarkDone, MarkUnstarted: body.MarkUnstarted,
	}
	var steps *model.RetryPlan
	plan, err := s.PlanRedo(run, retry)
	switch {
	case err != nil:
	case plan.Resume == nil:
		return &model.RetryPlan{RunID: id, FromVersion: run.Version, ToVersion: s.Job(run.JobKey()).Version, Tasks: []model.TaskRetry{}, NewRun: true}, plan, nil
	default:
		steps, err = s.PlanRetry(plan.Resume)
	}
	if old, now := s.SpecsToCheck(run, retry.Command(s.View, run, s.Now), err); now != nil {
		err = cmp.Or(checkCarriedParams(auth.CallerOf(r), s.View, run, old, now), err)
	}
	return steps, plan, err
}

// checkShardRetry refuses to retry shards of an ended run if a retry of that run would be questioned.
func (a *API) checkShardRetry(v *fsm.View, run *model.Run, keep bool) error {
	if keep || !run.State.Ended() {
		return nil
	}
	plan, err := a.Lookup.State(v).PlanRedo(run, redo.Retry{})
	if err != nil || plan.Resume != nil && len(plan.Doubts) == 0 { // Apply has its own reasons to refuse shards
		return nil
	}
	return model.Reason(api.ReasonNeedsAnswer).Errorf(`%w: there are doubts about the results that run %s would keep: "rota retry %[2]s --dry-run" shows them, `+
		`and --keep retries the shards anyway`, model.ErrConflict, run.ID)
}

// checkNotDone refuses the retry of a run whose time only the archive shows as done.
func (a *API) checkNotDone(r *http.Request) error {
	s := a.Lookup.State(a.View(r))
	id, _ := lookup.FindRun(s.View, r.PathValue("id")) // the retry reports an unknown run
	if run := s.Run(id); run != nil {
		if doneBy := s.DoneAfterBackup(run); doneBy != "" {
			return fmt.Errorf(`%w: the work of run %s was done by run %s after the backup from which the cluster was restored; to do it once more, use "rota run %s --time %s --again"`,
				model.ErrConflict, id, doneBy, run.JobKey(), run.RunTime().Seconds())
		}
	}
	return nil
}

// PlanRetry serves POST /v1/runs/{id}/retry/plan.
func (a *API) PlanRetry(w http.ResponseWriter, r *http.Request) error {
	body, err := retryOptionsOf(r)
	if err != nil {
		return err
	}
	if body.Latest {
		return respond.BadRequest("latest starts a new run in which every task runs, so it has no plan")
	}
	if request, params, err := a.partOfSuccess(r, body); err != nil {
		return err
	} else if request.part != nil {
		return a.describePart(w, r, request, params)
	}
	steps, plan, err := a.planRetry(r, body)
	if err != nil {
		return err
	}
	if steps.Notes = plan.Notes; len(plan.Doubts) > 0 {
		steps.Question, steps.Notes = plan.Question, nil
	}
	return respond.JSONAt(w, http.StatusOK, a.Store.Index(), steps)
}

// retryOptionsOf decodes and checks the body of a request to retry a run.
func retryOptionsOf(r *http.Request) (*api.RetryRun, error) {
	var body api.RetryRun
	switch err := decode.Body(r, &body); {
	case err != nil:
		return nil, err
	case body.Latest && (body.Update || body.Rebuilt || len(body.FromTasks)+len(body.MarkDone) > 0):
		return nil, respond.BadRequest("latest starts a new run from the beginning, so it cannot be combined with update, rebuilt, from_tasks or mark_done")
	case body.MarkUnstarted && len(body.MarkDone) == 0:
		return nil, respond.BadRequest("mark_unstarted requires mark_done: name the task that has called the other job")
	}
	var badFrom, badMarks error
	body.FromTasks, badFrom = decode.TaskNames("from_tasks", body.FromTasks)
	body.MarkDone, badMarks = decode.TaskNames("mark_done", body.MarkDone)
	return &body, cmp.Or(badFrom, badMarks)
}
