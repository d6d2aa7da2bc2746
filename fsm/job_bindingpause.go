package fsm

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// A binding pause applies to every caller, so Apply enforces it without knowing roles. Only the command that ends the
// pause is reserved for admins; see PauseMany.Binding.

// bindingPauseOf returns an active binding pause that includes a version of a job, or nil.
func (v *View) bindingPauseOf(version *model.JobVersion) *model.Pause {
	pauses := v.Settings().Pauses
	for i := range pauses {
		if p := &pauses[i]; p.Binding && !p.Ending && p.Has(version) {
			return p
		}
	}
	return nil
}

// BindingPause returns an active binding pause that includes a job, or nil.
func (v *View) BindingPause(key model.JobKey) *model.Pause {
	if len(v.Settings().Pauses) == 0 {
		return nil
	}
	if version := v.LatestVersion(key); version != nil {
		return v.bindingPauseOf(version)
	}
	return nil
}

// Unbinding returns the commands with which an admin ends all binding pauses of a job, or "" if the job has none.
// staysPaused reports whether the job is still paused after those commands, by name or by an ordinary bulk pause.
func (v *View) Unbinding(job *model.Job) (commands string, staysPaused bool) {
	var list []string
	version, endsOwnPause := v.Version(job.Key(), job.Version), false
	for _, p := range v.Settings().Pauses {
		switch {
		case p.Ending || !p.Has(version):
		case p.Binding:
			list = append(list, "rota resume "+p.String())
			endsOwnPause = endsOwnPause || p.ID == job.PauseID
		default:
			staysPaused = true
		}
	}
	return strings.Join(list, " && "), job.Paused && (staysPaused || !endsOwnPause)
}

// checkUnbound refuses an action on a job that is under a binding pause. The action completes "so it cannot be".
func (v *View) checkUnbound(key model.JobKey, action string) error {
	if p := v.BindingPause(key); p != nil {
		return boundError(p, key, "it cannot be "+action)
	}
	return nil
}

// checkRunsUnbound refuses to update a run of a job that is under a binding pause.
func (v *View) checkRunsUnbound(key model.JobKey) error {
	if p := v.BindingPause(key); p != nil {
		return boundError(p, key, "its runs cannot be updated")
	}
	return nil
}

func boundError(p *model.Pause, key model.JobKey, consequence string) error {
	return model.Reason("binding_pause").Errorf(`%w: job %s is under a binding pause (set%s at %s), so %s: an admin ends the pause with "rota resume %s"`,
		model.ErrConflict, key, model.By(p.By), p.At.Seconds(), consequence, p.PauseScope)
}

// checkStaysBound refuses a new version whose labels would take its job out of a binding pause. It is not enough that
// another binding pause includes the new version, because that pause may end first.
func (v *View) checkStaysBound(next *model.JobVersion) error {
	pauses := v.Settings().Pauses
	for i := range pauses {
		p := &pauses[i]
		if !p.Binding || p.Ending || p.Has(next) {
			continue
		}
		if old := v.LatestVersion(next.JobKey()); old != nil && p.Has(old) {
			return boundError(p, next.JobKey(), "it cannot be given other labels")
		}
	}
	return nil
}

// WaitsForResume reports whether a run is held, or has not started and is under a binding pause. The latter is not
// stored in the run: no run of the job can start, so the order of its queue does not have to change.
func (v *View) WaitsForResume(run *model.Run) bool {
	return run.Held || run.State == model.RunPending && v.BindingPause(run.JobKey()) != nil
}

// retractBoundRuns takes back the armed attempts of the runs that an ordinary pause lets start, if the job is under a
// binding pause.
func retractBoundRuns(c *change, version *model.JobVersion) {
	if c.bindingPauseOf(version) == nil {
		return
	}
	key := version.JobKey()
	c.chargeReads(2 * c.activeRunCount(key))
	for run := range c.ActiveRuns(key) {
		if run.State == model.RunPending && run.OnPause() == model.PauseSpares {
			retractHeld(c, run.ID)
		}
	}
}

// outlastsPause reports whether a run waits for the resume if a pause has retracted one of its attempts.
func (v *View) outlastsPause(run *model.Run) bool {
	return v.holdsOnPause(run) || v.supports(model.FeatureBindingPauses) && run.OnPause() == model.PauseSpares
}
