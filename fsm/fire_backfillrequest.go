package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides which times of a heal or backfill enter the queue.

// queueBackfill queues a time unless it has had its run, and reports whether it did.
func queueBackfill(c *change, cmd *QueueBackfills, stats *model.JobStats, t BackfillTime) bool {
	key := stats.JobKey()
	row := cmp.Or(c.Fire(key, t.Time), c.Fire(key, t.Row))
	archived := t.Archived != nil && c.supports(model.FeatureResumingHeals) && (row == nil || row.MayHaveRun() || c.hidesFailure(row, t.Archived))
	if archived {
		row = t.Archived
	}
	if !cmd.takes(&c.View, stats, t.Time, row) {
		return false
	}
	b := cmd.newRequest(c, key, t, row)
	switch old := c.Backfill(key, t.Time); {
	case old == nil:
		stats.Backfills++
	case !cmd.Again && repeatsRequest(b, old), old.Queued, old.RequestedAt >= cmd.At, c.RunActive(old.RunID):
		return false
	default:
		b.RunID, b.Result, b.Healed, b.HadParams = old.RunID, old.Result, old.Healed, old.HadParams
		b.Uncounted, b.NoWork, b.Prior = old.Uncounted, old.NoWork, old.Prior
		b.Repeats = c.supports(model.FeaturePlannedRedo) && !old.HadParams && AsksToRepeat(&c.View, row, old)
		b.LoadsFrom = cmp.Or(b.LoadsFrom, unloadedFrom(old))
		if c.supports(model.FeatureHealUndone) {
			b.EndedAt = old.EndedAt
		}
	}
	if row != nil && row.Result != "" && (archived || b.Resumes) && LatestRun(row, b).RunID == row.RunID {
		// The row is not in memory, or may leave it before the time's turn.
		b.RunID, b.Result, b.EndedAt, b.Uncounted = row.RunID, row.Result, row.EndedAt, false
		mayBeUpdated := c.Run(row.RunID) != nil && c.supports(model.FeaturePlannedRedo) // the row keeps the version that was due
		b.NoWork = row.NoWork || !mayBeUpdated && isIndivisible(c.Version(key, row.Version))
	}
	c.put(tableBackfills, b)
	return true
}

// unloadedFrom returns the beginning of the period that a request was to reload and has not, or 0.
func unloadedFrom(b *model.Backfill) model.Time {
	if b.Result == model.RunSucceeded {
		return 0
	}
	return b.LoadsFrom
}

// hidesFailure reports whether a row that a restore has brought back is skipped on purpose or done, although a later run has failed.
func (v *View) hidesFailure(row, archived *model.Fire) bool {
	return v.supports(model.FeatureRestoredUndone) && archived.EndedAt > row.EndedAt && !v.RunActive(row.RunID) && UndoneAs(v, row, nil) == ""
}

// repeatsRequest reports whether b duplicates the earlier request old. A regular request does not duplicate a request
// whose runs did not count for the time.
func repeatsRequest(b, old *model.Backfill) bool {
	return b.IsSide() || !old.Uncounted || old.Prior != nil
}

// takes reports whether the command applies to a time, apart from earlier requests. row covers the time, and may be nil.
func (cmd *QueueBackfills) takes(v *View, stats *model.JobStats, t model.Time, row *model.Fire) bool {
	switch {
	case row.HadParams() && cmd.Given == nil: // a new run would get other params
		return false
	case t <= 0 || t > cmd.At, row != nil && v.RunActive(row.RunID), !cmd.selects(v, stats.JobKey(), t, row):
		return false
	case isSkippedIn(row, t), cmd.Undone:
		return true
	}
	return cmd.Trigger != model.TriggerHeal && (cmd.Again || row == nil && !stats.Sums.Covers(t))
}

// isSkippedIn reports whether a row, which may be nil, records that a time had no run.
func isSkippedIn(row *model.Fire, t model.Time) bool {
	return row != nil && row.Healable() && row.Covers(t)
}

// newRequest returns the queued request for a time, without the results of earlier runs.
func (cmd *QueueBackfills) newRequest(c *change, key model.JobKey, t BackfillTime, row *model.Fire) *model.Backfill {
	b := &model.Backfill{
		Namespace: key.Namespace, Job: key.Name, Time: t.Time, Trigger: cmd.Trigger,
		Queued: true, Parallel: max(cmd.Parallel, 1), By: c.actor.String(), RequestedAt: cmd.At,
		Schedules: t.Schedules, ScheduleDigest: t.ScheduleDigest, LoadsFrom: t.LoadsFrom,
		Resumes: cmd.resumes(&c.View), Again: cmd.Anew && c.supports(model.FeatureWholeLoads), Answer: cmd.Answer,
	}
	if c.supports(model.FeatureDayBeforeJitter) {
		b.Jitter = t.Jitter
	}
	if c.supports(model.FeatureOriginalTime) {
		b.Moved = t.Moved
	}
	if row != nil {
		b.Upstream = row.Upstream
	}
	if isSkippedIn(row, t.Time) {
		b.Row = row.ScheduledAt
	}
	if cmd.Given != nil {
		b.Given = new(*cmd.Given)
		b.Given.Side = c.IsSideRequest(c.currentSpec(key), cmd.Given.Params, t.Schedules)
	}
	b.UnlessDone = (cmd.Undone || cmd.Failed) && !b.IsSide() && c.supports(model.FeatureHealUndone)
	return b
}

// resumes reports whether the command continues the runs that have done a part of their work.
func (cmd *QueueBackfills) resumes(v *View) bool {
	return (cmd.Undone || cmd.Failed) && !cmd.Anew && cmd.Given == nil && v.supports(model.FeatureResumingHeals)
}

// selects reports whether a time passes the command's filter by result, if it has one. row covers the time, and may be nil.
func (cmd *QueueBackfills) selects(v *View, key model.JobKey, t model.Time, row *model.Fire) bool {
	b := v.Backfill(key, t)
	switch {
	case cmd.Undone:
		return UndoneAs(v, row, b) != ""
	case !cmd.Failed || !v.supports(model.FeatureFailedBackfills):
		return true
	case row != nil && row.ScheduledAt != t:
		row = nil // the time was skipped
	}
	return HasFailed(v, row, b, cmd.Given != nil)
}
