package fsm

import (
	"bytes"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// layout is a table of the schema, and which of its rows belong together.
type layout struct {
	table table
	name  string
	// indexes begin with the primary one.
	indexes []*tableIndex
	storage
	// family names the rows that Apply looks at together, those of a job or of a
	// run, by the texts that the keys of the indexes byFamily begin with; nil if
	// there is no such thing.
	family   func(obj any) []byte
	texts    int
	byFamily []string
}

// tableIndex is one order of a table's rows. No two rows have the same key.
type tableIndex struct {
	name   string
	number memstore.Index
	// key returns nil for a row that does not belong.
	key func(obj any) []byte
}

// keyFunc returns an object's key in one index, or nil if it does not belong.
type keyFunc[T any] func(*T) []byte

func index[T any](name string, key keyFunc[T]) *tableIndex {
	return &tableIndex{name: name, key: func(obj any) []byte { return key(obj.(*T)) }}
}

func tableOf(t table, name string, indexes ...*tableIndex) *layout {
	return &layout{table: t, name: name, indexes: indexes, storage: plainRows(indexes)}
}

// ofJob says that the rows belong to jobs.
func ofJob[T any](l *layout, job func(*T) model.JobKey, indexes ...string) *layout {
	l.family, l.texts, l.byFamily = func(obj any) []byte { return rowkey.Job(job(obj.(*T))) }, 2, indexes
	return l
}

// ofRun says that they belong to runs.
func ofRun[T any](l *layout, run func(*T) string, indexes ...string) *layout {
	l.family, l.texts, l.byFamily = func(obj any) []byte { return rowkey.Text(run(obj.(*T))) }, 1, indexes
	return l
}

// numbered gives the indexes of all tables their numbers, and returns the tables by their own too.
func numbered(tables []*layout) (_ []*layout, byTable [tableCount]*layout, indexes int) {
	for _, l := range tables {
		byTable[l.table] = l
		for _, x := range l.indexes {
			x.number = memstore.Index(indexes)
			indexes++
		}
	}
	return tables, byTable, indexes
}

func (l *layout) index(name string) *tableIndex {
	for _, x := range l.indexes {
		if x.name == name {
			return x
		}
	}
	panic("fsm: table " + l.name + " has no index " + name) // a typo in this package
}

// primaryOf returns the number of a table's primary index.
func primaryOf(t table) memstore.Index { return layoutOf[t].indexes[0].number }

func (l *layout) primary(obj any) []byte { return l.indexes[0].key(obj) }

// familyIn returns the family of what stands in an index behind a prefix, or nil
// if that is not one alone.
func (l *layout) familyIn(index string, prefix []byte) []byte {
	if l.family == nil || !slices.Contains(l.byFamily, index) {
		return nil
	}
	return rowkey.LeadingTexts(prefix, l.texts)
}

// put stores a row outside of an entry of the log.
func (l *layout) put(db *memstore.DB, row any) {
	key := l.primary(row)
	l.write(db, key, l.stored(db.Draft(), key), row, func(_, _ any) {})
}

// storage is how the rows of a table lie in the database.
type storage interface {
	// stored returns the row of a primary key, or nil.
	stored(s *memstore.Snapshot, key []byte) any
	// ascend yields the rows whose keys in an index begin with prefix, from start on.
	ascend(s *memstore.Snapshot, x *tableIndex, prefix, start []byte) iter.Seq[any]
	// descend yields the rows against the order of their keys in an index, from start down; all if start is nil.
	descend(s *memstore.Snapshot, x *tableIndex, start []byte) iter.Seq[any]
	// write replaces the row of a primary key. before is nil if it is new, after if it is removed. If rows lie
	// within other objects, it reports the changes of those.
	write(db *memstore.DB, key []byte, before, after any, changed func(before, after any))
	// inWritingOrder yields the rows of an entry in the order that leaves the least room unused.
	inWritingOrder(rows []*draftRow) iter.Seq[*draftRow]
}

// plainRows is the usual storage: each index has the rows themselves.
type plainRows []*tableIndex

func (t plainRows) stored(s *memstore.Snapshot, key []byte) any { return s.Get(t[0].number, key) }

func (plainRows) ascend(s *memstore.Snapshot, x *tableIndex, prefix, start []byte) iter.Seq[any] {
	return rowsOf(s.Ascend(x.number, prefix, start))
}

func (plainRows) descend(s *memstore.Snapshot, x *tableIndex, start []byte) iter.Seq[any] {
	return rowsOf(s.Descend(x.number, start))
}

func (plainRows) inWritingOrder(rows []*draftRow) iter.Seq[*draftRow] {
	return memstore.Interleaved(rows)
}

func rowsOf(entries iter.Seq2[string, any]) iter.Seq[any] {
	return func(yield func(any) bool) {
		entries(func(_ string, row any) bool { return yield(row) })
	}
}

func (t plainRows) write(db *memstore.DB, key []byte, before, after any, _ func(before, after any)) {
	if after == nil {
		db.Delete(t[0].number, key)
	} else {
		db.Set(t[0].number, key, after)
	}
	for _, x := range t[1:] {
		var from, to []byte
		if before != nil {
			from = x.key(before)
		}
		if after != nil {
			to = x.key(after)
		}
		if from != nil && !bytes.Equal(from, to) {
			db.Delete(x.number, from)
		}
		if to != nil {
			db.Set(x.number, to, after)
		}
	}
}
