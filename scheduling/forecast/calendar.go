package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/cronspec"
)

const (
	// calendarTimes bounds the times that a day or a change of the clock lists.
	calendarTimes = 12
	// A calendar has spareSteps, and gets dailySteps more for each day, so that January cannot use up December's.
	spareSteps, dailySteps = 50_000, 2000
)

// calendar is a year that is being counted.
type calendar struct {
	answer *model.Calendar
	zone   *time.Location
	parts  []part
	left   budget
}

// Calendar returns the times of a job's schedules in a year, by the days of a zone. An error wraps
// model.ErrInvalid.
func Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error) {
	if year < model.MinCalendarYear || year > model.MaxCalendarYear {
		return nil, fmt.Errorf("%w: year %d: use one from %d to %d", model.ErrInvalid, year, model.MinCalendarYear, model.MaxCalendarYear)
	}
	c := &calendar{answer: &model.Calendar{Year: year, Timezone: zone.String()}, zone: zone, left: spareSteps}
	for i := range schedules {
		if compiled, err := cronspec.Compile(job, &schedules[i]); err != nil { // a zone that this machine lacks, say
			c.note(fmt.Sprintf("schedule[%d] is left out: %s", i, err))
		} else {
			c.parts = append(c.parts, part{Schedule: compiled, windows: len(schedules[i].Blackout)})
		}
	}
	date := time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC)
	first := c.startOf(date)
	from := first
	for ; date.Year() == year; date = date.AddDate(0, 0, 1) {
		to := c.startOf(date.AddDate(0, 0, 1))
		c.answer.Days, from = append(c.answer.Days, c.day(date, model.Range{From: from, To: to})), to
	}
	c.answer.Changes = c.shifts(model.Range{From: first, To: from})
	return c.answer, nil
}

// startOf returns when the zone reaches a date, which is given as a midnight of UTC. It searches, since the
// clock may skip midnight or show it twice.
func (c *calendar) startOf(date time.Time) model.Time {
	const reach = 26 * 3600 // seconds: more than any offset
	earliest := date.Unix() - reach
	return model.Time(earliest+int64(sort.Search(2*reach, func(i int) bool {
		_, offset := time.Unix(earliest+int64(i), 0).In(c.zone).Zone()
		return i+offset >= reach
	}))) * model.Time(second)
}

func (c *calendar) note(text string) {
	if notes := c.answer.Notes; len(notes) < maxNotes && !slices.Contains(notes, text) {
		c.answer.Notes = append(notes, text)
	}
}

// day counts each schedule by arithmetic, and then takes off what several have in common.
func (c *calendar) day(date time.Time, r model.Range) model.CalendarDay {
	c.left = max(c.left, 0) + dailySteps
	s, counts := &series{to: r.To}, []int(nil)
	excluded := 0
	for _, p := range c.parts {
		if first := p.next(r.From, r.To); first != 0 {
			n := p.count(first, r.To)
			s.parts, s.first, counts = append(s.parts, p), model.Earliest(s.first, first), append(counts, n)
			s.count, s.blackout = s.count+n, s.blackout+c.inBlackouts(&p, model.Range{From: first, To: r.To})
			excluded += p.countExcluded(first, r.To)
		}
	}
	day := model.CalendarDay{Date: date.Format(time.DateOnly), Count: s.count, Blackout: s.blackout}
	if len(s.parts) > 1 {
		c.countOnce(&day, s, counts)
	}
	day.Excluded = min(excluded, day.Blackout) // several schedules may have a time
	for t, p := range s.times() {
		_, off := p.Excluded(t.Time())
		if day.Times = append(day.Times, model.CalendarTime{Time: t.Time(), Blackout: p.Skipped(t.Time()), Excluded: off}); len(day.Times) == calendarTimes {
			break
		}
	}
	return day
}

// countExcluded counts the times of a schedule on days that only_on excludes.
func (p *part) countExcluded(from, to model.Time) (n int) {
	for from < to {
		start, end, ok := p.NextExcluded(from.Time(), to.Time())
		if !ok {
			break
		}
		n += p.count(max(from, model.At(start)), min(to, model.At(end)))
		from = model.At(end)
	}
	return n
}

// inBlackouts counts the times of a schedule that its blackouts hold. The range begins with one of its times.
func (c *calendar) inBlackouts(p *part, r model.Range) int {
	s := series{to: r.To}
	reached := s.countBlackouts(p, r.From, &c.left, 3+p.windows)
	if reached == 0 {
		return s.blackout
	}
	c.note("the blackouts are too many to count: on some days their share is estimated from the first")
	return s.blackout * p.count(r.From, r.To) / max(p.count(r.From, reached), 1)
}

// countOnce makes one fire of a time that several schedules have, with the blackouts of the first of them.
// Such a time is also one of a schedule other than the most frequent, whose times are therefore not visited.
func (c *calendar) countOnce(day *model.CalendarDay, s *series, counts []int) {
	most := slices.Index(counts, slices.Max(counts))
	steps := 0
	for i := range s.parts {
		steps += 2 + s.parts[i].windows
	}
	if steps *= s.count - counts[most]; budget(steps) > c.left {
		c.note("the schedules are too frequent to compare: on some days a time that several have is counted more than once")
		return
	}
	c.left.spend(steps)
	rarer := series{parts: slices.Delete(slices.Clone(s.parts), most, most+1), to: s.to}
	for t, p := rarer.after(s.first - 1); p != nil; t, p = rarer.after(t) {
		counted := false
		for i := range s.parts {
			due := s.parts[i].next(t, t+1) == t
			if due && counted {
				day.Count--
				if s.inBlackout(t, &s.parts[i]) {
					day.Blackout--
				}
			}
			counted = counted || due
		}
	}
	day.Blackout = min(max(day.Blackout, 0), day.Count) // it may be an estimate
}

// shifts returns the changes of the clock in the zones of the schedules, each once.
func (c *calendar) shifts(year model.Range) []model.ClockShift {
	all := []model.ClockShift{}
	for _, p := range c.parts {
		for _, s := range p.Shifts(year.From.Time(), year.To.Time(), calendarTimes) {
			at, zone := s.After.UTC(), s.After.Location().String()
			i := slices.IndexFunc(all, func(known model.ClockShift) bool { return known.At.Equal(at) && known.Timezone == zone })
			if i < 0 {
				i, all = len(all), append(all, model.ClockShift{
					At: at, Date: at.In(c.zone).Format(time.DateOnly), Timezone: zone, Kind: s.Kind,
					From: s.Before.Format("15:04"), To: s.After.Format("15:04"), Times: []time.Time{},
				})
			}
			times := append(all[i].Times, s.Due...)
			slices.SortFunc(times, time.Time.Compare)
			times = slices.CompactFunc(times, time.Time.Equal)
			all[i].Affected, all[i].Times = all[i].Affected || s.Matched, times[:min(len(times), calendarTimes)]
		}
	}
	slices.SortFunc(all, func(a, b model.ClockShift) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.Timezone, b.Timezone))
	})
	return all
}
