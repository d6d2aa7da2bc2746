package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// WithPastTimes returns a disposable copy of a view in which the rule for a time also sees what memory has forgotten. It
// has the given archived ledger rows, and each of the ended runs counts for its time as if a request had recorded it.
// Apply never reads the archive, so the leader decides with such a copy and passes the result in [BackfillTime.Archived].
func WithPastTimes(v *View, rows []*model.Fire, runs []*model.Run) *View {
	withRows := fork(v, func(c *change) {
		for _, f := range rows {
			putRecordedFire(c, f)
		}
	})
	return fork(withRows, func(c *change) { // a search backwards sees only the rows of an earlier fork
		for _, r := range runs {
			countPastRun(c, r)
		}
	})
}

// countPastRun makes a run the latest one of its time, unless it does not count or a later one is known.
func countPastRun(c *change, r *model.Run) {
	key, t := r.JobKey(), r.FireTime()
	if t == 0 || !r.State.Ended() || r.Side || r.NeverRan() || r.Premature || c.Job(key) == nil {
		return
	}
	row, old := cmp.Or(c.Fire(key, t), c.FireCovering(key, t)), c.Backfill(key, t)
	if c.isUnderWay(row, old) || LatestRun(row, old).EndedAt >= r.EndedAt {
		return
	}
	b := &model.Backfill{
		Namespace: key.Namespace, Job: key.Name, Time: t, Trigger: r.Trigger, Jitter: r.Jitter, Moved: r.Moved, By: r.StartedBy, RequestedAt: r.CreatedAt,
		RunID: r.ID, Result: r.State, EndedAt: r.EndedAt, NoWork: isIndivisible(c.Version(key, r.Version)), HadParams: r.ParamsGiven, UnlessDone: true,
	}
	if row != nil && row.Healable() {
		b.Row = row.ScheduledAt
	}
	c.put(tableBackfills, b)
	if stats := c.statsFor(key); old == nil {
		stats.Backfills++
		c.putStats(stats)
	}
}
