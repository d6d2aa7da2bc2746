package report

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/ledger"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

// item is what stands on an axis of time: a fire or a run. To count it, its row need not be read.
type item struct {
	job                   catalog.ID
	due                   model.Time
	failed, skipped, many bool
	// active is set for a run that is pending or running.
	asPlanned, active bool
	// hidden is set for a follower's row, which is not drawn because its run is an item too.
	hidden, madeUp bool
	// An item in memory has either fire or run.
	fire ledger.Entry
	run  *model.Run
	// archived is set for an item of the archive. Once its row has been read, either loaded or run is set.
	archived *archive.Entry
	loaded   *model.Fire
}

// row returns the row of an item that is not a run.
func (it item) row() *model.Fire {
	if it.archived != nil {
		return it.loaded
	}
	return it.fire.Row()
}

// items yields the runs that were active in a range. With fires, those stand for the runs that were due in it.
func (s *State) items(jobs model.Selector, r model.Range, fires bool) iter.Seq[item] {
	rows := func(func(catalog.Fire) bool) {}
	if fires {
		rows = s.Catalog().Fires(catalog.FireQuery{Jobs: jobs, Range: r})
	}
	return s.itemsAmong(rows, s.Catalog().Runs(catalog.RunQuery{Jobs: jobs}), r, fires)
}

// itemsOf is items, with fires, for a few jobs.
func (s *State) itemsOf(jobs []*catalog.Job, r model.Range) iter.Seq[item] {
	return s.itemsAmong(catalog.FiresOf(s.View, jobs, r), catalog.RunsOf(s.View, jobs), r, true)
}

// itemsAmong takes the fires of the range, and the runs of any time.
func (s *State) itemsAmong(rows iter.Seq[catalog.Fire], runs iter.Seq[catalog.Run], r model.Range, fires bool) iter.Seq[item] {
	return func(yield func(item) bool) {
		for f := range rows {
			asPlanned := model.SkipKindOf(f.Class.Reason()).Routine()
			// A row of an old log format has no result even after its run has ended, so the run itself decides.
			active := f.Class.Outcome() != model.OutcomeSkipped && f.Class.Result() == "" && s.RunActive(f.Entry.Row().RunID)
			failed, skipped := f.Class.Result() == model.RunFailed, f.Class.Outcome() == model.OutcomeSkipped
			it := item{job: f.Job, due: f.At, failed: failed, skipped: skipped, many: f.Many, asPlanned: asPlanned, active: active, fire: f.Entry}
			it.hidden = f.HasFollowerRun()
			it.madeUp = (f.Healed || failed && s.Backfill(f.JobKey(), f.At) != nil) && s.isMadeUp(f.Row())
			if !yield(it) {
				return
			}
		}
		for e := range runs {
			due := e.Times[catalog.Scheduled]
			if due >= r.To || max(due, cmp.Or(e.Times[catalog.Ended], s.Now)) < r.From || fires && due >= r.From && e.Trigger() == model.TriggerSchedule {
				continue
			}
			if !yield(item{job: e.Job, due: due, failed: e.State() == model.RunFailed, active: !e.State().Ended(), run: e.Row}) {
				return
			}
		}
	}
}

func (it item) jobKey() model.JobKey {
	switch {
	case it.archived != nil:
		return it.archived.Job
	case it.run == nil:
		return it.fire.JobKey()
	}
	return it.run.JobKey()
}

// record is the row of a fire or of a run, and when it was due.
type record struct {
	due  model.Time
	fire *model.Fire
	run  *model.Run
}

func (it item) record() record {
	if it.run != nil {
		return record{due: it.due, run: it.run}
	}
	return record{due: it.due, fire: it.row()}
}

// describe returns what is shown of a record.
func (s *State) describe(it record) api.GridColumn {
	if r := it.run; r != nil {
		return api.GridColumn{Due: it.due, StartedAt: r.StartedAt, EndedAt: r.EndedAt, State: string(r.State), Cause: cmp.Or(r.Failure, r.Cause), Count: 1, RunID: r.ID}
	}
	f := it.fire
	return api.GridColumn{
		Due: it.due, StartedAt: f.StartedAt, EndedAt: cmp.Or(f.EndedAt, f.Until), State: s.stateOf(f), Reason: f.Reason,
		Cause: cmp.Or(f.Failure, f.Cause), Count: f.Times(), RunID: f.RunID,
	}
}

// show is like describe, but tells made-up times and idle runs from the others.
func (s *State) show(it record) api.GridColumn {
	c := s.describe(it)
	switch f := it.fire; {
	case f != nil && s.isMadeUp(f):
		c.State = api.StateHealed
	case f != nil && f.Result == model.RunSucceeded && f.NoWork, it.run != nil && it.run.Idle:
		c.State, c.Reason = model.OutcomeSkipped, api.ReasonNoWork
	}
	return c
}

func newBins(n int) api.Bins {
	return api.Bins{All: make([]int, n), Failed: make([]int, n), Skipped: make([]int, n)}
}

// countIn adds the item to the bins of a range, and returns the number of times that it has added. The times of an item
// that represents many are spread evenly.
func (it item) countIn(bins *api.Bins, r model.Range) (times int) {
	width := (r.To-r.From-1)/model.Time(len(bins.All)) + 1
	first := max(it.due-r.From, 0) / width
	if !it.many {
		it.add(bins, int(first), 1)
		return 1
	}
	f := it.row()
	step := max((f.Last()-f.ScheduledAt)/model.Time(max(f.Times()-1, 1)), 1)
	before := func(t model.Time) int { return min(int(max(t-f.ScheduledAt+step-1, 0)/step), f.Times()) }
	for i := first; i <= (min(f.Last(), r.To-1)-r.From)/width; i++ {
		from := r.From + i*width
		n := before(from+min(width, r.To-from)) - before(from)
		it.add(bins, int(i), n)
		times += n
	}
	return times
}

func (it item) add(bins *api.Bins, i, n int) {
	if it.hidden {
		return
	}
	bins.All[i] += n
	if it.madeUp {
		return
	}
	if it.failed {
		bins.Failed[i] += n
	}
	if it.skipped {
		bins.Skipped[i] += n
	}
	if it.asPlanned {
		if bins.AsPlanned == nil {
			bins.AsPlanned = make([]int, len(bins.All))
		}
		bins.AsPlanned[i] += n
	}
	if it.active {
		if bins.Active == nil {
			bins.Active = make([]int, len(bins.All))
		}
		bins.Active[i] += n
	}
}
