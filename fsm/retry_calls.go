package fsm

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file predicts, for the dry run of a retry, what happens to the runs that the retried run has called. Apply does
// not use it.

// maxPredictedCalls bounds the time of a dry run, because each prediction reads all tasks of both jobs.
const maxPredictedCalls = 100

// predictCalls adds the fate of the called run to the reason of each step that repeats a call.
func (v *View) predictCalls(p *retryPlan, at model.Time) {
	predicted := 0
	for i := range p.steps {
		step := &p.steps[i]
		if !step.runs() || step.task.Other == nil || step.marksShards {
			continue
		}
		job := v.UpstreamJob(p.run.Namespace, step.task.Other.Job)
		if job == nil || job.Deleting {
			step.reason += "; it needs job " + step.task.Other.Job + ", which is missing or is being deleted"
			continue
		}
		rt := v.FirstOpenCall(p.run.ID, step.task.Name)
		if !step.task.CallsJob() || rt == nil || rt.Child == "" {
			continue
		}
		if predicted++; predicted > maxPredictedCalls {
			continue
		}
		step.reason += "; "
		if rt.Shards > 1 && step.action == model.RetryContinues {
			step.reason += "for its first unfinished call, "
		} else if rt.Shards > 1 {
			step.reason += "for every shard, including those that have succeeded, "
		}
		step.reason += v.predictCall(p, step, *rt, job, at)
	}
}

// predictCall follows the order of the leader's decision: it checks the parameters, and then chooses the run.
func (v *View) predictCall(p *retryPlan, step *retryStep, rt model.RunTask, job *model.Job, at model.Time) string {
	written, last, target := step.task.Other.Params, v.Run(rt.Child), v.currentSpec(job.Key())
	evaluated := slices.ContainsFunc(slices.Sorted(maps.Values(written)), isEvaluated)
	continues := last != nil && last.Job == job.Name && step.action == model.RetryContinues
	sameParams := continues && mayGiveSameParams(step.task, last)
	var refused error
	if sameParams {
		refused = v.CheckRepeatedCall(last, target)
	} else {
		refused = v.CheckWrittenCall(p.now.Spec(), step.task)
	}
	rt.UpdateChild = p.updates
	caller := p.runAtCall(step.task)
	child, text := v.chooseChild(caller, &rt, job.Name), "a new run of job "+job.Name+" starts from the beginning"
	switch {
	case refused != nil:
		text = fmt.Sprintf("the call fails, because the current version of job %s refuses its parameters (%v)", job.Name, refused)
	case !continues || child == nil:
		return text
	case !sameParams:
		return text + ", because the parameters have changed"
	case v.outsideWorkspace(caller, rt.Name, child) && !child.State.Ended():
		return text + " when run " + child.ID + " has ended"
	case needsRetry(child):
		text = v.predictResume(&rt, child, job, at)
	default:
		text = "the result of run " + child.ID + " counts"
		if err := v.CheckChildUpdate(child, target); err != nil && p.updates && child.Version != job.Version {
			text = errNotResumed(child, rt.Name, err).Error()
		}
	}
	if evaluated && p.now != p.old {
		text += "; a new run starts instead if a parameter evaluates to a different value"
	}
	return text
}

// mayGiveSameParams reports whether a task may call its job with the parameters of an earlier run.
func mayGiveSameParams(t *model.Task, last *model.Run) bool {
	return maps.EqualFunc(t.Other.Params, last.GivenParams(), func(now, before string) bool { return now == before || isEvaluated(now) })
}

// runAtCall returns the retried run as it will be when a task makes its call. If the task uses the workspace, the run
// has one by then.
func (p *retryPlan) runAtCall(t *model.Task) *model.Run {
	run, spec := *p.run, p.now.Spec()
	if spec.UsesWorkspace(t) && !run.Workspace.InUse() {
		run.Workspace = &model.Workspace{Used: true}
		run.Workspace.User, _ = spec.WorkspaceUser()
	}
	return &run
}

// isEvaluated reports whether the value of a call's parameter is known only when the leader makes the call.
func isEvaluated(value string) bool { return strings.Contains(value, "${") }

// predictResume describes the retry that resumeChild would make for a task.
func (v *View) predictResume(rt *model.RunTask, child *model.Run, job *model.Job, at model.Time) string {
	cmd, text := &RetryRunWithOptions{RetryRun: RetryRun{At: at, ID: child.ID}}, "run "+child.ID+" resumes"
	if rt.UpdateChild {
		cmd.Version = job.Version
		text += fmt.Sprintf(" with version %d of job %s", job.Version, job.Name)
	}
	plan, err := v.planResume(child, cmd)
	switch {
	case err != nil:
		return errNotResumed(child, rt.Name, err).Error()
	case plan.whyEmptyWorkspace() != "":
		return text + ", but with an empty workspace"
	}
	return text
}

// planResume plans the retry of a called run, with the checks that the leader adds.
func (v *View) planResume(child *model.Run, cmd *RetryRunWithOptions) (*retryPlan, error) {
	plan, err := v.planRetry(child, cmd)
	if err == nil && plan.now != plan.old {
		err = v.CheckChildUpdate(child, plan.now.Spec())
	}
	return plan, child.MaskError(err)
}

// CheckWrittenCall returns why the current version of a job refuses the parameters with which a task of spec calls it.
// See [model.Link.Predict].
func (v *View) CheckWrittenCall(spec *model.JobSpec, t *model.Task) error {
	link := spec.LinkOf(t)
	return link.Predict(v.currentSpec(link.To), model.Reads{})
}

// CheckCallUpdate reports whether a task would resume the run that it has called if the caller were retried with an
// update. If so, err is why that run cannot continue with the current version of its job, or nil. t is the task in the
// caller's current version.
func (v *View) CheckCallUpdate(caller *model.Run, t *model.Task, at model.Time) (resumes bool, err error) {
	stored := v.FirstOpenCall(caller.ID, t.Name)
	if stored == nil || v.Spec(caller) == nil {
		return false, nil
	}
	rt := *stored
	rt.UpdateChild = true
	child := v.chooseChild(caller, &rt, t.Other.Job)
	if child == nil || !mayGiveSameParams(t, child) {
		return false, nil
	}
	if caller.Version != v.Job(caller.JobKey()).Version && !maps.Equal(t.Other.Params, child.GivenParams()) {
		return false, nil // an expression may have changed
	}
	cmd := &RetryRunWithOptions{RetryRun: RetryRun{At: at, ID: child.ID}}
	if _, withOwnVersion := v.planResume(child, cmd); withOwnVersion == nil { // otherwise the new version is not the obstacle
		cmd.Version = v.Job(child.JobKey()).Version
		_, err = v.planResume(child, cmd)
	}
	return true, err
}
