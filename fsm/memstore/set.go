package memstore

import "github.com/tidwall/btree"

// Set is an ordered set without a lock. It is an interface for the reason that [Tree] gives: a package that named the
// generic B-tree type in a field would make each of its importers compile all methods of that type again.
type Set[E any] interface {
	Set(entry E) (previous E, replaced bool)
	Delete(key E) (previous E, deleted bool)
	Get(key E) (entry E, found bool)
	Min() (entry E, found bool)
	Len() int
	Items() []E
	Scan(yield func(E) bool)
	Ascend(from E, yield func(E) bool)
}

// NewSet returns an empty set, which is a [btree.BTreeG]. Its nodes are small, because a write after a copy duplicates them.
func NewSet[E any](less func(a, b E) bool) Set[E] {
	return btree.NewBTreeGOptions(less, btree.Options{Degree: 12, NoLocks: true})
}
