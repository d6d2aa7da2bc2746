package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// This file decides whether a run has done a part of its work. A make-up resumes such a run, so that no work is done twice.

// RunWithWork returns the latest run of a time if it has not succeeded, but has or may have done a part of the work.
func (v *View) RunWithWork(row *model.Fire, b *model.Backfill) string {
	id := partialRunOf(row, b.Counted())
	switch run := v.Run(id); {
	case run != nil && !v.HasDoneWork(run):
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

// HasDoneWork reports whether a new run would repeat work that has succeeded in an ended run, or in the runs that it has called.
func (v *View) HasDoneWork(r *model.Run) bool {
	if r.Part != nil { // it stands for the tasks that it has left out, unless it only marks its time
		return !r.MarksDone()
	}
	for rt := range v.Tasks(r.ID) {
		if v.TaskHasDoneWork(r, rt) {
			return true
		}
	}
	return false
}

// TaskHasDoneWork is [View.HasDoneWork] for one task. Cleanups, waits and lists of items do not count.
func (v *View) TaskHasDoneWork(r *model.Run, rt *model.RunTask) bool {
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
	for call := range v.OpenCalls(rt) {
		if child := v.Run(call.Child); child == nil || v.HasDoneWork(child) {
			return true
		}
	}
	return false
}

// runToResume returns the run that a queued time must continue, or "" if the time gets a new run.
func (v *View) runToResume(b *model.Backfill) string {
	if !b.Resumes {
		return ""
	}
	return v.RunWithWork(v.Fire(b.JobKey(), b.Time), b)
}

// maxMakeUpAge is how long the default age limit of the history spares a run that a heal would resume.
const maxMakeUpAge = 31 * model.Day

// awaitsMakeUp reports whether a heal would need an ended run. Such a run stays in memory while its time is in the ledger.
func (v *View) awaitsMakeUp(r *model.Run) bool {
	if !needsRetry(r) || r.FireTime() == 0 || !v.supports(model.FeatureResumingHeals) {
		return false
	}
	if current := v.LatestVersion(r.JobKey()); current != nil && current.Outline().MakesUpByNextRun { // a new run does its work
		return false
	}
	row, b := v.Fire(r.JobKey(), r.FireTime()), v.Backfill(r.JobKey(), r.FireTime())
	return partialRunOf(row, b.Counted()) == r.ID && (v.isUnderWay(row, b.Counted()) || UndoneAs(v, row, b) != "")
}
