package fsm

import (
	"iter"

	"github.com/hashicorp/go-memdb"

	"github.com/rota-scheduler/rota/fsm/catalog"
)

// View is one consistent state of the store. What it returns is shared and must
// not be changed. A View may be used from one goroutine at a time.
type View struct {
	txn   *memdb.Txn
	watch memdb.WatchSet
	index uint64
	// draft has what the entry that is being applied has written; nil otherwise.
	draft *draft
	// known are the settings of txn; nil: they are looked up.
	known *Settings
	// format is that of the log, once somebody has asked.
	format  int
	catalog *catalog.Catalog
}

// Catalog returns the indexes across jobs of a view from Read or Watch. What is read there is not watched.
func (v *View) Catalog() *catalog.Catalog { return v.catalog }

// Index is the log index up to which the view has applied.
func (v *View) Index() uint64 { return v.index }

// get returns the object of that key, or nil.
func get[T any](v *View, table string, key []byte) *T {
	if v.draft != nil {
		obj, _ := v.draft.get(table, key).(*T)
		return obj
	}
	ch, obj, err := v.txn.FirstWatch(table, indexID, key)
	must(err)
	if v.watch != nil {
		v.watch.Add(ch)
	}
	if obj == nil {
		return nil
	}
	return obj.(*T)
}

// scan yields the objects whose key in the index begins with prefix, in order.
// Changes made while it runs are not seen.
func scan[T any](v *View, table, index string, prefix []byte) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		it, err := v.txn.Get(table, index+"_prefix", prefix)
		must(err)
		if v.draft != nil {
			o := v.draft.over(it, table, index, prefix, prefix)
			defer o.done()
			it = o
		}
		if v.watch != nil {
			v.watch.Add(it.WatchCh())
		}
		for obj := it.Next(); obj != nil; obj = it.Next() {
			if !yield(obj.(*T)) {
				return
			}
		}
	}
}

// from yields the objects of a table in key order, beginning at key start.
func from[T any](v *View, table, index string, start []byte) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		it, err := v.txn.LowerBound(table, index, start)
		must(err)
		if v.draft != nil {
			o := v.draft.over(it, table, index, nil, start)
			defer o.done()
			it = o
		}
		if v.watch != nil {
			// A lower bound cannot be watched: watch the whole index.
			all, err := v.txn.Get(table, index+"_prefix", []byte(nil))
			must(err)
			v.watch.Add(all.WatchCh())
		}
		for obj := it.Next(); obj != nil; obj = it.Next() {
			if !yield(obj.(*T)) {
				return
			}
		}
	}
}

// backFrom yields the objects of a table against the order of their keys, beginning at key start. It is not
// watched, and not for Apply.
func backFrom[T any](v *View, table, index string, start []byte) iter.Seq[*T] {
	return func(yield func(*T) bool) {
		it, err := v.txn.ReverseLowerBound(table, index, start)
		must(err)
		for obj := it.Next(); obj != nil && yield(obj.(*T)); obj = it.Next() {
		}
	}
}

// whileOf yields rows as long as they are of one job.
func whileOf[T interface{ JobKey() JobKey }](k JobKey, rows iter.Seq[T]) iter.Seq[T] {
	return func(yield func(T) bool) {
		for row := range rows {
			if row.JobKey() != k || !yield(row) {
				return
			}
		}
	}
}

// firstOf returns the first of some rows, or nil.
func firstOf[T any](rows iter.Seq[*T]) *T {
	for row := range rows {
		return row
	}
	return nil
}
