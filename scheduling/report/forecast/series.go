package forecast

import (
	"iter"
	"slices"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// series is the times of a timetable within a range. Jobs with equal times share one.
type series struct {
	cronspec.Tally
	table cronspec.Timetable
	first cronspec.Due
	to    model.Time
	// gap is the shortest between two times; 0 until it is asked for.
	gap model.Duration
}

type seriesKey struct {
	schedules model.Timetable
	model.Range
}

// seriesOf returns the times of a job's current version within a range; nil if there are none.
func (f *forecaster) seriesOf(j *catalog.Job, r model.Range) *series {
	if j.Row == nil || j.Row.Deleting {
		return nil
	}
	key := seriesKey{schedules: j.Version.Outline().Schedules, Range: r}
	s, known := f.series[key]
	if known {
		return s
	}
	table, shared := f.timetables.Of(j.Version)
	s = f.newSeries(table, r)
	if shared {
		f.series[key] = s
	}
	return s
}

// newSeries returns nil if the timetable has no time in the range.
func (f *forecaster) newSeries(table cronspec.Timetable, r model.Range) (s *series) {
	if first := table.First(r); first.Time != 0 {
		s = &series{Tally: table.Tally(model.Range{From: first.Time, To: r.To}, &f.calendar), table: table, first: first, to: r.To}
		if s.Inexact {
			f.note("a time at which several schedules of a job are due may be counted more than once: choose a shorter range")
		}
	}
	return s
}

// times yields the times in order.
func (s *series) times() iter.Seq[cronspec.Due] {
	return func(yield func(cronspec.Due) bool) {
		if yield(s.first) && s.Count > 1 {
			s.table.All(model.Range{From: s.first.Time + 1, To: s.to})(yield)
		}
	}
}

func overlapOf(b *cronspec.Block) *model.OverlapPolicy { return model.OverlapPolicyOf(b.Spec.Overlap) }

// hasPolicy reports whether a schedule has an exclusive overlap policy or, if exclusive is false, any other policy.
func (s *series) hasPolicy(exclusive bool) bool {
	return slices.ContainsFunc(s.table, func(b cronspec.Block) bool { return overlapOf(&b).Exclusive == exclusive })
}

// shortestGap returns the shortest distance between two of the first times; without budget, the mean one.
func (s *series) shortestGap(b *cronspec.Budget) model.Duration {
	if s.gap != 0 {
		return s.gap
	}
	const sample = 200
	last := s.first.Time
	s.gap = maxRange
	if s.Count > 1 {
		s.gap = model.Duration(s.to-last) / model.Duration(s.Count-1)
	}
	for n := min(s.Count-1, sample); n > 0 && b.Spend(len(s.table)); n-- {
		if t := s.table.First(model.Range{From: last + 1, To: s.to}).Time; t != 0 {
			s.gap, last = min(s.gap, model.Duration(t-last)), t
		}
	}
	return s.gap
}
