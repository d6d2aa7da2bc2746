package report

import (
	"cmp"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	defaultTrendDays = 30
	maxTrendPeriods  = 4000
)

// periodsOf returns the start of each hour, day or week that a range touches, followed by the end of the last one. An empty
// step means a day. The error wraps model.ErrInvalid.
func periodsOf(r model.Range, zone *time.Location, step string, now model.Time) (starts []model.Time, err error) {
	to := min(r.End(), now+1)
	first := r.From.Time().In(zone)
	if r.From == 0 {
		first = startOfDay((to - 1).Time().In(zone), 1-defaultTrendDays)
	}
	for i := 0; len(starts) < 2 || starts[len(starts)-1] < to; i++ {
		if i > maxTrendPeriods {
			return nil, fmt.Errorf("%w: a trend covers at most %d %ss: choose a later start", model.ErrInvalid, maxTrendPeriods, cmp.Or(step, "day"))
		}
		starts = append(starts, model.At(startOfPeriod(first, step, i)))
	}
	return starts, nil
}

// startOfPeriod returns the start of the nth period after the one that contains t.
func startOfPeriod(t time.Time, step string, n int) time.Time {
	switch step {
	case "hour":
		_, seconds := t.Zone()
		offset := time.Duration(seconds) * time.Second
		return t.Add(offset).Truncate(time.Hour).Add(time.Duration(n)*time.Hour - offset)
	case "week":
		sinceMonday := (int(t.Weekday()) + 6) % 7
		return startOfDay(t, 7*n-sinceMonday)
	}
	return startOfDay(t, n)
}

// startOfDay returns the start of the nth day after that of t.
func startOfDay(t time.Time, n int) time.Time {
	noon := time.Date(t.Year(), t.Month(), t.Day()+n, 12, 0, 0, 0, t.Location())
	start := time.Date(noon.Year(), noon.Month(), noon.Day(), 0, 0, 0, 0, t.Location())
	if start.Day() != noon.Day() { // daylight saving time has skipped midnight
		_, start = start.ZoneBounds()
	}
	return start
}
