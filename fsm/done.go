package fsm

import "github.com/rota-scheduler/rota/fsm/model"

// The files done*.go decide when work is done. Alerts, followers, waits, heal, backfill, health and "rota why" all call
// them. docs/runs/heal-and-backfill.md describes the rule for users:
//
//  1. A side run changes nothing for the regular work of its job (done_run.go).
//  2. Any other run counts for its run.time, whatever started it.
//  3. An idle run has succeeded without doing any work (done_run.go).
//  4. A time is done if the latest run that counts for it has succeeded, even if that run was idle (this file).
//  5. A failure has recovered when a later success has run the tasks that had failed (done_recovery.go).
//
// Two rows describe a time: the ledger row that covers it, and the request that a person has made for it, if any.

// UndoneAs returns the way in which the work of a time is undone by accident, such as [model.UndoneFailed]. It returns ""
// if the work is done, under way or skipped on purpose. A time that a restore has skipped or cancelled is undone, although
// it may have run after the backup. row is the ledger row that covers the time, and b is the request for it. Both may be nil.
func UndoneAs(v *View, row *model.Fire, b *model.Backfill) string {
	b = b.Counted()
	if way := undoneByItself(v, row, b); way != "" && !v.isCovered(row, b) {
		return way
	}
	return ""
}

// undoneByItself is like UndoneAs, but ignores that a later run of an incremental job may have covered the time.
func undoneByItself(v *View, row *model.Fire, b *model.Backfill) string {
	result, countsRestored := latestRunOf(row, b).Result, v.supports(model.FeatureRestoredUndone)
	switch {
	case v.isUnderWay(row, b) || result == model.RunSucceeded:
		return ""
	case result == model.RunFailed:
		return model.UndoneFailed
	case b != nil && b.Result == model.RunCancelled:
		run := v.Run(b.RunID)
		restored := b.EndedAt == 0 || run != nil && run.Failure.Is(model.CauseRestored)
		if restored && !countsRestored || b.Healed || row != nil && row.Result == model.RunSucceeded {
			return ""
		}
		return model.UndoneCancelled
	case row == nil:
		return ""
	case result == model.RunCancelled && (row.Failure.IsCancelledOnRequest() || countsRestored && row.Failure.Is(model.CauseRestored)):
		return model.UndoneCancelled
	case v.countsAsMissed(row):
		return model.UndoneMissed
	}
	return ""
}

// countsAsMissed reports whether a row was skipped although its work was due. That includes the times that a restore has skipped.
func (v *View) countsAsMissed(row *model.Fire) bool {
	if row.MayHaveRun() {
		return v.supports(model.FeatureRestoredUndone) && !v.isPausedSince(row)
	}
	return row.Healable() && IsMissed(v, row)
}

// isPausedSince reports whether a job has been paused from the first scheduled time of a row until now. A restore may have brought
// that pause back after it had ended, so the row counts as missed once the job is resumed.
func (v *View) isPausedSince(row *model.Fire) bool {
	job := v.Job(row.JobKey())
	return job != nil && row.Upstream == nil && job.Paused && job.PausedAt <= row.ScheduledAt
}

// isUnderWay reports whether a run for a time is queued or active, given its row and its request. Both may be nil.
func (v *View) isUnderWay(f *model.Fire, b *model.Backfill) bool {
	return f != nil && v.RunActive(f.RunID) || b != nil && (b.Queued || v.RunActive(b.RunID))
}

// latestRunOf returns the run for a time that has ended last, given its row and its request. Both may be nil.
func latestRunOf(f *model.Fire, b *model.Backfill) model.RunForTime {
	switch {
	case b != nil && b.Result != "" && (f == nil || b.EndedAt == 0 || b.EndedAt >= f.EndedAt):
		return b.Run()
	case f != nil:
		return model.RunForTime{RunID: f.RunID, Result: f.Result, EndedAt: f.EndedAt, NoWork: f.NoWork}
	}
	return model.RunForTime{}
}

// LatestRun returns the most recently ended run that counts for a time. Its result decides whether the time is done.
// The parameters row and b are as for [UndoneAs].
func LatestRun(row *model.Fire, b *model.Backfill) model.RunForTime {
	return latestRunOf(row, b.Counted())
}

// HasFailed reports whether a time is undone because its latest run has failed. With withSide, it also reports whether the
// latest run is a side run that has failed.
func HasFailed(v *View, row *model.Fire, b *model.Backfill, withSide bool) bool {
	if withSide && b != nil && b.Uncounted && b.Result == model.RunFailed && !v.isUnderWay(row, b) {
		return true
	}
	return UndoneAs(v, row, b) == model.UndoneFailed
}

// Supersedes is [LatestRun] for runs that are in memory, and need no row in the ledger. It reports whether r decides about
// its run.time in place of older, which was created before r and may be nil. An active run decides before an ended one.
func Supersedes(r, older *model.Run) bool {
	switch {
	case r.Side || r.NeverRan() || r.Premature:
		return false
	case older == nil || !r.State.Ended():
		return true
	}
	return older.State.Ended() && (r.EndedAt >= older.EndedAt || r.CreateIndex > older.ModifyIndex)
}
