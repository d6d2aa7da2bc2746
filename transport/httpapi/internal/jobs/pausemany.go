package jobs

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// maxScopeBytes bounds the labels of a pause, which are stored.
const maxScopeBytes = 1024

// scopeOf reads the jobs of a pause, if the caller may change them.
func scopeOf(r *http.Request) (model.PauseScope, error) {
	jobs, err := decode.SelectorOf(r.URL.Query())
	scope := model.PauseScope{Namespace: jobs.Namespace, Labels: slices.Compact(slices.Sorted(slices.Values(jobs.Labels)))}
	switch {
	case err != nil:
		return scope, err
	case jobs.Name != "" || jobs.Text != "" || r.URL.Query().Get("namespace") == "":
		return scope, respond.BadRequest("select jobs by namespace, which is required and may be *, and by label; to pause one job, use POST /v1/jobs/{name}/pause")
	case model.TotalBytes(scope.Labels) > maxScopeBytes:
		return scope, respond.BadRequest("label: at most %d bytes are allowed", maxScopeBytes)
	}
	return scope, cmp.Or(auth.CallerOf(r).MayChange(cmp.Or(scope.Namespace, decode.EveryNamespace)), decode.NoBody(r))
}

// PauseMany returns the handler of POST /v1/pause, or of POST /v1/resume. A pause is answered when nothing more of
// its jobs will start.
func (a *API) PauseMany(paused bool) respond.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		scope, badScope := scopeOf(r)
		wait, err := decode.WaitOf(r.URL.Query())
		if err := cmp.Or(badScope, err); err != nil {
			return err
		}
		before := a.Lookup.State(a.View(r))
		cmd := fsm.PauseMany{Scope: scope, Paused: paused}
		cmd.Binding, err = bindingOf(r, before.View, paused)
		if err == nil && paused {
			cmd.Until, cmd.Reason, err = a.pauseTermsOf(r)
		}
		if err != nil {
			return err
		}
		change, err := a.proposePause(r, cmd)
		jobs := model.Selector{Namespace: scope.Namespace, Labels: scope.Labels}
		if err == nil && paused {
			err = a.awaitStill(r, jobs, wait)
		}
		if err != nil {
			return err
		}
		s := a.Lookup.State(a.View(r))
		change.Active, change.Pauses = s.CountRuns(jobs, model.RunPending, model.RunRunning), append([]model.Pause{}, s.Settings().Pauses...)
		change.Waiting = countHeld(s, jobs)
		change.Active -= change.Waiting
		if paused {
			change.Unchanged = countPausedWith(before, scope)
		} else {
			change.ReleasedCalls, change.MoreReleasedCalls = releasedCalls(before.View, s.View, jobs)
		}
		change.Skipped, change.SkippedFrom = skippedByPause(before, s, jobs)
		return respond.JSONAt(w, http.StatusOK, s.Index(), change)
	}
}

// bindingOf returns the Binding of the command for a request, if the caller may make the request.
func bindingOf(r *http.Request, v *fsm.View, paused bool) (bool, error) {
	caller := auth.CallerOf(r)
	binding, err := decode.FlagOf(r.URL.Query(), "binding")
	switch {
	case err != nil:
		return false, err
	case !paused:
		return caller.IsAdmin(), nil
	case !binding:
		return false, nil
	case !caller.IsAdmin():
		return false, respond.Forbidden("%s cannot make a pause binding: that requires an admin", caller.Subject())
	}
	return true, nil
}

// proposePause proposes a command until it has come to the last job.
func (a *API) proposePause(r *http.Request, cmd fsm.PauseMany) (change api.PauseChange, err error) {
	for {
		cmd.At = a.Clock()
		value, _, err := a.Propose(r, model.OpPauseMany, &cmd)
		if err != nil && change.Changed > 0 {
			return change, fmt.Errorf("%d jobs were changed, repeat the request for the others: %w", change.Changed, err)
		}
		progress, _ := value.(fsm.PauseProgress)
		change.Changed, change.Held = change.Changed+progress.Changed, change.Held+progress.Held
		if cmd.After = progress.Next; cmd.After == (model.JobKey{}) {
			return change, err
		}
	}
}

// awaitStill returns once no node may start a fire of the jobs.
func (a *API) awaitStill(r *http.Request, jobs model.Selector, wait time.Duration) error {
	var left []model.JobKey
	for run := range a.Store.Read().Catalog().Runs(catalog.RunQuery{Jobs: jobs, States: []model.RunState{model.RunPending}}) {
		left = append(left, run.Row.JobKey())
	}
	still, err := a.Holds(r, wait, func(v *fsm.View) bool {
		for len(left) > 0 && len(outstanding(v, left[0])) == 0 {
			left = left[1:]
		}
		return len(left) == 0
	})
	if err != nil || still {
		return err
	}
	return unsettled(a.Store.Read(), "paused with the others", left[0], outstanding)
}

// countPausedWith counts the jobs that the pause of a scope has paused.
func countPausedWith(s *report.State, scope model.PauseScope) (n int) {
	for _, p := range s.Settings().Pauses {
		if p.Namespace != scope.Namespace || !slices.Equal(p.Labels, scope.Labels) {
			continue
		}
		for j := range s.Catalog().Jobs(model.Selector{Namespace: scope.Namespace, Labels: scope.Labels}, model.JobKey{}) {
			if j.Row != nil && j.Row.PauseID == p.ID {
				n++
			}
		}
	}
	return n
}

func countHeld(s *report.State, jobs model.Selector) (n int) {
	for run := range s.Catalog().Runs(catalog.RunQuery{Jobs: jobs, States: []model.RunState{model.RunPending}}) {
		if s.WaitsForResume(run.Row) {
			n++
		}
	}
	return n
}

// skippedByPause counts the fires that waited in one state and are skipped for a pause in the other.
func skippedByPause(before, after *report.State, jobs model.Selector) (n int, first model.Time) {
	for run := range before.Catalog().Runs(catalog.RunQuery{Jobs: jobs, States: []model.RunState{model.RunPending}, Range: model.Range{To: before.Now}}) {
		if f := after.Fire(run.Row.JobKey(), run.Row.ScheduledAt); f != nil && f.Reason == model.ReasonPaused {
			n, first = n+1, model.Earliest(first, f.ScheduledAt)
		}
	}
	return n, first
}
