package fsm

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RetryRun reopens an ended run. It repeats the tasks that did not succeed, and the tasks that depend on them.
type RetryRun struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
	// Number is the run's count of retries after this one. A command with a number that was already applied changes nothing.
	Number int `codec:"n"`
	// Basis is set if the retry is safe only while no other run takes place. Loads, if set, replaces the run's last successes.
	// Both require [model.FeaturePlannedRedo].
	Basis *RedoBasis           `codec:"b,omitempty"`
	Loads *model.LastSuccesses `codec:"l,omitempty"`
}

// RetryRunWithOptions is a RetryRun that can also update the job, repeat succeeded tasks, or mark tasks as done.
type RetryRunWithOptions struct {
	RetryRun `codec:"r"`
	// Version, if set, is the job's current version, with which the run continues. The run's params were checked against
	// it. From names tasks that run again although they have succeeded.
	Version uint64   `codec:"v,omitempty"`
	From    []string `codec:"f,omitempty"`
	// MarkDone names tasks that succeed without running.
	MarkDone []string `codec:"md,omitempty"`
	// MarkUnstarted lets MarkDone pass the steps of called runs that never ran. It may be logged only with
	// [model.FeatureMarkUnstarted].
	MarkUnstarted bool `codec:"mu,omitempty"`
}

// details describes the options of a retry for the audit log.
func (cmd *RetryRunWithOptions) details() (text string) {
	if cmd.Version != 0 {
		text = fmt.Sprintf(": version %d", cmd.Version)
	}
	if len(cmd.MarkDone) > 0 {
		text += ", marked as done: " + strings.Join(cmd.MarkDone, " ")
	}
	if cmd.MarkUnstarted {
		text += ", including steps that never ran"
	}
	if len(cmd.From) > 0 {
		text += ", from task " + few(cmd.From)
	}
	return text
}

func applyRetryRun(c *change, cmd *RetryRun) (any, error) {
	return applyRetryRunWithOptions(c, &RetryRunWithOptions{RetryRun: *cmd})
}

func applyRetryRunWithOptions(c *change, cmd *RetryRunWithOptions) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil {
		return nil, model.Reason("no_run").Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	if cmd.Number <= run.Retries {
		return run, nil
	}
	if err := c.checkBasis(run.JobKey(), cmd.Basis); err != nil {
		return nil, err
	}
	if err := retryRun(c, run, cmd); err != nil {
		return nil, err
	}
	return c.Run(run.ID), nil
}

// retryRun makes an ended run active again. With an error nothing has changed.
func retryRun(c *change, run *model.Run, cmd *RetryRunWithOptions) error {
	plan, err := c.planRetry(run, cmd)
	if err != nil {
		return err
	}
	if err := c.checkUnstarted(plan, cmd.MarkUnstarted || !c.supports(model.FeatureMarkUnstarted)); err != nil {
		return err
	}
	armed, behind, err := clearWay(c, run)
	if err != nil {
		return err
	}
	c.addRequesters(plan.run, c.actor.String())
	carryOutRetry(c, run, plan, cmd.Number, armed, behind, cmd.At)
	return nil
}

// carryOutRetry applies the plan of a run's retry with the given number. armed and behind are from clearWay.
func carryOutRetry(c *change, run *model.Run, plan *retryPlan, number int, armed []*model.Shard, behind []*model.Run, at model.Time) {
	voidBeforeRetry(c, run)
	r := *plan.run
	r.Retries = number
	reopen(c, &r, plan, at)
	spreadRelays(c, &r)
	announceMarks(c, &r, plan, at)
	if r.TasksDone == r.TasksTotal { // its last tasks were marked, or it was cancelled after they had ended
		endRun(c, &r, at)
		return
	}
	readmit(c, &r, armed, behind, at)
}

// readmit puts a retried run ahead of the runs that clearWay has found, and releases its tasks when it may start.
func readmit(c *change, r *model.Run, armed []*model.Shard, behind []*model.Run, at model.Time) {
	goAhead(c, r, armed, behind)
	c.putRun(r)
	letOvertakenTimesWait(c, r)
	if len(r.WaitsFor) == 0 {
		admitRun(c, c.Run(r.ID), at)
	}
}

// goAhead retracts some gates and puts some runs behind a run, which the caller puts.
func goAhead(c *change, r *model.Run, armed []*model.Shard, behind []*model.Run) {
	for _, gate := range armed {
		r.WaitsFor = append(r.WaitsFor, gate.RunID)
		retract(c, gate, model.WhyManual)
	}
	for _, other := range behind {
		putBehind(c, other, r.ID)
	}
}

func (v *View) mayRetry(run *model.Run, at model.Time) error {
	job := v.Job(run.JobKey())
	switch {
	case job.Deleting:
		return fmt.Errorf("job %s: %w", run.JobKey(), model.ErrDeleting)
	case !run.State.Ended():
		return model.Reason("run_active").Errorf("%w: run %s is %s: it can be retried once it has ended, and the failed shards of one task (--task) at any time", model.ErrConflict, run.ID, run.State)
	case run.State == model.RunSucceeded:
		return model.Reason("run_succeeded").Errorf("%w: run %s has succeeded: there is nothing to retry, but --from-task repeats a part of it", model.ErrConflict, run.ID)
	case !run.Opened && run.NotBefore > at: // it would start early, or hold up what is due before it
		return errNotDue(run)
	case v.Version(run.JobKey(), run.Version) == nil:
		return model.Reason("run_version_removed").Errorf("%w: job %s no longer keeps version %d, which run %s uses: start a new run", model.ErrConflict, run.JobKey(), run.Version, run.ID)
	}
	return v.checkNotRepeated(run)
}

// clearWay returns the runs that must make way for a retried run: the gates of armed fires, which must be
// retracted, and later runs that are on no node. It returns ErrOverlap if the policy forbids another active run.
func clearWay(c *change, run *model.Run) (armed []*model.Shard, behind []*model.Run, err error) {
	if !run.OverlapPolicy().Exclusive {
		return nil, nil, nil
	}
	parked := c.parkedRuns(run.JobKey())
	for other := range c.rivalsOf(run) {
		switch gate := c.yieldingGate(other, run); {
		case gate != nil && gate.State == model.ShardPending, other.Held && parked != nil:
			behind = append(behind, other)
		case gate != nil:
			armed = append(armed, gate)
		default:
			return nil, nil, model.Reason("run_overlaps").Errorf("job %s, run %s: %w", run.JobKey(), other.ID, model.ErrOverlap)
		}
	}
	return armed, behind, nil
}

// yieldingGate returns the gate of another active run if that run is a fire which makes way for a retry; otherwise nil.
func (v *View) yieldingGate(other, retried *model.Run) *model.Shard {
	gate := v.Shard(other.ID, other.Gate, 0)
	if other.ScheduledAt == 0 || other.Opened || gate == nil || gate.Maybe {
		return nil
	}
	// A called run, and a run that a heal has resumed, have the policy queue in place of their job's own.
	if gate.State == model.ShardPending || gate.State == model.ShardArmed && (retried.OverlapPolicy().Skips || retried.Caller != nil || retried.Healing) {
		return gate
	}
	return nil
}

// reactivate makes an ended run active again, which the caller puts. Its tasks stay as they are.
func reactivate(c *change, r *model.Run, at model.Time) {
	r.FailedBefore = c.supports(model.FeatureConsecutiveFailures) && (r.FailedBefore || r.State == model.RunFailed)
	if c.supports(model.FeatureLateResults) {
		r.EndedBefore, r.StoppedAt = max(r.EndedBefore, r.EndedAt), 0
	}
	r.State = model.RunRunning
	if r.StartedAt == 0 {
		r.State = model.RunPending
	} else {
		setDeadline(r, c.Spec(r), at)
	}
	r.Opened, r.Cancelling, r.TimedOut, r.EndedAt, r.Reason, r.Condition = true, false, false, 0, "", nil
	stats := c.statsFor(r.JobKey())
	dropRunOf(stats, r)
	c.putStats(stats)
	r.Bytes, r.CancelledBy, r.Blocked, r.Cleanup = 0, "", false, ""
	r.ClearFailure()
	adoptTime(c, r)
	keepResult(c, r)
}

// reopen reactivates a run, and has its tasks wait that are to be done over. The shards that they have stay, so that
// attempts count on.
func reopen(c *change, r *model.Run, plan *retryPlan, at model.Time) {
	if plan.updates {
		spec := c.Spec(r)
		r.RemovedAttempts, r.Gate = max(r.RemovedAttempts, removeOtherTasks(c, r.ID, spec)), spec.Gate().Name
		setLastSuccess(c, r)
		if stored := *c.Run(r.ID); r.ParamsChanged { // noteTaskSuccess reads the stored run when a task is marked below
			stored.ParamsChanged = true
			c.putRun(&stored)
		}
	}
	r.RetryWait += c.retryWait(r.StartedAt, r.EndedAt, at)
	reactivate(c, r, at)
	r.TasksDone, r.TasksFailed = r.TasksTotal, 0
	for _, step := range plan.steps {
		rt := cmp.Or(c.Task(r.ID, step.task.Name), &model.RunTask{RunID: r.ID, Name: step.task.Name, Shards: 1, Base: r.RemovedAttempts})
		if step.changed {
			voidTask(c, rt, "the task has been changed since")
		}
		switch {
		case step.action == model.RetryKeeps:
		case step.action == model.RetryMarks:
			markDone(c, rt, at)
		case !step.waits:
			skipTask(c, rt, step.reason, at)
		default:
			r.TasksDone--
			if step.marksShards {
				markShards(c, rt, step.markedShards, at)
			}
			again := redone(c, rt, step.hangs-step.marked+step.renewals, step.action != model.RetryContinues)
			if again.StartedAt != 0 {
				again.TookOffset = rt.TookOffset - c.retryWait(rt.StartedAt, rt.EndedAt, at)
			}
			if plan.updates { // shards that have succeeded show that the condition was met
				continuesCalls := step.task.CallsPerShard() && again.Again == againRest && !again.Placeholder
				again.Decided, again.UpdateChild = again.Done > 0 || continuesCalls, again.Child != "" || continuesCalls
			}
			c.putTask(again)
		}
	}
}

// skipTask skips a task whose dependencies stay as they are and do not let it run.
func skipTask(c *change, old *model.RunTask, reason string, at model.Time) {
	if old.State == model.TaskSkipped {
		return
	}
	rt := model.RunTask{RunID: old.RunID, Name: old.Name, State: model.TaskSkipped, Shards: old.Shards, EndedAt: at, Reason: reason}
	if c.supports(model.FeaturePipelines) { // --from-task may still run it
		rt.Base = old.Base
	}
	keepOmission(&rt, old)
	c.putTask(&rt)
}

// redoTask reopens a task, which waits for the given number of repeated dependencies. If there are none, only its shards
// that did not succeed are repeated.
func redoTask(c *change, old *model.RunTask, hangs int) { c.putTask(redone(c, old, hangs, hangs > 0)) }

// redone returns the task that redoTask puts. If whole is set, nothing of the task's earlier results is kept.
func redone(c *change, old *model.RunTask, hangs int, whole bool) *model.RunTask {
	rt := model.RunTask{RunID: old.RunID, Name: old.Name, State: model.TaskWaiting, Unmet: hangs, Shards: old.Shards, Again: againAll, Base: old.Base, Bytes: old.Bytes}
	rt.MaxParallel, rt.Placeholder = old.MaxParallel, old.Placeholder
	if !whole {
		rt.Decided, rt.Child = old.Decided, old.Child
	}
	done := 0
	for s := range c.ShardsOfTask(old.RunID, old.Name) {
		rt.Base = max(rt.Base, s.HighestAttempt())
		if !discardIfOutdated(c, old, s) && s.State == model.ShardSucceeded {
			done++
		}
	}
	if !whole && (old.Made > 0 || old.Again == againRest) {
		rt.Again, rt.Done, rt.Nodes, rt.StartedAt = againRest, done, old.Nodes, old.StartedAt
		rt.Executors, rt.OmitsDrained, rt.IdleCalls = old.Executors, old.OmitsDrained, old.IdleCalls
		rt.Output, rt.Unread, rt.Items, rt.Listed = old.Output, old.Unread, old.Items, old.Listed
		rt.LeftOut, rt.Masked, rt.LessTrusted = old.LeftOut, old.Masked, old.LessTrusted
	} else {
		voidTask(c, old, "the task is run again from the beginning")
	}
	keepOmission(&rt, old)
	return &rt
}

// discardIfOutdated discards the result of a shard that its task was to repeat but has not reached, and reports whether it did.
func discardIfOutdated(c *change, rt *model.RunTask, old *model.Shard) bool {
	if rt.Again != againAll || old.Index < rt.Made || old.State != model.ShardSucceeded && old.Child == "" {
		return false
	}
	s := *old
	s.State, s.Child = model.ShardCancelled, ""
	c.putShard(&s)
	return true
}
