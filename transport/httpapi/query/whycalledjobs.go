package query

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxFailedCalls bounds the called runs that one explanation examines.
const maxFailedCalls = 100

// changedCalls follows the unsuccessful calls of a run, including those of the called runs. It reports whether one of the
// called jobs has a newer version. It stops at the first call that a retry with the current versions could not make.
func (e *explanation) changedCalls(r *model.Run) (changed bool) {
	runs := []*model.Run{r}
	for i := 0; i < len(runs); i++ {
		run, job := runs[i], e.Job(runs[i].JobKey())
		spec := e.Version(job.Key(), job.Version).Spec()
		if i > 0 && job.Version != run.Version {
			if refusal := e.childRefusal(run, job, spec); refusal != "" {
				e.line("The called job %s has a new version, but its run cannot continue with it: %s", job.Name, refusal)
				e.suggest("To see what a retry would do: rota retry %s --update --dry-run", run.UpstreamRunID)
				return true
			}
			if !changed {
				e.line("The called job %s has changed since: its run has version %d, and the current version is %d", job.Name, run.Version, job.Version)
			}
			changed = true
		}
		children, missing := e.failedCalls(run, spec)
		if missing != nil {
			e.line("Task %s of job %s needs job %s, which is missing or is being deleted", missing.Name, job.Name, missing.Other.Job)
			e.suggest("Before a retry with the current version, apply job %s or change that task.", missing.Other.Job)
			return changed
		}
		runs = append(runs, children[:min(len(children), maxFailedCalls+1-len(runs))]...)
	}
	return changed
}

// childRefusal returns why a called run cannot continue with the current version of its job, or "". It ignores what
// also prevents a retry with the run's own version, because the call then waits or starts a new run.
func (e *explanation) childRefusal(child *model.Run, job *model.Job, spec *model.JobSpec) string {
	if e.retryRefusal(child, 0) != "" {
		return ""
	}
	_, err := e.PlanRetry(&fsm.RetryRunWith{RetryRun: fsm.RetryRun{At: e.Now, ID: child.ID}, Version: job.Version})
	return e.refusalText(child.MaskError(cmp.Or(err, e.CheckChildUpdate(child, spec))))
}

// failedCalls returns the called runs that a retry with spec would have to repeat. If an unsuccessful task needs a job
// that does not exist, it returns that task instead.
func (e *explanation) failedCalls(r *model.Run, spec *model.JobSpec) (children []*model.Run, missing *model.Task) {
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		if t.Other == nil {
			continue
		}
		rt := e.Task(r.ID, t.Name)
		if rt == nil || rt.State != model.TaskFailed && rt.State != model.TaskCancelled {
			continue
		}
		if job := e.Job(model.JobKey{Namespace: r.Namespace, Name: t.Other.Job}); job == nil || job.Deleting {
			return nil, t
		}
		child := e.Run(rt.Child)
		if child == nil || child.Job != t.Other.Job || !child.State.Ended() || child.State == model.RunSucceeded {
			continue
		}
		if successor, _ := e.SuccessorOf(child); successor == "" {
			children = append(children, child)
		}
	}
	return children, nil
}
