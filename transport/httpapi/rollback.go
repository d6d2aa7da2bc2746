package httpapi

import (
	"cmp"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

// rollbackJob serves POST /v1/jobs/{name}/rollback: an apply of a stored spec.
func (a *API) rollbackJob(w http.ResponseWriter, r *http.Request) error {
	var body api.Rollback
	key, badKey := jobKeyOf(r)
	dry, badFlag := flagOf(r.URL.Query(), dryRun)
	if err := cmp.Or(badKey, badFlag, decodeBody(r, &body)); err != nil {
		return err
	}
	h, err := jobHistoryOf(a.cfg.Store.Read(), key)
	if err != nil {
		return err
	}
	current := h.versions[len(h.versions)-1]
	if h.deleted || h.job.Deleting {
		body.Version = cmp.Or(body.Version, current.Version)
	}
	target, err := h.versionOrBefore(body.Version, current)
	if err != nil {
		return err
	}
	v, put := a.cfg.Store.Read(), rollbackTo(target)
	put.Shadow = h.job.Shadow // a job that was deleted in shadow mode comes back in it
	if err := callerOf(r).mayApplyJob(withoutInherited(v, target.Spec())); err != nil {
		return err
	}
	command, err := a.commandFor(r, v, put)
	if err != nil {
		return err
	}
	answer := api.RolledBack{RollbackOf: target.Version}
	if answer.Changes, err = jobdiff.Compare(current.Spec(), &command.Jobs[0].Spec); err != nil {
		return err
	}
	if !h.deleted {
		command.Jobs[0].Version = h.job.Version // a change since then is not overwritten unseen
	}
	results, index, err := a.commitPut(r, command, &api.PutJobs{}, dry)
	if err != nil {
		return err
	}
	answer.PutResult, answer.Warnings = results.Jobs[0], a.cfg.Jobs.Warnings(a.cfg.Store.Read(), command.Jobs, nil)
	setIndex(w, index)
	return writeJSON(w, http.StatusOK, answer)
}

// rollbackTo returns the request that applies a version again.
func rollbackTo(v *model.JobVersion) *api.PutJobs {
	source := *cmp.Or(v.Source, &model.JobSource{})
	source.RollbackOf = v.Version
	return &api.PutJobs{Jobs: []model.JobSpec{*v.Spec()}, Sources: []model.JobSource{source}}
}
