package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// draft is what the commands of one entry have written and the database does not
// have yet. Apply reads through it, so that a command sees what those before it did,
// and each object goes into the database once, however often the entry changes it.
// A write there copies the way to the object in every index of its table: that is
// most of what applying costs.
//
// It also remembers what was read: the end of one attempt asks for its run and its
// version several times. Only Apply's goroutine uses it.
type draft struct {
	base   *memstore.Snapshot // the state before the entry
	tables [tableCount]*draftTable
	writes int // rows written so far
	undo   []overwritten
	// spare are rows that are used again from entry to entry, so many of them now.
	spare []*draftRow
	used  int
	// marked: the state after the entry is one to be compared, see CheckState.
	marked bool
	// audit has the rows that the entry adds to it.
	audit []*model.AuditRow
}

// draftTable is the part of a draft that belongs to one table.
type draftTable struct {
	*layout
	rows map[string]*draftRow // what was read or written, by primary key
	// written lists the rows that were ever written in the order in which they first
	// were; families has the last of each family among them.
	written  []*draftRow
	families map[string]*draftRow
	// scanned are the indexes in which what was written is kept in order, each since
	// its first scan.
	scanned []scannedIndex
}

// draftRow is an object as the database has it, and as the draft does; nil: there
// is none.
type draftRow struct {
	key         []byte
	stored, obj any
	// place counts the rows written, from 1; 0: this one was not.
	place int
	// before is the one of the same family that was written before this.
	before *draftRow
}

// overwritten is what a row held before the command at work wrote it.
type overwritten struct {
	table *draftTable
	row   *draftRow
	obj   any
}

// maxDraftRows bounds what a draft keeps allocated from one entry to the next.
const maxDraftRows = 4096

func newDraft(base *memstore.Snapshot) *draft {
	d := &draft{base: base}
	for _, l := range layouts {
		d.tables[l.table] = &draftTable{layout: l, rows: map[string]*draftRow{}, families: map[string]*draftRow{}}
	}
	return d
}

// get returns the object of that key, or nil.
func (d *draft) get(table table, key []byte) any { return d.row(d.tables[table], key).obj }

func (d *draft) row(t *draftTable, key []byte) *draftRow {
	if r := t.rows[string(key)]; r != nil {
		return r
	}
	obj, r := t.stored(d.base, key), d.blankRow()
	*r = draftRow{key: key, stored: obj, obj: obj}
	t.rows[memstore.Frozen(key)] = r
	return r
}

func (d *draft) blankRow() *draftRow {
	if d.used == len(d.spare) {
		d.spare = append(d.spare, new(draftRow))
	}
	d.used++
	return d.spare[d.used-1]
}

func (d *draft) put(table table, obj any) { d.write(table, obj, obj) }

func (d *draft) remove(table table, obj any) { d.write(table, obj, nil) }

// write gives the row of an object a new content; nil removes it.
func (d *draft) write(table table, of, content any) {
	t := d.tables[table]
	r := d.row(t, t.primary(of))
	d.undo = append(d.undo, overwritten{t, r, r.obj})
	t.set(r, content)
	if r.place > 0 {
		return
	}
	d.writes++
	r.place = d.writes
	t.written = append(t.written, r)
	if t.family != nil {
		family := memstore.Frozen(t.family(of))
		r.before = t.families[family]
		t.families[family] = r
	}
}

// keep makes what the command at work has written part of the draft.
func (d *draft) keep() {
	clear(d.undo)
	d.undo = d.undo[:0]
}

// drop takes back what the command at work has written.
func (d *draft) drop() {
	for _, o := range slices.Backward(d.undo) {
		o.table.set(o.row, o.obj)
	}
	d.keep()
}

// commit puts what was written into the database, which the caller commits, and empties
// the draft. It reports each row and each page of the ledger that has changed; nil stands for none.
func (d *draft) commit(db *memstore.DB, changed func(before, after any)) {
	d.keep() // nothing of this entry can be taken back in the next
	for _, l := range layouts {
		t := d.tables[l.table]
		for r := range l.inWritingOrder(t.written) {
			if r.obj != r.stored {
				l.write(db, r.key, r.stored, r.obj, changed)
			}
		}
		for _, r := range t.written {
			if r.obj != r.stored {
				changed(r.stored, r.obj)
			}
		}
		t.empty()
	}
	commitAudit(db, d.audit)
	for _, row := range d.audit {
		changed(nil, row)
	}
	for _, r := range d.spare[:d.used] {
		*r = draftRow{}
	}
	if len(d.spare) > maxDraftRows {
		d.spare = nil
	}
	d.writes, d.used, d.audit = 0, 0, nil
}

func (t *draftTable) empty() {
	if t.scanned = nil; len(t.rows) == 0 {
		return
	}
	if len(t.rows) > maxDraftRows {
		t.rows, t.families, t.written = map[string]*draftRow{}, map[string]*draftRow{}, nil
		return
	}
	clear(t.rows)
	clear(t.families)
	clear(t.written)
	t.written = t.written[:0]
}
