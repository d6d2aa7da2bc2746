package apply

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// RollbackJob serves POST /v1/jobs/{name}/rollback: an apply of a stored spec.
func (a *API) RollbackJob(w http.ResponseWriter, r *http.Request, key model.JobKey) error {
	var body api.Rollback
	dry, badFlag := decode.FlagOf(r.URL.Query(), decode.DryRun)
	if err := cmp.Or(badFlag, decode.Body(r, &body)); err != nil {
		return err
	}
	return withFreshPins(func() error { return a.rollback(w, r, key, body, dry) })
}

func (a *API) rollback(w http.ResponseWriter, r *http.Request, key model.JobKey, body api.Rollback, dry bool) error {
	h, err := lookup.JobHistoryOf(a.Store.Read(), key)
	if err != nil {
		return err
	}
	if h.Job.AdHoc {
		return fmt.Errorf("%w: job %s belongs to an ad hoc command, and cannot be restored: start the command again instead", model.ErrConflict, key)
	}
	current := h.Versions[len(h.Versions)-1]
	target, err := h.RollbackTarget(body.Version)
	if err != nil {
		return err
	}
	v, put := a.Store.Read(), rollbackTo(target)
	put.Shadow = h.Job.Shadow // a job that was deleted in shadow mode comes back in it
	if err := auth.CallerOf(r).MayApplyJob(withoutInherited(v, target.Spec())); err != nil {
		return err
	}
	command, err := a.commandFor(r, v, put)
	if err != nil {
		return err
	}
	command.Jobs[0].InheritsZone = target.InheritsZone
	answer := api.RolledBack{RollbackOf: target.Version}
	if answer.Changes, err = jobdiff.Compare(current.ExplicitSpec(), command.Jobs[0].Spec.Explicit(target.InheritsZone)); err != nil {
		return err
	}
	if !h.Deleted {
		command.Jobs[0].Version = h.Job.Version // a change since then is not overwritten unseen
	}
	if !h.Deleted && target != current && target.SameButForCalendars(current) && !target.SameSpec(current) {
		command.warnings = append(command.warnings, fmt.Sprintf(
			"job %s: version %d differs from the current one only in its calendar, which a rollback does not change: apply the earlier calendar", key, target.Version))
	}
	results, index, err := a.commitRollback(r, command.PutJobs, h, dry)
	if err != nil {
		return err
	}
	answer.PutResult = results.Jobs[0]
	_, answer.Warnings = a.review(command, results)
	return respond.JSONAt(w, http.StatusOK, index, answer)
}

// commitRollback writes the job of a rollback. A job that was deleted while it was paused comes back paused.
func (a *API) commitRollback(r *http.Request, command *model.PutJobs, h *lookup.JobHistory, dry bool) (model.ApplyResult, uint64, error) {
	paused := h.Deleted && h.Job.Paused
	command.Jobs[0].KeepPause = paused
	results, index, err := a.commitPut(r, command, &api.PutJobs{}, dry)
	if err != nil || !paused || results.Jobs[0].Paused {
		return results, index, err
	}
	// During an upgrade the log does not know KeepPause yet, so the pause takes a second entry.
	results.Jobs[0].Paused = true
	if dry {
		return results, index, nil
	}
	if _, index, err = a.Propose(r, model.OpSetPaused, &fsm.SetPaused{At: a.Clock(), Job: h.Job.Key(), Paused: true}); err != nil {
		err = model.Reason("restored_unpaused").Errorf(`job %s was restored, but may not have been paused again: use "rota pause": %w`, h.Job.Key(), err)
	}
	return results, index, err
}

// rollbackTo returns the request that applies a version again.
func rollbackTo(v *model.JobVersion) *api.PutJobs {
	source := *cmp.Or(v.Source, &model.JobSource{})
	source.RollbackOf = v.Version
	return &api.PutJobs{Jobs: []model.JobSpec{*v.Spec()}, Sources: []model.JobSource{source}}
}
