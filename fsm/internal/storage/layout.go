package storage

import (
	"bytes"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Table is the number of a table. The tables of a schema are numbered from zero, without gaps.
type Table uint8

// Layout is a table of the schema, and which of its rows belong together.
type Layout struct {
	Table Table
	Name  string
	// Indexes begin with the primary one.
	Indexes []*Index
	// The other indexes list rows (secondary), count them (counts), or are subsets of a secondary index.
	secondary, counts []*Index
	// sameKey is set for a table from WithSameKey.
	sameKey func(a, b any) bool
	// pages is set for a table from Paged. Otherwise the indexes hold the rows themselves.
	pages *firePages
	// Family names the rows that Apply looks at together, those of a job or of a
	// run, by the texts that the keys of the indexes ByFamily begin with; nil if
	// there is no such thing.
	Family   func(obj any) []byte
	texts    int
	ByFamily []string
}

// Index is one order of a table's rows. No two rows have the same key.
type Index struct {
	name   string
	Number memstore.Index
	// Key returns nil for a row that does not belong.
	Key func(obj any) []byte
	// amount is set for an index from CountOf or SumOf, which holds numbers instead of rows.
	amount func(row any) int
	// whole and belongs are set for an index from SubsetOf. The whole index lists its subsets.
	whole   *Index
	belongs func(row any) bool
	subsets []*Index
}

// KeyFunc returns an object's key in one index, or nil if it does not belong.
type KeyFunc[T any] func(*T) []byte

// IndexOf returns an index over rows of type *T.
func IndexOf[T any](name string, key KeyFunc[T]) *Index {
	return &Index{name: name, Key: func(obj any) []byte { return key(obj.(*T)) }}
}

// SubsetOf returns an index that lists some of the rows of another secondary index, under the same keys. The indexes
// share the memory of those keys.
func SubsetOf[T any](name string, whole *Index, belongs func(*T) bool) *Index {
	x := &Index{name: name, whole: whole, belongs: func(row any) bool { return row != nil && belongs(row.(*T)) }}
	x.Key = func(row any) []byte {
		if !x.belongs(row) {
			return nil
		}
		return whole.Key(row)
	}
	return x
}

// TableOf returns the layout of a table whose indexes hold the rows themselves. The first index is the primary one.
func TableOf(t Table, name string, indexes ...*Index) *Layout {
	l := &Layout{Table: t, Name: name, Indexes: indexes}
	for _, x := range indexes[1:] {
		switch {
		case x.amount != nil:
			l.counts = append(l.counts, x)
		case x.whole != nil:
			x.whole.subsets = append(x.whole.subsets, x)
		default:
			l.secondary = append(l.secondary, x)
		}
	}
	return l
}

// OfJob says that the rows belong to jobs.
func OfJob[T any](l *Layout, job func(*T) model.JobKey, indexes ...string) *Layout {
	l.Family, l.texts, l.ByFamily = func(obj any) []byte { return rowkey.Job(job(obj.(*T))) }, 2, indexes
	return l
}

// OfRun says that they belong to runs.
func OfRun[T any](l *Layout, run func(*T) string, indexes ...string) *Layout {
	l.Family, l.texts, l.ByFamily = func(obj any) []byte { return rowkey.Text(run(obj.(*T))) }, 1, indexes
	return l
}

// WithSameKey gives a table a function that reports whether two rows have the same primary key. A draft then finds
// the row that it has just read without building its key again, which matters for the tables that are written most.
func WithSameKey[T any](l *Layout, same func(a, b *T) bool) *Layout {
	l.sameKey = func(a, b any) bool { return same(a.(*T), b.(*T)) }
	return l
}

// NumberIndexes gives each index of the tables its number in the database, and returns how many there are.
func NumberIndexes(tables []*Layout) (indexes int) {
	for _, l := range tables {
		for _, x := range l.Indexes {
			x.Number = memstore.Index(indexes)
			indexes++
		}
	}
	return indexes
}

// Index returns the index with the given name. It panics if the table has none.
func (l *Layout) Index(name string) *Index {
	for _, x := range l.Indexes {
		if x.name == name {
			return x
		}
	}
	panic("fsm: table " + l.Name + " has no index " + name) // a typo in the caller
}

func (l *Layout) primary(obj any) []byte { return l.Indexes[0].Key(obj) }

// FamilyIn returns the family of what stands in an index behind a prefix, or nil
// if that is not one alone.
func (l *Layout) FamilyIn(index string, prefix []byte) []byte {
	if l.Family == nil || !slices.Contains(l.ByFamily, index) {
		return nil
	}
	return rowkey.LeadingTexts(prefix, l.texts)
}

// Put stores a row outside of an entry of the log.
func (l *Layout) Put(db *memstore.DB, row any) {
	key := l.primary(row)
	before := l.Stored(db.Draft(), key)
	l.write(db, key, before, row, func(_, _ any) {})
	l.recount(before, row, func(x *Index, key []byte, change int) { x.add(db, key, change) })
}

// Stored returns the row of a primary key, or nil.
//
// The methods of Layout choose between the two kinds of storage with a condition, not through an interface. The keys
// and callbacks of a read then need no allocation.
func (l *Layout) Stored(s *memstore.Snapshot, key []byte) any {
	if l.pages != nil {
		return l.pages.stored(s, key)
	}
	return s.Get(l.Indexes[0].Number, key)
}

// Ascend calls yield for the rows whose keys in an index begin with prefix, from start on, until it returns false.
func (l *Layout) Ascend(s *memstore.Snapshot, x *Index, prefix, start []byte, yield func(row any) bool) {
	if l.pages != nil {
		l.pages.ascend(s, prefix, start, yield)
		return
	}
	s.Ascend(x.Number, prefix, start)(func(_ string, row any) bool { return yield(row) })
}

// Descend calls yield for the rows in descending order of their keys in an index, until it returns false. It begins at
// start, or at the last row if start is nil.
func (l *Layout) Descend(s *memstore.Snapshot, x *Index, start []byte, yield func(row any) bool) {
	if l.pages != nil {
		l.pages.descend(s, start, yield)
		return
	}
	s.Descend(x.Number, start)(func(_ string, row any) bool { return yield(row) })
}

// write replaces the row of a primary key in every index but the counts. before is nil if the row is new, and after is
// nil if it is removed. If the rows are stored in pages, write reports the changed pages.
func (l *Layout) write(db *memstore.DB, key []byte, before, after any, changed func(before, after any)) {
	if l.pages != nil {
		l.pages.write(db, key, before, after, changed)
		return
	}
	if after == nil {
		db.Delete(l.Indexes[0].Number, key)
	} else {
		db.Set(l.Indexes[0].Number, key, after)
	}
	for _, x := range l.secondary {
		var from, to []byte
		if before != nil {
			from = x.Key(before)
		}
		if after != nil {
			to = x.Key(after)
		}
		x.move(db, from, to, after)
		for _, subset := range x.subsets {
			subset.move(db, keyIf(subset.belongs(before), from), keyIf(subset.belongs(after), to), after)
		}
	}
}

// move removes the entry at one key and puts a row at another. A nil key means no entry.
func (x *Index) move(db *memstore.DB, from, to []byte, row any) {
	if from != nil && !bytes.Equal(from, to) {
		db.Delete(x.Number, from)
	}
	if to != nil {
		db.Set(x.Number, to, row)
	}
}

func keyIf(listed bool, key []byte) []byte {
	if !listed {
		return nil
	}
	return key
}

// inWritingOrder yields the rows of an entry in the order that leaves the least room unused.
func (l *Layout) inWritingOrder(rows []*draftRow) iter.Seq[*draftRow] {
	if l.pages != nil {
		return slices.Values(rows)
	}
	return memstore.Interleaved(rows)
}
