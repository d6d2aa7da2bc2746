package storage

import (
	"bytes"
	"iter"
	"slices"

	"github.com/google/btree"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// scannedIndex is what was written of an index, by family; of scans that are not of
// one family the name is empty.
type scannedIndex struct {
	index    *Index
	families map[string]*order
}

// order holds the written rows of an index, or of one family in it, sorted by key.
type order struct {
	rows *btree.BTreeG[keyed]
	// scans counts the scans in progress over rows. A write then goes into a lazy copy, so that they do not see it.
	scans int
	// unwritten holds, for each prefix that was scanned, a key before which every stored row has been overwritten. Later
	// scans begin there. Without it, taking the rows of a queue one by one would cost the square of their number.
	unwritten map[string][]byte
}

type keyed struct {
	key []byte
	obj any
}

// orderDegree is half the rows of a node of an order.
const orderDegree = 16

func lessKeyed(a, b keyed) bool { return bytes.Compare(a.key, b.key) < 0 }

// move removes the row at one key and puts a row at another. A nil key means no row.
func (o *order) move(from []byte, to keyed) {
	if o.scans > 0 {
		o.rows, o.scans = o.rows.Clone(), 0
	}
	if from != nil && !bytes.Equal(from, to.key) {
		o.rows.Delete(keyed{key: from})
	}
	if to.key != nil {
		o.rows.ReplaceOrInsert(to)
	}
}

// set gives a row another content, and moves it in the indexes that were scanned.
func (t *draftTable) set(r *draftRow, content any) {
	old := r.obj
	r.obj = content
	t.count(old, content)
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
	o := &order{rows: btree.NewWithFreeListG(orderDegree, lessKeyed, t.freeNodes)}
	for r := range t.writtenOf(family) {
		if r.obj == nil {
			continue
		}
		if key := index.Key(r.obj); key != nil {
			o.rows.ReplaceOrInsert(keyed{key, r.obj})
		}
	}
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

// Ascend yields the rows whose keys in an index begin with the prefix, from start on, with the draft's writes laid over
// the database. Rows that are written during the scan are not seen. The result must be used at once.
func (d *Draft) Ascend(table Table, index *Index, prefix, start []byte) iter.Seq[any] {
	return func(yield func(any) bool) {
		t := d.tables[table]
		family := t.FamilyIn(index.name, prefix)
		if len(t.written) == 0 || (family != nil && t.families[string(family)] == nil) {
			t.Ascend(d.base, index, prefix, start)(func(obj any) bool {
				d.work.Reads++
				return yield(obj)
			})
			return
		}
		written := t.orderOf(index, family)
		mine := written.beginScan(prefix, start)
		defer written.endScan(mine.rows)
		for obj := range d.unwritten(t, written, index, prefix, start) {
			if mine.next.obj != nil && !mine.yieldBefore(index.Key(obj), &d.work, yield) || !yield(obj) {
				return
			}
		}
		mine.yieldBefore(nil, &d.work, yield)
	}
}

// unwritten yields the stored rows of a scan that the draft had not overwritten when the scan began.
func (d *Draft) unwritten(t *draftTable, o *order, index *Index, prefix, start []byte) iter.Seq[any] {
	return func(yield func(any) bool) {
		until, leading := d.writes, bytes.Equal(prefix, start)
		if key := o.unwritten[string(prefix)]; bytes.Compare(key, start) > 0 {
			start = key
		}
		var skipped any // the last of the overwritten rows with which the scan begins
		noteSkipped := func() {
			if leading && skipped != nil {
				if o.unwritten == nil {
					o.unwritten = map[string][]byte{}
				}
				o.unwritten[string(prefix)] = index.Key(skipped)
			}
			leading = false
		}
		for obj := range t.Ascend(d.base, index, prefix, start) {
			d.work.Reads++
			if r := t.rows[string(t.primary(obj))]; r != nil && r.place > 0 && r.place <= until {
				skipped = obj
				continue
			}
			if noteSkipped(); !yield(obj) {
				return
			}
		}
		noteSkipped()
	}
}

// cursor walks the rows of an order that begin with a prefix.
type cursor struct {
	rows   *btree.BTreeG[keyed]
	prefix []byte
	// next is the row to yield next, or empty at the end.
	next keyed
}

// beginScan returns a cursor at start, and keeps its rows from changing until endScan.
func (o *order) beginScan(prefix, start []byte) cursor {
	o.scans++
	c := cursor{rows: o.rows, prefix: prefix}
	c.rows.AscendGreaterOrEqual(keyed{key: start}, func(row keyed) bool {
		if bytes.HasPrefix(row.key, prefix) {
			c.next = row
		}
		return false
	})
	return c
}

func (o *order) endScan(rows *btree.BTreeG[keyed]) {
	if rows == o.rows {
		o.scans--
	}
}

// yieldBefore yields the rows whose keys are less than end, or all rows if end is nil. It reports whether the scan
// goes on.
func (c *cursor) yieldBefore(end []byte, work *Work, yield func(any) bool) bool {
	before := func(row keyed) bool { return end == nil || bytes.Compare(row.key, end) < 0 }
	from, more := c.next, true
	if from.obj == nil || !before(from) {
		return true
	}
	c.next = keyed{}
	c.rows.AscendGreaterOrEqual(from, func(row keyed) bool {
		if !bytes.HasPrefix(row.key, c.prefix) {
			return false
		}
		if !before(row) {
			c.next = row
			return false
		}
		work.Reads++
		more = yield(row.obj)
		return more
	})
	return more
}
