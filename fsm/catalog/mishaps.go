package catalog

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
)

// mishap is the entry of a page of the ledger with a row for which [model.Class.IsMishap] is true. A healthy cluster has
// few such pages, and very few with a recent mishap.
type mishap struct {
	// last is the latest time of these rows, and first is the time of the page's first row.
	last, first model.Time
	owner
	rows *ledger.Page
}

// mishapOf returns the entry of a page, which may be nil, and reports whether it needs one.
func mishapOf(page any) (m mishap, ok bool) {
	rows, _ := page.(*ledger.Page)
	for i := 0; rows != nil && i < rows.Len(); i++ {
		if rows.Class(i).IsMishap() {
			m.last, ok = max(m.last, rows.Entry(i).Last()), true
		}
	}
	if ok {
		m.first, m.owner, m.rows = rows.Entry(0).At, ownerOf(rows.Job), rows
	}
	return m, ok
}

// lessMishap orders like lessPage.
func lessMishap(a, b mishap) bool {
	if a.last != b.last {
		return a.last > b.last
	}
	return cmp.Or(CompareKeys(a.rows.Job, b.rows.Job), cmp.Compare(a.first, b.first)) < 0
}

// updateMishaps takes the change of a page of the ledger.
func (w *Writer) updateMishaps(before, after any) {
	if old, ok := mishapOf(before); ok {
		w.draft.mishaps.Delete(old)
	}
	if next, ok := mishapOf(after); ok {
		w.draft.mishaps.Set(next)
	}
}

// Mishaps yields the rows of the chosen jobs whose class is a mishap, and that have a time from the given one on. Jobs
// with a recent mishap come first. It reads the rows of a job only if wanted returns true for it, and its cost does not
// depend on the number of jobs without a mishap.
func (c *Catalog) Mishaps(jobs model.Selector, from model.Time, wanted func(model.JobKey) bool) iter.Seq[*model.Fire] {
	return func(yield func(*model.Fire) bool) {
		chosen := c.chooser(jobs)
		if chosen == nil {
			return
		}
		query := FireQuery{Range: model.Range{From: from}, Class: model.Class.IsMishap}
		c.mishaps.Scan(func(m mishap) bool {
			if m.last < from || !chosen(m.owner) || !wanted(m.rows.Job) {
				return m.last >= from
			}
			return query.eachWithin(pageOf(m.rows), func(e ledger.Entry) bool { return yield(e.Row()) })
		})
	}
}
