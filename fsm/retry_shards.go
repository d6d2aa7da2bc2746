package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// RetryShards runs failed shards of one task again, and then what depends on the task. The run is active, or has failed.
// Its answer is how many shards those are.
type RetryShards struct {
	At   model.Time `codec:"at"`
	ID   string     `codec:"id"`
	Task string     `codec:"t"`
	// Shards are indexes; none means all that have failed.
	Shards []int `codec:"s,omitempty"`
	// Seen is the index of the state that the caller saw. What has failed since is left, so that a repeat changes nothing.
	Seen uint64 `codec:"se"`
}

func applyRetryShards(c *change, cmd *RetryShards) (any, error) {
	run, rt, err := c.runWithTask(cmd.ID, cmd.Task)
	if err != nil {
		return nil, err
	}
	chosen, err := c.failedShards(rt, cmd)
	if err != nil {
		return nil, err
	}
	if err := c.checkNotHalted(run, rt, len(chosen)); err != nil {
		return nil, err
	}
	if run.Stopping() || len(run.WaitsFor) > 0 || rt.State.Ended() && rt.Made < rt.Shards {
		return nil, model.Reason("run_stopped").Errorf("%w: run %s was stopped, or has not begun: retry all of it once it has ended", model.ErrConflict, run.ID)
	}
	if slices.Contains(run.Renewed, rt.Name) {
		return nil, fmt.Errorf("%w: the tasks after approval %s that have succeeded would run again: retry run %s without --task", model.ErrConflict, rt.Name, run.ID)
	}
	if err := cmp.Or(c.checkUnbound(run.JobKey(), "retried"), c.checkWorkspaceFor(run, rt.Name)); err != nil {
		return nil, err
	}
	if err := c.checkWaitingQuota(run.Namespace); err != nil && run.State.Ended() {
		return nil, err
	}
	voidBeforeRetry(c, run)
	if rt.State.Ended() {
		return len(chosen), retryEnded(c, run, rt, chosen, cmd.At)
	}
	live := *rt
	if rt.State == model.TaskWaiting && rt.Again == againChosen && c.supports(model.FeatureRenewedApprovals) { // an earlier retry is not released yet
		live.Deferred = slices.Compact(slices.Sorted(slices.Values(slices.Concat(rt.Deferred, chosen))))
		c.putTask(&live)
		return len(chosen), nil
	}
	deferFailed(c, run, &live, chosen)
	fitParallel(c, run, &live, cmd.At)
	return len(chosen), nil
}

// failedShards returns the indexes that a command chooses, in their order.
func (v *View) failedShards(rt *model.RunTask, cmd *RetryShards) ([]int, error) {
	if rt.MarkedDone != nil {
		return nil, fmt.Errorf("%w: task %s was marked as done: a retry with --from-task %[2]s runs it again", model.ErrConflict, rt.Name)
	}
	failed := func(s *model.Shard) bool {
		return s.State == model.ShardFailed && s.Index < rt.Made && s.ModifyIndex <= cmd.Seen
	}
	chosen := slices.Compact(slices.Sorted(slices.Values(cmd.Shards)))
	for _, i := range chosen {
		if i < 0 || i >= rt.Shards {
			return nil, fmt.Errorf("shard %d of task %s, which has %d: %w", i, rt.Name, rt.Shards, model.ErrNotFound)
		}
		if s := v.Shard(rt.RunID, rt.Name, i); s == nil || !failed(s) {
			return nil, model.Reason("shard_not_failed").Errorf("%w: shard %d of task %s has not failed", model.ErrConflict, i, rt.Name)
		}
	}
	if len(cmd.Shards) == 0 {
		for s := range v.ShardsOfTask(rt.RunID, rt.Name) {
			if failed(s) {
				chosen = append(chosen, s.Index)
			}
		}
	}
	if len(chosen) == 0 {
		return nil, model.Reason("no_failed_shard").Errorf("%w: task %s is %s, and none of its shards has failed", model.ErrConflict, rt.Name, rt.State)
	}
	return chosen, nil
}

// retryEnded has a task that has failed wait again, with what depends on it.
func retryEnded(c *change, run *model.Run, old *model.RunTask, chosen []int, at model.Time) (err error) {
	r := *run
	var armed []*model.Shard
	var behind []*model.Run
	if run.State.Ended() {
		if err := c.mayRetry(run, at); err != nil {
			return err
		}
		if !run.Opened {
			return fmt.Errorf("%w: run %s has not begun: retry all of it", model.ErrConflict, run.ID)
		}
		if armed, behind, err = clearWay(c, run); err != nil {
			return err
		}
		r.Retries++
		if c.supports(model.FeaturePlannedRedo) {
			r.Owed = c.owedAfter(run)
		}
		r.RetryWait += c.retryWait(r.StartedAt, r.EndedAt, at)
		reactivate(c, &r, at)
	}
	c.addRequesters(&r, c.actor.String())
	rt := *old
	rt.TookOffset -= c.retryWait(rt.StartedAt, rt.EndedAt, at)
	rt.State, rt.Again, rt.Deferred, rt.Unmet, rt.EndedAt = model.TaskWaiting, againChosen, chosen, 0, 0
	c.putTask(&rt)
	r.TasksDone, r.TasksFailed = r.TasksDone-1, r.TasksFailed-1
	refuse := func(_ *model.RunTask, t *model.Task) error {
		return model.Reason("later_task_active").Errorf("%w: task %s, which comes after task %s, is still active: retry once it has ended", model.ErrConflict, t.Name, rt.Name)
	}
	if err := redoDependents(c, &r, rt.Name, refuse); err != nil {
		return err
	}
	if err := c.checkOrderAfterRetry(&r, rt.Name); err != nil {
		return err
	}
	readmit(c, &r, armed, behind, at)
	return nil
}

// redoDependents makes the descendants of a repeated task wait again, and counts that in the run. released is called for
// a descendant that is under way; it must make that task wait or return an error.
func redoDependents(c *change, r *model.Run, task string, released func(*model.RunTask, *model.Task) error) error {
	over, staysFailed := map[string]bool{task: true}, c.failedRegardless(r, task)
	for _, t := range model.InOrder(c.Spec(r)) {
		if !slices.ContainsFunc(t.DependsOn, func(d string) bool { return over[d] }) {
			continue
		}
		deps := c.dependenciesOf(r.ID, t)
		old := c.Task(r.ID, t.Name)
		switch {
		case staysFailed[t.Name], deps.blocks(t) && !c.supports(model.FeatureAncestorsFirst):
			continue
		case old.State.Ended():
			over[t.Name] = true
			if r.TasksDone--; old.State.Failed() {
				r.TasksFailed--
			}
		case old.State != model.TaskWaiting:
			if err := released(old, t); err != nil {
				return err
			}
			old = c.Task(r.ID, t.Name)
		}
		waitAgain(c, old, &deps)
	}
	return nil
}

// waitAgain makes a task wait for those of its dependencies that have not ended.
func waitAgain(c *change, old *model.RunTask, d *dependencies) {
	redoTask(c, old, d.unmet)
	rt := *c.Task(old.RunID, old.Name)
	rt.Upstream = d.upstream()
	c.putTask(&rt)
}

// redoChosen makes the chosen shards of a task live that is released.
func redoChosen(c *change, run *model.Run, rt *model.RunTask) {
	chosen := rt.Deferred
	rt.Again, rt.Deferred = againRest, nil
	deferFailed(c, run, rt, chosen)
}

// deferFailed makes failed shards live again, with all their tries. They are deferred: makeShards lets them in.
func deferFailed(c *change, run *model.Run, rt *model.RunTask, indexes []int) {
	t := c.taskOf(run, rt.Name)
	for _, i := range indexes {
		s := *c.Shard(rt.RunID, rt.Name, i)
		rt.Bytes = max(0, rt.Bytes-sizeOfShard(&s))
		if s.Current.Node != "" || t.CallsPerShard() && s.Current.WasMade() {
			endAttempt(&s)
		}
		s.State, s.Reason, s.Deferred = model.ShardPending, "", true
		s.Tries, s.Losses, s.FailedStarts, s.NotBefore, s.PollUntil = 0, 0, 0, 0, 0
		s.Version, s.Weight, s.Pools, s.App = run.Version, t.Load(), t.Pools, t.App()
		c.putShard(&s)
	}
	rt.Deferred = slices.Sorted(slices.Values(slices.Concat(rt.Deferred, indexes)))
	rt.Live, rt.Failed, rt.Reason = rt.Live+len(indexes), rt.Failed-len(indexes), ""
	for s := range c.ShardsOfTask(rt.RunID, rt.Name) {
		if rt.Failed == 0 || rt.Reason != "" {
			break
		}
		if s.State == model.ShardFailed && s.Index < rt.Made {
			rt.Reason = s.Reason
		}
	}
}
