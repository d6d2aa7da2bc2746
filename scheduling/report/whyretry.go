package report

import (
	"cmp"
	"errors"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/redo"
)

// suggestRetry names the commands that show the output of a failed run and retry it. It prefers the job's current
// version, and gives the reason if a retry would be refused.
func (e *explanation) suggestRetry(r *model.Run) {
	job := e.state.Job(r.JobKey())
	if job == nil {
		return
	}
	if r.Archived {
		e.suggestNewRun(r)
		return
	}
	if e.suggestAfterRestore(r) {
		return
	}
	changed := job.Version != r.Version
	if changed {
		e.line("The job has changed since: the run has version %d, and the current version is %d", r.Version, job.Version)
	}
	var calls calledJobs
	if e.depth == 0 || r.Caller == nil { // the explanation of a caller covers its called runs
		calls = e.examineCalls(r)
	}
	if text := cmp.Or(calls.obstacle, calls.change); text != "" {
		e.line("%s", text)
	}
	if e.suggestion != "" || e.question != nil || e.suggestAwaitedFirst(r) { // only the first suggestion is shown
		return
	}
	output, refusal := e.outputHint(r), e.retryRefusal(r, 0)
	updates := changed || calls.change != ""
	refusalNow := refusal
	if updates {
		refusalNow = e.retryRefusal(r, job.Version)
	}
	switch plan, _ := e.state.PlanRedo(r, redo.Retry{Update: updates}); { // an error is among the refusals
	case plan.Question != nil && calls.obstacle == "" && refusalNow == "":
		e.question, e.askedAbout = plan.Question, r
		e.suggest("%s", strings.TrimSpace(output))
	case calls.obstacle != "" && refusal == "":
		if !calls.ownVersionMayFail {
			output += e.text("To retry it with version %d: rota retry %s. ", r.Version, r.ID)
		}
		e.suggest("%sAfter you have corrected the call or the called job: rota retry %s --update", output, r.ID)
	case updates:
		e.suggestUpdate(r, output, refusalNow, refusal == "")
	case refusal != "":
		e.suggest(`%sThe command "rota retry %s" would be refused now: %s`, output, r.ID, refusal)
	default:
		e.suggest("%sTo retry it: rota retry %s", output, r.ID)
	}
}

// suggestAfterRestore gives the advice for a failed run that came from a backup. It reports whether it has given any.
func (e *explanation) suggestAfterRestore(r *model.Run) bool {
	if id := e.state.DoneAfterBackup(r); id != "" {
		e.line("Its work was done by run %s after the backup from which the cluster was restored", id)
		return true
	}
	return !r.Side && e.state.losses().RestoredAt > r.EndedAt && e.suggestForTime(r.FireTime()) // a heal knows what the archive lacks
}

// suggestAwaitedFirst gives the advice for the run that a failed run has waited for, if that one has not succeeded either. It
// reports whether that is so, in which case a retry of r would fail at once.
func (e *explanation) suggestAwaitedFirst(r *model.Run) bool {
	if !r.Failure.Is(model.CauseOtherJob) || e.depth >= maxChain {
		return false
	}
	t := e.state.TaskSpec(r, r.Failure.Task)
	if t == nil || !t.AwaitsRun() || model.IsForeign(t.Other.Job) || e.state.UpstreamJob(r.Namespace, t.Other.Job) == nil || e.state.isWaitRepaired(t, r.ID) {
		return false
	}
	other := e.state.UpstreamVersion(r.Namespace, t.Other.Job).Spec()
	at, err := e.state.awaitedTime(t, r, other)
	awaited := e.state.RunFor(other.Key(), at)
	if err != nil || awaited == nil || !e.needsRetry(awaited) {
		return false
	}
	chain := e.about(e.state.Catalog().Job(awaited.JobKey()))
	chain.suggestRetry(awaited)
	e.line("First repair run %s of job %s, for which it has waited. Then retry run %s", awaited.ID, awaited.Job, r.ID)
	e.suggestion, e.question = chain.suggestion, chain.question
	return true
}

// suggestUpdate suggests a retry with the job's current version, or gives the reason for its refusal. In that case, it
// also offers a retry with the run's own version, if that is possible.
func (e *explanation) suggestUpdate(r *model.Run, output, refusal string, oldVersionWorks bool) {
	if refusal == "" {
		e.suggest("%sTo retry it with the current version: rota retry %s --update", output, r.ID)
		return
	}
	if oldVersionWorks {
		output += e.text("To retry it with version %d: rota retry %s. ", r.Version, r.ID)
	}
	e.suggest(`%sThe command "rota retry %s --update" would be refused now: %s`, output, r.ID, refusal)
}

// outputHint returns the sentence that names the command for the output of a failed run. It returns "" if the failed
// task has started no process, or if a restore has ended the run.
func (e *explanation) outputHint(r *model.Run) string {
	switch cause := r.Failure; {
	case cause.Is(model.CauseOtherJob) && len(cause.Runs) > 0 && e.state.Run(cause.Runs[0]) != nil:
		return e.text("To see the output of the called run: rota logs %s. ", cause.Runs[0])
	case cause.Is(model.CauseOtherJob), cause.Is(model.CauseCondition), cause.Is(model.CauseApproval), cause.Is(model.CauseRestored):
		return ""
	case e.hasOnlyWaited(r):
		return ""
	}
	return e.text("To see its output: rota logs %s. ", r.ID)
}

// hasOnlyWaited reports whether no task of a run has been on a node or has called a job.
func (e *explanation) hasOnlyWaited(r *model.Run) bool {
	for s := range e.state.Shards(r.ID) {
		if s.LastAttempt().Node != "" || e.state.CallOf(s).Child != "" {
			return false
		}
	}
	return true
}

// retryRefusal returns why a retry with the given version of the job would be refused, or "" if it is possible.
// Version 0 means the run's own version.
func (e *explanation) retryRefusal(r *model.Run, version uint64) string {
	return e.refusalText(e.state.CheckRetry(r, &fsm.RetryRunWithOptions{RetryRun: fsm.RetryRun{At: e.state.Now, ID: r.ID}, Version: version}))
}

// refusalText returns the message of an error without its class, or "" if err is nil.
func (e *explanation) refusalText(err error) string {
	if err == nil {
		return ""
	}
	reason := err.Error()
	for _, class := range []error{model.ErrConflict, model.ErrInvalid} {
		reason = strings.TrimPrefix(reason, class.Error()+": ")
	}
	if errors.Is(err, model.ErrOverlap) {
		reason += e.text("; wait for that run to end, or cancel it")
	}
	return reason
}

// markedTasks names the tasks that count as a success only because a person has marked them.
func (e *explanation) markedTasks(r *model.Run) {
	const maxNamed = 5
	var names []string
	for rt := range e.state.Tasks(r.ID) {
		if rt.MarkedDone != nil {
			names = append(names, rt.Name)
		}
	}
	if len(names) > 0 {
		e.line("Tasks that were marked as done: %s.", model.Few(names, maxNamed))
	}
}
