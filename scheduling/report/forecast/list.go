package forecast

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
)

// rank orders verdicts, the gravest first.
type rank int8

const (
	rankProblem   rank = iota
	rankEstimated      // to come: a problem if runs take their usual time
	rankMinor          // past: late, or not known
	rankIntended       // paused, in a blackout, or on an excluded day
	rankOpen           // past: no result yet
	rankFine
)

// finding is a verdict on some times of a job.
type finding struct {
	verdict  string
	rank     rank
	at       model.Time
	affected int
	// cause is called only for the rows that are answered. It may be nil.
	cause func(*entry) *model.Cause
}

// entry is a job that is due.
type entry struct {
	job   *catalog.Job
	count int
	finding
	// series and usual are set for times to come, fire for past ones.
	series *series
	usual  model.Duration
	fire   ledger.Entry
	// demand is set for times to come, unless they are all skipped or there is no quorum.
	demand *demand
}

// frequent is how often a job may be due in a range before it is listed behind the others of its rank.
const frequent = 10

func compareEntries(a, b *entry) int {
	switch {
	case a.rank != b.rank:
		return int(a.rank - b.rank)
	case a.count > frequent != (b.count > frequent):
		return a.count - b.count
	case a.at != b.at:
		return cmp.Compare(a.at, b.at)
	}
	return catalog.CompareKeys(a.job.Key, b.job.Key)
}

// list sums up the entries, and returns those of the page as well.
func (f *forecaster) list(r model.Range, entries []*entry) (*model.DueList, []*entry) {
	l := &model.DueList{Range: r, Jobs: len(entries), Verdicts: map[string]int{}, Items: []model.DueJob{}}
	for _, e := range entries {
		l.Times += e.count
		l.Verdicts[e.verdict]++
	}
	page := firstEntries(entries, f.query.Offset+f.query.Limit)
	page = page[min(f.query.Offset, len(page)):]
	for _, e := range page {
		l.Items = append(l.Items, e.row())
	}
	return l, page
}

// firstEntries returns the first n in order, without sorting the rest.
func firstEntries(entries []*entry, n int) (best []*entry) {
	var bound *entry
	for _, e := range entries {
		if bound != nil && compareEntries(e, bound) > 0 {
			continue
		}
		if best = append(best, e); len(best) > 2*n {
			slices.SortFunc(best, compareEntries)
			bound, best = best[n], best[:n]
		}
	}
	slices.SortFunc(best, compareEntries)
	return best[:min(n, len(best))]
}

// listedTimes bounds the times of a row.
const listedTimes = 10

func (e *entry) row() model.DueJob {
	row := model.DueJob{
		Job: e.job.Key, Count: e.count, Verdict: e.verdict, Affected: e.affected, At: e.at, Estimated: e.rank == rankEstimated,
	}
	if e.fire != (ledger.Entry{}) {
		row.Fire = e.fire.Row()
	}
	if e.cause != nil {
		row.Cause = e.cause(e)
	}
	if e.series != nil {
		for due := range e.series.times() {
			if due.Skip() != "" {
				row.Skipped = append(row.Skipped, due.Time)
			}
			row.Times = append(row.Times, due.Time)
			if len(row.Times) == listedTimes {
				break
			}
		}
	}
	return row
}
