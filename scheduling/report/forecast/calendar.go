package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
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
	table  cronspec.Timetable
	left   cronspec.Budget
}

// Calendar returns the times of a job's schedules in a year, by the days of a zone. An error wraps
// model.ErrInvalid.
func Calendar(job model.JobKey, schedules []model.Schedule, year int, zone *time.Location) (*model.Calendar, error) {
	if year < model.MinCalendarYear || year > model.MaxCalendarYear {
		return nil, fmt.Errorf("%w: year %d: use one from %d to %d", model.ErrInvalid, year, model.MinCalendarYear, model.MaxCalendarYear)
	}
	table, err := cronspec.NewTimetable(job, schedules)
	c := &calendar{answer: &model.Calendar{Year: year, Timezone: zone.String()}, zone: zone, table: table, left: spareSteps}
	if err != nil {
		c.note("schedules that cannot be evaluated are left out: " + err.Error())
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

// day counts the times of one day, and lists the first of them.
func (c *calendar) day(date time.Time, r model.Range) model.CalendarDay {
	c.left = max(c.left, 0) + dailySteps
	sum := c.table.Tally(r, &c.left)
	day := model.CalendarDay{Date: date.Format(time.DateOnly), Count: sum.Count, Blackout: sum.Skipped, Excluded: sum.Excluded}
	if sum.Inexact {
		c.note("the schedules are too frequent to compare: on some days a time that several have is counted more than once")
	}
	if sum.Unchecked > 0 {
		c.note("the blackouts are too many to count: on some days their share is estimated from the first")
		day.Blackout = min(sum.Skipped*sum.Count/max(sum.Count-sum.Unchecked, 1), sum.Count)
	}
	for due := range c.table.All(r) {
		reason := due.Skip()
		day.Times = append(day.Times, model.CalendarTime{Time: due.Time.Time(), Blackout: reason != "", Excluded: reason == model.ReasonCalendar})
		if len(day.Times) == calendarTimes {
			break
		}
	}
	return day
}

// shifts returns the changes of the clock in the zones of the schedules, each once.
func (c *calendar) shifts(year model.Range) []model.ClockShift {
	all := []model.ClockShift{}
	for _, p := range c.table {
		for _, s := range p.Shifts(year.From.Time(), year.To.Time(), calendarTimes) {
			at, zone := s.After.UTC(), s.After.Location().String()
			i := slices.IndexFunc(all, func(known model.ClockShift) bool { return known.At.Equal(at) && known.Timezone == zone })
			if i < 0 {
				i, all = len(all), append(all, model.ClockShift{
					At: at, Date: at.In(c.zone).Format(time.DateOnly), Timezone: zone, Kind: s.Kind,
					From: s.Before.Format("15:04"), To: s.After.Format("15:04"), Times: []time.Time{},
				})
			}
			times := append(all[i].Times, slices.DeleteFunc(s.Due, c.isSkipped)...)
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

// isSkipped reports whether a scheduled time starts no run, because of a blackout or a calendar.
func (c *calendar) isSkipped(t time.Time) bool {
	for due := range c.table.All(model.Range{From: model.At(t), To: model.At(t) + 1}) {
		if due.Skip() == "" {
			return false
		}
	}
	return true
}
