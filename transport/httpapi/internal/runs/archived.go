package runs

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// Change returns the handler of a route that changes a run. It runs on the leader, checks the caller's rights, and
// explains why an archived run cannot be changed.
func (a *API) Change(h respond.Handler) respond.Handler {
	guarded := a.Guard.OfRun(h)
	return a.Write(func(w http.ResponseWriter, r *http.Request) error {
		s := a.Lookup.State(a.View(r))
		run, err := lookup.FindAnyRun(s, r.PathValue("id"))
		switch {
		case err != nil && !errors.Is(err, model.ErrNotFound) && api.IsRunID(r.PathValue("id")):
			return err // the prefix is ambiguous, which the handler would not notice
		case run == nil || !run.Archived:
			return guarded(w, r)
		case s.Job(run.JobKey()) == nil:
			return fmt.Errorf("%w: run %s is archived, and its job %s has been deleted", model.ErrConflict, run.ID, run.JobKey())
		}
		return fmt.Errorf(`%w: run %s has ended and is archived, so it cannot be retried or changed; to do its work again, run "%s"`, model.ErrConflict, run.ID, s.RepeatCommand(run))
	})
}
