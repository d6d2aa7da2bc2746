package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SetParallel changes max_parallel of one task of an active run. Nothing that is on a node is stopped.
type SetParallel struct {
	At   model.Time `codec:"at"`
	ID   string     `codec:"id"`
	Task string     `codec:"t"`
	// Max is 1 to MaxShards, or 0 for what the job has.
	Max int `codec:"m,omitempty"`
}

func applySetParallel(c *change, cmd *SetParallel) (any, error) {
	run, old, err := c.runWithTask(cmd.ID, cmd.Task)
	switch {
	case err != nil:
		return nil, err
	case cmd.Max < 0 || cmd.Max > model.MaxShards:
		return nil, fmt.Errorf("%w: max_parallel %d is outside 1 to %d; 0 goes back to that of the job", model.ErrInvalid, cmd.Max, model.MaxShards)
	case old.State.Ended():
		return nil, fmt.Errorf("task %s of run %s is %s: %w", old.Name, run.ID, old.State, model.ErrEnded)
	case c.taskOf(run, old.Name).Shards == nil:
		return nil, fmt.Errorf("%w: task %s has no shards", model.ErrInvalid, old.Name)
	}
	rt := *old
	rt.MaxParallel = cmd.Max
	fitParallel(c, run, &rt, cmd.At)
	touched := *run // for those who wait for a change of the run
	c.putRun(&touched)
	return nil, nil
}

// runWithTask returns a run and one of its tasks, or ErrNotFound.
func (v *View) runWithTask(id, task string) (*model.Run, *model.RunTask, error) {
	run, rt := v.Run(id), v.Task(id, task)
	switch {
	case run == nil:
		return nil, nil, model.Reason("no_run").Errorf("run %s: %w", id, model.ErrNotFound)
	case rt == nil:
		return nil, nil, fmt.Errorf("task %q of run %s: %w", model.Clip(task, model.MaxNameLength), id, model.ErrNotFound)
	}
	return run, rt, nil
}

// parallelOf returns how many shards of a task may be live and not deferred.
func (v *View) parallelOf(t *model.Task, rt *model.RunTask) int {
	if t.Shards == nil {
		return model.MaxLiveShards
	}
	limit, most := cmp.Or(rt.MaxParallel, t.Shards.MaxParallel), model.MaxLiveShards
	switch {
	case limit == 0 && t.CallsJob():
		return defaultParallelCalls
	case t.Shards.ForEachNode() && !t.CallsJob() && !t.Shards.LimitsFailures() && v.supports(model.FeatureAllNodesAtOnce):
		// Otherwise a long task would never reach the remaining nodes. A task with max_failures keeps the lower limit,
		// because halting it rewrites all its live shards in one entry.
		most = model.MaxShards
	}
	return min(cmp.Or(limit, most), most)
}

// fitParallel puts a task, with as many shards waiting for a node as its max_parallel allows.
func fitParallel(c *change, run *model.Run, rt *model.RunTask, at model.Time) {
	if t := c.taskOf(run, rt.Name); rt.Live > 0 && run.Opened && !run.Cancelling {
		deferSurplus(c, rt, c.parallelOf(t, rt))
		makeShards(c, run, t, rt, at)
	}
	c.putTask(rt)
}

// deferSurplus defers the last of the pending shards that are beyond the limit.
func deferSurplus(c *change, rt *model.RunTask, limit int) {
	surplus := rt.Live - len(rt.Deferred) - limit
	if surplus <= 0 {
		return
	}
	rt.Deferred = slices.Clone(rt.Deferred)
	for _, old := range slices.Backward(slices.Collect(c.ShardsOfTask(rt.RunID, rt.Name))) {
		if surplus > 0 && old.State == model.ShardPending && !old.Deferred && !old.Wait.HasChild() {
			deferShard(c, rt, *old)
			surplus--
		}
	}
}

// deferShard puts a pending shard as deferred. The caller puts the task, which must have its own copy of Deferred.
func deferShard(c *change, rt *model.RunTask, s model.Shard) {
	place, _ := slices.BinarySearch(rt.Deferred, s.Index)
	s.Deferred, rt.Deferred = true, slices.Insert(rt.Deferred, place, s.Index)
	suspendCall(&s)
	c.putShard(&s)
}

// requeue puts a shard that has left its node and is pending again. It is deferred if max_parallel was lowered or its
// task was halted in the meantime.
func requeue(c *change, s *model.Shard) {
	if run := c.Run(s.RunID); c.supports(model.FeatureDeferredShards) && !run.Cancelling {
		rt := *c.Task(s.RunID, s.Task)
		if rt.Live-len(rt.Deferred) > c.parallelOf(c.taskOf(run, s.Task), &rt) || c.isHalted(run, &rt) && !mayHaveBegun(s) {
			s.Deferred, rt.Deferred = true, slices.Clone(rt.Deferred)
			deferShard(c, &rt, *s)
			c.putTask(&rt)
			return
		}
	}
	c.putShard(s)
}

// admitDeferred lets deferred shards wait for a node, from that place in the queue, up to the limit.
func admitDeferred(c *change, t *model.Task, rt *model.RunTask, line, at model.Time) {
	for len(rt.Deferred) > 0 && rt.Live-len(rt.Deferred) < c.parallelOf(t, rt) {
		s := *c.Shard(rt.RunID, rt.Name, rt.Deferred[0])
		s.Deferred, s.Line = false, max(s.Line, line)
		admitShard(c, t, rt, &s, at)
		if rt.Deferred = rt.Deferred[1:]; len(rt.Deferred) == 0 {
			rt.Deferred = nil
		}
	}
}
