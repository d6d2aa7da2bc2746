package storage

import (
	"bytes"
	"iter"
	"slices"
	"strings"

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
	rows memstore.Tree
	// scans counts the scans in progress over rows. A write then goes into a lazy copy, so that they do not see it.
	scans int
	// unwritten holds, for each prefix that was scanned, a key before which every stored row has been overwritten. Later
	// scans begin there. Without it, taking the rows of a queue one by one would cost the square of their number.
	unwritten map[string][]byte
}

// orderDegree is half the rows of a node of an order.
const orderDegree = 16

// move removes the row at one key and puts a row at another. A nil key means no row.
func (o *order) move(from, to []byte, row any) {
	if o.scans > 0 {
		o.rows, o.scans = o.rows.Copy(), 0
	}
	if from != nil && !bytes.Equal(from, to) {
		o.rows.Delete(memstore.Frozen(from))
	}
	if to != nil {
		o.rows.Set(memstore.Frozen(to), row)
	}
}

// set gives a row another content.
func (t *draftTable) set(r *draftRow, content any) {
	r.obj = content
	if !r.listed {
		r.listed, t.changed = true, append(t.changed, r)
	}
}

// catchUp updates the counts and the scanned indexes for the rows that have changed since the last call.
func (t *draftTable) catchUp() {
	for _, r := range t.changed {
		old := r.indexed
		r.indexed, r.listed = r.obj, false
		t.recount(old, r.obj, t.count)
		for _, x := range t.scanned {
			if o := x.families[""]; o != nil {
				t.moveIn(o, x.index, old, r.obj)
			}
			if o := x.families[r.family]; o != nil && r.family != "" {
				t.moveIn(o, x.index, old, r.obj)
			}
		}
	}
	t.changed = t.changed[:0]
}

func (t *draftTable) moveIn(o *order, index *Index, old, content any) {
	var from, to []byte
	if old != nil {
		from = index.Key(old)
	}
	if content != nil {
		to = index.Key(content)
	}
	o.move(from, to, content)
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
	o := &order{rows: memstore.NewTree(orderDegree)}
	for r := range t.writtenOf(family) {
		if r.obj == nil {
			continue
		}
		if key := index.Key(r.obj); key != nil {
			o.rows.Set(memstore.Frozen(key), r.obj)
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

// Ascend calls yield for the rows whose keys in an index begin with the prefix, from start on, with the draft's writes
// laid over the database. Rows that are written during the scan are not seen.
func (d *Draft) Ascend(table Table, index *Index, prefix, start []byte, yield func(any) bool) {
	t := d.tables[table]
	family := t.FamilyIn(index.name, prefix)
	if len(t.written) == 0 || (family != nil && t.families[string(family)] == nil) {
		t.Ascend(d.base, index, prefix, start, func(obj any) bool {
			d.work.Reads++
			return yield(obj)
		})
		return
	}
	t.catchUp()
	written := t.orderOf(index, family)
	mine := written.beginScan(prefix, start)
	defer written.endScan(mine.rows)
	for obj := range d.unwritten(t, written, index, prefix, start) {
		if mine.more && !mine.yieldBefore(index.Key(obj), &d.work, yield) || !yield(obj) {
			return
		}
	}
	mine.yieldBefore(nil, &d.work, yield)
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
		t.Ascend(d.base, index, prefix, start, func(obj any) bool {
			d.work.Reads++
			if r := t.rows[string(t.primary(obj))]; r != nil && r.place > 0 && r.place <= until {
				skipped = obj
				return true
			}
			noteSkipped()
			return yield(obj)
		})
		noteSkipped()
	}
}

// cursor walks the rows of an order that begin with a prefix.
type cursor struct {
	rows   memstore.Tree
	prefix string
	// next is the key of the row to yield next. more is false at the end.
	next string
	more bool
}

// beginScan returns a cursor at start, and keeps its rows from changing until endScan.
func (o *order) beginScan(prefix, start []byte) cursor {
	o.scans++
	c := cursor{rows: o.rows, prefix: memstore.Frozen(prefix)}
	c.rows.Ascend(memstore.Frozen(start), func(key string, _ any) bool {
		c.next, c.more = key, strings.HasPrefix(key, c.prefix)
		return false
	})
	return c
}

func (o *order) endScan(rows memstore.Tree) {
	if rows == o.rows {
		o.scans--
	}
}

// yieldBefore yields the rows whose keys are less than end, or all rows if end is nil. It reports whether the scan
// goes on.
func (c *cursor) yieldBefore(end []byte, work *Work, yield func(any) bool) bool {
	before := func(key string) bool { return end == nil || key < memstore.Frozen(end) }
	if !c.more || !before(c.next) {
		return true
	}
	c.more = false
	wanted := true
	c.rows.Ascend(c.next, func(key string, row any) bool {
		if !strings.HasPrefix(key, c.prefix) {
			return false
		}
		if !before(key) {
			c.next, c.more = key, true
			return false
		}
		work.Reads++
		wanted = yield(row)
		return wanted
	})
	return wanted
}
