package memstore

import (
	"iter"
	"slices"
	"strings"
	"unsafe"
)

// degree is half the entries of a node. A write copies the nodes on the way to its entry, so they are small.
// At 10 a node that has grown by append ends at 640 bytes, which its 19 entries fill. At 8 it would have room for twice its 15.
const degree = 10

// Index is the number of an index, from 0.
type Index int

// Frozen returns a key, which never changes, as a string. A copy would double the allocations of a write.
func Frozen(key []byte) string {
	return unsafe.String(unsafe.SliceData(key), len(key)) //nolint:gosec // keys never change
}

// DB is a set of indexes. Its methods must not be called concurrently.
type DB struct {
	draft Snapshot
	// changed has the keys of each index that were written since the last commit. The slices are reused.
	changed [][]string
	// published is the last snapshot that was asked for. stale marks the indexes that have changed since.
	published *Snapshot
	stale     []bool
}

// Snapshot is the indexes at one moment. Any goroutine may read it.
type Snapshot struct {
	trees []Tree
	// commit counts the commits that have led to it.
	commit  uint64
	history *history
}

// New returns so many empty indexes.
func New(indexes int) *DB {
	db := &DB{changed: make([][]string, indexes), stale: make([]bool, indexes), published: &Snapshot{history: newHistory()}}
	for range indexes {
		db.draft.trees = append(db.draft.trees, NewTree(degree))
		db.published.trees = append(db.published.trees, NewTree(degree))
	}
	return db
}

// Set puts a row under a key.
func (db *DB) Set(i Index, key []byte, row any) {
	db.Touch(i, key)
	db.draft.trees[i].Set(Frozen(key), row)
}

// Delete removes a key.
func (db *DB) Delete(i Index, key []byte) {
	db.Touch(i, key)
	db.draft.trees[i].Delete(Frozen(key))
}

// Touch has watches take a key for changed. It is for a row that is stored within another.
func (db *DB) Touch(i Index, key []byte) {
	if len(db.changed[i]) <= maxChangedKeys {
		db.changed[i] = append(db.changed[i], Frozen(key))
	}
}

// Draft returns the indexes with all that was written. Only the writer may read it, and
// not write while it goes through one.
func (db *DB) Draft() *Snapshot { return &db.draft }

// Commit ends a transaction, and wakes the watches that it concerns.
func (db *DB) Commit() {
	var c commit
	for i, keys := range db.changed {
		if len(keys) == 0 {
			continue
		}
		written := &changes{index: Index(i)}
		if len(keys) <= maxChangedKeys {
			written.keys = slices.Clone(keys)
		}
		clear(keys)
		c, db.changed[i], db.stale[i] = append(c, written), keys[:0], true
	}
	if c != nil {
		db.draft.commit++
		db.published.history.add(c)
	}
}

// Snapshot returns the indexes as of the last commit, since which nothing may have been written. Later writes
// copy the nodes that they share with it. Without a snapshot in between they change them in place.
func (db *DB) Snapshot() *Snapshot {
	last := db.published
	if last.commit == db.draft.commit {
		return last
	}
	db.published = &Snapshot{trees: slices.Clone(last.trees), commit: db.draft.commit, history: last.history}
	for i, stale := range db.stale {
		if stale {
			db.published.trees[i], db.stale[i] = db.draft.trees[i].Copy(), false
		}
	}
	return db.published
}

// Abandon wakes every watch, now and later: another DB has taken the place of this one.
func (db *DB) Abandon() { db.published.history.abandon() }

// Fork returns, in constant time, a database that begins with the rows of the snapshot. Its writes change no other
// database. Any goroutine may call it.
func (s *Snapshot) Fork() *DB {
	db := New(len(s.trees))
	for i, shared := range s.trees {
		db.draft.trees[i], db.stale[i] = shared.fork(), true
	}
	db.draft.commit++
	return db
}

// Get returns the row of a key, or nil.
func (s *Snapshot) Get(i Index, key []byte) any { return s.trees[i].Get(Frozen(key)) }

// Ascend yields rows in the order of their keys, from start on, as long as their keys begin with prefix.
func (s *Snapshot) Ascend(i Index, prefix, start []byte) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		s.trees[i].Ascend(Frozen(start), func(key string, row any) bool {
			return strings.HasPrefix(key, Frozen(prefix)) && yield(key, row)
		})
	}
}

// Descend yields rows against the order of their keys, from start down; from the last if start is nil.
func (s *Snapshot) Descend(i Index, start []byte) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) {
		if start == nil {
			s.trees[i].Reverse(yield)
			return
		}
		s.trees[i].Descend(Frozen(start), yield)
	}
}
