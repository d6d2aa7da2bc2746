package forecast

import (
	"cmp"
	"fmt"
	"iter"
	"time"

	"github.com/rota-scheduler/rota/fsm/catalog"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cron"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

// part is a schedule block, compiled.
type part struct {
	*cron.Schedule
	jitter, deadline model.Duration
	overlap          *model.OverlapPolicy
	// windows is how many blackouts it has.
	windows int
	// calendar is the one that its only_on names.
	calendar string
}

// next returns the first time in [from, to); 0 if there is none.
func (p *part) next(from, to model.Time) model.Time {
	if t, ok, _ := p.Next(time.Unix(0, int64(from-1))); ok && model.At(t) < to { // with an error there is none
		return model.At(t)
	}
	return 0
}

// count returns how many times lie in [from, to).
func (p *part) count(from, to model.Time) int {
	_, n, _ := p.Between(time.Unix(0, int64(from-1)), time.Unix(0, int64(to-1)), 0) // only listing can fail
	return n
}

// timetable is the compiled schedules that some jobs share.
type timetable struct {
	parts []part
	// series is what they have in the range that was asked for last, if there is no jitter.
	asked  model.Range
	series *series
}

// timetableKey has a job only for schedules with H or ~, which no other job shares.
type timetableKey struct {
	of  model.Timetable
	job model.JobKey
}

// variant is a timetable as the jitter of a job moves it.
type variant struct {
	of      *timetable
	offsets uint64 // a hash
	model.Range
}

// series is the times of a timetable within a range. Jobs with equal times share one.
type series struct {
	parts []part
	to    model.Time
	first model.Time
	count int
	// inexact: a time of several schedules may be counted more than once.
	inexact bool
	// blackout counts the times in blackouts and on excluded days, firstBlackout is the first of them.
	blackout      int
	firstBlackout model.Time
	// gap is the shortest between two times; 0 until it is asked for.
	gap model.Duration
}

func (f *forecaster) timetableOf(job model.JobKey, of model.Timetable) *timetable {
	key, own := timetableKey{of: of}, timetableKey{of, job}
	if t := f.timetables[key]; t != nil {
		return t
	}
	if t := f.timetables[own]; t != nil {
		return t
	}
	t := &timetable{}
	for _, s := range of.Decode() {
		compiled, err := cronspec.Compile(job, &s)
		if err != nil { // a zone that this machine lacks, say
			f.note(fmt.Sprintf("a schedule of job %s is left out, and all that are equal: %s", job, err))
			continue
		}
		t.parts = append(t.parts, part{compiled, s.Jitter, s.StartDeadline, model.OverlapPolicyOf(s.Overlap), len(s.Blackout), s.CalendarName()})
		if compiled.Hashed() {
			key = own
		}
	}
	f.timetables[key] = t
	return t
}

// seriesOf returns the times of a job's current version within a range; nil if there are none.
func (f *forecaster) seriesOf(j *catalog.Job, r model.Range) *series {
	if j.Row == nil || j.Row.Deleting {
		return nil
	}
	t := f.timetableOf(j.Key, j.Version.Outline().Schedules)
	key, offsets := variant{of: t, Range: r}, make([]time.Duration, 0, 8)
	for i := range t.parts {
		offsets = append(offsets, cronspec.Offset(j.Key, t.parts[i].jitter))
		key.offsets = key.offsets*0x9e3779b97f4a7c15 + uint64(offsets[i])
	}
	if key.offsets == 0 {
		if t.asked != r {
			t.asked, t.series = r, f.newSeries(t.parts, offsets, r)
		}
		return t.series
	}
	s, known := f.variants[key]
	if !known {
		s = f.newSeries(t.parts, offsets, r)
		f.variants[key] = s
	}
	return s
}

func (f *forecaster) newSeries(parts []part, offsets []time.Duration, r model.Range) (s *series) {
	for i, p := range parts {
		p.Schedule = p.WithOffset(offsets[i])
		if first := p.next(r.From, r.To); first != 0 {
			if s == nil {
				s = &series{to: r.To, first: first}
			}
			s.parts, s.first = append(s.parts, p), min(s.first, first)
			s.count += p.count(first, r.To)
			s.countBlackouts(&p, first, &f.calendar, 4)
		}
	}
	if s != nil && len(s.parts) > 1 {
		if s.inexact = s.count > maxVisited || !f.calendar.spend(s.count*len(s.parts)); s.inexact {
			f.note("a time at which several schedules of a job are due may be counted more than once: choose a shorter range")
		} else {
			s.recount()
		}
	}
	return s
}

// maxVisited bounds the times of one job that are visited one by one, so that it leaves budget to others.
const maxVisited = 10_000

// countBlackouts counts window by window, from a time of the part on. Each window but the first costs so many
// steps. If the budget runs out, it returns the first time that it has not looked at.
func (s *series) countBlackouts(p *part, from model.Time, b *budget, steps int) (reached model.Time) {
	for from != 0 {
		start, end, ok := p.NextSkipped(from.Time(), s.to.Time())
		if !ok {
			return 0
		}
		until := min(model.At(end), s.to)
		if first := p.next(model.At(start), until); first != 0 {
			s.blackout, s.firstBlackout = s.blackout+p.count(first, until), model.Earliest(s.firstBlackout, first)
		}
		if from = p.next(until, s.to); from != 0 && !b.spend(steps) {
			break
		}
	}
	return from
}

// recount counts time by time: a time of several schedules is one fire.
func (s *series) recount() {
	s.count, s.blackout, s.firstBlackout = 0, 0, 0
	for t, p := range s.times() {
		s.count++
		if p.Skipped(t.Time()) {
			s.blackout, s.firstBlackout = s.blackout+1, cmp.Or(s.firstBlackout, t)
		}
	}
}

// next returns the first time from the given one on, with its schedule; nil if there is none.
func (s *series) next(from model.Time) (first model.Time, of *part) {
	if from <= s.first && len(s.parts) == 1 {
		return s.first, &s.parts[0]
	}
	return s.after(from - 1)
}

// after is next for the times after the given one. It does not rely on the first time of the series.
func (s *series) after(last model.Time) (first model.Time, of *part) {
	for i := range s.parts {
		if t := s.parts[i].next(last+1, s.to); t != 0 && (of == nil || t < first) {
			first, of = t, &s.parts[i]
		}
	}
	return first, of
}

// times yields the times in order, each with its schedule.
func (s *series) times() iter.Seq2[model.Time, *part] {
	return func(yield func(model.Time, *part) bool) {
		for t, p := s.next(s.first); p != nil && yield(t, p); {
			t, p = s.next(t + 1)
		}
	}
}

// inBlackout reports whether a blackout or a calendar skips a time of one of its schedules.
func (s *series) inBlackout(t model.Time, p *part) bool {
	return s.blackout > 0 && p.Skipped(t.Time())
}

// shortestGap returns the shortest distance between two of the first times; without budget, the mean one.
func (s *series) shortestGap(b *budget) model.Duration {
	if s.gap != 0 {
		return s.gap
	}
	const sample = 200
	s.gap = maxRange
	if s.count > 1 {
		s.gap = model.Duration(s.to-s.first) / model.Duration(s.count-1)
	}
	last := s.first
	for n := min(s.count-1, sample); n > 0 && b.spend(len(s.parts)); n-- {
		if t, p := s.next(last + 1); p != nil {
			s.gap, last = min(s.gap, model.Duration(t-last)), t
		}
	}
	return s.gap
}
