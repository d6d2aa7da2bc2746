package fsm

import (
	"cmp"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements run_if_stopped. A run that is stopped first ends all its tasks, as any other run does. Instead
// of ending, it then enters a second phase in which only those tasks run.

// The job's timeout no longer applies to a cleanup, so its wait for a place has a limit of its own. The last part of
// that wait counts from a check by the leader, because a late report or an outage may have used up the rest.
const (
	maxCleanupWait  = model.Duration(5 * time.Minute)
	lastCleanupWait = model.Duration(time.Minute)
)

// wantsCleanup reports whether a run that is being stopped may still enter the second phase.
func (v *View) wantsCleanup(r *model.Run) bool {
	if r.Cleanup != "" || r.StartedAt == 0 || v.deletionEndsCleanup(r) {
		return false
	}
	return slices.ContainsFunc(v.Spec(r).Tasks, func(t model.Task) bool { return t.RunIfStopped })
}

// deletionEndsCleanup reports whether the job of a run is being deleted under a log format in which that skips or stops
// the cleanup.
func (v *View) deletionEndsCleanup(r *model.Run) bool {
	return !v.supports(model.FeatureCleanupOnDelete) && v.Job(r.JobKey()).Deleting
}

// isCleaningUp reports whether a run is in the second phase, and stays there even if its job is being deleted.
func (v *View) isCleaningUp(r *model.Run) bool {
	return r.Cleanup == model.CleanupRunning && !v.deletionEndsCleanup(r)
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
		if old.State != model.TaskCancelled {
			continue
		}
		deps := c.dependenciesOf(r.ID, t)
		if !c.joinsCleanup(t, &deps) {
			continue
		}
		waitAgain(c, old, &deps)
		r.TasksDone, r.TasksFailed = r.TasksDone-1, r.TasksFailed-1
	}
	if r.TasksDone == run.TasksDone {
		return false
	}
	spreadRelays(c, &r)
	enterCleanup(&r, at)
	c.putRun(&r)
	releaseReady(c, &r, at)
	return true
}

// joinsCleanup reports whether a cancelled task waits again in the second phase. That includes every descendant of a
// cleanup task, even if it will not run, because it keeps the cleanup tasks before and after it in order.
func (v *View) joinsCleanup(t *model.Task, deps *dependencies) bool {
	if deps.unmet > 0 && v.supports(model.FeatureAncestorsFirst) {
		return true
	}
	nothingFailed := deps.unmet == 0 && deps.upstream() == "" && t.RunIf == model.RunIfAnyFailed
	return t.RunIfStopped && !deps.blocks(t) && !nothingFailed
}

func enterCleanup(r *model.Run, at model.Time) {
	r.Cancelling, r.Cleanup, r.EndedAt = false, model.CleanupRunning, 0
	r.CleanupCheck, r.CleanupIdle = at.Add(maxCleanupWait-lastCleanupWait), false
}

// checkCleanup gives up a cleanup of which no node has had anything for maxCleanupWait. Otherwise it sets the time of
// the next check.
func checkCleanup(c *change, run *model.Run, at model.Time) {
	var active model.Time
	waiting := ""
	for s := range c.Shards(run.ID) {
		if active = max(active, s.LastAttempt().EndedAt, s.NotBefore); s.State.Held() || s.Wait != nil {
			active = max(active, at)
		} else if s.State == model.ShardPending {
			waiting = cmp.Or(waiting, s.Task)
		}
		c.chargeReads(readsPerWrite)
	}
	r := *run
	r.CleanupCheck = active.Add(maxCleanupWait - lastCleanupWait)
	wasIdle := run.CleanupIdle && active <= run.CleanupCheck.Add(-lastCleanupWait) // and nothing has happened since
	if r.CleanupIdle = r.CleanupCheck <= at; !r.CleanupIdle || !wasIdle {
		r.CleanupCheck = max(r.CleanupCheck, at.Add(lastCleanupWait))
		c.putRun(&r)
		return
	}
	r.Cleanup = model.CleanupFailed
	c.putRun(&r)
	cancelRun(c, &r, r.Reason+"; cleanup task "+waiting+" could not be placed within "+maxCleanupWait.String(), at)
}

// noteFailedCleanup marks a copy of a run that is ending, if a task failed during its cleanup. Such a run fails even if
// it was cancelled, because somebody has to finish the cleanup.
func noteFailedCleanup(c *change, r *model.Run) {
	if r.Cleanup != model.CleanupRunning {
		return
	}
	for rt := range c.Tasks(r.ID) {
		if rt.State == model.TaskFailed && c.taskOf(r, rt.Name).RunIfStopped {
			r.Cleanup, r.Reason = model.CleanupFailed, c.clip(r.Reason+"; cleanup task "+rt.Name+" failed: "+rt.Reason, model.MaxErrorText)
			return
		}
	}
}

// applyAbortRun cancels a run including its tasks with run_if_stopped. A run that was already stopped keeps its reason.
func applyAbortRun(c *change, cmd *CancelRun) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil || run.State.Ended() {
		return applyCancelRun(c, cmd)
	}
	r, reason := *run, reasonCancelled
	if r.Cleanup == model.CleanupRunning {
		reason = r.Reason
	}
	if r.Cleanup != model.CleanupFailed {
		r.Cleanup = model.CleanupOff
	}
	c.putRun(&r)
	cancelRun(c, &r, reason, cmd.At)
	abortChildren(c, r.ID, cmd.At)
	return nil, nil
}
