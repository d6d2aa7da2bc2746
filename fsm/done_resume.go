package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides how a failed time is made up. If a part of its run has succeeded, that run is resumed with the job's
// current version, so that no work is done twice. Otherwise the time gets a new run.

// MakeUp describes how the work of an undone time would be made up. The zero value stands for a new run.
type MakeUp struct {
	// RunID is the run that has, or may have, done a part of the work.
	RunID string
	// Unsafe explains why that run can be neither resumed nor replaced without a person's decision. It is nil if the run
	// can be resumed.
	Unsafe *Phrase
	// Task is the task from which a person would repeat the run. It is empty if no task is at fault.
	Task string
}

// PlanMakeUp returns how an undone time would be made up at the time at. row and b are as for [UndoneAs].
func PlanMakeUp(v *View, row *model.Fire, b *model.Backfill, at model.Time) MakeUp {
	id := v.runWithWork(row, b)
	switch {
	case id == "":
		return MakeUp{}
	case v.Run(id) == nil:
		return MakeUp{RunID: id, Unsafe: phrase("it has left memory, and a part of it may have succeeded")}
	}
	return PlanResume(v, v.Run(id), at)
}

// PlanResume is like [PlanMakeUp] for a failed or cancelled run, which need not have a time in the ledger.
func PlanResume(v *View, run *model.Run, at model.Time) MakeUp {
	if !v.hasDoneWork(run) {
		return MakeUp{}
	}
	_, m := v.planSafeResume(run, at)
	return m
}

// runWithWork returns the latest run of a time if it has not succeeded, but has or may have done a part of the work.
func (v *View) runWithWork(row *model.Fire, b *model.Backfill) string {
	id := partialRunOf(row, b.Counted())
	switch run := v.Run(id); {
	case run != nil && !v.hasDoneWork(run):
		return ""
	case run == nil && row != nil && row.RunID == id && isIndivisible(v.Version(row.JobKey(), row.Version)):
		return "" // older log formats did not record that
	}
	return id
}

// partialRunOf returns the latest run of a time if it has not succeeded, unless it is known to have done no work.
func partialRunOf(row *model.Fire, counted *model.Backfill) string {
	latest := latestRunOf(row, counted)
	if latest.NoWork || !latest.Result.Ended() || latest.Result == model.RunSucceeded {
		return ""
	}
	return latest.RunID
}

// isIndivisible reports whether a run of a version either succeeds as a whole or does no work. version may be nil.
func isIndivisible(version *model.JobVersion) bool {
	if version == nil {
		return false
	}
	tasks := version.Spec().Tasks
	return len(tasks) == 1 && tasks[0].Shards == nil && !tasks[0].CallsJob()
}

// isCleanup reports whether a task only handles the end or the failure of other tasks, and so is meant to run each time.
func isCleanup(t *model.Task) bool { return t.RunIfStopped || t.RunIf == model.RunIfAnyFailed }

// hasDoneWork reports whether a new run would repeat work that has succeeded in an ended run, or in the runs that it has called.
func (v *View) hasDoneWork(r *model.Run) bool {
	for rt := range v.Tasks(r.ID) {
		if v.taskHasDoneWork(r, rt) {
			return true
		}
	}
	return false
}

func (v *View) taskHasDoneWork(r *model.Run, rt *model.RunTask) bool {
	if version := v.Version(r.JobKey(), r.Version); version != nil {
		t := version.Task(rt.Name)
		if isCleanup(t) || t.OnlyWaits() && !t.CallsJob() || loadingTask(version, t.Name) != t.Name {
			return false
		}
		if !t.CallsJob() {
			return rt.Done > 0 || rt.MarkedDone != nil
		}
	}
	if rt.Done > rt.IdleCalls || rt.MarkedDone != nil {
		return true
	}
	for call := range v.openCalls(rt) {
		if child := v.Run(call.Child); child == nil || v.hasDoneWork(child) {
			return true
		}
	}
	return false
}

// planSafeResume returns the retry that resumes a run with its job's current version. The plan is nil if that is unsafe.
func (v *View) planSafeResume(run *model.Run, at model.Time) (*retryPlan, MakeUp) {
	m := MakeUp{RunID: run.ID}
	job, err := v.liveJob(run.JobKey())
	if err == nil {
		err = v.mayRetry(run, at)
	}
	var plan *retryPlan
	var loads loadRenewal
	if err == nil {
		loads = v.renewLoads(run, v.Version(job.Key(), job.Version))
		plan, err = v.planRetrySteps(loads.withValues(run), &RetryRunWithOptions{RetryRun: RetryRun{At: at, ID: run.ID}, Version: job.Version, From: loads.from})
	}
	switch {
	case err != nil:
		m.Unsafe = phrase("it cannot be retried (%s)", err)
	case plan.lessTrusted:
		m.Unsafe = phrase("the current version of the job runs as further users")
	default:
		m.Task, m.Unsafe = v.findUnsafeStep(run, plan, loads.repeated, at)
	}
	if m.Unsafe != nil {
		return nil, m
	}
	return plan, m
}

// findUnsafeStep returns the first task whose result a retry cannot rely on, or whose work it would repeat. The
// tasks in repeatable may be repeated.
func (v *View) findUnsafeStep(run *model.Run, plan *retryPlan, repeatable map[string]bool, at model.Time) (task string, why *Phrase) {
	if task, why = v.findRenamedTask(run, plan); why != nil {
		return task, why
	}
	keptBefore := map[string]string{} // for each task, the first kept task among itself and its ancestors
	for _, step := range plan.steps {
		t, rt := step.task, v.Task(run.ID, step.task.Name)
		for _, d := range t.DependsOn {
			keptBefore[t.Name] = cmp.Or(keptBefore[t.Name], keptBefore[d])
		}
		if rt == nil || repeatable[t.Name] {
			continue
		}
		kept, hasWork := step.action == model.RetryKeeps && rt.State == model.TaskSucceeded, v.taskHasDoneWork(run, rt)
		switch {
		case kept && step.changed:
			return t.Name, phrase("task %s has changed since it succeeded", t.Name)
		case kept && t.Sensitive:
			return t.Name, phrase("task %s is sensitive, so its result may have expired", t.Name)
		case kept && hasWork:
			keptBefore[t.Name] = cmp.Or(keptBefore[t.Name], t.Name)
		case hasCleanedUp(&step, rt) && keptBefore[t.Name] != "":
			return keptBefore[t.Name], phrase("task %s has run since task %s succeeded, and may have undone it", t.Name, keptBefore[t.Name])
		case !hasWork:
		case step.action == model.RetryRepeats || t.CallsJob() && step.changed:
			return t.Name, phrase("the work that has succeeded in task %s would run again", t.Name)
		case t.CallsJob() && step.action == model.RetryContinues:
			if why := v.whyCallsAreUnsafe(rt, at); why != nil {
				return t.Name, why
			}
		}
	}
	return "", nil
}

// findRenamedTask is findUnsafeStep for a new task, which may be a removed task under another name.
func (v *View) findRenamedTask(run *model.Run, plan *retryPlan) (task string, why *Phrase) {
	added := slices.IndexFunc(plan.steps, func(step retryStep) bool { return step.action == model.RetryAdds })
	for _, rt := range v.removedTasks(run.ID, plan.now) {
		if added >= 0 && v.taskHasDoneWork(run, rt) {
			task = plan.steps[added].task.Name
			return task, phrase("task %s is new, and may repeat the work of the removed task %s", task, rt.Name)
		}
	}
	return "", nil
}

// hasCleanedUp reports whether a task has run after the failure of a task that the retry repeats.
func hasCleanedUp(step *retryStep, rt *model.RunTask) bool {
	return (isCleanup(step.task) || step.task.RunIf == model.RunIfAllDone) && step.hangs > 0 && rt.StartedAt != 0
}

// whyCallsAreUnsafe is findUnsafeStep for the called runs that the retry of a task would resume.
func (v *View) whyCallsAreUnsafe(rt *model.RunTask, at model.Time) *Phrase {
	for call := range v.openCalls(rt) {
		child := v.Run(call.Child)
		if child == nil {
			return phrase("run %s, which task %s has called, has left memory", call.Child, rt.Name)
		}
		if successor, _ := v.SuccessorOf(child); successor != "" || !needsRetry(child) || !v.hasDoneWork(child) {
			continue
		}
		if _, m := v.planSafeResume(child, at); m.Unsafe != nil {
			return phrase("in the called job %s, %s", child.Job, m.Unsafe)
		}
	}
	return nil
}

// runToResume returns the run that a queued time must continue, or "" if the time gets a new run.
func (v *View) runToResume(b *model.Backfill) string {
	if !b.Resumes {
		return ""
	}
	return v.runWithWork(v.Fire(b.JobKey(), b.Time), b)
}

// resumeForRequest resumes the run of a queued time. It reports false if the time must wait for other runs of its job. If
// resuming is unsafe, for example because the job has changed since the request, it removes the time from the queue.
func resumeForRequest(c *change, b *model.Backfill, id string, at model.Time) (decided bool) {
	var plan *retryPlan
	run := c.Run(id)
	if run != nil {
		c.chargeReads(run.TasksTotal)
		plan, _ = c.planSafeResume(run, at)
	}
	if plan == nil {
		stats := c.statsFor(b.JobKey())
		unqueueBackfill(c, stats, b)
		c.putStats(stats)
		return true
	}
	r := plan.run
	r.Healing, r.Overlap = true, model.OverlapAllow
	if plan.now.Spec().Exclusive() {
		r.Overlap = model.OverlapQueue
		for other := range c.rivalsOf(r) {
			if other.NotBefore <= at { // it is due, and goes first
				return false
			}
		}
	}
	armed, behind, err := clearWay(c, r)
	if err != nil {
		return false
	}
	linkBackfill(c, b, r)
	c.addRequesters(r, b.By)
	carryOutRetry(c, run, plan, run.Retries+1, armed, behind, at)
	return true
}

// maxMakeUpAge is how long the default age limit of the history spares a run that a heal would resume.
const maxMakeUpAge = 31 * model.Day

// awaitsMakeUp reports whether a heal would need an ended run. Such a run stays in memory while its time is in the ledger.
func (v *View) awaitsMakeUp(r *model.Run) bool {
	if !needsRetry(r) || r.FireTime() == 0 || !v.supports(model.FeatureResumingHeals) {
		return false
	}
	row, b := v.Fire(r.JobKey(), r.FireTime()), v.Backfill(r.JobKey(), r.FireTime())
	return partialRunOf(row, b.Counted()) == r.ID && (v.isUnderWay(row, b.Counted()) || UndoneAs(v, row, b) != "")
}
