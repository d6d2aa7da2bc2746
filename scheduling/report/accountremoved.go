package report

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/archive"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file counts the outcomes and runs that have left memory. Whole days come from the daily totals, which every server
// and every backup has. Only the days that a range cuts are read from the archive.

const utcDay = model.Time(model.Day)

// totals is one of the two kinds of daily totals of a job.
type totals struct {
	*model.Sums
	job *catalog.Job
	// ofRuns is set for the runs that no schedule started, and unset for the outcomes.
	ofRuns bool
}

func totalsOf(j *catalog.Job) [2]totals {
	return [...]totals{{j.Sums(), j, false}, {j.OtherSums(), j, true}}
}

// isCutBy reports whether a time divides the records of one daily total.
func (t totals) isCutBy(at model.Time) bool { return t.Covers(at) && at != t.From && at%utcDay != 0 }

// hasDayInArchive reports whether the archive has exactly the records that the total of a time's day counts. After a
// restore, it also has records that the totals lack.
func (s *State) hasDayInArchive(t totals, at model.Time) bool {
	start := at - at%utcDay
	runs, lost := s.lostUntil(t.job)
	if t.ofRuns {
		lost = runs
	}
	return lost < max(start, t.From) && s.restoredAt(nil, model.Range{From: start, To: start + utcDay}) == 0
}

// countable ends a range now, and widens it where it would cut a day of which some job has only the sum.
func (s *State) countable(jobs iter.Seq[*catalog.Job], asked model.Range) (r model.Range, widenedBy *model.JobKey) {
	asked.To = min(asked.End(), s.Now)
	r = asked
	for j := range jobs {
		for _, t := range totalsOf(j) {
			if t.isCutBy(r.From) && !s.hasDayInArchive(t, r.From) {
				r.From -= r.From % utcDay
			}
			if t.isCutBy(r.To) && !s.hasDayInArchive(t, r.To) {
				r.To = min((r.To+utcDay-1)/utcDay*utcDay, s.Now)
			}
		}
		if r != asked && widenedBy == nil {
			widenedBy = &j.Key
		}
	}
	return r, widenedBy
}

// removedCounter counts the removed records of some jobs in a range from countable.
type removedCounter struct {
	state *State
	model.Range
	// parts lists the jobs whose records in a part of a day are still to be read. Most jobs have the same parts.
	parts  map[dayPart][]model.JobKey
	fires  counts
	others *api.RunCounts
}

type dayPart struct {
	model.Range
	ofRuns bool
}

func (s *State) newRemovedCounter(r model.Range) *removedCounter {
	return &removedCounter{state: s, Range: r, parts: map[dayPart][]model.JobKey{}}
}

// add counts a job's records, or leaves some of them to finish. Every call must have the same counts.
func (c *removedCounter) add(j *catalog.Job, fires counts, others *api.RunCounts) {
	c.fires, c.others = fires, others
	for _, t := range totalsOf(j) {
		whole := c.Range
		readLater := func(r model.Range) {
			part := dayPart{r, t.ofRuns}
			c.parts[part] = append(c.parts[part], j.Key)
		}
		if t.isCutBy(whole.From) && c.state.hasDayInArchive(t, whole.From) {
			end := min(whole.From-whole.From%utcDay+utcDay, whole.To)
			readLater(model.Range{From: whole.From, To: end})
			whole.From = end
		}
		if whole.From < whole.To && t.isCutBy(whole.To) && c.state.hasDayInArchive(t, whole.To) {
			start := max(whole.To-whole.To%utcDay, whole.From)
			readLater(model.Range{From: start, To: whole.To})
			whole.To = start
		}
		switch {
		case whole.From >= whole.To:
		case t.ofRuns:
			t.Count(whole.From, whole.To, func(class model.Class, n int) { others.Add(class.Result(), n) })
		default:
			t.Count(whole.From, whole.To, fires.add)
		}
	}
}

// finish counts the parts of days. It returns nil unless some of them could not be read.
func (c *removedCounter) finish() *api.Incomplete {
	if len(c.parts) == 0 {
		return nil
	}
	reader := c.state.archived()
	before := reader.Loss()
	for part, jobs := range c.parts {
		if part.ofRuns {
			c.countRuns(jobs, part.Range)
		} else {
			c.countFires(jobs, part.Range)
		}
	}
	if reader.Loss() == before {
		return nil
	}
	return missingUntil(reader.Loss().Gap, c.From, api.IncompleteGap)
}

// countRuns counts the runs that have no row in the ledger. For a follower's run, only its record tells.
func (c *removedCounter) countRuns(jobs []model.JobKey, r model.Range) {
	var followers []archive.Entry
	c.state.archived().ScanRuns(jobs, r, model.Range{}, unscheduled, func(e *archive.Entry) bool {
		if trigger := e.Trigger(); trigger == model.TriggerAfter || trigger == model.TriggerNotify {
			followers = append(followers, e.Clone())
		} else {
			c.others.Add(e.Class().Result(), 1)
		}
		return true
	})
	for _, record := range c.state.archived().Load(followers, false) {
		if record.Run != nil && !record.Run.HasOwnFire() {
			c.others.Add(record.Run.State, 1)
		}
	}
}

func (c *removedCounter) countFires(jobs []model.JobKey, r model.Range) {
	var others []archive.Entry
	c.state.archived().ScanFires(jobs, r, func(e *archive.Entry) bool {
		if e.IsPlain() {
			c.fires.add(e.Class(), 1)
		} else {
			others = append(others, e.Clone())
		}
		return true
	})
	for _, record := range c.state.archived().Load(others, false) {
		if record.Fire != nil {
			c.state.countRow(c.fires, record.Fire, r)
		}
	}
}
