package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file records who has started and approved a run, and how long it has waited for retries.

// setStarter records who or what has started a new run.
func (v *View) setStarter(run *model.Run, starter string) {
	if v.supports(model.FeatureRunStarters) {
		run.StartedBy = starter
	}
}

// JobAsStarter returns the starter of the runs that a job calls or notifies.
func JobAsStarter(name string) string { return "job " + name }

// starterOf returns the starter of a requested run. A request without an actor comes from a notify block.
func (c *change) starterOf(cmd *StartRun) string {
	if upstream := c.Run(cmd.Upstream); cmd.Notified && upstream != nil {
		return JobAsStarter(upstream.Job)
	}
	return c.actor.String()
}

// noteApprover adds the actor of the command to the approvers of a run.
func noteApprover(c *change, old *model.Run) {
	approver := c.actor.String()
	if !c.supports(model.FeatureRunStarters) || approver == "" || len(old.ApprovedBy) >= model.MaxRunApprovers || slices.Contains(old.ApprovedBy, approver) {
		return
	}
	r := *old
	r.ApprovedBy = append(slices.Clip(r.ApprovedBy), approver)
	c.putRun(&r)
}

// retryWait returns how long a run or a task with the given start and end has waited for a retry at the time at.
func (v *View) retryWait(started, ended, at model.Time) model.Duration {
	if started == 0 || ended == 0 || !v.supports(model.FeatureRunStarters) {
		return 0
	}
	return model.Duration(max(at-ended, 0))
}

// startTask marks a task as running from the time at. If a retry has kept its earlier work, that still counts for its
// duration.
func (v *View) startTask(rt *model.RunTask, at model.Time) {
	if rt.StartedAt != 0 && v.supports(model.FeatureRunStarters) {
		rt.TookOffset += model.Duration(at - rt.StartedAt)
	}
	rt.State, rt.StartedAt = model.TaskRunning, at
}
