package fsm

import (
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements max_failures. A task is halted while more of its shards have failed than that allows. It then
// creates no shards, and defers those that have not started. When only deferred shards are left, they are cancelled and the
// task fails. Until then, a retry of the failed shards, a late success or a higher limit lets the task continue.

func (c *change) isHalted(run *model.Run, rt *model.RunTask) bool {
	return rt.Failed > 0 && rt.Live > 0 && !run.Cancelling && c.taskOf(run, rt.Name).Shards.HaltsAt(rt.Failed)
}

// mayHaveBegun reports whether a live shard may have had an effect. Such a shard continues, including its retries.
func mayHaveBegun(s *model.Shard) bool { return s.Known || s.Maybe || s.Tries > 0 }

// haltTask holds back the shards of a task that has just been halted.
func haltTask(c *change, rt model.RunTask, at model.Time) {
	rt.Deferred = slices.Clone(rt.Deferred)
	for s := range c.ShardsOfTask(rt.RunID, rt.Name) {
		switch {
		case mayHaveBegun(s) || s.Deferred:
		case s.State == model.ShardArmed:
			retract(c, s, model.WhyDrain)
		case s.State == model.ShardPending:
			deferShard(c, &rt, *s)
		}
	}
	c.chargeReads(rt.Made)
	c.putTask(&rt)
	endHalted(c, rt, at)
}

// haltTasks applies the limits of a new version to the tasks of a run.
func haltTasks(c *change, id string, spec *model.JobSpec, at model.Time) {
	for i := range spec.Tasks {
		if t := &spec.Tasks[i]; t.Shards.LimitsFailures() && c.RunActive(id) && c.isHalted(c.Run(id), c.Task(id, t.Name)) {
			haltTask(c, *c.Task(id, t.Name), at)
		}
	}
}

// endHalted ends a halted task if all its live shards are deferred.
func endHalted(c *change, rt model.RunTask, at model.Time) {
	deferred := rt.Deferred
	if len(deferred) < rt.Live {
		return
	}
	rt.Deferred = nil
	c.putTask(&rt)
	for _, i := range deferred {
		finishShard(c, c.Shard(rt.RunID, rt.Name, i), model.ShardCancelled, "more shards have failed than max_failures allows", at)
	}
}

func shardsLeft(rt *model.RunTask) int { return rt.Shards - rt.Done - rt.Failed - rt.Skipped }

// stoppedMidway reports whether a task with max_failures has begun, and has ended before all of its shards had a result.
// rt may be nil.
func stoppedMidway(t *model.Task, rt *model.RunTask) bool {
	if rt == nil || !t.Shards.LimitsFailures() || !rt.State.Failed() {
		return false
	}
	return (rt.Made > 0 || rt.Again == againRest) && shardsLeft(rt) > 0
}

// noteOnHalt returns the text that is added to the failure of an ended task if max_failures has held shards back, or "".
func noteOnHalt(t *model.Task, rt *model.RunTask) string {
	left := shardsLeft(rt)
	if !rt.State.Ended() || !t.Shards.HaltsAt(rt.Failed) || left <= 0 {
		return ""
	}
	return fmt.Sprintf("; max_failures = %d stopped the task with %d of %d shards left", *t.Shards.MaxFailures, left, rt.Shards)
}

// checkNotHalted refuses to retry the given number of a task's failed shards if the task could not complete by that.
func (v *View) checkNotHalted(run *model.Run, rt *model.RunTask, retried int) error {
	if v.Spec(run) == nil {
		return nil
	}
	switch t := v.TaskSpec(run, rt.Name); {
	case noteOnHalt(t, rt) != "":
		return fmt.Errorf(`%w: max_failures has stopped task %s: "rota retry %s" continues an ended run with the failed and the remaining shards`,
			model.ErrConflict, rt.Name, run.ID)
	case t.Shards.HaltsAt(rt.Failed - retried):
		return fmt.Errorf("%w: task %s would still have more failed shards than max_failures allows: omit --shard to retry all of them", model.ErrConflict, rt.Name)
	}
	return nil
}
