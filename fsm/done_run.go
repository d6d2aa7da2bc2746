package fsm

import (
	"maps"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides which runs are side runs, and which are idle.

// IsSideRequest reports whether the parameters that a person has given make a side run. due is as for hasOtherParams.
func (v *View) IsSideRequest(spec *model.JobSpec, given map[string]string, due model.ScheduleSet) bool {
	return v.supports(model.FeatureDoneRule) && spec.StartsByItself() && hasOtherParams(spec, given, due)
}

// hasOtherParams reports whether given values differ from those of a regular run. due selects the schedules of the time that
// the run is for. If it is empty, the run may have the parameters of any schedule.
func hasOtherParams(spec *model.JobSpec, given map[string]string, due model.ScheduleSet) bool {
	if len(given) == 0 {
		return false
	}
	params, _ := spec.ResolveLoggedParams(spec.WithScheduleParams(given, due)) // the caller has checked them
	matches := func(set model.ScheduleSet) bool {
		regular, _ := spec.ResolveLoggedParams(spec.WithScheduleParams(nil, set))
		return maps.Equal(params, regular)
	}
	for i := range spec.Schedules {
		if due == 0 && len(spec.Schedules[i].Params) > 0 && matches(model.ScheduleSet(0).With(i)) {
			return false
		}
	}
	return !matches(due)
}

// startsSideRun reports whether a command starts a side run. A retry is one if the run that it repeats is.
func (v *View) startsSideRun(cmd *StartRun, spec *model.JobSpec) bool {
	if cmd.RetryOf != "" {
		return v.Run(cmd.RetryOf).Side
	}
	if cmd.Selection != nil && v.supports(model.FeatureNodeSelections) {
		return spec.StartsByItself()
	}
	return !cmd.Call && !cmd.Notified && v.IsSideRequest(spec, cmd.Params, cmd.Schedules)
}

// isIdle reports whether a run that has succeeded has done no work.
func (v *View) isIdle(r *model.Run) bool {
	if !v.supports(model.FeatureDoneRule) || v.Task(r.ID, r.Gate).DidWork() {
		return false
	}
	for t := range v.Tasks(r.ID) {
		if t.DidWork() {
			return false
		}
	}
	return true
}

// noteIdleCall counts a call of a task whose run was idle.
func noteIdleCall(c *change, s *model.Shard) {
	rt := *c.Task(s.RunID, s.Task)
	rt.IdleCalls++
	c.putTask(&rt)
}

// passesOnSuccess reports whether an event may start another job. A success may not if its run is a side run or was idle.
func (v *View) passesOnSuccess(e *model.Event) bool {
	run := v.Run(e.RunID)
	return e.Name != model.EventSuccess || run == nil || !run.Side && !run.Idle
}

// noteOtherParams sets OtherParams in a run that has not started.
func (v *View) noteOtherParams(r *model.Run) {
	if r.ReadsLastSuccess && (r.Trigger == model.TriggerManual || r.Trigger == model.TriggerDelayed) && v.supports(model.FeatureSideWork) {
		r.OtherParams = !v.Spec(r).StartsByItself() && hasOtherParams(v.Spec(r), r.GivenParams(), 0)
	}
}
