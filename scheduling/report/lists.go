package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file merges the pages of the lists in memory with the archive.

// Page is one page of a list of the past, the newest first.
type Page[T any] struct {
	Items []*T
	// Next is the position after which the next page begins, or nil on the last page. A page may be short, or even empty,
	// although there is a next one, because a search of the archive is bounded.
	Next       *T
	Incomplete *api.Incomplete
}

// pageOf merges two sorted lists, and cuts them at size items, or at the position rest unless that is nil.
func pageOf[T any](memory, archived []*T, rest *T, size int, compare func(a, b *T) int) Page[T] {
	items := slices.Concat(memory, archived)
	if len(archived) > 0 {
		slices.SortStableFunc(items, compare)
	}
	if rest != nil {
		items = slices.DeleteFunc(items, func(item *T) bool { return compare(item, rest) > 0 })
	}
	if len(items) > size {
		return Page[T]{Items: items[:size], Next: items[size-1]}
	}
	return Page[T]{Items: items, Next: rest}
}

// reach returns the earliest time that a page covers, in a list that is limited to the times since from.
func (p *Page[T]) reach(from, now model.Time, timeOf func(*T) model.Time) model.Time {
	switch {
	case p.Next == nil:
		return from
	case len(p.Items) == 0:
		return now
	}
	return max(from, timeOf(p.Items[len(p.Items)-1]))
}

// forPage returns the state from which a page is read. See api.BulkPageSize.
func (s *State) forPage(r model.Range, size int) *State {
	if r == (model.Range{}) && size >= api.BulkPageSize {
		return s.inMemory()
	}
	return s
}

// explainOmission changes the reason for missing records if they were read from a state without the archive.
func (s *State) explainOmission(read *State, missing *api.Incomplete) *api.Incomplete {
	if missing != nil && missing.Reason == api.IncompleteRemoved && read != s && s.archived() != nil {
		missing.Reason = api.IncompleteArchived
	}
	return missing
}

// RunPage returns a page of the runs that match a query. memory holds the first size+1 matching runs in memory.
func (s *State) RunPage(q catalog.RunQuery, memory []*model.Run, size int) Page[model.Run] {
	read := s.forPage(q.Range, size)
	since, lowest := q.From, uint64(0)
	if len(memory) > size {
		lowest = memory[size].CreateIndex
		if s.Settings().Clock == nil { // otherwise the order of the runs need not be that of their times
			since = max(since, memory[size].CreatedAt)
		}
	}
	var archived []*model.Run
	var rest *model.Run
	if jobs := read.archivedJobs(q.Jobs, since, runsLeftUntil); len(jobs) > 0 && mayHaveEnded(q.States) {
		archived, rest = read.archived().Runs(jobs, &q, lowest, size+1)
	}
	page := pageOf(memory, archived, rest, size, catalog.CompareRuns)
	q.From = page.reach(q.From, s.Now, func(r *model.Run) model.Time { return r.CreatedAt })
	page.Incomplete = s.explainOmission(read, read.MissingRuns(q))
	return page
}

// FirePage is like RunPage for outcomes.
func (s *State) FirePage(q catalog.FireQuery, memory []*model.Fire, size int) Page[model.Fire] {
	read := s.forPage(q.Range, size)
	var earliest model.Time
	if len(memory) > size {
		earliest = memory[size].ScheduledAt
	}
	var archived []*model.Fire
	if jobs := read.archivedJobs(q.Jobs, max(q.From, earliest), firesLeftUntil); len(jobs) > 0 {
		archived = read.archived().Fires(jobs, &q, earliest, size+1)
	}
	page := pageOf(memory, archived, nil, size, catalog.CompareFires)
	q.From = page.reach(q.From, s.Now, func(f *model.Fire) model.Time { return f.ScheduledAt })
	page.Incomplete = s.explainOmission(read, read.MissingFires(q))
	for i, f := range page.Items {
		page.Items[i] = s.withMakeUp(f)
	}
	return page
}

// AuditQuery selects rows of the audit log.
type AuditQuery struct {
	Since model.Time
	// Before is above the sequence numbers of the page.
	Before uint64
	// Matches decides on the rows within those bounds. It reports unknown if a row is too abbreviated to decide.
	Matches func(*model.AuditRow) (matches, unknown bool)
}

// AuditPage returns a page of the audit log.
func (s *State) AuditPage(q AuditQuery, size int) Page[model.AuditRow] {
	read := s.forPage(model.Range{From: q.Since}, size)
	var abbreviatedUntil model.Time
	matches := func(row *model.AuditRow) bool {
		matches, unknown := q.Matches(row)
		if unknown && row.At >= q.Since {
			abbreviatedUntil = max(abbreviatedUntil, row.At)
		}
		return matches && row.At >= q.Since && row.Seq < q.Before
	}
	var memory, archived []*model.AuditRow
	var lowest uint64
	for row := range s.Audit() {
		if matches(row) {
			memory = append(memory, row)
		}
		if len(memory) > size {
			lowest = row.Seq
			break
		}
	}
	var rest *model.AuditRow
	if reader := read.archived(); reader != nil {
		var before uint64
		archived, before = reader.Audit(q.Since, lowest, q.Before, size+1, matches)
		if before != 0 {
			rest = &model.AuditRow{Seq: before}
		}
	}
	page := pageOf(memory, archived, rest, size, func(a, b *model.AuditRow) int { return cmp.Compare(b.Seq, a.Seq) })
	reach := page.reach(q.Since, s.Now, func(row *model.AuditRow) model.Time { return row.At })
	page.Incomplete = s.explainOmission(read, read.MissingAudit(reach, abbreviatedUntil))
	return page
}
