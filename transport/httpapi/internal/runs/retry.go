package runs

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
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
		return a.retryLatest(w, r)
	}
	return a.serveRetry(w, r, &struct{}{}, func(v *fsm.View, run *model.Run) (model.Opcode, any, error) {
		cmd := a.retryCommand(v, run, body)
		if !hasTaskOptions(body) {
			return model.OpRetryRun, &cmd.RetryRun, nil
		}
		_, err := checkRetry(auth.CallerOf(r), v, run, cmd)
		return model.OpRetryRunWithOptions, cmd, err
	})
}

// checkNotDone refuses the retry of a run whose time only the archive shows as done.
func (a *API) checkNotDone(r *http.Request) error {
	s := a.Lookup.State(a.View(r))
	id, _ := lookup.FindRun(s.View, r.PathValue("id")) // the retry reports an unknown run
	if run := s.Run(id); run != nil {
		if doneBy := s.DoneAfterBackup(run); doneBy != "" {
			return fmt.Errorf(`%w: the work of run %s was done by run %s after the backup from which the cluster was restored; to do it once more, use "rota run %s --time %s"`,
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
	v := a.Store.Read()
	id, err := lookup.FindRun(v, r.PathValue("id"))
	if err != nil {
		return err
	}
	run := v.Run(id)
	plan, err := checkRetry(auth.CallerOf(r), v, run, a.retryCommand(v, run, body))
	if err != nil {
		return err
	}
	return respond.JSONAt(w, http.StatusOK, v.Index(), plan)
}

// retryOptionsOf decodes and checks the body of a request to retry a run.
func retryOptionsOf(r *http.Request) (*api.RetryRun, error) {
	var body api.RetryRun
	switch err := decode.Body(r, &body); {
	case err != nil:
		return nil, err
	case body.Latest && hasTaskOptions(&body):
		return nil, respond.BadRequest("latest starts a new run from the beginning, so it cannot be combined with update, from_tasks or mark_done")
	case body.MarkUnstarted && len(body.MarkDone) == 0:
		return nil, respond.BadRequest("mark_unstarted requires mark_done: name the task that has called the other job")
	case len(body.FromTasks) > api.MaxFromTasks:
		return nil, respond.BadRequest("from_tasks has %d names, and at most %d are allowed; the tasks that follow a named task run again too", len(body.FromTasks), api.MaxFromTasks)
	case len(body.MarkDone) > api.MaxFromTasks:
		return nil, respond.BadRequest("mark_done has %d names, and at most %d are allowed", len(body.MarkDone), api.MaxFromTasks)
	}
	body.FromTasks, body.MarkDone = normalNames(body.FromTasks), normalNames(body.MarkDone)
	return &body, nil
}

func hasTaskOptions(body *api.RetryRun) bool {
	return body.Update || len(body.FromTasks) > 0 || len(body.MarkDone) > 0
}

// normalNames normalizes and sorts names in place, and removes duplicates.
func normalNames(names []string) []string {
	for i, name := range names {
		names[i] = input.Name(name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func (a *API) retryCommand(v *fsm.View, run *model.Run, body *api.RetryRun) *fsm.RetryRunWithOptions {
	cmd := &fsm.RetryRunWithOptions{
		RetryRun: fsm.RetryRun{At: a.Clock(), ID: run.ID, Number: run.Retries + 1},
		From:     body.FromTasks, MarkDone: body.MarkDone, MarkUnstarted: body.MarkUnstarted,
	}
	if body.Update {
		cmd.Version = v.Job(run.JobKey()).Version
	}
	return cmd
}

// checkRetry returns the plan of a retry. It also checks the parameters that the run would carry into another version,
// which Apply cannot do.
func checkRetry(c *auth.Caller, v *fsm.View, run *model.Run, cmd *fsm.RetryRunWithOptions) (*model.RetryPlan, error) {
	plan, err := v.PlanRetry(cmd)
	if old, now := v.SpecsToCheck(run, cmd, err); now != nil {
		err = cmp.Or(checkCarriedParams(c, v, run, old, now), err)
	}
	return plan, err
}
