package catalog

import (
	"github.com/tidwall/btree"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// tree is an ordered set of entries. It needs no lock, because readers only get copies that never change.
type tree[E any] = memstore.Set[E]

// clone copies a tree in constant time.
func clone[E any](t tree[E]) tree[E] { return t.(*btree.BTreeG[E]).Copy() }

// fork is like clone, for a tree that other goroutines read. Copy writes to its receiver.
func fork[E any](t tree[E]) tree[E] {
	own := *t.(*btree.BTreeG[E])
	return own.Copy()
}

func compact[E any](t tree[E], less func(a, b E) bool) tree[E] {
	full := memstore.NewSet(less)
	for entry := range memstore.Interleaved(t.Items()) {
		full.Set(entry)
	}
	return full
}

// replace puts the entry of one row in the place of another's.
func replace[R, E any](t tree[E], before, after any, entry func(*R) E, less func(a, b E) bool) {
	if after == nil {
		t.Delete(entry(before.(*R)))
		return
	}
	next := entry(after.(*R))
	if before != nil {
		if old := entry(before.(*R)); less(old, next) || less(next, old) {
			t.Delete(old)
		}
	}
	t.Set(next)
}
