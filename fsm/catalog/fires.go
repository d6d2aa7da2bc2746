package catalog

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Fire is the entry of a row of the ledger.
type Fire struct {
	Class model.Class
	// Many: the row stands for several times. Healed: one of them was made up for. Late: its run started late.
	Many, Healed, Late bool
	At                 model.Time
	owner
	Row *model.Fire
}

func fireOf(f *model.Fire) Fire {
	return Fire{f.Class(), f.Until > f.ScheduledAt || f.Count > 1, f.Healed > 0, f.Late(), f.ScheduledAt, ownerOf(f.JobKey()), f}
}

// section numbers the parts of the index. Rows that stand for several times have their own: they may
// reach into a range from long before it.
func (f Fire) section() model.Class {
	if f.Many {
		return 2*f.Class + 1
	}
	return 2 * f.Class
}

// lessFire orders by section, and within it as CompareFires does. An entry without a row is a bound: it
// comes before the others of its time.
func lessFire(a, b Fire) bool {
	switch {
	case a.section() != b.section():
		return a.section() < b.section()
	case a.At != b.At:
		return a.At > b.At
	case a.Row == nil || b.Row == nil:
		return b.Row != nil
	}
	return CompareKeys(a.Row.JobKey(), b.Row.JobKey()) < 0
}

// CompareFires orders rows by time, the newest first, then by job.
func CompareFires(a, b *model.Fire) int {
	return cmp.Or(cmp.Compare(b.ScheduledAt, a.ScheduledAt), CompareKeys(a.JobKey(), b.JobKey()))
}

// FireQuery chooses rows of the ledger. Zero fields do not restrict.
type FireQuery struct {
	Jobs model.Selector
	// Range must have one of the row's times.
	model.Range
	Class func(model.Class) bool
	// Many chooses the rows that stand for several times.
	Many bool
	// After is the last row of the page before. Only its key counts.
	After *model.Fire
}

// Matches reports whether a row is chosen, if its job is.
func (q *FireQuery) Matches(f *model.Fire) bool {
	return f.Last() >= q.From && f.ScheduledAt < q.End() && (q.Class == nil || q.Class(f.Class())) &&
		(q.After == nil || CompareFires(q.After, f) < 0)
}

// Fires yields the chosen entries in no order that is promised.
func (c *Catalog) Fires(q FireQuery) iter.Seq[Fire] {
	return func(yield func(Fire) bool) {
		chosen := c.chooser(q.Jobs)
		for section := range c.sections(&q) {
			if !c.walkFires(section, &q, chosen, yield) {
				return
			}
		}
	}
}

// NewestFires returns the first n of the chosen rows, in the order of CompareFires.
func (c *Catalog) NewestFires(q FireQuery, n int) []*model.Fire {
	var rows []*model.Fire
	chosen := c.chooser(q.Jobs)
	for section := range c.sections(&q) {
		full := len(rows) + n
		c.walkFires(section, &q, chosen, func(f Fire) bool {
			rows = append(rows, f.Row)
			return len(rows) < full
		})
	}
	slices.SortFunc(rows, CompareFires)
	return rows[:min(n, len(rows))]
}

// sections yields the first entry of each section whose class is chosen.
func (c *Catalog) sections(q *FireQuery) iter.Seq[Fire] {
	return func(yield func(Fire) bool) {
		first, more := c.fires.Min()
		for more {
			if (q.Class == nil || q.Class(first.Class)) && (first.Many || !q.Many) && !yield(first) {
				return
			}
			next := first.section() + 1
			more = false
			c.fires.AscendGreaterOrEqual(Fire{Class: next / 2, Many: next%2 == 1, At: math.MaxInt64}, func(f Fire) bool {
				first, more = f, true
				return false
			})
		}
	}
}

// walkFires yields the chosen entries of a section, and reports whether more are wanted.
func (c *Catalog) walkFires(of Fire, q *FireQuery, chosen func(owner) bool, yield func(Fire) bool) bool {
	if chosen == nil {
		return false
	}
	start, more := Fire{Class: of.Class, Many: of.Many, At: q.End() - 1}, true
	if q.After != nil && q.After.ScheduledAt <= start.At {
		start.At, start.Row = q.After.ScheduledAt, q.After
	}
	c.fires.AscendGreaterOrEqual(start, func(f Fire) bool {
		if f.Class != of.Class || f.Many != of.Many || f.At < q.From && !f.Many {
			return false
		}
		if plain := !f.Many && f.At != start.At; chosen(f.owner) && (plain || q.Matches(f.Row)) {
			more = yield(f)
		}
		return more
	})
	return more
}
