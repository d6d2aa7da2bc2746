package memstore

import "github.com/tidwall/btree"

// Tree maps ordered keys to rows. A Tree is a reference: use [Tree.Copy] to get an independent one.
//
// It hides the generic B-tree to keep builds short. The compiler generates all methods of a generic type again in each
// package that can see the type, through a field or through an inlined function. The field is therefore untyped, and the
// methods are not inlined. An interface would hide the type too, but would move every callback to the heap.
type Tree struct{ rows any }

type rowMap = btree.Map[string, any]

// NewTree returns an empty tree whose nodes hold up to twice degree entries.
//
//go:noinline
func NewTree(degree int) Tree { return Tree{btree.NewMap[string, any](degree)} }

// Copy returns an independent tree in constant time. It counts as a write to t.
//
//go:noinline
func (t Tree) Copy() Tree { return Tree{t.rows.(*rowMap).Copy()} }

// fork is like Copy, but other goroutines may read t meanwhile. Nothing may write to t afterwards.
//
//go:noinline
func (t Tree) fork() Tree {
	own := *t.rows.(*rowMap)
	return Tree{own.Copy()}
}

// Set puts a row under a key.
//
//go:noinline
func (t Tree) Set(key string, row any) { t.rows.(*rowMap).Set(key, row) }

// Delete removes a key.
//
//go:noinline
func (t Tree) Delete(key string) { t.rows.(*rowMap).Delete(key) }

// Get returns the row of a key, or nil.
//
//go:noinline
func (t Tree) Get(key string) any {
	row, _ := t.rows.(*rowMap).Get(key)
	return row
}

// Ascend yields the rows in the order of their keys, from start on.
//
//go:noinline
func (t Tree) Ascend(start string, yield func(key string, row any) bool) {
	t.rows.(*rowMap).Ascend(start, yield)
}

// Descend yields the rows in the reverse order of their keys, from start on.
//
//go:noinline
func (t Tree) Descend(start string, yield func(key string, row any) bool) {
	t.rows.(*rowMap).Descend(start, yield)
}

// Reverse yields all rows in the reverse order of their keys.
//
//go:noinline
func (t Tree) Reverse(yield func(key string, row any) bool) { t.rows.(*rowMap).Reverse(yield) }
