package fsm

import (
	"bytes"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// layout is a table of the schema, and which of its rows belong together.
type layout struct {
	name string
	// indexes begin with the primary one.
	indexes []*tableIndex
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

func tableOf(name string, indexes ...*tableIndex) *layout {
	return &layout{name: name, indexes: indexes}
}

// ofJob says that the rows belong to jobs.
func ofJob[T any](l *layout, job func(*T) JobKey, indexes ...string) *layout {
	l.family, l.texts, l.byFamily = func(obj any) []byte { return jobKey(job(obj.(*T))) }, 2, indexes
	return l
}

// ofRun says that they belong to runs.
func ofRun[T any](l *layout, run func(*T) string, indexes ...string) *layout {
	l.family, l.texts, l.byFamily = func(obj any) []byte { return text(run(obj.(*T))) }, 1, indexes
	return l
}

// numbered gives the indexes of all tables their numbers, and returns the tables by name too.
func numbered(tables []*layout) (_ []*layout, byName map[string]*layout, indexes int) {
	byName = make(map[string]*layout, len(tables))
	for _, l := range tables {
		byName[l.name] = l
		for _, x := range l.indexes {
			x.number = memstore.Index(indexes)
			indexes++
		}
	}
	return tables, byName, indexes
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
func primaryOf(table string) memstore.Index { return layoutOf[table].indexes[0].number }

func (l *layout) primary(obj any) []byte { return l.indexes[0].key(obj) }

// familyIn returns the family of what stands in an index behind a prefix, or nil
// if that is not one alone.
func (l *layout) familyIn(index string, prefix []byte) []byte {
	if l.family == nil || !slices.Contains(l.byFamily, index) {
		return nil
	}
	end := 0
	for range l.texts {
		n := bytes.IndexByte(prefix[end:], 0)
		if n < 0 {
			return nil
		}
		end += n + 1
	}
	return prefix[:end]
}

// stored returns the row of a primary key, or nil.
func (l *layout) stored(s *memstore.Snapshot, key []byte) any { return s.Get(l.indexes[0].number, key) }

// ascend yields the rows whose keys in an index begin with prefix, from start on.
func (l *layout) ascend(s *memstore.Snapshot, x *tableIndex, prefix, start []byte) iter.Seq[any] {
	return rowsOf(s.Ascend(x.number, prefix, start))
}

// descend yields the rows against the order of their keys in an index, from start down; all if start is nil.
func (l *layout) descend(s *memstore.Snapshot, x *tableIndex, start []byte) iter.Seq[any] {
	return rowsOf(s.Descend(x.number, start))
}

func rowsOf(entries iter.Seq2[string, any]) iter.Seq[any] {
	return func(yield func(any) bool) {
		entries(func(_ string, row any) bool { return yield(row) })
	}
}

// insert puts a row in all indexes, in the place of the one with the same primary key.
func (l *layout) insert(db *memstore.DB, key []byte, row any) {
	l.reindex(db, db.Set(l.indexes[0].number, key, row), row)
}

// delete takes a stored row out of all indexes.
func (l *layout) delete(db *memstore.DB, key []byte, row any) {
	db.Delete(l.indexes[0].number, key)
	l.reindex(db, row, nil)
}

// reindex moves a row in the secondary indexes. before is nil if it is new, after if it is removed.
func (l *layout) reindex(db *memstore.DB, before, after any) {
	for _, x := range l.indexes[1:] {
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
