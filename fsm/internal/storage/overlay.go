package storage

import (
	"bytes"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// scannedIndex is what was written of an index, by family; of scans that are not of
// one family the name is empty.
type scannedIndex struct {
	index    *Index
	families map[string]*order
}

// order is what was written and stands in an index, or in the part of it that belongs
// to one family, in the order of its keys. Were it sorted for each scan, an entry with
// thousands of ends of one job would cost the square of that.
type order struct {
	rows []keyed
	// scans is how many are under way over these rows; a write then goes into a copy,
	// of which copies is the number.
	scans, copies int
}

type keyed struct {
	key []byte
	obj any
}

func compareKeys(a, b keyed) int { return bytes.Compare(a.key, b.key) }

// move takes what stood at one key out, and puts what stands at another in; a key
// that is nil is none.
func (o *order) move(from []byte, to keyed) {
	if o.scans > 0 {
		o.rows, o.scans = slices.Clone(o.rows), 0
		o.copies++
	}
	if from != nil {
		if i, found := slices.BinarySearchFunc(o.rows, keyed{key: from}, compareKeys); found {
			if bytes.Equal(from, to.key) {
				o.rows[i] = to
				return
			}
			o.rows = slices.Delete(o.rows, i, i+1)
		}
	}
	if to.key != nil {
		i, _ := slices.BinarySearchFunc(o.rows, to, compareKeys)
		o.rows = slices.Insert(o.rows, i, to)
	}
}

// set gives a row another content, and moves it in the indexes that were scanned.
func (t *draftTable) set(r *draftRow, content any) {
	old := r.obj
	r.obj = content
	of := content
	if of == nil {
		of = old
	}
	if of == nil || len(t.scanned) == 0 {
		return
	}
	family := ""
	if t.Family != nil {
		family = memstore.Frozen(t.Family(of))
	}
	for _, x := range t.scanned {
		if o := x.families[""]; o != nil {
			t.moveIn(o, x.index, old, content)
		}
		if o := x.families[family]; o != nil && family != "" {
			t.moveIn(o, x.index, old, content)
		}
	}
}

func (t *draftTable) moveIn(o *order, index *Index, old, content any) {
	var from []byte
	var to keyed
	if old != nil {
		from = index.Key(old)
	}
	if content != nil {
		to = keyed{index.Key(content), content}
	}
	o.move(from, to)
}

// orderOf returns what was written of an index, or of one family of it.
func (t *draftTable) orderOf(index *Index, family []byte) *order {
	i := slices.IndexFunc(t.scanned, func(x scannedIndex) bool { return x.index == index })
	if i < 0 {
		i = len(t.scanned)
		t.scanned = append(t.scanned, scannedIndex{index, map[string]*order{}})
	}
	families := t.scanned[i].families
	if o := families[string(family)]; o != nil {
		return o
	}
	o := &order{}
	for r := range t.writtenOf(family) {
		if r.obj == nil {
			continue
		}
		if key := index.Key(r.obj); key != nil {
			o.rows = append(o.rows, keyed{key, r.obj})
		}
	}
	slices.SortFunc(o.rows, compareKeys)
	families[string(family)] = o
	return o
}

// writtenOf yields the rows of a family that were written; all of them if it is nil.
func (t *draftTable) writtenOf(family []byte) func(yield func(*draftRow) bool) {
	if family == nil {
		return slices.Values(t.written)
	}
	return func(yield func(*draftRow) bool) {
		for r := t.families[string(family)]; r != nil && yield(r); r = r.before {
		}
	}
}

// Over lays what the draft has written over what the database yields of an index:
// the objects whose keys begin with the prefix, from start on. What is written later
// is not seen. The result must be gone through at once.
func (d *Draft) Over(stored iter.Seq[any], table Table, index *Index, prefix, start []byte) iter.Seq[any] {
	t := d.tables[table]
	family := t.FamilyIn(index.name, prefix)
	if len(t.written) == 0 || (family != nil && t.families[string(family)] == nil) {
		return stored
	}
	return func(yield func(any) bool) {
		written, until := t.orderOf(index, family), d.writes
		defer written.endScan(written.beginScan())
		mine := written.within(prefix, start)
		for obj := range stored {
			if r := t.rows[string(t.primary(obj))]; r != nil && r.place > 0 && r.place <= until {
				continue // the draft has another content for it, or none
			}
			if len(mine) > 0 {
				for key := index.Key(obj); len(mine) > 0 && bytes.Compare(mine[0].key, key) < 0; mine = mine[1:] {
					if !yield(mine[0].obj) {
						return
					}
				}
			}
			if !yield(obj) {
				return
			}
		}
		for _, row := range mine {
			if !yield(row.obj) {
				return
			}
		}
	}
}

// beginScan keeps the rows from being changed in place, and returns which copy they are.
func (o *order) beginScan() int {
	o.scans++
	return o.copies
}

func (o *order) endScan(copied int) {
	if copied == o.copies {
		o.scans--
	}
}

// within returns the rows whose keys begin with the prefix, from start on.
func (o *order) within(prefix, start []byte) []keyed {
	first, _ := slices.BinarySearchFunc(o.rows, keyed{key: start}, compareKeys)
	rows := o.rows[first:]
	end, _ := slices.BinarySearchFunc(rows, prefix, func(row keyed, prefix []byte) int {
		if bytes.HasPrefix(row.key, prefix) {
			return -1
		}
		return 1
	})
	return rows[:end]
}
