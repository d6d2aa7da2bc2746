package ledger

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sort"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PageRows is the most rows of a page. A write copies all of them.
const PageRows = 64

// Page is at least one row of a job, in the order of their times.
type Page struct {
	Job   model.JobKey
	times times
	kinds []kind
	// bodies has the rest of each row, behind its length as a uvarint.
	bodies []byte
}

// Entry is what is known of a row without unpacking it.
type Entry struct {
	At    model.Time
	Class model.Class
	// Many: the row stands for several times. Healed: one of them was made up for. Late: its run started late.
	Many, Healed, Late bool

	place int8
	page  *Page
}

// JobKey returns the name of the row's job.
func (e Entry) JobKey() model.JobKey { return e.page.Job }

// Row unpacks the row, in about 0.3 µs, or 2 µs if it has a cause.
func (e Entry) Row() *model.Fire { return e.page.Row(int(e.place)) }

// HasFollowerRun reports whether the row stands for the time of an upstream run, and has a run.
func (e Entry) HasFollowerRun() bool {
	return e.page.kinds[e.place]&whole != 0 && e.Class.Outcome() != model.OutcomeSkipped && e.Row().Upstream != nil
}

// Last returns the last time that the row stands for.
func (e Entry) Last() model.Time {
	if !e.Many {
		return e.At
	}
	return lastOf(e.page.body(int(e.place)))
}

// Len returns the number of rows.
func (p *Page) Len() int { return len(p.kinds) }

// Entry returns that of the row at a place, from 0.
func (p *Page) Entry(i int) Entry {
	k := p.kinds[i]
	return Entry{p.times.at(i), k.class(), k&many != 0, k&healed != 0, k&late != 0, int8(i), p} //nolint:gosec // see PageRows
}

// Class returns the class of the row at index i. It is cheaper than Entry.
func (p *Page) Class(i int) model.Class { return p.kinds[i].class() }

// Row unpacks the row at a place. Each call returns a new object.
func (p *Page) Row(i int) *model.Fire {
	return new(unpack(p.Job, p.times.at(i), p.kinds[i], p.body(i)))
}

// cut returns the first body, and those behind it.
func cut(bodies []byte) (first, rest []byte) {
	length, n := binary.Uvarint(bodies)
	return bodies[n:][:length], bodies[n:][length:]
}

// from returns the bodies from a place on.
func (p *Page) from(i int) []byte {
	if i == p.Len() {
		return nil
	}
	return skip(p.bodies, i)
}

// skip returns the bodies that follow the first n.
func skip(bodies []byte, n int) []byte {
	for range n {
		_, bodies = cut(bodies)
	}
	return bodies
}

func (p *Page) body(i int) []byte {
	body, _ := cut(p.from(i))
	return body
}

// Many returns the latest time that a row for several times reaches; false if the page has no such row.
func (p *Page) Many() (until model.Time, ok bool) {
	for i, k := range p.kinds {
		if k&many == 0 {
			continue
		}
		if last := lastOf(p.body(i)); !ok || last > until {
			until, ok = last, true
		}
	}
	return until, ok
}

// Search returns the place of the first row that is not before t, and whether it is at t.
func (p *Page) Search(t model.Time) (int, bool) {
	return sort.Find(p.Len(), func(i int) int { return cmp.Compare(t, p.times.at(i)) })
}

// With returns the page with a row, in the place of one of the same time. p may be nil. If it has no room, the later
// rows are in a second page.
func (p *Page) With(f *model.Fire) (first, second *Page) {
	var b Builder
	b.Add(f)
	if p == nil {
		return b.Page(), nil
	}
	i, found := p.Search(f.ScheduledAt)
	switch {
	case found:
		return p.splice(i, i+1, &b), nil
	case p.Len() < PageRows:
		return p.splice(i, i, &b), nil
	case i == p.Len(): // as nearly always: the page stays full
		return p, b.Page()
	}
	both := p.splice(i, i, &b)
	return both.splice(PageRows/2, both.Len(), &Builder{}), both.splice(0, PageRows/2, &Builder{})
}

// Without returns the page less the row of a time; nil if none is left.
func (p *Page) Without(t model.Time) *Page {
	i, found := p.Search(t)
	switch {
	case !found:
		return p
	case p.Len() == 1:
		return nil
	}
	return p.splice(i, i+1, &Builder{})
}

// splice returns a copy that has the rows of middle in the place of those from i to before j.
func (p *Page) splice(i, j int, middle *Builder) *Page {
	rest := p.from(i)
	return &Page{
		Job:    p.Job,
		times:  p.times.splice(i, j, p.Len(), middle.times),
		kinds:  slices.Concat(p.kinds[:i], middle.kinds, p.kinds[j:]),
		bodies: slices.Concat(p.bodies[:len(p.bodies)-len(rest)], middle.bodies, skip(rest, j-i)),
	}
}

// Builder makes a page of rows that come in order. The zero value is empty.
type Builder struct {
	job    model.JobKey
	times  []model.Time
	kinds  []kind
	bodies []byte
	body   []byte // of the last row
}

// Continues reports whether a row follows the last one that was added, in the same job, and has room.
func (b *Builder) Continues(f *model.Fire) bool {
	n := len(b.times)
	return n > 0 && n < PageRows && b.job == f.JobKey() && b.times[n-1] < f.ScheduledAt
}

// Add appends the first row, or one that continues.
func (b *Builder) Add(f *model.Fire) {
	var k kind
	k, b.body = pack(b.body[:0], f)
	b.job, b.times, b.kinds = f.JobKey(), append(b.times, f.ScheduledAt), append(b.kinds, k)
	b.bodies = append(binary.AppendUvarint(b.bodies, uint64(len(b.body))), b.body...)
}

// Page returns the rows that were added, nil if there are none, and empties the builder.
func (b *Builder) Page() *Page {
	if len(b.times) == 0 {
		return nil
	}
	full := &Page{b.job, timesOf(b.times), slices.Clone(b.kinds), slices.Clone(b.bodies)}
	b.times, b.kinds, b.bodies = b.times[:0], b.kinds[:0], b.bodies[:0]
	return full
}
