package archive

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
)

// maxRejected bounds the records that one page of a list reads in vain, because only the record shows that it does not
// match. The page then ends early.
const maxRejected = 20_000

// Runs returns the first n runs of some jobs that match a query, in the order of [catalog.CompareRuns]. It ignores q.Jobs.
// It leaves out the runs with a CreateIndex below lowest. If the search has ended early, rest is the After with which it
// continues.
func (r *Reader) Runs(jobs []model.JobKey, q *catalog.RunQuery, lowest uint64, n int) (runs []*model.Run, rest *model.Run) {
	chosen := &query{typ: runRecord, jobs: jobs, orders: bounds{Low: lowest}}
	chosen.requireMarks(q)
	chosen.times[q.By] = q.Range
	chosen.kind = func(k kind) bool { return allows(q.States, k.class().Result()) && allows(q.Triggers, k.trigger()) }
	var after *Entry
	if q.After != nil {
		after = &Entry{order: q.After.CreateIndex, RunID: q.After.ID}
	}
	last := r.list(chosen, after, n, func(record *fsm.Record) bool {
		matches := record.Run != nil && q.Matches(record.Run)
		if matches {
			runs = append(runs, record.Run)
		}
		return matches
	})
	if last != nil {
		rest = &model.Run{CreateIndex: last.order, ID: last.RunID}
	}
	return runs, rest
}

// requireMarks restricts a query to the runs that have the marks and the names of a filter.
func (q *query) requireMarks(filter *catalog.RunQuery) {
	requireName := func(mark, name string) {
		q.marks, q.names = q.marks|markOf(mark, name), append(q.names, nameKey(mark, name))
	}
	if filter.Node != "" {
		requireName(nodeMark, filter.Node)
	}
	if filter.StartedBy != "" {
		requireName(starterMark, strings.TrimSuffix(filter.StartedBy, model.Unverified))
	}
	if filter.Reason != "" {
		q.marks |= markOf(explainedMark)
	}
	for name, value := range filter.Params {
		q.marks |= markOf(paramMark, name, value)
	}
}

// Fires returns the first n outcomes of some jobs that match a query, in the order of [catalog.CompareFires]. It ignores
// q.Jobs and q.Many, and leaves out the outcomes that begin before earliest.
func (r *Reader) Fires(jobs []model.JobKey, q *catalog.FireQuery, earliest model.Time, n int) (fires []*model.Fire) {
	chosen := fireQuery(jobs, q.Range)
	chosen.orders.Low = orderOfTime(earliest)
	if q.Class != nil {
		chosen.kind = func(k kind) bool { return q.Class(k.class()) }
	}
	var after *Entry
	if q.After != nil {
		after = &Entry{order: orderOfTime(q.After.ScheduledAt), Job: q.After.JobKey()}
	}
	take := func(record *fsm.Record) bool {
		if record.Fire != nil {
			fires = append(fires, record.Fire)
		}
		return record.Fire != nil
	}
	for more := true; more; more = after != nil { // only superseded and unreadable outcomes are rejected
		after = r.list(chosen, after, n-len(fires), take)
	}
	return fires
}

// Audit returns the newest n audit rows since a time for which matches returns true, with sequence numbers from lowest up
// to but excluding before. If the search has ended early, rest is the value of before with which it continues.
func (r *Reader) Audit(since model.Time, lowest, before uint64, n int, matches func(*model.AuditRow) bool) (rows []*model.AuditRow, rest uint64) {
	chosen := &query{typ: auditRecord, jobs: []model.JobKey{{}}, times: [...]model.Range{{From: since}, {}, {}}, orders: bounds{Low: lowest}}
	last := r.list(chosen, &Entry{order: before}, n, func(record *fsm.Record) bool {
		taken := record.Audit != nil && matches(record.Audit)
		if taken {
			rows = append(rows, record.Audit)
		}
		return taken
	})
	if last != nil {
		rest = last.order
	}
	return rows, rest
}

// list passes the records that follow after to take, in order, until it has taken n. If it ends early, it returns the
// last entry that it has passed.
func (r *Reader) list(q *query, after *Entry, n int, take func(*fsm.Record) bool) (last *Entry) {
	for rejected := 0; n > 0; {
		if rejected >= maxRejected {
			return after
		}
		want := n + min(3*rejected, maxRejected-rejected) // each round scans the index again
		entries := r.newest(*q, after, want)
		records := r.Load(entries, false)
		r.dropSuperseded(entries, records)
		for i := 0; i < len(records) && n > 0; i++ {
			if take(&records[i]) {
				n--
			} else {
				rejected++
			}
		}
		if len(entries) < want {
			break
		}
		after = &entries[want-1]
	}
	return nil
}

// newest returns the first n matching entries that follow after, which may be nil.
func (r *Reader) newest(q query, after *Entry, n int) []Entry {
	q.orders.High = allOrders.High
	if after != nil {
		q.orders.High = after.order
	}
	var best []Entry
	trim := func() {
		slices.SortFunc(best, func(a, b Entry) int { return compareKeys(&a, &b) })
		best = best[:min(n, len(best))]
	}
	r.scan(&q, func(e *Entry) bool {
		if after != nil && !follows(e, after) {
			return true
		}
		best = append(best, *e)
		best[len(best)-1].tasks = nil
		if len(best) == 2*n || len(best) == n { // a trim leaves n entries, so the second case occurs only once
			trim()
			q.orders.Low = best[n-1].order
		}
		return true
	})
	trim()
	return best
}

// follows reports whether an entry comes after the last item of a page. The position of a run has no job.
func follows(e, after *Entry) bool {
	position := *after
	if e.typ == runRecord {
		position.Job = e.Job
	}
	return compareKeys(&position, e) < 0
}

// dropSuperseded empties the records of which there is a later version. A scan misses that version if it is of another kind.
// A row is archived twice only if a restore has brought it back, or cluster time was set.
func (r *Reader) dropSuperseded(entries []Entry, records []fsm.Record) {
	settings := r.view.Whole().Settings()
	restored := settings.Losses != nil && settings.Losses.RestoredAt != 0
	if len(entries) == 0 || entries[0].typ == auditRecord || !restored && settings.Clock == nil {
		return
	}
	q := &query{typ: entries[0].typ, orders: allOrders}
	sources := r.openSources(q)
	defer closeSources(sources)
	for i := range entries {
		e := &entries[i]
		q.orders = bounds{e.order, e.order}
		r.merge(r.streamsOf(sources, q, e.Job), q, &filter{reader: r, inMemory: allOrders.High}, func(latest *Entry) bool {
			if latest.RunID == e.RunID && latest.index > e.index {
				records[i] = fsm.Record{}
			}
			return true
		})
	}
}
