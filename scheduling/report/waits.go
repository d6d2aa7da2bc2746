package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/errorline"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/transport/api"
)

// kindOfWait returns the value of ReadyTask.WaitsFor for a wait.
func kindOfWait(w *model.Wait) string {
	switch w.Kind {
	case model.WaitCondition:
		return api.WaitsCondition
	case model.WaitPoll:
		return api.WaitsPoll
	case model.WaitRetry:
		return api.WaitsTime
	case model.WaitApproval:
		return api.WaitsApproval
	}
	return api.WaitsOtherJob
}

// maxWaits bounds the waiting tasks, and the skipped tasks, that the explanation of a run lists.
const maxWaits = 5

// waits explains the tasks of a run that wait without a node. Approvals come first, because only a person can end them.
func (e *explanation) waits(r *model.Run) {
	var approvals, others []*model.Shard
	task := ""
	for s := range e.state.Shards(r.ID) {
		switch {
		case s.Wait == nil || s.Task == task:
			continue
		case s.Wait.Is(model.WaitApproval):
			approvals = append(approvals, s)
		default:
			others = append(others, s)
		}
		task = s.Task
	}
	if len(approvals) > 0 && !r.Cancelling {
		e.suggestDecision(r, approvals[0].Task)
	}
	all := slices.Concat(approvals, others)
	for _, s := range all[:min(len(all), maxWaits)] {
		cause := e.state.WaitCause(s)
		cause.Text = s.Name() + ": " + cause.Text
		e.because(cause)
		if line := errorline.Of(s.LastAttempt()); line != "" && s.Wait.Is(model.WaitPoll) {
			e.quoteOutput(e.text("Last output: %s", line))
		}
		e.otherRun(cause)
		e.pausedCall(s)
	}
	if len(all) > maxWaits {
		e.line(`%d more tasks are waiting; "rota status %s" lists them`, len(all)-maxWaits, r.ID)
	}
}

// BudgetCause explains why some shards of a task wait for the shard budget. It returns nil if none does.
func BudgetCause(v *fsm.View, r *model.Run, rt *model.RunTask) *model.Cause {
	if r.Cancelling || rt.Live == 0 || rt.Shards == 1 { // a single call has the budget in its own cause
		return nil
	}
	if t := v.TaskSpec(r, rt.Name); t.CallsJob() && v.CallExceedsBudget(r, t.Other.Job) {
		for s := range v.ShardsOfTask(r.ID, rt.Name) {
			if s.Wait.Is(model.WaitChild) && !s.Wait.HasChild() {
				return v.WaitCause(s)
			}
		}
	}
	return fsm.ThrottleCause(rt)
}

// shardBudget explains the first task of a run that waits for the shard budget.
func (e *explanation) shardBudget(r *model.Run) {
	for rt := range e.state.Tasks(r.ID) {
		if cause := BudgetCause(e.state.View, r, rt); cause != nil && !e.showsWaitingCall(rt) {
			cause.Text = rt.Name + ": " + cause.Text
			e.causeLine(e.text("Blocked"), cause)
			return
		}
	}
}

// showsWaitingCall reports whether the shard that waits lists for a task is a call that has not been made. Its cause
// already names the budget.
func (e *explanation) showsWaitingCall(rt *model.RunTask) bool {
	for s := range e.state.ShardsOfTask(rt.RunID, rt.Name) {
		if s.Wait != nil {
			return s.Wait.Is(model.WaitChild) && !s.Wait.HasChild() && !rt.Throttled()
		}
	}
	return false
}

// suggestDecision explains how to approve or reject a task, or reports that nobody can.
func (e *explanation) suggestDecision(r *model.Run, task string) {
	missing := needs.MissingApprovers(e.state.View, e.state.Now, e.state.SignInGroups, r, task)
	if missing == nil {
		e.suggest("To decide: rota approve %s %s, or rota reject %[1]s %[2]s", r.ID, task)
		return
	}
	e.line("Nobody can approve task %s: no token or sign-in group that may decide matches %s", task, model.Few(missing, maxWaits))
	e.suggest("Create a token for an approver, or correct the job and stop this run: rota cancel %s", r.ID)
}

// otherRun explains the run that a task has called or waits for. Its suggestion is taken over if there is none yet,
// since the called run may need an approval.
func (e *explanation) otherRun(cause *model.Cause) {
	if !cause.Is(model.CauseOtherJob) {
		return
	}
	if r, chain := e.followCause(cause); r != nil && !r.State.Ended() && e.suggestion == "" {
		e.suggestion = chain.suggestion
	}
}

// pausedCall explains the pause of a job if a shard waits to resume a run of that job.
func (e *explanation) pausedCall(s *model.Shard) {
	if !e.state.CallWaitsForResume(s) {
		return
	}
	key := model.JobKey{Namespace: s.Namespace, Name: s.Wait.Job}
	chain := e.about(e.state.Catalog().Job(key))
	chain.paused(e.state.Job(key))
	e.include(chain, "  ")
	e.suggestion = cmp.Or(e.suggestion, chain.suggestion)
}

// skippedTasks lists the first tasks of a run that a condition or an exit code has skipped.
func (e *explanation) skippedTasks(r *model.Run) {
	spec, listed := e.state.Spec(r), 0
	for rt := range e.state.Tasks(r.ID) {
		if rt.State != model.TaskSkipped || rt.Omitted != "" || spec == nil || rt.Reason == "" {
			continue
		}
		if t := spec.Task(rt.Name); t == nil || t.When == "" && t.ExitCodes == nil {
			continue
		}
		if listed++; listed > maxWaits {
			return
		}
		e.line("Task %s was skipped: %s", rt.Name, rt.Reason)
	}
}

// delayedRuns mentions the runs of the job that were requested for a later time.
func (e *explanation) delayedRuns() {
	count := 0
	for range e.state.DelayedRuns(e.job.Key) {
		count++
	}
	switch next := fsm.First(e.state.DelayedRuns(e.job.Key)); {
	case count == 1 && next.ID != e.answer.RunID:
		e.detail("Run %s is delayed until %s.", next.ID, e.when(next.WakeAt))
	case count > 1:
		e.detail("%d runs are delayed. The first is run %s, until %s.", count, next.ID, e.when(next.WakeAt))
	}
}

// heldTasks names the first task of an active run that waits for a renewed approval, and the first that can no longer run.
func (e *explanation) heldTasks(r *model.Run) {
	spec := e.state.Spec(r)
	if spec == nil || r.Stopping() {
		return
	}
	waits := NewTaskWaits(e.state.View, r, spec)
	var namedApproval, namedBlocker bool
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		if rt := e.state.Task(r.ID, task.Name); rt == nil || rt.State != model.TaskWaiting {
			continue
		}
		if approval := waits.approval(task); approval != "" && !namedApproval {
			namedApproval = true
			e.line("Task %s waits for the approval %s, which is asked again after an update of the run", task.Name, approval)
		}
		if _, blocker := waits.dependencies(task); blocker != nil && !namedBlocker {
			namedBlocker = true
			e.line("Task %s will not run, because of task %s (%s)", task.Name, blocker.Name, e.word(string(blocker.State)))
		}
	}
}
