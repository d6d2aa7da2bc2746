package query

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// ResumesAt returns the time at which the last pause that includes a job ends. It returns 0 if the job is not paused, or
// if one of these pauses has no time limit.
func ResumesAt(v *fsm.View, j *model.Job) model.Time {
	end, pauses := v.CurrentPause(j).Until, v.Settings().Pauses
	if end == 0 || len(pauses) == 0 {
		return end
	}
	version := v.Version(j.Key(), j.Version)
	for _, p := range pauses {
		if p.Ending || version == nil || !p.Has(version) {
			continue
		}
		if p.Until == 0 {
			return 0
		}
		end = max(end, p.Until)
	}
	return end
}

// StillPausedAt predicts whether a job that is paused now will still be paused at t.
func StillPausedAt(v *fsm.View, j *model.Job, t model.Time) bool {
	return j.Paused && t <= cmp.Or(ResumesAt(v, j), t)
}

// BindingPauseCause returns the binding pause that keeps a run from starting, as a cause, or nil. The job may have been
// paused earlier and by someone else, so this differs from PauseCause.
func BindingPauseCause(v *fsm.View, run *model.Run) *model.Cause {
	p := v.BindingPause(run.JobKey())
	if p == nil || run.State != model.RunPending {
		return nil
	}
	text := fmt.Sprintf("a binding pause was set%s at %s, with %s", model.By(p.By), p.At.Seconds(), p.PauseScope)
	return &model.Cause{Kind: model.CausePaused, Text: text, By: p.By, From: p.At}
}

// ResumeAwaited describes the event for which a run waits if WaitsForResume is true. A run that is not held starts when
// the binding pause ends, even if its job stays paused.
func ResumeAwaited(v *fsm.View, run *model.Run) string {
	if p := v.BindingPause(run.JobKey()); p != nil {
		return fmt.Sprintf("waiting for an admin to end the binding pause (rota resume %s)", p.PauseScope)
	}
	return "waiting for the job to be resumed"
}
