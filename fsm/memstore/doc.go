// Package memstore provides ordered in-memory indexes for one writer and many readers.
//
// An index is a copy-on-write B-tree that maps keys to rows. The writer modifies a draft, which shares all unmodified
// tree nodes with the last [Snapshot]. The cost of a snapshot is therefore independent of the number of rows, and
// readers take no locks.
//
// A [Watch] records the key prefixes that were read, and reports when a row under one of them changes. Watches store
// nothing in the trees, so they add no cost to rows that are not watched.
//
// Keys and rows must not be modified after they are passed to this package, because snapshots share them.
package memstore
