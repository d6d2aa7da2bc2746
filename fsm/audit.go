package fsm

import (
	"cmp"
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/memstore"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of the audit.
const (
	// MaxAuditRows is the number of rows that are kept of each class.
	MaxAuditRows    = 10_000
	maxAuditSubject = 256
	// maxPageRows bounds a page: after a restore there are many rows at once.
	maxPageRows = 512
)

// auditClass is a part of the audit with a limit of its own. A row pushes out only rows of its class, so a caller
// cannot erase the record of changes that need more rights than it has.
type auditClass uint64

const (
	// auditCluster has the changes that only admins can make, and all rows from before FeatureAuditClasses.
	auditCluster auditClass = iota
	// auditJobs has the changes to the jobs, receivers, calendars and secrets of namespaces.
	auditJobs
	// auditRuns has the requests to start, stop and repeat runs.
	auditRuns
	// auditWorkers has the enrollments of workers, which any holder of a join token can cause.
	auditWorkers
	auditClasses
)

// classShift is the position of the class within auditPage.Last.
const classShift = 56

// first and last return the range of auditPage.Last for the class.
func (class auditClass) first() uint64 { return uint64(class) << classShift }
func (class auditClass) last() uint64  { return (class + 1).first() - 1 }

// auditPage holds the rows of one entry and class: under load a page takes not much more than a row.
type auditPage struct {
	// Last has the class in its highest byte, and below it the number of rows that the class has had up to this page.
	Last uint64            `codec:"l"`
	Rows []*model.AuditRow `codec:"r"`
}

// classedRow is a row that has not been committed yet.
type classedRow struct {
	*model.AuditRow
	class auditClass
}

// record adds the command that was just applied to the audit log, if it has changed anything.
func (c *change) record(name string, command, answer any) {
	if c.draft.PendingWrites() == 0 {
		return
	}
	objects, action, isBulk := changedObjects(command, answer)
	if isBulk && c.supports(model.FeatureAuditedObjects) {
		c.recordObjects(name, objects, action)
		return
	}
	about := subjectOf(&c.View, command)
	if about == "" {
		return
	}
	row := &model.AuditRow{Index: c.index, Actor: *c.actor, Command: name, Subject: model.Clip(about, maxAuditSubject)}
	if c.supports(model.FeatureAuditClasses) {
		row.Subject = model.ClipWhole(about+detailsOf(command), maxAuditSubject)
		if name == runCommandName {
			row.Subject = about // the row is the only record of the command that an erasure keeps
		}
		row.Namespaces = joinNamespaces(namespacesOf(&c.View, command))
	}
	c.addAudit(row)
}

// addAudit adds a row. No command reads the audit, so that it need not go through the draft's
// tables; and none is refused once it has added one.
func (c *change) addAudit(row *model.AuditRow) {
	class := auditCluster
	if c.supports(model.FeatureAuditClasses) {
		class = classOf(row)
	}
	c.draft.audit = append(c.draft.audit, classedRow{row, class})
}

// commitAudit numbers the rows of an entry, from firstSeq at the lowest, and adds them. They replace the oldest rows of
// their class, which it returns.
func commitAudit(db *memstore.DB, rows []classedRow, firstSeq uint64) (replaced []*model.AuditRow) {
	if len(rows) == 0 {
		return nil
	}
	var newest [auditClasses]*auditPage
	seq := max(firstSeq, 1) - 1
	for class := range auditClasses {
		if newest[class] = newestPage(db.Draft(), class); newest[class] != nil {
			seq = max(seq, newest[class].lastSeq())
		}
	}
	var byClass [auditClasses][]*model.AuditRow
	for _, row := range rows {
		seq++
		row.Seq = seq
		byClass[row.class] = append(byClass[row.class], row.AuditRow)
	}
	for class := range auditClasses {
		if len(byClass[class]) > 0 {
			last := appendPages(db, cmp.Or(newest[class], &auditPage{Last: class.first()}), byClass[class])
			replaced = append(replaced, rowsBeyondLimit(db.Draft(), class, last, len(byClass[class]))...)
			dropOldPages(db, class, last)
		}
	}
	return replaced
}

// rowsBeyondLimit returns the rows that the newest rows of a class, which number added, have pushed beyond MaxAuditRows.
// last is Last of the newest page.
func rowsBeyondLimit(s *memstore.Snapshot, class auditClass, last uint64, added int) (rows []*model.AuditRow) {
	for _, row := range s.Ascend(primaryOf(tableAudit), nil, rowkey.Number(class.first())) {
		page := row.(*auditPage)
		for i, row := range page.Rows {
			newer := int(last-page.Last) + len(page.Rows) - 1 - i //nolint:gosec // both pages have the same class
			if newer < MaxAuditRows {
				return rows
			}
			if newer-added < MaxAuditRows {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

func (p *auditPage) lastSeq() uint64 {
	if len(p.Rows) == 0 {
		return 0
	}
	return p.Rows[len(p.Rows)-1].Seq
}

func newestPage(s *memstore.Snapshot, class auditClass) *auditPage {
	for _, row := range s.Descend(primaryOf(tableAudit), rowkey.Number(class.last())) {
		if page := row.(*auditPage); page.Last >= class.first() {
			return page
		}
		break
	}
	return nil
}

// appendPages adds rows after the newest page of their class, and returns Last of the final page.
func appendPages(db *memstore.DB, newest *auditPage, rows []*model.AuditRow) uint64 {
	pages := primaryOf(tableAudit)
	for len(rows) > 0 {
		page := &auditPage{Last: newest.Last}
		if len(newest.Rows) > 0 && len(newest.Rows) < maxPageRows && newest.Rows[0].Index == rows[0].Index {
			page.Rows = slices.Clone(newest.Rows) // the page does not tell how its commands were applied
			db.Delete(pages, rowkey.Number(newest.Last))
		}
		n := min(len(rows), maxPageRows-len(page.Rows))
		page.Last += uint64(n) //nolint:gosec // it is positive
		page.Rows, rows = append(page.Rows, rows[:n]...), rows[n:]
		db.Set(pages, rowkey.Number(page.Last), page)
		newest = page
	}
	return newest.Last
}

// dropOldPages removes the pages of a class that have none of its newest MaxAuditRows rows.
func dropOldPages(db *memstore.DB, class auditClass, last uint64) {
	pages := primaryOf(tableAudit)
	var old []uint64
	for _, row := range db.Draft().Ascend(pages, nil, rowkey.Number(class.first())) {
		page := row.(*auditPage)
		if page.Last+MaxAuditRows > last {
			break
		}
		old = append(old, page.Last)
	}
	for _, key := range old {
		db.Delete(pages, rowkey.Number(key))
	}
}

// Audit yields the changes that people have made, the newest first: the last MaxAuditRows of each class.
func (v *View) Audit() iter.Seq[*model.AuditRow] {
	return func(yield func(*model.AuditRow) bool) {
		v.watch.Add(primaryOf(tableAudit), nil)
		var next [auditClasses]func() (*model.AuditRow, bool)
		var heads [auditClasses]*model.AuditRow
		for class := range auditClasses {
			var stop func()
			next[class], stop = iter.Pull(v.auditOf(class))
			defer stop()
			heads[class], _ = next[class]()
		}
		for {
			newest := 0
			for class, row := range heads {
				if row != nil && (heads[newest] == nil || row.Seq > heads[newest].Seq) {
					newest = class
				}
			}
			if heads[newest] == nil {
				return
			}
			if row, shown := v.Visible(heads[newest]).(*model.AuditRow); shown && !yield(row) {
				return
			}
			heads[newest], _ = next[newest]()
		}
	}
}

// auditOf yields the kept rows of one class, the newest first.
func (v *View) auditOf(class auditClass) iter.Seq[*model.AuditRow] {
	return func(yield func(*model.AuditRow) bool) {
		n := 0
		for page := range backFrom[auditPage](v, tableAudit, indexID, rowkey.Number(class.last())) {
			if page.Last < class.first() {
				return
			}
			for _, row := range slices.Backward(page.Rows) {
				if n++; n > MaxAuditRows || !yield(row) {
					return
				}
			}
		}
	}
}

// mergeAudit returns the rows of two clusters, or of one at two times, in the order of their times.
func mergeAudit(own, backup []*model.AuditRow) []*model.AuditRow {
	known := make(map[model.AuditRow]bool, len(backup))
	content := func(row *model.AuditRow) model.AuditRow {
		same := *row
		same.Seq = 0 // a restore renumbers them
		return same
	}
	for _, row := range backup {
		known[content(row)] = true
	}
	all := slices.Clone(backup)
	slices.SortStableFunc(all, func(a, b *model.AuditRow) int { return cmp.Compare(a.Seq, b.Seq) }) // they come class by class
	for _, row := range own {
		if !known[content(row)] {
			all = append(all, row)
		}
	}
	slices.SortStableFunc(all, func(a, b *model.AuditRow) int { return cmp.Compare(a.At, b.At) })
	return all
}
