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
