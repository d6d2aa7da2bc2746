package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements run_if_stopped. A run that is stopped first ends all its tasks, as any other run does. Instead
// of ending, it then enters a second phase in which only those tasks run.

// wantsCleanup reports whether a run that is being stopped may still enter the second phase.
func (v *View) wantsCleanup(r *model.Run) bool {
	if r.Cleanup != "" || r.StartedAt == 0 || v.Job(r.JobKey()).Deleting {
		return false
	}
	return slices.ContainsFunc(v.Spec(r).Tasks, func(t model.Task) bool { return t.RunIfStopped })
}

// skipCleanup turns the cleanup off in a copy of a retried run that is stopped before it was admitted. Nothing of the
// retry has run, and its cleanup could overlap with the run that was admitted instead.
func (v *View) skipCleanup(r *model.Run) {
	if v.wantsCleanup(r) {
		r.Cleanup = model.CleanupOff
	}
}

// onlyCleanupIsLeft reports whether every unfinished task of a run has run_if_stopped, so that nothing must be killed.
func (c *change) onlyCleanupIsLeft(r *model.Run) bool {
	for rt := range c.Tasks(r.ID) {
		if !rt.State.Ended() && !c.taskOf(r, rt.Name).RunIfStopped {
			return false
		}
	}
	return true
}

// startCleanup releases the tasks with run_if_stopped that the stop has cancelled, and reports whether there are any.
// All tasks of the run have ended.
func startCleanup(c *change, run *model.Run, at model.Time) bool {
	r := *run
	for _, t := range model.InOrder(c.Spec(&r)) {
		old := c.Task(r.ID, t.Name)
		if !t.RunIfStopped || old.State != model.TaskCancelled {
			continue
		}
		unmet, upstream, blocked := c.dependenciesOf(r.ID, t)
		if blocked || unmet == 0 && upstream == "" && t.Condition() == model.RunIfAnyFailed {
			continue
		}
		redoTask(c, old, unmet)
		rt := *c.Task(r.ID, t.Name)
		rt.Upstream = upstream
		c.putTask(&rt)
		r.TasksDone, r.TasksFailed = r.TasksDone-1, r.TasksFailed-1
	}
	if r.TasksDone == run.TasksDone {
		return false
	}
	r.Cancelling, r.Cleanup, r.EndedAt = false, model.CleanupRunning, 0
	c.putRun(&r)
	releaseReady(c, &r, at)
	return true
}

// applyAbortRun cancels a run including its tasks with run_if_stopped.
func applyAbortRun(c *change, cmd *CancelRun) (any, error) {
	if run := c.Run(cmd.ID); run != nil && !run.State.Ended() {
		r := *run
		r.Cleanup = model.CleanupOff
		c.putRun(&r)
	}
	return applyCancelRun(c, cmd)
}
