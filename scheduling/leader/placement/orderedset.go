package placement

import "github.com/tidwall/btree"

// orderedSet is a sorted set that belongs to one goroutine at a time.
//
// It is an interface to keep builds short. If [Planner] named the generic B-tree type, every package that uses the
// leader would compile all methods of that type again, for each kind of member.
type orderedSet[E any] interface {
	Set(member E) (previous E, replaced bool)
	Delete(key E) (previous E, deleted bool)
	Min() (member E, found bool)
	Len() int
	Ascend(from E, yield func(E) bool)
}

func newOrderedSet[E any](less func(a, b E) bool) orderedSet[E] {
	return btree.NewBTreeGOptions(less, btree.Options{NoLocks: true})
}
