package archive

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Reader reads the records that are missing from one view of the state. It hides the records that the view would hide,
// those that were erased, and those beyond their job's age limit. It is for one request, and for one goroutine.
//
// Its methods do not fail. They leave out what cannot be read, and [Reader.Loss] reports that afterwards.
type Reader struct {
	archive *Archive
	view    *fsm.View
	now     model.Time
	*contents
	erasures *erasures
	loss     Loss
	// queued holds the records of the batches that are in no segment. It is filled when it is first needed.
	queued map[queueKey][]*fsm.Record
	// entries caches the results of queuedEntries.
	entries map[queueKey][]Entry
	// showsReplaced is set by WithReplaced.
	showsReplaced bool
}

type queueKey struct {
	typ recordType
	job model.JobKey
}

// Read returns a reader for a view at the cluster time now. It returns nil if a is nil, or the cluster has no archive.
func (a *Archive) Read(v *fsm.View, now model.Time) *Reader {
	settings := v.Whole().Settings()
	if a == nil || settings.Archive == nil {
		return nil
	}
	r := &Reader{archive: a, view: v, now: now, contents: a.contentsAt(v), erasures: erasuresOf(settings), entries: map[queueKey][]Entry{}}
	if slices.ContainsFunc(r.lineage, func(part model.LogRange) bool { return overlaps(r.expired.Ranges, part) }) {
		r.loss.Expired = r.expired.Until
	}
	for _, g := range r.gaps(now) {
		if !g.FromBackup { // the state records the time of the restore
			r.loss.Gap = max(r.loss.Gap, g.until)
		}
	}
	return r
}

// WithReplaced returns a reader that shows every version of a record, even if memory has one. A restore brings back the earlier
// state of a run, so the newest version may lack the run's real result.
func (r *Reader) WithReplaced() *Reader {
	all := *r
	all.showsReplaced = true
	return &all
}

// Loss holds the times up to which a server may lack records of any job. A zero field means that there is no such loss.
type Loss struct {
	// Expired is for the records that the limits have removed, and Gap for those that the server should have.
	Expired, Gap model.Time
}

// Loss returns what this server lacks. Call it after reading.
func (r *Reader) Loss() Loss { return r.loss }

// HiddenUntil returns the times up to which runs and outcomes of a job were erased or have exceeded its age limit, or 0.
func (r *Reader) HiddenUntil(job model.JobKey) (runs, fires model.Time) {
	runs, fires = r.ageLimits(job)
	for _, e := range r.erasures.of(job) {
		runs = max(runs, e.At)
		if e.RunID == "" {
			fires = max(fires, e.At)
		}
	}
	return runs, fires
}

// ageLimits returns the times before which a job's age limit hides its runs and its outcomes, or 0.
func (r *Reader) ageLimits(job model.JobKey) (runs, fires model.Time) {
	var history model.History
	switch j := r.view.Catalog().Job(job); {
	case j == nil:
	case j.Deleted != nil:
		history = j.Deleted.History
	case j.Version != nil:
		history = j.Version.History()
	}
	if history.Age == 0 {
		return 0, 0
	}
	return r.now.Add(-history.Age), r.now.Add(-history.OutcomeAge())
}

// note records the result of reading a file, and reports whether it was a success.
func (r *Reader) note(s *segment, err error) bool {
	if err != nil {
		r.loss.Gap = max(r.loss.Gap, min(s.Updated, r.now))
	}
	return err == nil
}

func (r *Reader) queuedRecords() map[queueKey][]*fsm.Record {
	if r.queued != nil {
		return r.queued
	}
	r.queued = map[queueKey][]*fsm.Record{}
	for i := range r.batches {
		b := &r.batches[i]
		for _, part := range subtract(common([]model.LogRange{b.LogRange}, r.lineage), rangesOf(r.segments)) {
			records := b.within(part).records
			for i := range records {
				e := keyOf(&records[i])
				key := queueKey{e.typ, e.Job}
				r.queued[key] = append(r.queued[key], &records[i])
			}
		}
	}
	return r.queued
}

// queuedEntries returns the entries of some queued records, in the order of compareEntries.
func (r *Reader) queuedEntries(key queueKey) []Entry {
	entries, known := r.entries[key]
	if known {
		return entries
	}
	for _, record := range r.queuedRecords()[key] {
		entries = append(entries, queuedEntry(record))
	}
	slices.SortFunc(entries, func(a, b Entry) int { return compareEntries(&a, &b) })
	if len(entries) > 0 {
		r.entries[key] = entries
	}
	return entries
}

func queuedEntry(record *fsm.Record) Entry {
	e := entryOf(record)
	e.queued = record
	return e
}

// shows reports whether the view shows the rows of a job.
func (r *Reader) shows(job model.JobKey) bool {
	return r.view.Visible(&model.JobStats{Namespace: job.Namespace, Job: job.Name}) != nil
}

// Jobs returns the jobs that may have records, in order.
func (r *Reader) Jobs() []model.JobKey {
	jobs := map[model.JobKey]bool{}
	for key := range r.queuedRecords() {
		jobs[key.job] = true
	}
	for i := range r.segments {
		s := &r.segments[i]
		r.note(s, s.view(func(tx *bbolt.Tx) error { return eachJob(tx, func(job model.JobKey) { jobs[job] = true }) }))
	}
	maps.DeleteFunc(jobs, func(job model.JobKey, _ bool) bool { return job.Name == "" || !r.shows(job) })
	return slices.SortedFunc(maps.Keys(jobs), catalog.CompareKeys)
}

func eachJob(tx *bbolt.Tx, visit func(model.JobKey)) error {
	var failure error
	err := eachWithPrefix(tx, jobsBucket, nil, nil, func(_, value []byte) bool {
		var job model.JobKey
		failure = asDamage(model.Unmarshal(value, &job))
		visit(job)
		return failure == nil
	})
	return cmp.Or(err, failure)
}

// Find returns the runs whose IDs begin with a prefix, at most two. If an ID has been used again, it returns the latest
// run with that ID.
func (r *Reader) Find(prefix string) []Entry {
	const limit = 2
	latest := map[string]Entry{}
	add := func(e *Entry) (more bool) {
		old, known := latest[e.RunID]
		if r.filterOf(runRecord, e.Job).allows(e) && (!known || compareEntries(e, &old) < 0) {
			latest[e.RunID] = e.Clone()
		}
		return len(latest) <= limit
	}
	for _, records := range r.queuedRecords() {
		for _, record := range records {
			if record.Run != nil && strings.HasPrefix(record.Run.ID, prefix) {
				add(new(queuedEntry(record)))
			}
		}
	}
	for i := range r.segments {
		s := &r.segments[i]
		r.note(s, s.view(func(tx *bbolt.Tx) error { return eachRun(tx, s, prefix, add) }))
	}
	var found []Entry
	for _, id := range slices.Sorted(maps.Keys(latest))[:min(len(latest), limit)] {
		found = append(found, latest[id])
	}
	return found
}

// runIDIn returns the run's ID in a key of idsBucket.
func runIDIn(key []byte) string { return string(key[:max(len(key)-numberSize-1, 0)]) }

// eachRun calls yield for the runs of a segment whose IDs begin with a prefix, until it returns false.
func eachRun(tx *bbolt.Tx, s *segment, prefix string, yield func(*Entry) bool) error {
	var failure error
	err := eachWithPrefix(tx, idsBucket, []byte(prefix), []byte(prefix), func(idKey, orderKey []byte) bool {
		e := Entry{file: s.file}
		failure = e.read(tx, slices.Concat(orderKey, idKey))
		return failure == nil && (!hasIndex(s.LogRange, e.index) || yield(&e))
	})
	return cmp.Or(err, failure)
}

// read fills an entry from the index, including its job.
func (e *Entry) read(tx *bbolt.Tx, key []byte) error {
	value, err := mustGet(tx, indexBucket, key)
	if err == nil {
		err = e.decode(key, value)
	}
	if err == nil {
		value, err = mustGet(tx, jobsBucket, key[1:jobPrefixSize])
	}
	if err != nil {
		return err
	}
	return asDamage(model.Unmarshal(value, &e.Job))
}

// Load returns the records of some entries, in the same order. The rows are marked as archived, and a record is empty if
// it is hidden or cannot be read. Runs have their tasks, shards and versions only if withDetails is true.
func (r *Reader) Load(entries []Entry, withDetails bool) []fsm.Record {
	records := make([]fsm.Record, len(entries))
	byFile := map[*file][]int{}
	for i := range entries {
		if e := &entries[i]; e.queued != nil {
			records[i] = *e.queued
		} else {
			byFile[e.file] = append(byFile[e.file], i)
		}
	}
	for i := range r.segments {
		s := &r.segments[i]
		places := byFile[s.file]
		if len(places) == 0 {
			continue
		}
		slices.SortFunc(places, func(a, b int) int { return cmp.Compare(entries[a].block, entries[b].block) })
		r.note(s, s.view(func(tx *bbolt.Tx) error {
			blocks := r.archive.newBlockReader(tx)
			for _, i := range places {
				record, _, _, err := blocks.record(entries[i].block, entries[i].position, withDetails)
				if err != nil {
					return err
				}
				records[i] = record
			}
			return nil
		}))
	}
	for i := range records {
		records[i] = r.shown(records[i])
	}
	return records
}

// shown returns a record as the view shows it, with a copy of its row that is marked as archived.
func (r *Reader) shown(record fsm.Record) fsm.Record {
	switch {
	case record.Run != nil && r.view.Visible(record.Run) != nil:
		record.Run = maskedRun(record.Run)
		record.Run.Archived = true
		return record
	case record.Fire != nil && r.view.Visible(record.Fire) != nil:
		record.Fire = new(*record.Fire)
		record.Fire.Archived = true
		return record
	case record.Audit != nil:
		if row, visible := r.view.Visible(record.Audit).(*model.AuditRow); visible {
			record.Audit = new(*row)
			record.Audit.Archived = true
			return record
		}
	}
	return fsm.Record{}
}
