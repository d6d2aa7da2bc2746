// Package undone finds the scheduled times whose work was left undone by accident. Alerts, health, "rota why" and
// "rota heal" all use it, and it asks [fsm.UndoneAs] about each time, so they agree with the command that repeats them.
package undone

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxRows bounds the rows of the ledger that OfJob reads.
const MaxRows = 2000

// AddRow counts the undone times of a row whose class is a mishap.
func AddRow(u *model.Undone, v *fsm.View, f *model.Fire) {
	key, unrequested := f.JobKey(), f.Times()
	for b := range v.Backfills(key, f.ScheduledAt) {
		if b.Time > f.Last() {
			break
		}
		if row := RowOf(v, b); row != nil && row.ScheduledAt == f.ScheduledAt {
			unrequested--
			addRequest(u, v, b)
		}
	}
	if way := fsm.UndoneAs(v, f, nil); way != "" && unrequested > 0 {
		u.Add(way, unrequested, f.ScheduledAt, f.Last())
	}
}

// WayOfRow returns the most serious way in which a time of a row is undone, or "".
func WayOfRow(v *fsm.View, f *model.Fire) string {
	var u model.Undone
	AddRow(&u, v, f)
	switch {
	case u.Failed > 0:
		return model.UndoneFailed
	case u.Cancelled > 0:
		return model.UndoneCancelled
	case u.Missed > 0:
		return model.UndoneMissed
	case u.Queued > 0:
		return model.UndoneQueued
	}
	return ""
}

func addRequest(u *model.Undone, v *fsm.View, b *model.Backfill) {
	if way := WayOf(v, RowOf(v, b), b); way != "" {
		u.Add(way, 1, b.Time, b.Time)
	}
}

// WayOf is like [fsm.UndoneAs], but returns [model.UndoneQueued] for a time that is being made up. A queue can be
// blocked for long, so such a time must not count as done.
func WayOf(v *fsm.View, row *model.Fire, b *model.Backfill) string {
	b = b.Counted()
	isRequested := b != nil && (b.Queued || v.RunActive(b.RunID))
	if isRequested && !b.Healed && (b.UnlessDone || fsm.UndoneAs(v, row, nil) != "") {
		return model.UndoneQueued
	}
	return fsm.UndoneAs(v, row, b)
}

// RowOf returns the row of the ledger that covers the time of a request, or nil.
func RowOf(v *fsm.View, b *model.Backfill) *model.Fire {
	return cmp.Or(v.Fire(b.JobKey(), b.Time), v.Fire(b.JobKey(), b.Row))
}

// OtherRequests yields the requests of a job in a range that no mishap covers, such as a backfill for a time before the
// job existed.
func OtherRequests(v *fsm.View, key model.JobKey, r model.Range) iter.Seq[*model.Backfill] {
	return func(yield func(*model.Backfill) bool) {
		for b := range v.Backfills(key, r.From) {
			if !r.Has(b.Time) {
				return
			}
			if result := b.Counted().Result; result == "" && !b.UnlessDone || result == model.RunSucceeded {
				continue
			}
			if row := RowOf(v, b); (row == nil || !row.Class().IsMishap()) && !yield(b) {
				return
			}
		}
	}
}

// OfJob counts the undone times of a job from a time until now. It returns nil if there are none. The view may lack rows
// up to the time lacksUntil.
func OfJob(v *fsm.View, key model.JobKey, from, now, lacksUntil model.Time) *model.Undone {
	u, read := &model.Undone{}, 0
	for f := range v.FiresBack(key, now) {
		read++
		if f.Last() < from || read > MaxRows {
			break
		}
		if f.Class().IsMishap() {
			AddRow(u, v, f)
		}
	}
	for b := range OtherRequests(v, key, model.Range{From: from, To: now + 1}) {
		addRequest(u, v, b)
	}
	if u.Count() == 0 {
		return nil
	}
	if read > MaxRows || lacksUntil >= max(from, 1) {
		u.Partial, u.From = true, min(u.From, from)
	}
	return u
}

// SucceededWork returns the number of tasks and shards of a run that have succeeded. r may be nil.
func SucceededWork(v *fsm.View, r *model.Run) (shards int) {
	if r == nil {
		return 0
	}
	for s := range v.Shards(r.ID) {
		if s.State == model.ShardSucceeded && !s.Opener {
			shards++
		}
	}
	return shards
}
