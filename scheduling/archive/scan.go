package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"sort"

	"go.etcd.io/bbolt"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// query selects entries by what the index holds.
type query struct {
	typ recordType
	// jobs is one empty key for audit rows.
	jobs []model.JobKey
	// times has a range for each time of an entry. A zero range does not restrict.
	times [catalog.Ended + 1]model.Range
	// kind may be nil.
	kind  func(kind) bool
	marks marks
	// names has a nameKey for each name that a run must have.
	names [][]byte
	// orders may be narrowed during a scan.
	orders bounds
}

var allOrders = bounds{0, math.MaxUint64}

func (q *query) matches(e *Entry) bool {
	for by, r := range q.times {
		if r != (model.Range{}) && (e.Times[by] == 0 || !r.Has(e.Times[by])) {
			return false
		}
	}
	return e.marks&q.marks == q.marks
}

// filter decides which entries of one job a reader shows.
type filter struct {
	reader   *Reader
	hidden   bool
	erasures []model.Erasure
	// from is the earliest end that the job's age limit allows.
	from model.Time
	// inMemory is the lowest order of the job's rows in memory.
	inMemory uint64
}

func (r *Reader) filterOf(typ recordType, job model.JobKey) *filter {
	f := &filter{reader: r, inMemory: math.MaxUint64}
	if typ == auditRecord {
		return f
	}
	f.hidden, f.erasures = !r.shows(job), r.erasures.of(job)
	runs, fires := r.ageLimits(job)
	if typ == runRecord {
		f.from = runs
		for run := range r.view.Runs(job) {
			f.inMemory = run.CreateIndex
			break
		}
		return f
	}
	f.from = fires
	for fire := range r.view.Fires(job) {
		f.inMemory = orderOfTime(fire.ScheduledAt)
		break
	}
	return f
}

// allows reports whether an entry may be read. If memory has the same row, as it can after a restore, memory wins.
func (f *filter) allows(e *Entry) bool {
	v := f.reader.view
	switch {
	case f.hidden, e.Times[catalog.Ended] < f.from, isErased(e, f.erasures):
		return false
	case e.typ == fireRecord && e.Times[catalog.Scheduled] > f.reader.now: // it is from before cluster time was set back
		return false
	case e.order < f.inMemory || f.reader.showsReplaced:
		return true
	case e.typ == fireRecord:
		return v.Fire(e.Job, e.Times[catalog.Scheduled]) == nil
	}
	run := v.Run(e.RunID)
	return run == nil || run.CreateIndex != e.order
}

// source is a segment during a scan.
type source struct {
	*segment
	tx    *bbolt.Tx
	index *bbolt.Bucket
	// orders has those of the entries that can match.
	orders bounds
}

// openSources begins a transaction in each segment that can have matching entries. The caller must call closeSources.
func (r *Reader) openSources(q *query) []source {
	var sources []source
	earliest := max(q.times[catalog.Scheduled].From, q.times[catalog.Started].From, q.times[catalog.Ended].From)
	for i := range r.segments {
		s := &r.segments[i]
		src := source{segment: s, orders: s.Orders[q.typ]}
		if src.orders.intersect(q.orders).isEmpty() || s.Newest < min(earliest, s.Updated) {
			continue
		}
		var err error
		src.tx, err = s.begin()
		if !r.note(s, err) {
			continue
		}
		if !r.note(s, s.guard(func() error { return src.narrow(q) })) {
			src.orders = bounds{}
		}
		sources = append(sources, src)
	}
	return sources
}

func closeSources(sources []source) {
	for i := range sources {
		_ = sources[i].tx.Rollback() // it fails only for a transaction that has ended
	}
}

// narrow limits the orders of a source to those of the query's names, and of the hours of its times.
func (src *source) narrow(q *query) error {
	src.index = src.tx.Bucket([]byte(indexBucket))
	var errs []error
	for by, r := range q.times {
		if r != (model.Range{}) && q.typ != fireRecord {
			errs = append(errs, src.narrowTo(hourKey(q.typ, by, r.From), hourKey(q.typ, by, r.End()-1)))
		}
	}
	for _, key := range q.names {
		errs = append(errs, src.narrowTo(key, key))
	}
	return errors.Join(errs...)
}

// narrowTo limits the orders of a source to those that an inclusive range of keys in boundsBucket has.
func (src *source) narrowTo(first, last []byte) error {
	var found bounds
	err := eachWithPrefix(src.tx, boundsBucket, nil, first, func(key, value []byte) bool {
		within := bytes.Compare(key, last) <= 0
		if within {
			found = found.union(boundsIn(value))
		}
		return within
	})
	src.orders = src.orders.intersect(found)
	return err
}

// stream yields one job's entries of one kind in one source, or its queued entries, the newest first.
type stream struct {
	// Entry is the current entry.
	Entry
	// src is nil for the queue.
	src    *source
	cursor *bbolt.Cursor
	group  []byte
	low    uint64
	// queued has the remaining entries of the queue, and wants is the query's test of kinds.
	queued []Entry
	wants  func(kind) bool
}

// take makes a key of the index the current entry, or else the next one that the source covers. It reports false at the end.
func (s *stream) take(key, sealed []byte) (bool, error) {
	for ; key != nil; key, sealed = s.cursor.Prev() {
		value, err := unseal(key, sealed)
		if err != nil || !bytes.HasPrefix(key, s.group) {
			return false, err
		}
		if err := s.decode(key, value); err != nil || s.order < s.low {
			return false, err
		}
		if hasIndex(s.src.LogRange, s.index) {
			return true, nil
		}
	}
	return false, nil
}

// advance moves a stream to its next entry, and reports whether there is one.
func (r *Reader) advance(s *stream) (more bool) {
	if s.src == nil {
		for !more && len(s.queued) > 0 {
			s.Entry, s.queued = s.queued[0], s.queued[1:]
			more = s.wants == nil || s.wants(s.kind)
		}
		return more
	}
	err := s.src.guard(func() (err error) {
		more, err = s.take(s.cursor.Prev())
		return err
	})
	return r.note(s.src.segment, err) && more
}

// streamsIn returns the streams of a job in a source, each at its first entry. prefix is the job's part of the keys.
func streamsIn(src *source, q *query, job model.JobKey, prefix []byte) (streams []*stream, err error) {
	orders, kinds := src.orders.intersect(q.orders), src.index.Cursor()
	for key, sealed := kinds.Seek(prefix); key != nil; {
		if _, err := unseal(key, sealed); err != nil || !bytes.HasPrefix(key, prefix) {
			return streams, err
		}
		k := kind(binary.BigEndian.Uint16(key[jobPrefixSize:]))
		group := groupKey(prefix, k)
		if q.kind == nil || q.kind(k) {
			s := &stream{Entry: Entry{Job: job, file: src.file}, src: src, cursor: src.index.Cursor(), group: group, low: orders.Low}
			if q.typ == fireRecord && k&manyFlag == 0 { // an outcome of many times can begin before the range
				s.low = max(s.low, orderOfTime(q.times[catalog.Ended].From))
			}
			found, err := s.take(seekBefore(s.cursor, append(withNumber(group, orders.High), 0xff)))
			if err != nil {
				return nil, err
			}
			if found {
				streams = append(streams, s)
			}
		}
		key, sealed = kinds.Seek(append(withNumber(group, math.MaxUint64), 0xff))
	}
	return streams, nil
}

// seekBefore moves a cursor to the last key before the given one.
func seekBefore(c *bbolt.Cursor, end []byte) (key, value []byte) {
	if key, _ := c.Seek(end); key == nil {
		return c.Last()
	}
	return c.Prev()
}

// streamsOf returns all streams of a job, in the order of their first entries.
func (r *Reader) streamsOf(sources []source, q *query, job model.JobKey) (streams []*stream) {
	prefix := jobPrefix(q.typ, job)
	for i := range sources {
		if src := &sources[i]; !src.orders.intersect(q.orders).isEmpty() {
			r.note(src.segment, src.guard(func() error {
				found, err := streamsIn(src, q, job, prefix)
				streams = append(streams, found...)
				return err
			}))
		}
	}
	queued := &stream{queued: r.queuedEntries(queueKey{q.typ, job}), wants: q.kind}
	queued.queued = queued.queued[sort.Search(len(queued.queued), func(i int) bool { return queued.queued[i].order <= q.orders.High }):]
	if r.advance(queued) {
		streams = append(streams, queued)
	}
	slices.SortFunc(streams, func(a, b *stream) int { return compareEntries(&a.Entry, &b.Entry) })
	return streams
}

// scan calls yield for the matching entries until it returns false: job by job, and the newest first for each job. An
// entry is valid only during the call. If a record has several versions, scan uses the latest version of a matching kind.
func (r *Reader) scan(q *query, yield func(*Entry) bool) {
	if q.typ == fireRecord {
		q.orders.High = min(q.orders.High, orderOfTime(q.times[catalog.Scheduled].End()))
	}
	sources := r.openSources(q)
	defer closeSources(sources)
	for _, job := range q.jobs {
		if streams := r.streamsOf(sources, q, job); len(streams) > 0 && !r.merge(streams, q, r.filterOf(q.typ, job), yield) {
			return
		}
	}
}

// merge is scan for the streams of one job. It returns false if yield has.
func (r *Reader) merge(streams []*stream, q *query, f *filter, yield func(*Entry) bool) bool {
	var previousOrder uint64
	var previousID string
	for len(streams) > 0 && streams[0].order >= q.orders.Low && !f.hidden {
		e := &streams[0].Entry
		repeated := e.order == previousOrder && e.RunID == previousID && !r.showsReplaced
		if !repeated && q.matches(e) && f.allows(e) && !yield(e) {
			return false
		}
		previousOrder, previousID = e.order, e.RunID
		if !r.advance(streams[0]) {
			streams = streams[1:]
			continue
		}
		for i := 1; i < len(streams) && compareEntries(&streams[i].Entry, &streams[i-1].Entry) < 0; i++ {
			streams[i], streams[i-1] = streams[i-1], streams[i]
		}
	}
	return true
}

// ScanRuns calls yield for the runs of some jobs that were due and have ended in the given ranges, until it returns false.
// A zero range does not restrict, and neither does an empty list of triggers. It proceeds job by job, with the newest run
// first. An entry is valid only during the call.
func (r *Reader) ScanRuns(jobs []model.JobKey, due, ended model.Range, triggers []string, yield func(*Entry) bool) {
	q := &query{typ: runRecord, jobs: jobs, times: [...]model.Range{due, {}, ended}, orders: allOrders}
	q.kind = func(k kind) bool { return allows(triggers, k.trigger()) }
	r.scan(q, yield)
}

// ScanFires is like ScanRuns for the outcomes that have a time in a range.
func (r *Reader) ScanFires(jobs []model.JobKey, times model.Range, yield func(*Entry) bool) {
	r.scan(fireQuery(jobs, times), yield)
}

func fireQuery(jobs []model.JobKey, times model.Range) *query {
	return &query{typ: fireRecord, jobs: jobs, times: [...]model.Range{{To: times.To}, {}, {From: times.From}}, orders: allOrders}
}

// allows reports whether a filter is empty or includes a value.
func allows[T comparable](filter []T, value T) bool {
	return len(filter) == 0 || slices.Contains(filter, value)
}
