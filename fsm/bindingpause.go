package fsm

import (
	"fmt"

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

// checkUnbound refuses an action on a job that is under a binding pause. The action completes "so it cannot be".
func (v *View) checkUnbound(key model.JobKey, action string) error {
	if len(v.Settings().Pauses) == 0 {
		return nil
	}
	version := v.LatestVersion(key)
	if version == nil {
		return nil
	}
	if p := v.bindingPauseOf(version); p != nil {
		return fmt.Errorf(`%w: job %s is under a binding pause (set%s at %s), so it cannot be %s: an admin ends the pause with "rota resume %s"`,
			model.ErrConflict, key, model.By(p.By), p.At.Seconds(), action, p.PauseScope)
	}
	return nil
}

// checkStaysBound refuses a new version whose labels would take its job out of a binding pause.
func (v *View) checkStaysBound(next *model.JobVersion) error {
	if v.bindingPauseOf(next) != nil {
		return nil
	}
	return v.checkUnbound(next.JobKey(), "given other labels")
}

// WaitsForResume reports whether a run is held, or has not started and is under a binding pause. The latter is not
// stored in the run: no run of the job can start, so the order of its queue does not have to change.
func (v *View) WaitsForResume(run *model.Run) bool {
	if run.Held || run.State != model.RunPending || len(v.Settings().Pauses) == 0 {
		return run.Held
	}
	version := v.LatestVersion(run.JobKey())
	return version != nil && v.bindingPauseOf(version) != nil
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
