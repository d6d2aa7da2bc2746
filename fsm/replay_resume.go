package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Before FeaturePlannedRedo, Apply decided whether the run of a queued time was safe to resume.

// decideQueuedTime starts, resumes or drops a queued time. It reports false if the time must wait for other runs of its job.
func decideQueuedTime(c *change, b *model.Backfill, version *model.JobVersion, at model.Time) bool {
	if settleCovered(c, b, at) {
		return true
	}
	id := c.runToResume(b)
	if id == "" {
		startRunForRequest(c, b, version, at)
		return true
	}
	if run := c.Run(id); run != nil {
		c.chargeReads(run.TasksTotal)
		if plan := c.planSafeResume(run, at); plan != nil {
			return resumeQueued(c, b, run, plan, at)
		}
	}
	dropFromQueue(c, b)
	return true
}

// planSafeResume returns the retry that resumes a run with its job's current version, or nil if that is unsafe.
func (v *View) planSafeResume(run *model.Run, at model.Time) *retryPlan {
	job, err := v.liveJob(run.JobKey())
	if err != nil || v.mayRetry(run, at) != nil {
		return nil
	}
	loads := v.renewLoads(run, v.Version(job.Key(), job.Version))
	plan, err := v.planRetrySteps(loads.withValues(run), &RetryRunWithOptions{RetryRun: RetryRun{At: at, ID: run.ID}, Version: job.Version, From: loads.from})
	if err != nil || plan.lessTrusted || v.mayRenameTask(run, plan) || v.hasUnsafeStep(run, plan, loads.repeated, at) {
		return nil
	}
	return plan
}

// hasUnsafeStep reports whether a retry cannot rely on the result of a task, or would repeat its work. The tasks in
// repeatable may be repeated.
func (v *View) hasUnsafeStep(run *model.Run, plan *retryPlan, repeatable map[string]bool, at model.Time) bool {
	keptBefore := map[string]bool{} // whether a task or one of its ancestors is kept
	for _, step := range plan.steps {
		t, rt := step.task, v.Task(run.ID, step.task.Name)
		keptBefore[t.Name] = slices.ContainsFunc(t.DependsOn, func(d string) bool { return keptBefore[d] })
		if rt == nil || repeatable[t.Name] {
			continue
		}
		kept, hasWork := step.action == model.RetryKeeps && rt.State == model.TaskSucceeded, v.TaskHasDoneWork(run, rt)
		cleanedUp := (isCleanup(t) || t.RunIf == model.RunIfAllDone) && step.hangs > 0 && rt.StartedAt != 0
		switch {
		case kept && (step.changed || t.Sensitive):
			return true
		case kept && hasWork:
			keptBefore[t.Name] = true
		case cleanedUp && keptBefore[t.Name]:
			return true
		case !hasWork:
		case step.action == model.RetryRepeats || t.CallsJob() && step.changed:
			return true
		case t.CallsJob() && step.action == model.RetryContinues && v.hasUnsafeCall(rt, at):
			return true
		}
	}
	return false
}

// mayRenameTask reports whether a retry adds a task, and removes one that has done work.
func (v *View) mayRenameTask(run *model.Run, plan *retryPlan) bool {
	return slices.ContainsFunc(plan.steps, func(step retryStep) bool { return step.action == model.RetryAdds }) &&
		slices.ContainsFunc(v.removedTasks(run.ID, plan.now), func(rt *model.RunTask) bool { return v.TaskHasDoneWork(run, rt) })
}

// hasUnsafeCall is hasUnsafeStep for the called runs that the retry of a task would resume.
func (v *View) hasUnsafeCall(rt *model.RunTask, at model.Time) bool {
	for call := range v.OpenCalls(rt) {
		child := v.Run(call.Child)
		if child == nil {
			return true
		}
		if successor, _ := v.SuccessorOf(child); successor == "" && needsRetry(child) && v.HasDoneWork(child) && v.planSafeResume(child, at) == nil {
			return true
		}
	}
	return false
}
