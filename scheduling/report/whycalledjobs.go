package report

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// maxFailedCalls bounds the called runs that one explanation examines.
const maxFailedCalls = 100

// calledJobs describes the changes to the jobs that a run has called without success.
type calledJobs struct {
	// change says that one of them has a newer version, and obstacle says why a call would fail with the current versions.
	change, obstacle string
	// ownVersionMayFail is true if an obstacle may also affect a retry without an update.
	ownVersionMayFail bool
	// resumed holds the IDs of the runs that a retry with an update would continue. Other runs may be replaced.
	resumed map[string]bool
}

// examineCalls follows the unsuccessful calls of a run, including those of the called runs.
func (e *explanation) examineCalls(r *model.Run) (found calledJobs) {
	runs := []*model.Run{r}
	found.resumed = map[string]bool{r.ID: true}
	for i := 0; i < len(runs); i++ {
		job := e.state.Job(runs[i].JobKey())
		spec := e.state.Version(job.Key(), job.Version).Spec()
		for t := 0; t < len(spec.Tasks) && len(runs) <= maxFailedCalls; t++ {
			if child := e.examineCall(runs[i], spec, &spec.Tasks[t], &found); child != nil {
				runs = append(runs, child)
			}
		}
	}
	return found
}

// examineCall adds the findings for one task of the current version of a run's job. It returns the run that the task has
// called without success, or nil.
func (e *explanation) examineCall(r *model.Run, spec *model.JobSpec, t *model.Task, found *calledJobs) *model.Run {
	if t.Other == nil {
		return nil
	}
	rt := e.state.FirstOpenCall(r.ID, t.Name)
	if rt == nil || rt.State != model.TaskFailed && rt.State != model.TaskCancelled {
		return nil
	}
	job, child := e.state.UpstreamJob(r.Namespace, t.Other.Job), e.state.Run(rt.Child)
	if job == nil || job.Deleting {
		found.obstacle = e.text("Task %s of job %s needs job %s, which is missing or is being deleted", t.Name, r.Job, t.Other.Job)
		found.ownVersionMayFail = found.ownVersionMayFail || e.ownCallMayFail(r, t.Name, child)
		return nil
	}
	if !t.CallsJob() {
		return nil
	}
	if child != nil && (child.Job != job.Name || !e.needsRetry(child)) {
		child = nil
	}
	if child != nil && child.Version != job.Version {
		found.change = e.text("The called job %s has changed since: its run has version %d, and the current version is %d", job.Name, child.Version, job.Version)
	}
	e.checkCall(r, spec, t, child, found)
	return child
}

// checkCall records whether a task would resume its called run, and why the call would fail with the current versions.
// child is nil if there is no run to resume.
func (e *explanation) checkCall(r *model.Run, spec *model.JobSpec, t *model.Task, child *model.Run, found *calledJobs) {
	var notResumed error
	if child != nil && found.resumed[r.ID] {
		found.resumed[child.ID], notResumed = e.state.CheckCallUpdate(r, t, e.state.Now)
	}
	if err := cmp.Or(e.state.CheckWrittenCall(spec, t), notResumed); err != nil {
		found.obstacle = e.text("The call of job %s would fail with the current versions: %s", t.Other.Job, e.refusalText(err))
		found.ownVersionMayFail = found.ownVersionMayFail || e.ownCallMayFail(r, t.Name, child)
	}
}

// ownCallMayFail reports whether a task has an obstacle in the run's own version. child is the run that the task has
// called, or nil. Its parameters show what the task's expressions evaluate to.
func (e *explanation) ownCallMayFail(r *model.Run, task string, child *model.Run) bool {
	spec := e.state.Spec(r)
	if spec == nil {
		return true
	}
	t := spec.Task(task)
	if t == nil || t.Other == nil {
		return false
	}
	job := e.state.UpstreamJob(r.Namespace, t.Other.Job)
	if job == nil || job.Deleting || t.CallsJob() && e.state.CheckWrittenCall(spec, t) != nil {
		return true
	}
	return child != nil && child.Job == job.Name && e.state.CheckRepeatedCall(child, e.state.LatestVersion(job.Key()).Spec()) != nil
}

// needsRetry reports whether a run has ended without success, and no other run has repeated it.
func (e *explanation) needsRetry(r *model.Run) bool {
	successor, _ := e.state.SuccessorOf(r)
	return successor == "" && r.State.Ended() && r.State != model.RunSucceeded
}
