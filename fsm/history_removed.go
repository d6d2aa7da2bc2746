package fsm

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file records removals from the history, so that a list can report the time from which it is complete. No command
// depends on these records, except that they keep a deleted job known.

// removeFromHistory moves an ended run to the archive, and counts that in stats, which the caller puts. now is 0 unless
// the run is removed because of its age.
func removeFromHistory(c *change, stats *model.JobStats, r *model.Run, now model.Time) {
	archiveRun(c, stats, r, now)
	discardRun(c, stats, r)
}

// discardRun is like removeFromHistory, but does not archive the run.
func discardRun(c *change, stats *model.JobStats, r *model.Run) {
	dropEndedRun(c, r)
	dropRunOf(stats, r)
	noteRemovedRun(c, stats, r)
}

// noteRemovedRun adds a run to stats.Removed, and to stats.OtherSums unless an outcome stands for it.
func noteRemovedRun(c *change, stats *model.JobStats, r *model.Run) {
	if !c.supports(model.FeatureRemovedHistory) {
		return
	}
	until, clock := r.EndedAt, c.Settings().Clock
	if clock != nil && r.ModifyIndex < clock.Index {
		until = min(until, clock.To) // the run ended before cluster time was set, and possibly in what is now the future
	}
	if !r.HasOwnFire() && r.DueAt() <= until {
		stats.OtherSums = stats.OtherSums.WithRun(r)
	}
	next := model.RemovedRuns{State: r.State, Trigger: r.Trigger, From: min(r.CreatedAt, r.DueAt(), until), Until: until}
	i := slices.IndexFunc(stats.Removed, func(old model.RemovedRuns) bool { return old.State == r.State && old.Trigger == r.Trigger })
	if i < 0 {
		stats.Removed = append(slices.Clip(stats.Removed), next)
		return
	}
	next.From, next.Until = min(next.From, stats.Removed[i].From), max(next.Until, stats.Removed[i].Until)
	stats.Removed = slices.Clone(stats.Removed)
	stats.Removed[i] = next
}

// noteRemovedBackfill records in stats that a request has expired.
func noteRemovedBackfill(c *change, stats *model.JobStats, b *model.Backfill) {
	if c.supports(model.FeatureRemovedHistory) {
		stats.BackfillsRemovedUntil = max(stats.BackfillsRemovedUntil, b.RequestedAt, b.EndedAt)
	}
}

// noteForgottenJob keeps the time up to which a job had history, before its counts are deleted.
func noteForgottenJob(c *change, stats *model.JobStats) {
	var until model.Time
	if stats.Sums != nil {
		until = stats.Sums.Until
	}
	for _, removed := range stats.Removed {
		until = max(until, removed.Until)
	}
	changeLosses(c, func(l *model.HistoryLosses) { l.Forgotten = max(l.Forgotten, until) })
}

// changeLosses applies edit to a copy of the cluster's losses, and stores the copy if it differs.
func changeLosses(c *change, edit func(*model.HistoryLosses)) {
	if !c.supports(model.FeatureRemovedHistory) {
		return
	}
	s := *c.Settings()
	old := *cmp.Or(s.Losses, &model.HistoryLosses{})
	next := old
	edit(&next)
	if next != old {
		s.Losses = &next
		c.putSettings(&s)
	}
}

// rewindLosses moves the losses that lie after a cluster time that was set back to that time. Otherwise lists would
// count as incomplete until the clock had caught up.
func rewindLosses(c *change, to model.Time) {
	changeLosses(c, func(l *model.HistoryLosses) {
		l.Unrecorded, l.Forgotten = min(l.Unrecorded, to), min(l.Forgotten, to)
		l.RestoredFrom, l.RestoredAt, l.Moved = min(l.RestoredFrom, to), min(l.RestoredAt, to), min(l.Moved, to)
	})
}

// rewindRemoved is like rewindLosses for the records of one job.
func rewindRemoved(c *change, old *model.JobStats, to model.Time) {
	isLater := func(r model.RemovedRuns) bool { return r.Until > to }
	if max(old.BackfillsRemovedUntil, old.DiscardedUntil) <= to && !slices.ContainsFunc(old.Removed, isLater) {
		return
	}
	stats := c.statsFor(old.JobKey())
	stats.BackfillsRemovedUntil, stats.Removed = min(old.BackfillsRemovedUntil, to), slices.Clone(old.Removed)
	stats.DiscardedUntil = min(old.DiscardedUntil, to)
	if old.OtherSums != nil && old.OtherSums.Until >= to {
		stats.OtherSums = old.OtherSums.Before(to)
	}
	for i := range stats.Removed {
		r := &stats.Removed[i]
		r.From, r.Until = min(r.From, to), min(r.Until, to)
	}
	c.putStats(stats)
}

// noteRestore records that the history is now that of the backup, with the losses that it already had.
func (s *restoration) noteRestore() {
	backup, now := cmp.Or(s.settings, &model.Settings{}), s.cmd.At
	earlier := cmp.Or(backup.Losses, &model.HistoryLosses{})
	changeLosses(s.change, func(l *model.HistoryLosses) {
		l.RestoredFrom, l.RestoredAt = min(s.result.CreatedAt, now), now
		if earlier.RestoredAt != 0 {
			l.RestoredFrom = min(l.RestoredFrom, earlier.RestoredFrom)
		}
		if s.cmd.NoHistory {
			l.RestoredFrom = 0
		}
		if backup.Cluster != s.own.Settings().Cluster {
			l.Moved, l.MovedArchive = now, s.bringsArchive() && earlier.ArchiveLostUntil() == 0
		}
		l.Forgotten, l.Unrecorded = min(earlier.Forgotten, now), min(earlier.Unrecorded, now)
		if !model.FeatureRemovedHistory.InFormat(s.result.Format) {
			l.Unrecorded = now
		}
	})
}

// Each of the lists below has a maximum length. A full list is assumed to have lost rows, because the state does not
// reliably record how many rows were removed.

// AuditRemovedUntil returns the time up to which rows may have been removed from the audit log, or 0.
func AuditRemovedUntil(v *View) (until model.Time) {
	for class := range auditClasses {
		newest := First(backFrom[auditPage](v, tableAudit, indexID, rowkey.Number(class.last())))
		if newest == nil || newest.Last < class.first()+MaxAuditRows {
			continue
		}
		// The oldest page holds the oldest row that is kept. It may also hold older ones, which Audit omits.
		oldest := First(from[auditPage](v, tableAudit, indexID, rowkey.Number(class.first())))
		for _, row := range oldest.Rows {
			until = max(until, row.At)
		}
	}
	return until
}

// ClusterEventsRemovedUntil returns the time up to which events may have been removed from the history of the cluster,
// or 0. Unless namespace is empty, it considers only the events of that namespace.
func ClusterEventsRemovedUntil(v *View, namespace string) (until model.Time) {
	whole := v.Whole()
	noteIfFull := func(index, counter string, key []byte, limit int) {
		if whole.counted(tableClusterEvents, counter, key) >= limit {
			until = max(until, First(scan[model.ClusterEvent](whole, tableClusterEvents, index, key)).At)
		}
	}
	noteIfFull(byNamespaced, namespacedCount, namespacedKey, maxNamespaceEvents)
	var previous []byte
	for e := range scan[model.ClusterEvent](v, tableClusterEvents, byClass, nil) {
		class := eventClass(e)
		if !bytes.Equal(class, previous) && (namespace == "" || e.Namespace == namespace) {
			noteIfFull(byClass, classCount, class, maxEventsOfClass)
		}
		previous = class
	}
	return until
}

// OutagesRemovedUntil returns the time up to which periods without a leader may have been removed from their list, or 0.
func OutagesRemovedUntil(v *View) model.Time {
	outages := v.Settings().Outages
	if len(outages) < maxOutages {
		return 0
	}
	return outages[0].From
}

// NotificationsRemovedUntil returns the time up to which failed and dropped notifications may have been removed from
// their list, or 0.
func NotificationsRemovedUntil(v *View) model.Time {
	if v.notifyStats().Kept < MaxKeptNotifications {
		return 0
	}
	return First(scan[model.Notification](v.Whole(), tableNotifications, byKept, nil)).OccurredAt
}

// ScaleEventsRemovedUntil returns the time up to which decisions of the autoscaler may have been removed, or 0.
func ScaleEventsRemovedUntil(v *View) model.Time {
	events := slices.Collect(v.scaleEvents())
	if len(events) < maxScaleEvents {
		return 0
	}
	return events[len(events)-maxScaleEvents].At
}
