package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// DeleteJob stops a job's fires, cancels its runs, and removes it with the last.
// Until then its name is not free ([ErrDeleting]): removed at once, a node could still
// start or report what no row accounts for.
type DeleteJob struct {
	At  model.Time   `codec:"at"`
	Job model.JobKey `codec:"j"`
}

func applyDeleteJob(c *change, cmd *DeleteJob) (any, error) {
	old := c.Job(cmd.Job)
	if old == nil {
		return nil, model.Reason("no_job").Errorf("job %s: %w", cmd.Job, model.ErrNotFound)
	}
	if old.Deleting {
		return nil, nil
	}
	job := *old
	job.Deleting = true
	if c.supports(model.FeatureDeletedJobHistory) {
		job.DeletedAt, job.DeletedBy = cmd.At, c.actor.String()
		for cur := range c.Cursors(cmd.Job) {
			supersede(c, cur, cmd.At)
		}
	}
	c.putJob(&job)
	announceDeletion(c, &job)
	continueDelete(c, cmd.Job, cmd.At)
	return nil, nil
}

// continueDelete cancels the runs of a job that is being deleted, and removes the job if none stays active.
func continueDelete(c *change, key model.JobKey, at model.Time) {
	job := c.Job(key)
	if job == nil || !job.Deleting {
		return // the end of its last run has removed it, and it may have been applied again
	}
	for run := range c.ActiveRuns(key) {
		if run.Cancelling || c.isCleaningUp(run) {
			continue
		}
		if c.yieldJob(backlogDelete, key) {
			return
		}
		if now := c.Run(run.ID); now != nil && !now.State.Ended() {
			cancelRun(c, now, "job deleted", at)
		}
	}
	if c.Job(key) != nil && !c.hasActiveRuns(key) {
		removeJob(c, job)
	}
}

// awaitsDeletion reports whether the job of a run is being deleted. The backlog may not have cancelled the run yet.
func (v *View) awaitsDeletion(run *model.Run) bool {
	job := v.Job(run.JobKey())
	return job != nil && job.Deleting && v.supports(model.FeatureBacklog)
}

// deletionStops reports whether a run may start nothing more because its job is being deleted.
func (v *View) deletionStops(run *model.Run) bool {
	return v.awaitsDeletion(run) && !v.isCleaningUp(run)
}

// DeletedJob returns what is left of a job that was deleted and not applied again, or nil.
func (v *View) DeletedJob(k model.JobKey) *model.DeletedJob {
	return get[model.DeletedJob](v, tableDeleted, rowkey.Job(k))
}

// DeletedJobs yields them all, the one that was deleted first first.
func (v *View) DeletedJobs() iter.Seq[*model.DeletedJob] {
	return scan[model.DeletedJob](v, tableDeleted, byDue, nil)
}

// removeJob removes a job that is being deleted and has no active run. Its outcomes and versions stay.
func removeJob(c *change, job *model.Job) {
	key := job.Key()
	if !removeRuns(c, key) || !unqueueBackfills(c, key, backlogDelete) || !closeGroups(c, job) {
		return
	}
	version := c.Version(key, job.Version)
	putFollows(c, key, version.Spec(), nil)
	putWatch(c, key, nil, 0)
	recountPools(c, version.Spec(), nil)
	countReceivers(c, version.Spec(), -1)
	for cur := range c.Cursors(key) {
		c.deleteCursor(cur)
	}
	c.deleteJob(job)
	notifyDeleted(c, job)
	if job.DeletedAt == 0 { // before the format that keeps them
		forgetJob(c, key)
		return
	}
	old := c.statsFor(key)
	stats := &model.JobStats{Namespace: key.Namespace, Job: key.Name, Fires: old.Fires, Backfills: old.Backfills, Sums: old.Sums}
	stats.SucceededFor, stats.SucceededBefore, stats.UncountedSince = old.SucceededFor, old.SucceededBefore, old.UncountedSince
	stats.Removed, stats.BackfillsRemovedUntil = old.Removed, old.BackfillsRemovedUntil
	stats.DiscardedUntil, stats.OtherSums = old.DiscardedUntil, old.OtherSums
	for f := range c.firesBetween(key, job.DeletedAt+1, job.DeletedAt.Add(committedAhead)-1) {
		if f.StartedAt == 0 && f.Reason != model.ReasonLost {
			c.deleteFire(f) // committed ahead, and never due
			stats.Fires--
		}
	}
	c.putStats(stats)
	c.put(tableDeleted, &model.DeletedJob{Job: *job, History: version.History(), Labels: version.Labels()})
	last := version.Copy()
	last.DeletedAt, last.DeletedBy = job.DeletedAt, job.DeletedBy
	c.putVersion(last)
}

// closeGroups closes the alerts of the groups of a job that is being deleted. It reports false if it has left some to the
// backlog.
func closeGroups(c *change, job *model.Job) (finished bool) {
	isGroup := func(t *model.Trouble) bool { return t.Group.ID != "" }
	mustStop := func() bool { return c.yieldJob(backlogDelete, job.Key()) }
	return closeTroubles(c, job.Key(), isGroup, mustStop, reasonJobDeleted, job.DeletedAt)
}

// removeRuns archives the runs of a job that is being deleted. It reports false if it has left some to the backlog.
func removeRuns(c *change, key model.JobKey) (finished bool) {
	stats := c.statsFor(key)
	if c.supports(model.FeatureRemovedHistory) {
		defer c.putStats(stats)
	}
	for r := range c.Runs(key) {
		if c.yieldJob(backlogDelete, key) {
			return false
		}
		archiveRun(c, stats, r, 0)
		dropEndedRun(c, r)
		noteRemovedRun(c, stats, r)
	}
	return true
}

// reviveJob gives a new job the history of a deleted one of its name, and returns the last version of that.
func reviveJob(c *change, key model.JobKey, at model.Time) uint64 {
	deleted := c.DeletedJob(key)
	if deleted == nil {
		return 0
	}
	c.remove(tableDeleted, deleted)
	stats := c.statsFor(key)
	for f := range c.FiresFrom(key, at+1) { // from before cluster time was set back: they would stop the new job's
		dropFire(c, f, stats, at)
	}
	c.putStats(stats)
	return deleted.Version
}

// forgetJob removes the history of a job that is gone. If the command must yield, the job stays among the deleted jobs,
// and the next PruneHistory continues.
func forgetJob(c *change, key model.JobKey) {
	deleted, stats := c.DeletedJob(key), c.statsFor(key)
	stop := func() bool {
		if deleted == nil || !c.mustYield() {
			return false
		}
		c.putStats(stats)
		return true
	}
	for f := range c.Fires(key) {
		if stop() {
			return
		}
		c.deleteFire(f)
		stats.Fires--
	}
	for b := range c.Backfills(key, 0) {
		if stop() {
			return
		}
		c.remove(tableBackfills, b)
		stats.Backfills--
	}
	for s := range scan[taskSuccess](&c.View, tableTaskSuccesses, indexID, rowkey.Job(key)) {
		if stop() {
			return
		}
		c.remove(tableTaskSuccesses, s)
	}
	for v := range c.Versions(key) {
		c.deleteVersion(v)
	}
	if deleted != nil {
		c.remove(tableDeleted, deleted)
	}
	noteForgottenJob(c, stats)
	c.deleteStats(key)
}
