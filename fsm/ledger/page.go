package ledger

import (
	"slices"
	"sort"

	"github.com/rota-scheduler/rota/fsm/model"
)

// PageRows is the most rows of a page. A write copies all of them.
const PageRows = 64

// Page is at least one row of a job, in the order of their times.
type Page struct {
	Job   model.JobKey
	heads []head
	// bodies has the rest of each row.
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

// Row unpacks the row, in about 0.1 µs, or 2 µs if it has a cause.
func (e Entry) Row() *model.Fire { return e.page.Row(int(e.place)) }

// Last returns the last time that the row stands for.
func (e Entry) Last() model.Time {
	i := int(e.place)
	return lastOf(e.page.heads[i], e.page.bodies[e.page.start(i):])
}

// Len returns the number of rows.
func (p *Page) Len() int { return len(p.heads) }

// Entry returns that of the row at a place, from 0.
func (p *Page) Entry(i int) Entry {
	h := &p.heads[i]
	return Entry{h.at, model.Class(h.class), h.flags&many != 0, h.flags&healed != 0, h.flags&late != 0, int8(i), p} //nolint:gosec // see PageRows
}

// Row unpacks the row at a place. Each call returns a new object.
func (p *Page) Row(i int) *model.Fire {
	return new(unpack(p.Job, p.heads[i], p.bodies[p.start(i):p.heads[i].end]))
}

// start returns where the body of the row at a place begins.
func (p *Page) start(i int) uint32 {
	if i == 0 {
		return 0
	}
	return p.heads[i-1].end
}

// Many returns the latest time that a row for several times reaches; false if the page has no such row.
func (p *Page) Many() (until model.Time, ok bool) {
	for i := range p.heads {
		if h := &p.heads[i]; h.flags&many != 0 {
			if last := lastOf(*h, p.bodies[p.start(i):]); !ok || last > until {
				until, ok = last, true
			}
		}
	}
	return until, ok
}

// Search returns the place of the first row that is not before t, and whether it is at t.
func (p *Page) Search(t model.Time) (int, bool) {
	i := sort.Search(len(p.heads), func(i int) bool { return p.heads[i].at >= t })
	return i, i < len(p.heads) && p.heads[i].at == t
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
		return p.splice(i, i+1, &b.page), nil
	case p.Len() < PageRows:
		return p.splice(i, i, &b.page), nil
	case i == p.Len(): // as nearly always: the page stays full
		return p, b.Page()
	}
	both := p.splice(i, i, &b.page)
	return both.splice(PageRows/2, both.Len(), &Page{}), both.splice(0, PageRows/2, &Page{})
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
	return p.splice(i, i+1, &Page{})
}

// splice returns a copy that has the rows of middle in the place of those from i to before j.
func (p *Page) splice(i, j int, middle *Page) *Page {
	from, to := p.start(i), p.start(j)
	next := &Page{
		Job:    p.Job,
		heads:  slices.Concat(p.heads[:i], middle.heads, p.heads[j:]),
		bodies: slices.Concat(p.bodies[:from], middle.bodies, p.bodies[to:]),
	}
	for k := i; k < next.Len(); k++ {
		if k < i+middle.Len() {
			next.heads[k].end += from
		} else {
			next.heads[k].end += from + middle.start(middle.Len()) - to
		}
	}
	return next
}

// Builder makes a page of rows that come in order. The zero value is empty.
type Builder struct{ page Page }

// Continues reports whether a row follows the last one that was added, in the same job, and has room.
func (b *Builder) Continues(f *model.Fire) bool {
	n := b.page.Len()
	return n > 0 && n < PageRows && b.page.Job == f.JobKey() && b.page.heads[n-1].at < f.ScheduledAt
}

// Add appends the first row, or one that continues.
func (b *Builder) Add(f *model.Fire) {
	p := &b.page
	h, bodies := pack(p.bodies, f)
	h.end = uint32(len(bodies)) //nolint:gosec // rows are bounded, far below that
	p.Job, p.heads, p.bodies = f.JobKey(), append(p.heads, h), bodies
}

// Page returns the rows that were added, nil if there are none, and empties the builder.
func (b *Builder) Page() *Page {
	p := &b.page
	if p.Len() == 0 {
		return nil
	}
	full := &Page{p.Job, slices.Clone(p.heads), slices.Clone(p.bodies)}
	p.heads, p.bodies = p.heads[:0], p.bodies[:0]
	return full
}
