package fsm

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the job driver. The run that such a task starts is its child. The end of a child does not change
// its caller: the leader sees the end and proposes WaitCollect, so one command never has to end a chain of runs.

var tooDeep = fmt.Sprintf("the jobs call each other more than %d levels deep: merge some of them", model.MaxCallDepth)

// WhyCallWaits returns why a task of a run cannot call a job at the moment; "" if it can. child is the run that the
// call would resume, or nil. A new child of a job that is paused or busy is created at once, and then waits like any other
// run.
func (v *View) WhyCallWaits(caller *model.Run, task string, job *model.Job, child *model.Run) string {
	key := job.Key()
	switch {
	case !v.ConditionMet(caller):
		return "an earlier run of this job has not ended"
	case child != nil && !child.State.Ended() && v.outsideWorkspace(caller, task, child):
		return "run " + child.ID + " of that job is active outside the workspace of this run"
	case child != nil && !needsRetry(child):
		return ""
	case !v.supports(model.FeatureCallsBeyondQuota) && v.checkWaitingQuota(key.Namespace) != nil:
		return "the namespace has reached its quota of waiting runs"
	case v.CallExceedsBudget(caller, job.Name):
		return v.describeFullBudget(caller)
	case child != nil:
		return v.whyResumeWaits(job, child)
	}
	if v.tooBusyForCall(key) {
		return "that job has too many runs that are waiting"
	}
	return ""
}

// tooBusyForCall reports whether a job might refuse another run, whatever its parameters are.
func (v *View) tooBusyForCall(key model.JobKey) bool {
	spec := v.currentSpec(key)
	maxActive, waiting, room := MaxActiveRuns, v.waitingRuns(key), MaxQueuedRuns
	switch grouped := v.counted(tableRuns, groupedCount, groupKey(key, spec.OverlapGroupOf(nil).Names())); {
	case grouped == v.activeRunCount(key) && model.OverlapPolicyOf(spec.Overlap()).Exclusive:
		waiting, room = v.unopenedRuns(key), MaxQueuedRuns-1 // they may all be in one group, behind its running run
	case spec.Exclusive():
		maxActive = MaxQueuedRuns
	}
	for range waiting {
		room--
		if room == 0 {
			return true
		}
	}
	return v.activeRunCount(key) >= maxActive
}

func (v *View) whyResumeWaits(job *model.Job, child *model.Run) string {
	if job.Paused {
		return "that job is paused"
	}
	for other := range v.rivalsOf(child) {
		if !child.OverlapPolicy().Exclusive {
			break
		}
		if v.yieldingGate(other, child) == nil {
			return "run " + other.ID + " of that job is active"
		}
	}
	return ""
}

// callChild starts or resumes the child of a task.
func callChild(c *change, run *model.Run, old *model.Shard, d *WaitDecision, at model.Time) error {
	job := c.Job(model.JobKey{Namespace: run.Namespace, Name: old.Wait.Job})
	if job == nil || job.Deleting || job.Version != d.Version {
		return model.ErrStale
	}
	child := c.childOfDecision(old, d)
	c.chargeReads(min(c.activeRunCount(job.Key()), MaxQueuedRuns))
	if c.WhyCallWaits(run, old.Task, job, child) != "" {
		return model.ErrStale
	}
	rt := *c.Task(run.ID, old.Task)
	var err error
	switch {
	case child == nil:
		child, err = startChild(c, run, old, job, d, at)
	case needsRetry(child):
		err = resumeChild(c, child, job, &rt, at)
	}
	if err != nil {
		endWait(c, old, model.AttemptFailed, err.Error(), at)
		return nil
	}
	s := *old
	s.Wait = new(*old.Wait)
	s.Wait.Evaluated, s.Wait.RunID = true, child.ID
	if rt.Placeholder {
		rt.Child, rt.UpdateChild = child.ID, false
	} else {
		s.Child, s.Known = child.ID, true
	}
	c.putShard(&s)
	c.putTask(&rt)
	return nil
}

// startChild creates a run of a job for a task. With an error nothing has changed.
func startChild(c *change, run *model.Run, s *model.Shard, job *model.Job, d *WaitDecision, at model.Time) (*model.Run, error) {
	spec := c.currentSpec(job.Key())
	params, err := spec.ResolveSealedParams(d.Params, d.Masked)
	if err != nil {
		return nil, err
	}
	if run.CallDepth() >= model.MaxCallDepth {
		return nil, fmt.Errorf("job %s was not started: %s", job.Name, tooDeep)
	}
	origin := model.Origin{Trigger: model.TriggerJob, UpstreamRunID: run.ID, UpstreamAt: run.WorkTime(), Node: s.NodeID}
	if run.BoundByCall() {
		origin.Node = cmp.Or(s.NodeID, run.Origin)
	}
	call := run.ID + "/" + s.Task + "/" + strconv.Itoa(s.Current.Number)
	if rt := c.Task(run.ID, s.Task); !rt.Placeholder {
		call += fmt.Sprintf("/%d/%d", s.Index, c.index)
	}
	child := c.newRun(job, spec, origin, followRunID(job.Key(), run.CreateIndex, call, at), at)
	giveParams(child, spec, params, d.Masked)
	c.setStarter(child, JobAsStarter(run.Job))
	c.inheritRequesters(child, run.ID)
	child.Side, child.Selection = run.Side || run.Selection != nil && spec.StartsByItself(), run.Selection
	child.Side = child.Side || c.supports(model.FeatureSideWork) && c.IsSideRequest(spec, d.Params, 0)
	child.Defaulted, child.Caller = defaulted(spec, d.Params), &model.Caller{Task: s.Task, Shard: s.Index, Depth: run.CallDepth() + 1}
	if c.supports(model.FeatureShardBudget) {
		child.Caller.Root = rootOf(run)
	}
	if child.OverlapPolicy().Exclusive { // it is neither skipped, nor does it end another run
		child.Overlap = model.OverlapQueue
	}
	if c.sharesWorkspace(run, s.Task, spec) {
		child.Workspace = new(*run.Workspace)
		child.Workspace.Shared = true
	}
	if err := admitRequestedRun(c, job, child); err != nil {
		return nil, err
	}
	createRun(c, child, spec, model.AttemptRef{})
	countDueEvent(c, job.Key(), at)
	return child, nil
}

// resumeChild retries the failed or cancelled child of a task. With an error nothing has changed.
func resumeChild(c *change, child *model.Run, job *model.Job, rt *model.RunTask, at model.Time) error {
	cmd := &RetryRunWithOptions{RetryRun: RetryRun{At: at, ID: child.ID, Number: child.Retries + 1}}
	if rt.UpdateChild {
		cmd.Version = job.Version
	}
	if readsSuccesses(child) && c.supports(model.FeaturePlannedRedo) {
		cmd.Loads = c.advancedLoads(child)
	}
	if err := retryRun(c, child, cmd); err != nil {
		return errNotResumed(child, rt.Name, err)
	}
	return nil
}

func errNotResumed(child *model.Run, task string, why error) error {
	return fmt.Errorf("run %s of job %s cannot be resumed; a retry with --from-task %s starts a new run instead (%w)", child.ID, child.Job, task, why)
}

// stopChild cancels the child of a shard. The shard ends when the child has.
func stopChild(c *change, old *model.Shard, why string, at model.Time) {
	s := *old
	s.Why, s.Wait = why, new(*old.Wait)
	s.Wait.Until = 0
	c.putShard(&s)
	reason := "run " + s.RunID + ", which called it, was stopped"
	if why == model.WhyTimeout {
		reason = "task " + s.Task + " of run " + s.RunID + ", which called it, has timed out"
	}
	if child := c.Run(s.Wait.RunID); child != nil && !child.State.Ended() {
		if c.Run(s.RunID).Cleanup == model.CleanupOff && child.Cleanup == "" && c.supports(model.FeatureShardedCalls) {
			// Its cleanup must not start before abortChildren reaches it, which may be in a later entry.
			child = new(*child)
			child.Cleanup = model.CleanupOff
		}
		cancelRun(c, child, reason, at)
	}
}

// abortChildren also stops the cleanup tasks of the children of a run.
func abortChildren(c *change, run string, at model.Time) {
	if !c.supports(model.FeaturePipelines) {
		return
	}
	divided := c.supports(model.FeatureShardedCalls)
	for _, rt := range slices.Collect(c.Tasks(run)) {
		if rt.State.Ended() {
			continue
		}
		for _, call := range slices.Collect(c.OpenCalls(rt)) {
			switch {
			case call.State.Ended() || !c.RunActive(call.Child):
			case divided && c.yieldID(backlogAbort, run):
				return
			case divided && isAborted(c.Run(call.Child)):
				abortChildren(c, call.Child, at)
			default:
				_, _ = applyAbortRun(c, &CancelRun{At: at, ID: call.Child}) // it refuses only runs that are not active
			}
		}
	}
}

// isAborted reports whether a run is being stopped without a cleanup. r may be nil.
func isAborted(r *model.Run) bool {
	return r != nil && r.Cancelling && (r.Cleanup == model.CleanupOff || r.Cleanup == model.CleanupFailed)
}

// MustCollect reports whether WaitCollect has something to do for a shard that has a child.
func (v *View) MustCollect(s *model.Shard) bool {
	child := v.Run(s.Wait.RunID)
	return child == nil || child.State.Ended() || s.Why != "" && !child.Stopping()
}

// collectChild ends a shard with the result of its child.
func collectChild(c *change, run *model.Run, s *model.Shard, at model.Time) error {
	if !c.MustCollect(s) {
		return model.ErrStale
	}
	child := c.Run(s.Wait.RunID)
	name := "run " + s.Wait.RunID + " of job " + s.Wait.Job
	switch {
	case child != nil && !child.State.Ended(): // somebody has retried it after it was stopped
		stopChild(c, s, s.Why, at)
	case child != nil && child.State == model.RunSucceeded:
		takeResult(c, run, s, child)
		inheritFilledWorkspace(c, c.Run(run.ID), child)
		if child.Idle {
			noteIdleCall(c, s)
		}
		endWait(c, s, model.AttemptSucceeded, "", max(child.EndedAt, s.Current.StartedAt))
	case run.Cancelling:
		endWait(c, s, model.AttemptCancelled, "", at)
	case s.Why == model.WhyTimeout:
		failCall(c, run, s, model.AttemptTimeout, "timed out after "+c.taskOf(run, s.Task).Timeout.String()+", so "+name+" was cancelled", at)
	case child == nil:
		endWait(c, s, model.AttemptFailed, name+" was deleted with its job", at)
	case child.State == model.RunCancelled: // a retry would undo a person's decision
		endWait(c, s, model.AttemptFailed, name+" was cancelled: "+cmp.Or(child.Failure.String(), child.Reason), at)
	default:
		takeResult(c, run, s, child)
		failCall(c, run, s, model.AttemptFailed, name+" failed: "+cmp.Or(child.Failure.String(), child.Reason), at)
	}
	return nil
}

// failCall ends an attempt of the job driver, and schedules another try if the task's retry block allows one.
func failCall(c *change, run *model.Run, s *model.Shard, outcome, reason string, at model.Time) {
	if !retry(c, closeWait(c, s, outcome, reason, at), c.taskOf(run, s.Task), at) {
		endWait(c, s, outcome, reason, at)
	}
}

// takeResult copies the output of a child's task output_from into the task that has called it.
func takeResult(c *change, run *model.Run, s *model.Shard, child *model.Run) {
	if s.Child != "" { // a task with shards has no output
		return
	}
	rt, spec := *c.Task(run.ID, s.Task), c.Spec(child)
	rt.Output, rt.Masked, rt.LessTrusted = "", nil, false
	switch {
	case spec == nil:
		rt.Unread = fmt.Sprintf("job %s no longer keeps version %d, which its run had", child.Job, child.Version)
	case spec.OutputFrom == "":
		rt.Unread = fmt.Sprintf("job %s has no output_from", child.Job)
	default:
		source := c.Task(child.ID, spec.OutputFrom)
		_, gained := c.Spec(run).GainedUser(spec)
		rt.Output, rt.Unread, rt.LessTrusted = model.LastLine(source.Output), source.Unread, gained || source.LessTrusted
		noteRelayedResult(c, run, &rt, source)
		if m := source.Masked; m != nil {
			rt.Masked = m.WithoutItems()
			rt.Masked.Output = model.LastLine(m.Output)
		}
	}
	c.putTask(&rt)
	if rt.Masked != nil && child.HasSensitive && !run.HasSensitive {
		r := *run
		r.HasSensitive = true
		c.putRun(&r)
	}
}

// neededByCaller reports whether an ended run must stay in the history, because the task that called it has not yet
// taken its result or would resume it in a retry.
func (v *View) neededByCaller(r *model.Run) bool {
	rt := v.CallBehind(r)
	if rt == nil || rt.State == model.TaskSucceeded {
		return false
	}
	child := v.Run(rt.Child)
	return rt.Child == r.ID || child != nil && r.State == model.RunSucceeded && r.SeriesKey() == child.SeriesKey()
}

// describeCall completes the cause of a shard that calls another job.
func (v *View) describeCall(cause *model.Cause, run *model.Run, s *model.Shard) {
	w := s.Wait
	child, job := v.Run(w.RunID), v.Job(model.JobKey{Namespace: s.Namespace, Name: w.Job})
	switch {
	case child == nil && job != nil:
		earlier := v.earlierChild(s)
		cause.Text = "waiting to start job " + w.Job
		if earlier != nil && needsRetry(earlier) {
			cause.Text = "waiting to resume run " + earlier.ID + " of job " + w.Job
		}
		if why := v.WhyCallWaits(run, s.Task, job, earlier); why != "" {
			cause.Text += ", but " + why
		}
		return
	case child == nil:
		cause.Text = "job " + w.Job + " has been deleted"
		return
	}
	state := "is " + string(child.State)
	switch {
	case child.Stopping() && !child.State.Ended():
		state = "is being stopped"
	case child.Held:
		state = "is held because its job is paused"
	case child.State == model.RunPending && !v.ConditionMet(child):
		state = "is queued behind an earlier run of its job"
	}
	cause.Runs, cause.Text = []string{child.ID}, fmt.Sprintf("waiting for run %s of job %s, which %s", child.ID, w.Job, state)
}
