package catalog

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Store is the indexes by job of the state that a catalog is of.
type Store interface {
	// FiresFrom yields the fires of a job from a time on, oldest first.
	FiresFrom(model.JobKey, model.Time) iter.Seq[*model.Fire]
	// Runs yields the runs of a job.
	Runs(model.JobKey) iter.Seq[*model.Run]
}

// rowCost is how many entries are passed over in the time that it takes to read a row of the store.
const rowCost = 16

// Few reports whether the rows of so many jobs are read sooner from the store, job by job, than found among
// the entries of all jobs.
func (c *Catalog) Few(jobs int) bool { return jobs*rowCost <= c.Len() }

// FiresOf yields the entries of some jobs that Fires has for a range, in no order that is promised.
func (c *Catalog) FiresOf(store Store, jobs []*Job, r model.Range) iter.Seq[Fire] {
	return func(yield func(Fire) bool) {
		ids := make([]ID, len(jobs))
		for i, j := range jobs {
			ids[i] = j.ID
		}
		// The store cannot tell how long before the range a row begins that reaches into it.
		before, chosen := FireQuery{Range: model.Range{From: r.From, To: r.From}, Many: true}, chooserOf(ids)
		for section := range c.sections(&before) {
			if r.From > 0 && chosen != nil && !c.walkFires(section, &before, chosen, yield) {
				return
			}
		}
		for _, j := range jobs {
			for f := range store.FiresFrom(j.Key, max(r.From, 0)) {
				if f.ScheduledAt >= r.End() {
					break
				}
				if !yield(fireOf(f)) {
					return
				}
			}
		}
	}
}

// RunsOf yields the entries of the runs of some jobs, job by job, those of each in the order of Runs.
func RunsOf(store Store, jobs []*Job) iter.Seq[Run] {
	return func(yield func(Run) bool) {
		var entries []Run
		for _, j := range jobs {
			entries = entries[:0]
			for r := range store.Runs(j.Key) {
				entries = append(entries, runOf(r))
			}
			slices.SortFunc(entries, compareEntries)
			for _, e := range entries {
				if !yield(e) {
					return
				}
			}
		}
	}
}

func compareEntries(a, b Run) int {
	if a.state != b.state {
		return int(a.state - b.state)
	}
	return CompareRuns(a.Row, b.Row)
}
