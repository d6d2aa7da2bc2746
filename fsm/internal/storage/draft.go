package storage

import (
	"bytes"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/memstore"
)

// Draft is what the commands of one entry have written and the database does not
// have yet. Apply reads through it, so that a command sees what those before it did,
// and each object goes into the database once, however often the entry changes it.
// A write there copies the way to the object in every index of its table: that is
// most of what applying costs.
//
// It also remembers what was read: the end of one attempt asks for its run and its
// version several times. Only Apply's goroutine uses it.
type Draft struct {
	base    *memstore.Snapshot // the state before the entry
	layouts []*Layout          // in the order in which the tables are written
	tables  []*draftTable      // by Table
	writes  int                // rows written so far
	undo    []overwritten
	// spare are rows that are used again from entry to entry, so many of them now.
	spare []*draftRow
	used  int
	work  Work
}

// Work counts the rows that a draft has read and written, each time. It is for tests and benchmarks: a speed-up changes
// these numbers, so Apply must not depend on them.
type Work struct{ Reads, Writes int }

// Work returns the counts of all entries so far.
func (d *Draft) Work() Work { return d.work }

// draftTable is the part of a draft that belongs to one table.
type draftTable struct {
	*Layout
	rows map[string]*draftRow // what was read or written, by primary key
	// written lists the rows that were ever written in the order in which they first
	// were; families has the last of each family among them.
	written  []*draftRow
	families map[string]*draftRow
	// scanned are the indexes in which what was written is kept in order, each since
	// its first scan.
	scanned []scannedIndex
	// counted holds by how much the entry has changed the table's counts.
	counted map[countKey]int
	// changed lists the rows whose latest writes are not yet reflected in scanned and counted. Ending an attempt
	// writes the same few rows many times, so they are brought up to date only when they are read; see catchUp.
	changed []*draftRow
	// latest is the row that was read or written last. The next access is usually to the same row.
	latest *draftRow
}

// draftRow is an object as the database has it, and as the draft does; nil: there
// is none.
type draftRow struct {
	key         []byte
	stored, obj any
	// indexed is the content that the table's scanned indexes and counts reflect. It differs from obj only while the
	// row is in the table's list of changed rows.
	indexed any
	listed  bool
	// place counts the rows written, from 1; 0: this one was not.
	place int
	// family is set once the row is written, if its table has families. before is the row of that family that was
	// written before this one.
	family string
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

// NewDraft returns an empty draft on top of base. It must not be copied after its first use.
func NewDraft(base *memstore.Snapshot, layouts []*Layout) Draft {
	d := Draft{base: base, layouts: layouts, tables: make([]*draftTable, len(layouts))}
	for _, l := range layouts {
		d.tables[l.Table] = &draftTable{Layout: l, rows: map[string]*draftRow{}, families: map[string]*draftRow{}, counted: map[countKey]int{}}
	}
	return d
}

// Get returns the object of that key, or nil. It does not retain the key, which can therefore be on the caller's stack.
func (d *Draft) Get(table Table, key []byte) any {
	d.work.Reads++
	t := d.tables[table]
	if t.latest == nil || !bytes.Equal(t.latest.key, key) {
		if t.latest = t.rows[string(key)]; t.latest == nil {
			t.latest = d.load(t, append(make([]byte, 0, len(key)), key...))
		}
	}
	return t.latest.obj
}

// load reads a row that the draft does not have yet. It retains the key.
func (d *Draft) load(t *draftTable, key []byte) *draftRow {
	obj, r := t.Stored(d.base, key), d.blankRow()
	*r = draftRow{key: key, stored: obj, obj: obj, indexed: obj}
	t.rows[memstore.Frozen(key)] = r
	return r
}

func (d *Draft) blankRow() *draftRow {
	if d.used == len(d.spare) {
		d.spare = append(d.spare, new(draftRow))
	}
	d.used++
	return d.spare[d.used-1]
}

// Put adds an object to a table, or replaces the object with the same primary key. The fields that the table's indexes
// read must not change afterwards.
func (d *Draft) Put(table Table, obj any) { d.write(table, obj, obj) }

// Remove deletes the object with the same primary key as obj, if there is one.
func (d *Draft) Remove(table Table, obj any) { d.write(table, obj, nil) }

// write gives the row of an object a new content; nil removes it.
func (d *Draft) write(table Table, of, content any) {
	t := d.tables[table]
	r := d.rowOf(t, of)
	if r.place == 0 {
		d.writes++
		r.place = d.writes
		t.written = append(t.written, r)
		if t.Family != nil {
			r.family = memstore.Frozen(t.Family(of))
			r.before, t.families[r.family] = t.families[r.family], r
		}
	}
	d.undo = append(d.undo, overwritten{t, r, r.obj})
	t.set(r, content)
	d.work.Writes++
}

// rowOf returns the row with the primary key of an object.
func (d *Draft) rowOf(t *draftTable, obj any) *draftRow {
	if r := t.latest; r != nil && r.obj != nil && t.sameKey != nil && t.sameKey(r.obj, obj) {
		return r
	}
	key := t.primary(obj)
	if t.latest = t.rows[string(key)]; t.latest == nil {
		t.latest = d.load(t, key)
	}
	return t.latest
}

// PendingWrites returns how many writes the current command has made, that is, since the last Keep or Drop.
func (d *Draft) PendingWrites() int { return len(d.undo) }

// EntryWrites returns how many different rows the commands of the entry have written, including refused commands.
func (d *Draft) EntryWrites() int { return d.writes }

// Written reports whether any command of the entry has written to the table.
func (d *Draft) Written(table Table) bool { return len(d.tables[table].written) > 0 }

// Changes yields the stored and the new content of each row that the entry has changed; nil stands for none.
func (d *Draft) Changes() iter.Seq2[any, any] {
	return func(yield func(before, after any) bool) {
		for _, l := range d.layouts {
			for _, r := range d.tables[l.Table].written {
				if r.obj != r.stored && !yield(r.stored, r.obj) {
					return
				}
			}
		}
	}
}

// Keep makes what the command at work has written part of the draft.
func (d *Draft) Keep() {
	clear(d.undo)
	d.undo = d.undo[:0]
}

// Drop takes back what the command at work has written.
func (d *Draft) Drop() {
	for _, o := range slices.Backward(d.undo) {
		o.table.set(o.row, o.obj)
	}
	d.Keep()
}

// Commit puts what was written into the database, which the caller commits, and empties
// the draft. It reports each row and each page of the ledger that has changed; nil stands for none.
func (d *Draft) Commit(db *memstore.DB, changed func(before, after any)) {
	d.Keep() // nothing of this entry can be taken back in the next
	for _, l := range d.layouts {
		t := d.tables[l.Table]
		if len(t.written) == 0 {
			t.empty()
			continue
		}
		for r := range l.inWritingOrder(t.written) {
			if r.obj != r.stored {
				l.write(db, r.key, r.stored, r.obj, changed)
			}
		}
		t.scanned = nil // nothing reads them any more
		t.catchUp()
		t.commitCounts(db)
		for _, r := range t.written {
			if r.obj != r.stored {
				changed(r.stored, r.obj)
			}
		}
		t.empty()
	}
	for _, r := range d.spare[:d.used] {
		*r = draftRow{}
	}
	if len(d.spare) > maxDraftRows {
		d.spare = nil
	}
	d.writes, d.used = 0, 0
}

func (t *draftTable) empty() {
	if t.scanned, t.latest = nil, nil; len(t.rows) == 0 {
		return
	}
	if len(t.rows) > maxDraftRows {
		t.rows, t.families, t.counted, t.written = map[string]*draftRow{}, map[string]*draftRow{}, map[countKey]int{}, nil
		t.changed = nil
		return
	}
	clear(t.rows)
	clear(t.families)
	clear(t.counted)
	clear(t.written)
	t.written = t.written[:0]
}
