package report

import (
	"cmp"
	"errors"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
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
	if id := e.state.DoneAfterBackup(r); id != "" {
		e.line("Its work was done by run %s after the backup from which the cluster was restored", id)
		return
	}
	if !r.Side && e.state.losses().RestoredAt > r.EndedAt && e.suggestForTime(r.FireTime()) { // a heal knows what the archive lacks
		return
	}
	changed := job.Version != r.Version
	if changed {
		e.line("The job has changed since: the run has version %d, and the current version is %d", r.Version, job.Version)
	}
	e.changedDefault(r, e.state.Version(job.Key(), job.Version).Spec())
	var calls calledJobs
	if e.depth == 0 || r.Caller == nil { // the explanation of a caller covers its called runs
		calls = e.examineCalls(r)
	}
	if text := cmp.Or(calls.obstacle, calls.change); text != "" {
		e.line("%s", text)
	}
	if e.suggestion != "" { // only the first suggestion is shown
		return
	}
	output, refusal := e.outputHint(r), e.retryRefusal(r, 0)
	switch m := fsm.PlanResume(e.state.View, r, e.state.Now); {
	case m.Task != "" && refusal == "" && r.Caller == nil:
		e.line("Resuming run %s is not safe: %s", r.ID, m.Unsafe.In(e.text))
		e.suggestChoices(output, fromTaskCommand(m), retryLatestCommand(r))
	case calls.obstacle != "" && refusal == "":
		if !calls.ownVersionMayFail {
			output += e.text("To retry it with version %d: rota retry %s. ", r.Version, r.ID)
		}
		e.suggest("%sAfter you have corrected the call or the called job: rota retry %s --update", output, r.ID)
	case changed || calls.change != "":
		e.suggestUpdate(r, output, e.retryRefusal(r, job.Version), refusal == "")
	case refusal != "":
		e.suggest(`%sThe command "rota retry %s" would be refused now: %s`, output, r.ID, refusal)
	default:
		e.suggest("%sTo retry it: rota retry %s", output, r.ID)
	}
}

// changedDefault mentions the first parameter for which a run has a default that its job no longer has.
func (e *explanation) changedDefault(r *model.Run, now *model.JobSpec) {
	given, values := r.GivenParams(), r.ExactParams()
	for i := range now.Params {
		p := &now.Params[i]
		value, kept := values[p.Name]
		kept = kept && !now.SchedulesSet(p.Name, value)
		if _, isGiven := given[p.Name]; kept && !isGiven && p.Default != nil && *p.Default != value {
			e.line("Run %s keeps the old default of param %q, even with --update; only a new run gets the current default", r.ID, p.Name)
			if r.Caller == nil {
				e.detail("To request a new run: rota retry %s --latest", r.ID)
			} else if caller := e.state.Run(r.UpstreamRunID); caller != nil && e.needsRetry(caller) {
				e.detail("To request a new call: rota retry %s --from-task %s", r.UpstreamRunID, r.Caller.Task)
			}
			return
		}
	}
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
