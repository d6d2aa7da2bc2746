// Package memstore keeps ordered indexes in memory, for one writer and many readers.
//
// An index is a B-tree from keys to rows. The writer changes a draft, which shares all nodes that it has not
// touched with the last [Snapshot]. So a snapshot costs as little for a million rows as for ten, and a
// reader takes no lock.
//
// A [Watch] notes the prefixes of keys that were read, and reports when one of them changes. Nothing is kept in
// the trees for that: a row that is not watched costs only its entry.
//
// Keys and rows are never changed once they are given to this package, since snapshots share them.
package memstore
