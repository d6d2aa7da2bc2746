package storage

import (
	"bytes"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// CountOf returns an index that holds, for each key, the number of rows with that key. Like every index it is derived
// from the rows, so it is not part of a snapshot and is also right for rows that older programs wrote.
func CountOf[T any](name string, key KeyFunc[T]) *Index {
	return SumOf(name, key, func(*T) int { return 1 })
}

// SumOf is like CountOf, but each row adds its own amount, which must not be negative.
func SumOf[T any](name string, key KeyFunc[T], amount func(*T) int) *Index {
	x := IndexOf(name, key)
	x.amount = func(row any) int { return amount(row.(*T)) }
	return x
}

// Count returns the number of rows that have the key in an index from CountOf.
func (x *Index) Count(s *memstore.Snapshot, key []byte) int {
	n, _ := s.Get(x.Number, key).(int)
	return n
}

// add changes the number under a key. The index has no entry for zero.
func (x *Index) add(db *memstore.DB, key []byte, change int) {
	if change == 0 {
		return
	}
	if n := x.Count(db.Draft(), key) + change; n > 0 {
		db.Set(x.Number, key, n)
	} else {
		db.Delete(x.Number, key)
	}
}

// recount calls add for each count of the table that changes when one row replaces another. A nil row does not exist.
func (l *Layout) recount(before, after any, add func(x *Index, key []byte, change int)) {
	for _, x := range l.counts {
		from, removed := x.counted(before)
		to, added := x.counted(after)
		if removed == added && bytes.Equal(from, to) {
			continue
		}
		if from != nil {
			add(x, from, -removed)
		}
		if to != nil {
			add(x, to, added)
		}
	}
}

// counted returns the key under which a row is counted and its amount. The key is nil if the row is not counted.
func (x *Index) counted(row any) (key []byte, amount int) {
	if row == nil {
		return nil, 0
	}
	if key = x.Key(row); key == nil {
		return nil, 0
	}
	return key, x.amount(row)
}

type countKey struct {
	index *Index
	key   string
}

// Count is Index.Count with the draft's writes included.
func (d *Draft) Count(table Table, index *Index, key []byte) int {
	d.work.Reads++
	t := d.tables[table]
	t.catchUp()
	return index.Count(d.base, key) + t.counted[countKey{index, string(key)}]
}

// count records a change of one of the table's counts. The changes of an entry are added up, so that each count is
// written at most once, and not at all if they cancel out.
func (t *draftTable) count(x *Index, key []byte, change int) {
	t.counted[countKey{x, memstore.Frozen(key)}] += change
}

// commitCounts writes the counts that the entry has changed.
func (t *draftTable) commitCounts(db *memstore.DB) {
	for k, change := range t.counted { // order does not matter: the keys differ
		k.index.add(db, []byte(k.key), change)
	}
}
