package fsm

import (
	"fmt"
	"maps"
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
		rt := v.Task(p.run.ID, step.task.Name)
		if !step.runs() || step.task.Driver != model.DriverJob || rt == nil || rt.Child == "" {
			continue
		}
		job := v.Job(model.JobKey{Namespace: p.run.Namespace, Name: step.task.Other.Job})
		if job == nil {
			continue
		}
		if predicted++; predicted > maxPredictedCalls {
			return
		}
		step.reason += "; " + v.predictCall(p, step, *rt, job, at)
	}
}

func (v *View) predictCall(p *retryPlan, step *retryStep, rt model.RunTask, job *model.Job, at model.Time) string {
	caller, spec, written := *p.run, p.now.Spec(), step.task.Other.Params
	if spec.UsesWorkspace(step.task) && !caller.Workspace.InUse() { // the run gets a workspace before the call
		caller.Workspace = &model.Workspace{Used: true}
		caller.Workspace.User, _ = spec.WorkspaceUser()
	}
	rt.UpdateChild = p.updates
	child := v.chooseChild(&caller, &rt, job.Name)
	newRun := "a new run of job " + job.Name + " starts from the beginning"
	if child == nil || step.action != model.RetryContinues {
		return newRun
	}
	var text string
	switch refused := v.currentSpec(job.Key()).CheckCallParams(child.GivenParams()); {
	case !maps.EqualFunc(written, v.Run(rt.Child).GivenParams(), func(now, before string) bool { return now == before || isEvaluated(now) }):
		return newRun + ", because the parameters have changed"
	case v.outsideWorkspace(&caller, rt.Name, child) && !child.State.Ended():
		return newRun + " when run " + child.ID + " has ended"
	case refused != nil:
		text = fmt.Sprintf("the call fails, because the current version of job %s refuses its parameters (%v)", job.Name, child.MaskError(refused))
	case needsRetry(child):
		text = v.predictResume(&rt, child, job, at)
	default:
		text = "the result of run " + child.ID + " counts"
	}
	for _, value := range written {
		if p.now != p.old && isEvaluated(value) {
			return text + "; a new run starts instead if a parameter evaluates to a different value"
		}
	}
	return text
}

// isEvaluated reports whether the value of a call's parameter is known only when the leader makes the call.
func isEvaluated(value string) bool { return strings.Contains(value, "${") }

// predictResume describes the retry that resumeChild would make for a task.
func (v *View) predictResume(rt *model.RunTask, child *model.Run, job *model.Job, at model.Time) string {
	cmd, text := &RetryRunWith{RetryRun: RetryRun{At: at, ID: child.ID}}, "run "+child.ID+" resumes"
	if rt.UpdateChild {
		cmd.Version = job.Version
		text += fmt.Sprintf(" with version %d of job %s", job.Version, job.Name)
	}
	plan, err := v.planRetry(child, cmd)
	if err == nil && plan.now != plan.old {
		err = v.CheckChildUpdate(child, plan.now.Spec())
	}
	switch {
	case err != nil:
		return errNotResumed(child, rt.Name, child.MaskError(err)).Error()
	case plan.whyEmptyWorkspace() != "":
		return text + ", but with an empty workspace"
	}
	return text
}
