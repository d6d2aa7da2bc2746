package warn

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxPeriodTimes is the number of times of one schedule above which a period is not compared.
const maxPeriodTimes = 100

// period is an hour, a day, a week, a month or a year. Its bounds are wall-clock times, expressed in UTC. A run belongs
// to the period that contains its run.time in the zone of its schedule, so jitter never moves it to another period.
type period struct {
	// layout formats from as the name of the period.
	layout   string
	from, to time.Time
}

func (p period) String() string { return p.from.Format(p.layout) }

// periodsAt returns the periods that contain a wall-clock time, shortest first.
func periodsAt(wall time.Time) []period {
	hour, day := wall.Truncate(time.Hour), wall.Truncate(24*time.Hour)
	monday := day.AddDate(0, 0, -int(day.Weekday()+6)%7)
	month, year := day.AddDate(0, 0, 1-day.Day()), day.AddDate(0, 0, 1-day.YearDay())
	return []period{
		{"the hour from 2006-01-02 15:04", hour, hour.Add(time.Hour)},
		{"the day 2006-01-02", day, day.AddDate(0, 0, 1)},
		{"the week from 2006-01-02", monday, monday.AddDate(0, 0, 7)},
		{"the month 2006-01", month, month.AddDate(0, 1, 0)},
		{"the year 2006", year, year.AddDate(1, 0, 0)},
	}
}

// presents returns the different wall-clock times at which the blocks are now, given their zones and their jitter.
func presents(blocks cronspec.Timetable, now model.Time) (walls []time.Time) {
	for _, b := range blocks {
		walls = append(walls, input.SameClock(now.Time().Add(-b.Offset()).In(b.Zone()), time.UTC).Truncate(time.Hour))
	}
	slices.SortFunc(walls, time.Time.Compare)
	return slices.Compact(walls)
}

// runs returns the times in the period at which the blocks ask for a run, in order. It leaves out the blocks that are
// too frequent, and reports whether there are none of those.
func (p period) runs(blocks cronspec.Timetable) (times []model.Time, complete bool) {
	complete = true
	for i, b := range blocks {
		instant := func(wall time.Time) model.Time { return model.At(input.LocalTime(wall, b.Zone()).Add(b.Offset())) }
		r := model.Range{From: instant(p.from), To: instant(p.to)}
		if b.Count(r) > maxPeriodTimes {
			complete = false
			continue
		}
		for due := range blocks[i : i+1].All(r) {
			if due.Skip() == "" {
				times = append(times, due.Time)
			}
		}
	}
	slices.Sort(times)
	return slices.Compact(times), complete
}
