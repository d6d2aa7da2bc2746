package fsm

import (
	"github.com/rota-scheduler/rota/fsm/model"
)

// A task that waits for its condition, for another run or for a person has one shard, the placeholder. That shard is
// pending and has a Wait, so no node gets it, but cancellation, retries, timeouts and restores treat it like any other.
//
// Only a node may decide that a run starts (rule 25). If the gate of a run that has not started needs no node, its
// placeholder is therefore placed as an opener, which starts no process. It begins to wait when the node has reported
// the opener's end. Conditions are evaluated before that, so a task whose condition is true starts like any other.

// isUndecided reports whether a task has a condition that the leader has yet to evaluate.
func isUndecided(t *model.Task, rt *model.RunTask) bool { return t.When != "" && !rt.Decided }

// makePlaceholder releases a task with a placeholder, and puts the task.
func makePlaceholder(c *change, run *model.Run, t *model.Task, rt *model.RunTask, at model.Time) {
	s := &model.Shard{
		RunID: run.ID, Task: t.Name, Namespace: run.Namespace, Job: run.Job, Version: run.Version,
		State: model.ShardPending, Weight: model.DefaultWeight, Line: c.placeInLine(run, c.Spec(run), at),
	}
	if old := c.Shard(run.ID, t.Name, 0); old != nil {
		if s.Current, s.Past = old.Current, old.Past; s.Current.WasMade() {
			endAttempt(s)
		}
	}
	s.Current.Number = max(s.Current.Number, rt.Base)
	forgetShards(rt)
	rt.State, rt.Placeholder, rt.Made, rt.Live, rt.Approval = model.TaskPending, true, 1, 1, nil
	removeSurplus(c, rt)
	c.putTask(rt)
	switch {
	case run.State != model.RunPending:
		beginWait(c, run, s, at)
	case c.supports(model.FeatureConditionsFirst) && (isUndecided(t, rt) || c.lacksWorkspace(run, t)):
		beginWait(c, run, s, at) // the opener for the workspace also starts the run
	default:
		makeOpener(c, *s)
	}
}

// makeOpener lets the leader place a placeholder.
func makeOpener(c *change, s model.Shard) {
	s.Opener, s.Wait = true, nil
	c.putShard(&s)
}

// lacksWorkspace reports whether a waiting task needs the node of the run's workspace to be chosen first, because the
// job that it calls may share the workspace.
func (v *View) lacksWorkspace(run *model.Run, t *model.Task) bool {
	return v.Spec(run).UsesWorkspace(t) && !run.Workspace.InUse()
}

// forgetShards resets the counts of a task, so that all its shards are made anew.
func forgetShards(rt *model.RunTask) {
	rt.Again, rt.Shards, rt.Made, rt.Live, rt.Deferred, rt.Nodes, rt.Executors = againAll, 1, 0, 0, nil, nil, nil
	rt.Done, rt.Failed, rt.Cancelled, rt.Skipped, rt.Reason = 0, 0, 0, 0, ""
}

// dropPlaceholder takes the placeholder from a task, which the caller puts. The shard stays if it has earlier attempts.
func dropPlaceholder(c *change, rt *model.RunTask) {
	if old := c.Shard(rt.RunID, rt.Name, 0); old != nil {
		rt.Base = max(rt.Base, old.HighestAttempt())
		if len(old.Past) == 0 && !old.Current.WasMade() {
			c.removeShard(old)
		} else if !old.State.Ended() {
			s := *old
			s.State = model.ShardCancelled
			c.putShard(&s)
		}
	}
	forgetShards(rt)
	rt.Placeholder = false
}

// beginWait makes a placeholder wait for its task's condition or, once that is met, begins an attempt of the task. The
// record of an opener that has just ended is dropped. Only an attempt without a node may take over its number, because
// the opener's node can repeat its report.
func beginWait(c *change, run *model.Run, old *model.Shard, at model.Time) {
	t, rt := c.taskOf(run, old.Task), *c.Task(run.ID, old.Task)
	s := *old
	if t.CallsPerShard() && !rt.Placeholder { // its next try is due
		s.NotBefore = 0
		admitShard(c, t, &rt, &s, at)
		c.putTask(&rt)
		return
	}
	s.State, s.Why, s.Reason, s.NotBefore, s.Wait = model.ShardPending, "", "", 0, nil
	s.Current, s.Opener, s.InWorkspace, s.NodeID = model.Attempt{Number: old.HighestAttempt()}, false, false, ""
	switch {
	case isUndecided(t, &rt) || !t.OnlyWaits() || t.CallsPerShard():
		s.Wait = &model.Wait{Kind: model.WaitCondition}
		rt.State, rt.StartedAt, rt.TookOffset = model.TaskPending, 0, 0
	case c.lacksWorkspace(run, t):
		s.Opener, s.InWorkspace, s.NodeID = true, true, c.nodeOfStep(run, c.Spec(run), t)
	default:
		if !old.Opener || !c.supports(model.FeatureConditionsFirst) {
			s.Current.Number++
		}
		s.Current.StartedAt, s.Known = at, true
		s.Wait = newWait(t, at)
		if rt.State != model.TaskRunning {
			c.startTask(&rt, at)
		}
	}
	c.putShard(&s)
	c.putTask(&rt)
}

// newWait returns the wait with which an attempt of the drivers job, wait and approval begins.
func newWait(t *model.Task, at model.Time) *model.Wait {
	w := &model.Wait{Kind: t.DriverKind().WaitsFor}
	if t.Timeout > 0 {
		w.Until = at.Add(t.Timeout)
	}
	if t.Other != nil {
		w.Job, w.Task = t.Other.Job, t.Other.Task
	}
	return w
}

// decideCondition releases or skips a task whose condition has been evaluated.
func decideCondition(c *change, run *model.Run, s *model.Shard, met bool, at model.Time) {
	t, rt := c.taskOf(run, s.Task), *c.Task(run.ID, s.Task)
	dropPlaceholder(c, &rt)
	ended := &rt
	if met {
		rt.State, rt.Decided = model.TaskWaiting, true
		c.putTask(&rt)
		ended = releaseTask(c, run, t, at)
	} else {
		rt.State, rt.EndedAt = model.TaskSkipped, at
		rt.Reason = c.clip("its condition is false: "+t.ShownCondition(), model.MaxErrorText)
		c.putTask(&rt)
	}
	if ended != nil {
		tasksEnded(c, run, []*model.RunTask{ended}, at)
	}
}

// IsUnstartedGate reports whether a shard waits for the condition of the task by which its run must start.
func IsUnstartedGate(run *model.Run, s *model.Shard) bool {
	return run.State == model.RunPending && s.Task == run.Gate && s.Wait.Is(model.WaitCondition)
}

// declinesGate reports whether a decision says that the gate of an unstarted run does not run.
func (v *View) declinesGate(run *model.Run, s *model.Shard, d *WaitDecision) bool {
	return (d.Action == WaitSkip || d.Action == WaitFail) && IsUnstartedGate(run, s) && v.supports(model.FeatureConditionsFirst)
}

// passGate handles the gate of an unstarted run if its condition is false or invalid. The task named next becomes the
// gate; without one, the shard becomes an opener. The condition is evaluated again when it no longer decides the start.
func passGate(c *change, run *model.Run, s *model.Shard, next string, at model.Time) {
	successor := c.Task(run.ID, next)
	if successor == nil || next == run.Gate || successor.State.Ended() || len(c.taskOf(run, next).DependsOn) > 0 {
		makeOpener(c, *s)
		return
	}
	r, rt := *run, *c.Task(run.ID, s.Task)
	r.Gate, rt.State = next, model.TaskWaiting
	dropPlaceholder(c, &rt)
	c.putTask(&rt)
	c.putRun(&r)
	admitRun(c, &r, at)
}

// closeWait returns a copy of a waiting shard whose attempt has ended with the given outcome.
func closeWait(c *change, old *model.Shard, outcome, reason string, at model.Time) *model.Shard {
	s := *old
	if !s.Current.WasMade() { // its condition could not be evaluated
		s.Current = model.Attempt{Number: s.HighestAttempt() + 1, StartedAt: at}
		if afterOpener := old.Known && len(old.Past) == 0; afterOpener && c.supports(model.FeatureConditionsFirst) {
			s.Current.Number--
		}
	}
	s.Wait, s.Current.Outcome, s.Current.EndedAt = nil, outcome, at
	if outcome != model.AttemptSucceeded {
		s.Current.ExitCode, s.Current.Error = -1, c.clip(reason, model.MaxErrorText)
	}
	return &s
}

// endWait ends a waiting shard with the outcome of its attempt.
func endWait(c *change, old *model.Shard, outcome, reason string, at model.Time) {
	s, state := closeWait(c, old, outcome, reason, at), model.ShardFailed
	switch outcome {
	case model.AttemptSucceeded:
		state = model.ShardSucceeded
	case model.AttemptCancelled:
		state = model.ShardCancelled
	case model.AttemptSkipped:
		state = model.ShardSkipped
	}
	finishShard(c, s, state, c.clip(reason, model.MaxErrorText), at)
}
