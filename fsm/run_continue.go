package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// continueRunWork does what earlier entries have postponed of an active run: it retracts the shards of a held run,
// stops those of a run that is being cancelled, and otherwise releases tasks and creates shards.
func continueRunWork(c *change, id string, at model.Time) {
	run := c.Run(id)
	if run != nil && c.WaitsForResume(run) {
		retractHeld(c, id)
	}
	switch {
	case run == nil || run.State.Ended() || len(run.WaitsFor) > 0:
	case run.Cancelling:
		cancelUnreleased(c, run, at)
		if run = c.Run(id); run != nil && run.Cancelling && !run.State.Ended() {
			stopShards(c, run, at)
		}
	case run.Opened:
		ready := c.releasableTasks(id)
		fillTasks(c, run, at)
		releaseIf(c, run, func(task string) bool { return ready[task] }, at)
	}
}

// releasableTasks returns the tasks of a run that wait for no dependency. A large run continues in many entries, and one
// scan costs much less than a lookup of each task.
func (v *View) releasableTasks(run string) map[string]bool {
	ready := map[string]bool{}
	for rt := range v.Tasks(run) {
		if isReleasable(rt) {
			ready[rt.Name] = true
		}
	}
	return ready
}

// cancelUnreleased cancels the tasks of a timed-out run whose release was postponed. The other waiting tasks of such a
// run are decided by the ends of their dependencies, but these tasks have no dependency left.
func cancelUnreleased(c *change, run *model.Run, at model.Time) {
	var cancelled []*model.RunTask
	for t := range c.Tasks(run.ID) {
		if t.State == model.TaskWaiting && t.Unmet == 0 {
			cancelTask(c, t, at)
			cancelled = append(cancelled, c.Task(run.ID, t.Name))
		}
	}
	tasksEnded(c, run, cancelled, at)
}

// fillTasks creates the shards that released tasks are still missing.
func fillTasks(c *change, run *model.Run, at model.Time) {
	for old := range c.Tasks(run.ID) {
		if old.Live == 0 || old.Made == old.Shards || len(old.Deferred) > 0 {
			continue
		}
		if c.yieldID(backlogRun, run.ID) {
			return
		}
		rt := *old
		if makeShards(c, run, c.taskOf(run, rt.Name), &rt, at); rt.Made != old.Made || rt.ThrottledIn != old.ThrottledIn {
			c.putTask(&rt)
		}
	}
}
