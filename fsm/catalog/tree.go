package catalog

import (
	"github.com/tidwall/btree"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// degree is half the entries of a node, which a write copies.
const degree = 12

// tree is an ordered set of entries.
//
// It is an interface to keep builds short. If [Catalog] named the generic B-tree type, every package that uses the
// state would compile all methods of that type again, for each kind of entry.
type tree[E any] interface {
	Set(entry E) (previous E, replaced bool)
	Delete(key E) (previous E, deleted bool)
	Get(key E) (entry E, found bool)
	Len() int
	Items() []E
	Scan(yield func(E) bool)
	Ascend(from E, yield func(E) bool)
}

// newTree returns an empty tree without a lock. It needs none, because readers only get copies that never change.
func newTree[E any](less func(a, b E) bool) tree[E] {
	return btree.NewBTreeGOptions(less, btree.Options{Degree: degree, NoLocks: true})
}

// clone copies a tree in constant time.
func clone[E any](t tree[E]) tree[E] { return t.(*btree.BTreeG[E]).Copy() }

// fork is like clone, for a tree that other goroutines read. Copy writes to its receiver.
func fork[E any](t tree[E]) tree[E] {
	own := *t.(*btree.BTreeG[E])
	return own.Copy()
}

func compact[E any](t tree[E], less func(a, b E) bool) tree[E] {
	full := newTree(less)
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
