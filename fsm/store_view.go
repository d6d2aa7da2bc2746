package fsm

import (
	"context"
	"iter"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// View is one consistent state of the store. What it returns is shared and must
// not be changed. A View may be used from one goroutine at a time.
type View struct {
	rows *memstore.Snapshot
	// watch is nil unless the view is from Store.Watch.
	watch *memstore.Watch
	index uint64
	// draft has what the entry that is being applied has written; nil otherwise.
	draft *draft
	// known are the settings of rows; nil: they are looked up.
	known *model.Settings
	// format is that of the log, once somebody has asked.
	format  int
	catalog *catalog.Catalog
	// scope and whole are set by Within. scope is a pointer, so that View stays comparable.
	scope *model.Scope
	whole *View
	// hidesAdminText is set by WithoutAdminText, which also sets whole.
	hidesAdminText bool
	// sealer is set in the views of readers, and never in those of Apply, which must not depend on a key.
	sealer *cachingSealer
}

// Catalog returns the indexes across jobs of a view from Read or Watch. What is read there is not watched.
func (v *View) Catalog() *catalog.Catalog { return v.catalog }

// Index is the log index up to which the view has applied.
func (v *View) Index() uint64 { return v.index }

// Watched returns what is watched of a view from Store.Watch. Unlike the view it keeps no old state in memory.
func (v *View) Watched() *memstore.Watch { return v.watch }

// Watching returns a view of the same state that remembers what is read through it, as one from Store.Watch does.
func (v *View) Watching() *View {
	watching := *v
	watching.watch = v.rows.Watch()
	return &watching
}

// Wait returns nil once something has changed that was read through a view from Store.Watch, or one of the other
// channels can be read, and the error of ctx if that ends first. Channels may be nil. It may return for nothing.
func (v *View) Wait(ctx context.Context, others ...<-chan struct{}) error {
	return v.watch.Wait(ctx, others...)
}

// The generic functions below are compiled again in each package that inlines a query, so they only convert types. The
// work is in methods without type parameters.

// get returns the object of that key, or nil.
func get[T any](v *View, table table, key []byte) *T {
	row, _ := v.row(table, key).(*T)
	return row
}

func (v *View) row(table table, key []byte) any {
	if v.draft != nil {
		return v.Visible(v.draft.Get(storage.Table(table), key))
	}
	l := layoutOf[table]
	v.watch.Add(l.Indexes[0].Number, key) // no primary key is the beginning of another
	return v.Visible(l.Stored(v.rows, key))
}

// scan yields the objects whose key in the index begins with prefix, in order.
// Changes made while it runs are not seen.
func scan[T any](v *View, table table, index string, prefix []byte) iter.Seq[*T] {
	return scanFrom[T](v, table, index, prefix, prefix)
}

// from yields the objects of a table in key order, beginning at key start. The whole index is watched.
func from[T any](v *View, table table, index string, start []byte) iter.Seq[*T] {
	return scanFrom[T](v, table, index, nil, start)
}

// scanFrom is scan, beginning at key start.
func scanFrom[T any](v *View, table table, index string, prefix, start []byte) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		v.ascend(table, index, prefix, start, func(row any) bool { return yield(row.(*T)) })
	}
}

func (v *View) ascend(table table, index string, prefix, start []byte, yield func(any) bool) {
	l := layoutOf[table]
	x := l.Index(index)
	v.watch.Add(x.Number, prefix)
	if v.draft != nil {
		v.draft.Ascend(l.Table, x, prefix, start, v.visibleRows(yield))
	} else {
		l.Ascend(v.rows, x, prefix, start, v.visibleRows(yield))
	}
}

// counted returns how many rows have the key in an index that counts rows. It does not visit them.
func (v *View) counted(table table, index string, key []byte) int {
	x := layoutOf[table].Index(index)
	if v.draft != nil {
		return v.draft.Count(storage.Table(table), x, key)
	}
	v.watch.Add(x.Number, key)
	return x.Count(v.rows, key)
}

// backFrom yields the objects of a table against the order of their keys, beginning at key start, or at the
// last if that is nil. It is not watched, and not for Apply.
func backFrom[T any](v *View, table table, index string, start []byte) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		l := layoutOf[table]
		l.Descend(v.rows, l.Index(index), start, v.visibleRows(func(row any) bool { return yield(row.(*T)) }))
	}
}

// whileOf yields rows as long as they are of one job, and none if the view hides that job. The rows must not be
// filtered, or the scan would go on through the rows of all hidden jobs.
func whileOf[T interface{ JobKey() model.JobKey }](v *View, k model.JobKey, rows iter.Seq[T]) iter.Seq[T] {
	return func(yield func(T) bool) {
		for row := range rows {
			if row.JobKey() != k || !v.Scope().Has(k.Namespace) || !yield(row) {
				return
			}
		}
	}
}

// First returns the first of some rows, or nil.
func First[T any](rows iter.Seq[*T]) *T {
	for row := range rows {
		return row
	}
	return nil
}
