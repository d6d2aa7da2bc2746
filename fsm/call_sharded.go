package fsm

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Each shard of a task of the job driver makes a call of its own. Such a shard is created with its Wait, and records its
// child itself. Before the run has started, the task has a placeholder like any other call.

// defaultParallelCalls is max_parallel for a task of the job driver. The leader examines every live call in each pass, so
// a limit keeps the total time linear.
const defaultParallelCalls = MaxQueuedRuns

// needsPlaceholder reports whether a task is released with a placeholder instead of its own shards.
func needsPlaceholder(run *model.Run, t *model.Task, rt *model.RunTask) bool {
	return isUndecided(t, rt) || t.OnlyWaits() && (t.Shards == nil || run.State == model.RunPending)
}

// admitShard puts a pending shard whose turn has come. A shard that calls a job begins to wait. The caller puts the task.
func admitShard(c *change, t *model.Task, rt *model.RunTask, s *model.Shard, at model.Time) {
	switch {
	case !t.CallsPerShard() || s.Uncut:
	case s.NotBefore > at:
		s.Wait = &model.Wait{Kind: model.WaitRetry, Until: s.NotBefore}
	default:
		s.Current = model.Attempt{Number: s.HighestAttempt() + 1, StartedAt: at}
		s.Wait, s.Reason, s.NotBefore = newWait(t, at), "", 0
		rt.State, rt.StartedAt = model.TaskRunning, cmp.Or(rt.StartedAt, at)
	}
	c.putShard(s)
}

// suspendCall undoes admitShard in a copy of a shard that has no active child.
func suspendCall(s *model.Shard) {
	if s.Wait.Is(model.WaitChild) {
		s.Current = model.Attempt{Number: s.Current.Number - 1}
	}
	if s.Wait.Is(model.WaitChild) || s.Wait.Is(model.WaitRetry) {
		s.Wait = nil
	}
}

// CallOf returns the task of a shard as if that shard were its only one, so that Child and State describe the shard's call.
func (v *View) CallOf(s *model.Shard) *model.RunTask {
	rt := v.Task(s.RunID, s.Task)
	if s.Child == "" {
		return rt
	}
	call := *rt
	call.Child = s.Child
	if s.State.Ended() && rt.State != model.TaskSucceeded {
		call.State = model.TaskState(s.State)
	}
	return &call
}

// CallBehind returns the call that has started a run, as [View.CallOf] does. It returns nil if there is none any more.
func (v *View) CallBehind(r *model.Run) *model.RunTask {
	if r.Caller == nil || v.Run(r.UpstreamRunID) == nil {
		return nil
	}
	if s := v.Shard(r.UpstreamRunID, r.Caller.Task, r.Caller.Shard); s != nil {
		return v.CallOf(s)
	}
	return v.Task(r.UpstreamRunID, r.Caller.Task)
}

// OpenCalls yields the calls that a task has made, except for those of shards that have succeeded.
func (v *View) OpenCalls(rt *model.RunTask) iter.Seq[*model.RunTask] {
	return func(yield func(*model.RunTask) bool) {
		if rt.Child != "" {
			yield(rt)
			return
		}
		for s := range v.ShardsOfTask(rt.RunID, rt.Name) {
			if s.Child != "" && s.State != model.ShardSucceeded && !yield(v.CallOf(s)) {
				return
			}
		}
	}
}

// FirstOpenCall returns the first unsuccessful call of a task, or the task itself if it has none. It returns nil if there
// is no such task.
func (v *View) FirstOpenCall(run, task string) *model.RunTask {
	rt := v.Task(run, task)
	if rt == nil {
		return nil
	}
	return cmp.Or(First(v.OpenCalls(rt)), rt)
}
