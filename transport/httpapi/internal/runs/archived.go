package runs

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Change returns the handler of a route that changes a run. It runs on the leader, checks the caller's rights, and
// explains why an archived run cannot be changed.
func (a *API) Change(h respond.Handler) respond.Handler { return a.ChangeAs(auth.AsOperator, h) }

// ChangeAs is like Change for a route that needs another right than that of an operator.
func (a *API) ChangeAs(right auth.RunRight, h respond.Handler) respond.Handler {
	guarded := a.Guard.OfRun(right, h)
	return a.Write(func(w http.ResponseWriter, r *http.Request) error {
		s := a.Lookup.State(a.View(r))
		run, err := lookup.FindAnyRun(s, r.PathValue("id"))
		switch {
		case err != nil && !errors.Is(err, model.ErrNotFound) && api.IsRunID(r.PathValue("id")):
			return err // the prefix is ambiguous, which the handler would not notice
		case run == nil || !run.Archived:
			return guarded(w, r)
		case auth.CallerOf(r).MaySeeRun(s.View, run) != nil:
			return auth.CallerOf(r).MaySeeRun(s.View, run)
		case run.Command != "":
			return fmt.Errorf("%w: run %s is an ad hoc command that has ended, so it cannot be retried or changed; start the command again instead", model.ErrConflict, run.ID)
		case s.Job(run.JobKey()) == nil:
			return model.Reason("run_of_deleted_job").Errorf("%w: run %s is archived, and its job %s has been deleted", model.ErrConflict, run.ID, run.JobKey())
		}
		return model.Reason("run_archived").Errorf(
			`%w: run %s has ended and is archived, so it cannot be retried or changed; to do its work again, run "%s"`, model.ErrConflict, run.ID, s.RepeatCommand(run))
	})
}
