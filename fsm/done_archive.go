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
	latest := LatestRun(row, old)
	continues := c.wasEndedByRestore(row, latest) && r.EndedAt >= cmp.Or(c.Settings().Losses, &model.HistoryLosses{}).RestoredFrom
	if c.isUnderWay(row, old) || latest.EndedAt >= r.EndedAt && !continues {
		return
	}
	if continues && row != nil && row.EndedAt > r.EndedAt { // r tells what happened after the backup, so the row must not hide it
		row = new(*row)
		row.EndedAt = row.StartedAt
		c.putFire(row)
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

// wasEndedByRestore reports whether the latest run of a time was active in a backup. row may be nil.
func (v *View) wasEndedByRestore(row *model.Fire, latest model.RunForTime) bool {
	if run := v.Run(latest.RunID); run != nil {
		return run.EndedAt == latest.EndedAt && run.Failure.Is(model.CauseRestored)
	}
	if losses := v.Settings().Losses; losses != nil && latest.Result == model.RunCancelled && latest.EndedAt == losses.RestoredAt {
		return true
	}
	return row != nil && row.EndedAt == latest.EndedAt && row.Failure.Is(model.CauseRestored)
}
