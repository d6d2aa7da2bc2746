package fsm

import (
	"math"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PruneHistory drops what is older than each job's history says, seen from At.
type PruneHistory struct {
	At   Time     `codec:"at"`
	Jobs []JobKey `codec:"j"`
	// Forget are deleted jobs of which nothing is to stay, since there are too many.
	Forget []JobKey `codec:"f,omitempty"`
}

// maxDroppedFires bounds the rows of a job that one command drops: a history may be cut from years to days.
const maxDroppedFires = 10_000

func applyPruneHistory(c *change, cmd *PruneHistory) (any, error) {
	for _, key := range cmd.Jobs {
		deleted := c.DeletedJob(key)
		if deleted != nil || c.Job(key) != nil {
			pruneJob(c, key, cmd.At)
		}
		if deleted != nil {
			pruneDeleted(c, deleted, cmd.At)
		}
	}
	for _, key := range cmd.Forget {
		if c.DeletedJob(key) != nil {
			forgetJob(c, key)
		}
	}
	return nil, nil
}

func pruneJob(c *change, key JobKey, now Time) {
	history := c.historyOf(key)
	stats := c.statsFor(key)
	before := stats.Runs + stats.Fires + stats.Backfills
	for r := range c.Runs(key) {
		if r.State.Ended() && c.Outlived(r.EndedAt, now, history.KeepFor()) {
			c.deleteRun(r.ID)
			dropRunOf(stats, r)
		}
	}
	pruneFires(c, key, stats, now, history.KeepOutcomesFor())
	for b := range c.Backfills(key, 0) {
		if c.backfillExpired(b, now, history) {
			c.remove(tableBackfills, b)
			stats.Backfills--
		}
	}
	if stats.Runs+stats.Fires+stats.Backfills != before {
		c.putStats(stats)
	}
}

func pruneFires(c *change, key JobKey, stats *JobStats, now Time, keep Duration) {
	ahead := c.AheadOf(key, now) != nil // then those in between are the newest
	least := c.leastFires(stats)
	for f := range c.Fires(key) {
		old := c.Outlived(f.ScheduledAt, now, keep)
		if !old && !ahead || stats.Fires <= least {
			return
		}
		if old && c.fireExpired(f, now, keep) && !c.RunActive(f.RunID) {
			dropFire(c, f, stats)
		}
	}
}

// leastFires returns how many rows of a job's ledger a command leaves in any case.
func (v *View) leastFires(stats *JobStats) int {
	if !v.keepsCauses() {
		return math.MinInt
	}
	return stats.Fires - maxDroppedFires
}

// dropFire removes a decided row of the ledger, and counts it in the sums of stats, which the caller puts.
func dropFire(c *change, f *Fire, stats *JobStats) {
	c.deleteFire(f)
	stats.Fires--
	if c.keepsCauses() {
		stats.Sums = stats.Sums.With(f)
	}
}

// fireExpired reports whether a row is too old. One that stands for many times is as old as the last of them.
func (v *View) fireExpired(f *Fire, now Time, keep Duration) bool {
	t := f.ScheduledAt
	if v.keepsCauses() {
		t = f.Last()
	}
	return f.Outcome != "" && v.Outlived(t, now, keep)
}

// backfillExpired reports whether a request may be forgotten: not before the row that it has healed.
func (v *View) backfillExpired(b *model.Backfill, now Time, h History) bool {
	return !b.Queued && v.Outlived(b.RequestedAt, now, h.KeepOutcomesFor()) && !v.RunActive(b.RunID) && v.Fire(b.JobKey(), b.Row) == nil
}

// pruneDeleted drops the versions of a deleted job with its last outcomes, and the rest with its sums.
func pruneDeleted(c *change, job *model.DeletedJob, now Time) {
	switch versions, all := c.deletedExpired(job, now); {
	case all:
		forgetJob(c, job.Key())
	case versions:
		for v := range c.Versions(job.Key()) {
			c.deleteVersion(v)
		}
	}
}

func (v *View) deletedExpired(job *model.DeletedJob, now Time) (versions, all bool) {
	keep, stats := job.History.KeepOutcomesFor(), v.Stats(job.Key())
	if !v.Outlived(job.DeletedAt, now, keep) || stats.Fires > 0 {
		return false, false
	}
	return v.Version(job.Key(), job.Version) != nil, stats.Sums == nil || v.Outlived(job.DeletedAt, now, keep+model.KeptSumDays*model.Day)
}

// Prunable reports whether PruneHistory would find something of the job that stats are of. It looks at the
// oldest of each kind.
func (v *View) Prunable(stats *JobStats, now Time) bool {
	key := stats.JobKey()
	if deleted := v.DeletedJob(key); deleted != nil {
		if versions, all := v.deletedExpired(deleted, now); versions || all {
			return true
		}
	}
	if stats.Fires+stats.Runs+stats.Backfills == 0 {
		return false
	}
	history := v.historyOf(key)
	for _, f := range []*Fire{firstOf(v.Fires(key)), v.AheadOf(key, now)} {
		if f != nil && v.fireExpired(f, now, history.KeepOutcomesFor()) {
			return true
		}
	}
	if r := firstOf(v.Runs(key)); r != nil && r.State.Ended() && v.Outlived(r.EndedAt, now, history.KeepFor()) {
		return true
	}
	return stats.Backfills > 0 && v.backfillExpired(firstOf(v.Backfills(key, 0)), now, history)
}
