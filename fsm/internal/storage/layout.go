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
	storage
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
}

// KeyFunc returns an object's key in one index, or nil if it does not belong.
type KeyFunc[T any] func(*T) []byte

// IndexOf returns an index over rows of type *T.
func IndexOf[T any](name string, key KeyFunc[T]) *Index {
	return &Index{name: name, Key: func(obj any) []byte { return key(obj.(*T)) }}
}

// TableOf returns the layout of a table whose indexes hold the rows themselves. The first index is the primary one.
func TableOf(t Table, name string, indexes ...*Index) *Layout {
	return &Layout{Table: t, Name: name, Indexes: indexes, storage: plainRows(indexes)}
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
	l.write(db, key, l.Stored(db.Draft(), key), row, func(_, _ any) {})
}

// storage is how the rows of a table lie in the database.
type storage interface {
	// Stored returns the row of a primary key, or nil.
	Stored(s *memstore.Snapshot, key []byte) any
	// Ascend yields the rows whose keys in an index begin with prefix, from start on.
	Ascend(s *memstore.Snapshot, x *Index, prefix, start []byte) iter.Seq[any]
	// Descend yields the rows against the order of their keys in an index, from start down; all if start is nil.
	Descend(s *memstore.Snapshot, x *Index, start []byte) iter.Seq[any]
	// write replaces the row of a primary key. before is nil if it is new, after if it is removed. If rows lie
	// within other objects, it reports the changes of those.
	write(db *memstore.DB, key []byte, before, after any, changed func(before, after any))
	// inWritingOrder yields the rows of an entry in the order that leaves the least room unused.
	inWritingOrder(rows []*draftRow) iter.Seq[*draftRow]
}

// plainRows is the usual storage: each index has the rows themselves.
type plainRows []*Index

func (t plainRows) Stored(s *memstore.Snapshot, key []byte) any { return s.Get(t[0].Number, key) }

func (plainRows) Ascend(s *memstore.Snapshot, x *Index, prefix, start []byte) iter.Seq[any] {
	return rowsOf(s.Ascend(x.Number, prefix, start))
}

func (plainRows) Descend(s *memstore.Snapshot, x *Index, start []byte) iter.Seq[any] {
	return rowsOf(s.Descend(x.Number, start))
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
		db.Delete(t[0].Number, key)
	} else {
		db.Set(t[0].Number, key, after)
	}
	for _, x := range t[1:] {
		var from, to []byte
		if before != nil {
			from = x.Key(before)
		}
		if after != nil {
			to = x.Key(after)
		}
		if x.amount != nil {
			x.recount(db, from, to, before, after)
			continue
		}
		if from != nil && !bytes.Equal(from, to) {
			db.Delete(x.Number, from)
		}
		if to != nil {
			db.Set(x.Number, to, after)
		}
	}
}
