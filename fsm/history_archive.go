package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file collects the rows that an entry removes from memory, and passes them to the archive. Apply never reads the
// archive, so its result does not depend on whether the server has one.

// Record is a run, an outcome or an audit row that has left memory. Exactly one of Run, Fire and Audit is set. The rows
// are shared, and must not be changed.
type Record struct {
	// Index is the log index of the entry that removed the row.
	Index uint64
	Run   *model.Run
	// Tasks, Shards and Version belong to Run. Version is nil if it was removed before the run.
	Tasks   []*model.RunTask
	Shards  []*model.Shard
	Version *model.JobVersion
	Fire    *model.Fire
	Audit   *model.AuditRow
}

// Archiver receives the records of a store. Every server gets the same records for the same part of the log.
type Archiver interface {
	// Add receives all records of a part of the log, in the order of their indexes, before readers can see that the rows
	// have left memory. It must not block or read the store. A part is skipped if the store loads a snapshot.
	Add(part model.LogRange, records []Record)
	// Sync waits for a limited time until the records that were added are on disk. The store calls it before it writes a
	// snapshot, because the log may be truncated afterwards.
	Sync()
}

// SetArchiver sets the archiver for the entries that follow. Raft must not be running.
func (s *Store) SetArchiver(a Archiver) {
	s.archiver = a
	s.state.Load().archiver = a
}

// archive passes the records of the entries after the index after to the archiver. It uses the committed settings.
func (st *state) archive(after, last uint64, records []Record) {
	settings := st.settings.Load()
	if st.archiver == nil || settings.Archive == nil || last <= settings.Archive.Since {
		return
	}
	st.archiver.Add(model.LogRange{Cluster: settings.Cluster, After: max(after, settings.Archive.Since), Last: last}, records)
}

// beginArchive starts the archive after the current entry, if the settings have just come to allow that.
func beginArchive(s *model.Settings, index uint64) {
	if s.Archive == nil && s.Cluster != "" && s.Supports(model.FeatureArchive) {
		s.Archive = &model.Archive{Since: index}
	}
}

// maxAncestors bounds the recoveries and restores across which the archive stays readable.
const maxAncestors = 32

// withAncestors returns an archive that also has the given ancestors, unless it has their clusters already.
func withAncestors(old *model.Archive, ancestors ...model.LogRange) *model.Archive {
	next := *old
	for _, a := range ancestors {
		if !slices.ContainsFunc(old.Ancestors, func(known model.LogRange) bool { return known.Cluster == a.Cluster }) {
			next.Ancestors = append(slices.Clip(next.Ancestors), a)
		}
	}
	next.Ancestors = next.Ancestors[max(0, len(next.Ancestors)-maxAncestors):]
	return &next
}

// archives reports whether a row of a job goes to the archive. The row is from the time t, and age is the job's limit
// for such rows, or 0. now is 0 unless the row may have exceeded that limit. If the row is discarded instead, archives
// records that in stats, which the caller puts.
func (c *change) archives(stats *model.JobStats, history model.History, age model.Duration, t, now model.Time) bool {
	if !c.supports(model.FeatureArchive) {
		return false
	}
	expired := age != 0 && now != 0 && c.Outlived(t, now, age)
	if c.Settings().Archive != nil && history.IsArchived() && !expired {
		return true
	}
	stats.DiscardedUntil = max(stats.DiscardedUntil, min(t, cmp.Or(now, t)))
	return false
}

// archiveRun captures a run that is about to be removed. now is as for archives.
func archiveRun(c *change, stats *model.JobStats, r *model.Run, now model.Time) {
	if history := c.historyOf(r.JobKey()); c.archives(stats, history, history.Age, r.EndedAt, now) {
		c.draft.records = append(c.draft.records, recordOf(&c.View, r))
	}
}

// archiveFire captures an outcome that is about to be removed.
func archiveFire(c *change, stats *model.JobStats, f *model.Fire, now model.Time) {
	if history := c.historyOf(f.JobKey()); c.archives(stats, history, history.OutcomeAge(), f.Last(), now) {
		c.draft.records = append(c.draft.records, Record{Index: c.index, Fire: f})
	}
}

func recordOf(v *View, r *model.Run) Record {
	return Record{
		Index: v.index, Run: r, Tasks: slices.Collect(v.Tasks(r.ID)), Shards: slices.Collect(v.Shards(r.ID)), Version: v.Version(r.JobKey(), r.Version),
	}
}

// replacedRecords returns the runs and outcomes of a state that the entry with the given index replaces by a backup. A
// run that has not ended counts as cancelled at the time of the restore. next is the restored state.
func replacedRecords(v, next *View, index uint64, at model.Time) (records []Record) {
	if v.Settings().Archive == nil {
		return nil
	}
	for stats := range v.AllStats() {
		if !v.historyOf(stats.JobKey()).IsArchived() {
			continue
		}
		for f := range v.Fires(stats.JobKey()) {
			if f.Outcome != "" && f.ScheduledAt <= at {
				records = append(records, Record{Index: index, Fire: f})
			}
		}
	}
	for r := range v.AllRuns("") {
		if !v.historyOf(r.JobKey()).IsArchived() || !r.State.Ended() && r.StartedAt == 0 && !(v.supports(model.FeatureRestoredUndone) && isDroppedBy(next, r, at)) {
			continue
		}
		record := recordOf(v, r)
		record.Index = index
		if !r.State.Ended() {
			ended := *r
			ended.State, ended.EndedAt, ended.Reason = model.RunCancelled, at, "a backup was restored while it was active"
			record.Run = &ended
		}
		records = append(records, record)
	}
	return records
}

// inheritArchive makes the past of the backup's cluster a part of this cluster's past. The files of that cluster may
// reach beyond the backup, but not as far as the index of the restored state.
func (s *restoration) inheritArchive(settings *model.Settings) {
	if settings.Archive == nil || s.settings == nil || s.settings.Archive == nil || s.settings.Cluster == settings.Cluster {
		return
	}
	backup := s.settings.Archive
	past := model.LogRange{Cluster: s.settings.Cluster, After: backup.Since, Last: s.change.index - 1, FromBackup: true}
	ancestors := slices.Clone(backup.Ancestors)
	if s.bringsArchive() {
		ancestors = append(ancestors, model.LogRange{Cluster: past.Cluster, After: past.After, Last: s.result.Index})
		past.After = s.result.Index
	} else {
		for i := range ancestors {
			ancestors[i].FromBackup = true
		}
	}
	ancestors = slices.DeleteFunc(append(ancestors, past), func(a model.LogRange) bool { return a.Cluster == settings.Cluster })
	settings.Archive = withAncestors(settings.Archive, ancestors...)
	erasures := slices.Concat(backup.Erasures, settings.Archive.Erasures) // a copied file may predate those of the backup
	slices.SortStableFunc(erasures, func(a, b model.Erasure) int { return cmp.Compare(a.Index, b.Index) })
	erasures = withoutRepeats(erasures)
	settings.Archive.Erasures = erasures[max(0, len(erasures)-maxErasures):]
}

// bringsArchive reports whether the servers must have the archived records of the backup's past.
func (s *restoration) bringsArchive() bool {
	return s.cmd.HasArchive && s.own.supports(model.FeatureRestoredArchive)
}

// noteUnarchived records whether the restore discards runs that the archive does not get. The restored jobs cannot tell.
func (s *restoration) noteUnarchived() {
	settings := *s.change.Settings()
	if settings.Archive == nil {
		return
	}
	from := max(cmp.Or(settings.Losses, &model.HistoryLosses{}).RestoredFrom, 1)
	lacks := cmp.Or(s.own.Settings().Losses, &model.HistoryLosses{}).Forgotten >= from
	for stats := range s.own.AllStats() {
		lacks = lacks || stats.DiscardedUntil >= from || !s.own.historyOf(stats.JobKey()).IsArchived()
	}
	if lacks {
		settings.Archive = new(*settings.Archive)
		settings.Archive.LacksReplaced = true
		s.change.putSettings(&settings)
	}
}

// isOwnPast reports whether the backup is an earlier state of the log that has led to the replaced state.
func (s *restoration) isOwnPast() bool {
	own := s.own.Settings()
	if own.Archive == nil || s.settings == nil {
		return false
	}
	return slices.ContainsFunc(append(slices.Clone(own.Archive.Ancestors), model.LogRange{Cluster: own.Cluster, Last: s.own.index}), func(part model.LogRange) bool {
		return part.Cluster == s.settings.Cluster && !part.FromBackup && s.result.Index <= part.Last
	})
}
