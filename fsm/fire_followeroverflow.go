package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// overflows reports whether the time of a follower's new run belongs into the queue of make-ups: the job has no room for the
// run, or the run would overtake times that have found none.
func overflows(c *change, run *model.Run, spec *model.JobSpec) bool {
	if !c.supports(model.FeatureWaitingRuns) || run.UpstreamAt == 0 {
		return false
	}
	key := run.JobKey()
	if c.activeRunCount(key) >= MaxQueuedRuns && (c.Job(key).Paused || spec.Exclusive() && c.rivalCount(key, run.OverlapGroup) >= MaxQueuedRuns) {
		return true
	}
	first := First(c.QueuedBackfills(key))
	return first != nil && first.Overflow
}

// queueAsMakeUp requests the time of a follower's new run instead of storing that run, and reports whether the time is
// queued. A time without an outcome is recorded as skipped, so that it is not lost if a person cancels the queue.
func queueAsMakeUp(c *change, run *model.Run, spec *model.JobSpec) bool {
	key, t, at := run.JobKey(), run.UpstreamAt, run.CreatedAt
	if old := c.Backfill(key, t); old != nil && old.Queued {
		return old.Overflow
	}
	skipFollowerTime(c, run, spec)
	row, stats := c.Fire(key, t), c.statsFor(key)
	cmd := &QueueBackfills{At: at, Trigger: model.TriggerHeal, Again: true}
	if !isSkippedIn(row, t) { // the upstream job has repeated the time
		cmd.Trigger, cmd.Anew = model.TriggerBackfill, true
	}
	if row == nil || row.Upstream == nil || stats.Backfills >= model.MaxBackfills || !queueBackfill(c, cmd, stats, BackfillTime{Time: t}) {
		return false
	}
	b := *c.Backfill(key, t)
	b.Overflow, b.By = true, JobAsStarter(key.Name)
	c.put(tableBackfills, &b)
	c.putStats(stats)
	startBackfills(c, key, at)
	return true
}
