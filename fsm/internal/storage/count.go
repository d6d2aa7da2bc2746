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

// recount moves the amount of a row from one key to another. A nil key is not counted.
func (x *Index) recount(db *memstore.DB, from, to []byte, before, after any) {
	if bytes.Equal(from, to) && (to == nil || x.amount(before) == x.amount(after)) {
		return
	}
	if to != nil {
		db.Set(x.Number, to, x.Count(db.Draft(), to)+x.amount(after))
	}
	if from == nil {
		return
	}
	if n := x.Count(db.Draft(), from) - x.amount(before); n > 0 {
		db.Set(x.Number, from, n)
	} else {
		db.Delete(x.Number, from)
	}
}

type countKey struct {
	index *Index
	key   string
}

// Count is Index.Count with the draft's writes included.
func (d *Draft) Count(table Table, index *Index, key []byte) int {
	d.work.Reads++
	return index.Count(d.base, key) + d.tables[table].counted[countKey{index, string(key)}]
}

// count records how the change of a row affects the table's counts. A nil row does not exist.
func (t *draftTable) count(before, after any) {
	add := func(x *Index, row any, sign int) {
		if row == nil {
			return
		}
		if key := x.Key(row); key != nil {
			if t.counted == nil {
				t.counted = map[countKey]int{}
			}
			t.counted[countKey{x, memstore.Frozen(key)}] += sign * x.amount(row)
		}
	}
	for _, x := range t.Indexes {
		if x.amount != nil {
			add(x, before, -1)
			add(x, after, +1)
		}
	}
}
