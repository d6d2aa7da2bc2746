package memstore

import "iter"

// Interleaved yields every second element, and then the others. Keys that are set in their order leave each node of
// a tree half empty: it is split in the middle, and its first half gets no more. In two passes they fill it.
func Interleaved[T any](sorted []T) iter.Seq[T] {
	return func(yield func(T) bool) {
		for first := range 2 {
			for i := first; i < len(sorted); i += 2 {
				if !yield(sorted[i]) {
					return
				}
			}
		}
	}
}

// Compact rebuilds the indexes with full nodes, by inserting each key again. It is for a DB that has been
// loaded key by key in order, and is followed by a commit.
func (db *DB) Compact() {
	type entry struct {
		key string
		row any
	}
	var entries []entry
	for i, old := range db.draft.trees {
		entries = entries[:0]
		old.Ascend("", func(key string, row any) bool {
			entries = append(entries, entry{key, row})
			return true
		})
		db.draft.trees[i] = NewTree(degree)
		for e := range Interleaved(entries) {
			db.draft.trees[i].Set(e.key, e.row)
		}
	}
}
