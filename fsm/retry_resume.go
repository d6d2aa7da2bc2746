package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file handles the late success of a shard that had already ended because its node was lost (rule 33). The
// shard, its task and its run are corrected, and the run resumes if it has more work.

// countEnded turns an ended shard into a success. s is an editable copy of old that has the late result.
func countEnded(c *change, old, s *model.Shard, r *AttemptReport, at model.Time) {
	reinstate(c, s, r.Attempt)
	s.State, s.Reason, s.Known = model.ShardSucceeded, "", true
	s.Current.StartedAt, s.Current.EndedAt = r.StartedAt, r.EndedAt
	keepEnd(c, &s.Current, r)
	amendShard(c, old, s)
	keepOutput(c, s, r)
	addNode(c, c.Run(s.RunID), s.Current.Node)
	if s.InWorkspace {
		useWorkspace(c, c.Run(s.RunID))
		fillWorkspace(c, s)
	}
	wasOpened := c.Run(s.RunID).Opened
	if !wasOpened {
		openLate(c, c.Run(s.RunID), r.StartedAt)
	}
	rt, run := recount(c, old, r), c.Run(s.RunID)
	wasHalted := c.Spec(run) != nil && c.taskOf(run, rt.Name).Shards.HaltsAt(rt.Failed+1)
	switch {
	case rt.State.Failed() && rt.Failed == 0 && rt.Cancelled == 0:
		continueRun(c, rt, wasOpened, r.EndedAt, at)
	case wasHalted && rt.Live > 0:
		fitParallel(c, run, new(*rt), at)
	case wasHalted && rt.State.Failed() && rt.Failed == 0:
		stopped := *rt
		stopped.Reason = "max_failures stopped the task before its lost shard reported a success; rota retry continues it"
		c.putTask(&stopped)
	}
	c.noteCorrected(s.RunID)
}

// openLate records that a run had started after all, although it was given up before its gate was known to.
// The outcome of its fire is permanent, and keeps the reason "lost".
func openLate(c *change, run *model.Run, startedAt model.Time) {
	r := *run
	r.Opened, r.StartedAt, r.Cause = true, startedAt, nil
	setDeadline(&r, c.Spec(&r), startedAt)
	c.putRun(&r)
	bindGate(c, &r)
}

// recount moves a shard that has turned out to be a success between the counts of its task, and returns the task.
func recount(c *change, old *model.Shard, r *AttemptReport) *model.RunTask {
	rt := *c.Task(old.RunID, old.Task)
	rt.Done++
	rt.StartedAt = cmp.Or(rt.StartedAt, r.StartedAt)
	if old.Index < rt.Made { // otherwise a retry has reset the counts
		switch old.State {
		case model.ShardFailed:
			rt.Failed--
		case model.ShardCancelled:
			rt.Cancelled = max(rt.Cancelled-1, 0)
		case model.ShardSkipped:
			rt.Skipped--
		}
	}
	if rt.Again == againChosen {
		rt.Deferred = without(rt.Deferred, old.Index)
	}
	if rt.Failed == 0 {
		rt.Reason = ""
	}
	c.putTask(&rt)
	return &rt
}

// continueRun carries the correction of a task, none of whose shards has failed any more, into its run.
func continueRun(c *change, rt *model.RunTask, wasOpened bool, endedAt, at model.Time) {
	run := c.Run(rt.RunID)
	complete := rt.Done+rt.Skipped == rt.Shards
	hasMore := !complete || len(c.dependentsOf(run, rt.Name)) > 0 || !wasOpened && run.TasksTotal > 1
	if hasMore || !run.State.Ended() {
		armed, behind, why := wayToResume(c, run, at)
		if why == "" {
			resumeRun(c, run, rt, wasOpened, armed, behind, at)
			return
		}
		if !run.Stopping() {
			explainNotResumed(c, run, rt.Name, why)
		}
	}
	done, r := *rt, *c.Run(run.ID)
	if !complete {
		done.State = model.TaskCancelled // the rest of its shards was never made
		c.putTask(&done)
		return
	}
	done.State = model.TaskSucceeded
	if done.Shards == 1 {
		done.EndedAt = endedAt
	}
	r.TasksFailed--
	c.putTask(&done)
	c.putRun(&r)
	notifyTask(c, &r, &done)
	if r.State == model.RunFailed && r.TasksFailed == 0 && !hasMore && c.SkippedOwed(&r) == nil && (!r.TimedOut || c.endedInTime(&r)) {
		succeedLate(c, &r, at)
	}
}

// explainNotResumed replaces the reasons of a failed run, and of its tasks, that blame a task which has turned out to
// have succeeded.
func explainNotResumed(c *change, run *model.Run, task, why string) {
	r := *run
	r.Reason = fmt.Sprintf("task %s succeeded late, and the run was not resumed because %s", task, why)
	if other, _ := c.SuccessorOf(run); other == "" {
		r.Reason += "; rota retry continues it"
	}
	c.putRun(&r)
	for _, old := range slices.Collect(c.Tasks(r.ID)) {
		if old.State == model.TaskUpstreamFailed && old.Upstream == task {
			rt := *old
			rt.Reason = "the success of task " + task + " was reported after the run had ended"
			c.putTask(&rt)
		}
	}
}

// wayToResume returns the runs that must make way for a run to continue, as for a retry, or why it may not continue.
func wayToResume(c *change, run *model.Run, at model.Time) (armed []*model.Shard, behind []*model.Run, why string) {
	switch {
	case run.Stopping():
		return nil, nil, "it was stopped"
	case !run.State.Ended():
		return nil, nil, ""
	case c.Job(run.JobKey()).Paused && (!run.ByHand() || c.checkUnbound(run.JobKey(), "resumed") != nil):
		return nil, nil, "the job is paused"
	case run.Deadline != 0 && at >= run.Deadline:
		return nil, nil, "the job's timeout has passed"
	case run.OverlapPolicy().Exclusive && c.overtaken(run):
		return nil, nil, "a later run has ended"
	}
	if other, _ := c.SuccessorOf(run); other != "" {
		return nil, nil, "run " + other + " repeats its work"
	}
	armed, behind, err := clearWay(c, run)
	if err != nil {
		return nil, nil, "another run of the job is active"
	}
	return armed, behind, ""
}

// overtaken reports whether another run of the job has ended after the given one.
func (v *View) overtaken(run *model.Run) bool {
	stats := v.Stats(run.JobKey())
	return stats != nil && stats.LastEndedAt > max(run.EndedAt, run.EndedBefore)
}

// resumeRun releases a corrected task again, so that it ends as it would have, and the tasks after it are decided anew.
func resumeRun(c *change, run *model.Run, old *model.RunTask, wasOpened bool, armed []*model.Shard, behind []*model.Run, at model.Time) {
	r := *run
	if run.State.Ended() {
		reactivate(c, &r, at)
		r.Deadline, r.SlowAt, r.Slow = run.Deadline, run.SlowAt, run.Slow // unlike a retry, it gets no extra time
		r.Resumed++
	}
	if old.Made < old.Shards && c.supports(model.FeatureMaxFailures) {
		for s := range c.ShardsOfTask(r.ID, old.Name) {
			discardIfOutdated(c, old, s)
		}
	}
	rt := *old
	rt.State, rt.Again, rt.Deferred, rt.Unmet, rt.EndedAt = model.TaskWaiting, againChosen, nil, 0, 0
	c.putTask(&rt)
	r.TasksDone, r.TasksFailed = r.TasksDone-1, r.TasksFailed-1
	if wasOpened {
		// No dependent has started, so those that the failure has released can wait again.
		_ = redoDependents(c, &r, rt.Name, func(released *model.RunTask, t *model.Task) error {
			resetTask(c, released, t)
			return nil
		})
	} else {
		r.TasksDone, r.TasksFailed = 0, 0 // all other tasks were cancelled with the gate
		for _, t := range model.InOrder(c.Spec(&r)) {
			if t.Name != rt.Name {
				redoTask(c, c.Task(r.ID, t.Name), len(t.DependsOn))
			}
		}
	}
	readmit(c, &r, armed, behind, at)
}

// succeedLate turns a failed run into a success.
func succeedLate(c *change, run *model.Run, at model.Time) {
	r := *run
	r.State, r.TimedOut, r.Cancelling, r.Reason, r.Cleanup, r.EndedAt = model.RunSucceeded, false, false, "", "", 0
	r.ClearFailure()
	r.SkippedLoad = skippedLoad(c, &r)
	for t := range c.Tasks(r.ID) {
		r.EndedAt = max(r.EndedAt, t.EndedAt)
	}
	c.putRun(&r)
	dropItems(c, &r)
	keepResult(c, &r)
	repeat := settleRequest(c, &r, at)
	notifyEnd(c, &r, at)
	stats := c.statsFor(r.JobKey())
	countEnd(c, stats, &r)
	c.putStats(stats)
	if r.DidRegularWork() {
		startFollowers(c, &r, at)
	}
	withdrawRepeat(c, repeat, &r, at)
}
