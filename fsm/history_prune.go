package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PruneHistory drops what is older than each job's history says, seen from At. It answers with how many of
// Jobs, and then of Forget, it has done: the rest is for another command.
type PruneHistory struct {
	At   model.Time     `codec:"at"`
	Jobs []model.JobKey `codec:"j"`
	// Forget are deleted jobs of which nothing is to stay, since there are too many.
	Forget []model.JobKey `codec:"f,omitempty"`
	Counts []RowCount     `codec:"c,omitempty"`
}

func applyPruneHistory(c *change, cmd *PruneHistory) (any, error) {
	keepCounts(c, cmd.Counts)
	for i, key := range slices.Concat(cmd.Jobs, cmd.Forget) {
		deleted := c.DeletedJob(key)
		switch forget := i >= len(cmd.Jobs); {
		case deleted != nil:
			pruneDeleted(c, deleted, cmd.At, forget)
		case !forget && c.Job(key) != nil:
			pruneJob(c, key, cmd.At, c.historyOf(key))
		}
		if c.exhausted() {
			return i, nil
		}
		if stats := c.Stats(key); stats != nil && c.supports(model.FeatureBacklog) {
			if c.chargeReads(stats.Runs + stats.Backfills); c.exhausted() {
				return i + 1, nil
			}
		}
	}
	return len(cmd.Jobs) + len(cmd.Forget), nil
}

func pruneJob(c *change, key model.JobKey, now model.Time, history model.History) {
	stats := c.statsFor(key)
	before := stats.Runs + stats.Fires + stats.Backfills
	exempt := &exemptions{view: &c.View, job: key, now: now}
	for r := range c.endedRuns(key) {
		if c.mustYield() {
			break
		}
		switch {
		case !c.Outlived(r.EndedAt, now, history.KeepFor()):
		case !exempt.keepsRun(r):
			removeFromHistory(c, stats, r, now)
		case exempt.workspaceExpired(r):
			expireWorkspace(c, c.Run(r.ID)) // dropping an earlier run may have changed this one
		}
	}
	pruneFires(c, stats, history.KeepOutcomesFor(), exempt)
	for b := range c.Backfills(key, 0) {
		if c.exhausted() {
			break
		}
		if c.backfillExpired(b, now, history) && !exempt.hasRun(b.RunID) {
			c.remove(tableBackfills, b)
			stats.Backfills--
			noteRemovedBackfill(c, stats, b)
		}
	}
	if stats.Runs+stats.Fires+stats.Backfills != before {
		c.putStats(stats)
	}
}

// pruneFires drops the oldest rows. Those within one that stands for many times stay with it: it would be taken to
// stand for theirs.
func pruneFires(c *change, stats *model.JobStats, keep model.Duration, exempt *exemptions) {
	key, now := exempt.job, exempt.now
	ahead := c.AheadOf(key, now) != nil // then those in between are the newest
	var covered model.Time
	for f := range c.Fires(key) {
		old := c.Outlived(f.ScheduledAt, now, keep)
		switch {
		case !old && !ahead, c.exhausted():
			return
		case old && (covered == 0 || f.ScheduledAt > covered) && c.fireExpired(f, now, keep) && !exempt.keepsFire(f):
			dropFire(c, f, stats, now)
		case c.supports(model.FeatureFireRangeRetention):
			covered = max(covered, f.Until)
		}
	}
}

// dropFire moves a decided row of the ledger to the archive, and counts it in the sums of stats, which the caller puts. A
// row from before cluster time was set back is neither archived nor counted, because its time is still to come.
func dropFire(c *change, f *model.Fire, stats *model.JobStats, now model.Time) {
	c.deleteFire(f)
	stats.Fires--
	if c.supports(model.FeatureOutcomeSums) && f.Last() <= now.Add(committedAhead) {
		archiveFire(c, stats, f, now)
		stats.Sums = stats.Sums.With(f)
	}
}

// fireExpired reports whether a row is too old. One that stands for many times is as old as the last of them.
func (v *View) fireExpired(f *model.Fire, now model.Time, keep model.Duration) bool {
	t := f.ScheduledAt
	if v.supports(model.FeatureFireRangeRetention) {
		t = max(f.Last(), f.DueAt())
	}
	return f.Outcome != "" && v.Outlived(t, now, keep)
}

// backfillExpired reports whether a request may be forgotten: not before the row that it has healed.
func (v *View) backfillExpired(b *model.Backfill, now model.Time, h model.History) bool {
	return !b.Queued && v.Outlived(max(b.RequestedAt, b.EndedAt), now, h.KeepOutcomesFor()) && !v.RunActive(b.RunID) && v.Fire(b.JobKey(), b.Row) == nil
}

// pruneDeleted removes the versions of a deleted job with its last outcomes. The job stays known for as long as its sums
// are kept, so that lists can report that its runs and outcomes are missing.
func pruneDeleted(c *change, job *model.DeletedJob, now model.Time, forget bool) {
	history := job.History
	if forget {
		history.Outcomes = 1
	}
	pruneJob(c, job.Key(), now, history)
	switch versions, all := c.deletedExpired(job, now); {
	case c.exhausted():
	case all || forget:
		forgetJob(c, job.Key())
	case versions:
		for v := range c.Versions(job.Key()) {
			c.deleteVersion(v)
		}
	}
}

func (v *View) deletedExpired(job *model.DeletedJob, now model.Time) (versions, all bool) {
	keep, stats := job.History.KeepOutcomesFor(), v.Stats(job.Key())
	if !v.Outlived(job.DeletedAt, now, keep) || stats.Fires > 0 {
		return false, false
	}
	hadHistory := stats.Sums != nil || len(stats.Removed) > 0
	return v.Version(job.Key(), job.Version) != nil, !hadHistory || v.Outlived(job.DeletedAt, now, keep+model.KeptSumDays*model.Day)
}

// Prunable reports whether PruneHistory would find something of the job that stats are of. It looks at the
// oldest of each kind that is not exempt.
func (v *View) Prunable(stats *model.JobStats, now model.Time) bool {
	key := stats.JobKey()
	if deleted := v.DeletedJob(key); deleted != nil {
		if versions, all := v.deletedExpired(deleted, now); versions || all {
			return true
		}
	}
	if stats.Fires+stats.Runs+stats.Backfills == 0 {
		return false
	}
	history, exempt := v.historyOf(key), &exemptions{view: v, job: key, now: now}
	return v.hasPrunableFire(history, exempt) || v.hasPrunableRun(history, exempt) || stats.Backfills > 0 && v.hasPrunableBackfill(history, exempt)
}

func (v *View) hasPrunableFire(history model.History, exempt *exemptions) bool {
	for f := range v.Fires(exempt.job) {
		expired := v.fireExpired(f, exempt.now, history.KeepOutcomesFor())
		if !expired && (f.Upstream == nil || !v.Outlived(f.ScheduledAt, exempt.now, history.KeepOutcomesFor())) {
			break
		}
		if expired && !exempt.keepsFire(f) {
			return true
		}
	}
	ahead := v.AheadOf(exempt.job, exempt.now)
	return ahead != nil && v.fireExpired(ahead, exempt.now, history.KeepOutcomesFor())
}

func (v *View) hasPrunableRun(history model.History, exempt *exemptions) bool {
	for r := range v.endedRuns(exempt.job) {
		if !v.Outlived(r.EndedAt, exempt.now, history.KeepFor()) {
			break
		}
		if !exempt.keepsRun(r) || exempt.workspaceExpired(r) {
			return true
		}
	}
	return false
}

func (v *View) hasPrunableBackfill(history model.History, exempt *exemptions) bool {
	for b := range v.Backfills(exempt.job, 0) {
		if !exempt.hasRun(b.RunID) {
			return v.backfillExpired(b, exempt.now, history)
		}
	}
	return false
}
