package cron

import (
	"fmt"
	"slices"
	"testing"
	"time"
)

// someDays are the allowed days by the Unix time of their month's first.
type someDays map[int64]uint32

func (d someDays) Allowed(year int, month time.Month) uint32 {
	return d[time.Date(year, month, 1, 0, 0, 0, 0, time.UTC).Unix()]
}

func (d someDays) has(t time.Time) bool { return d.Allowed(t.Year(), t.Month())>>t.Day()&1 == 1 }

// days allows from most days to one in years.
func (g generator) days() someDays {
	days, oneIn := someDays{}, []float64{1.3, 5, 40, 400, 1e9}[g.IntN(5)]
	for d := time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC); d.Year() < 2034; d = d.AddDate(0, 0, 1) {
		if g.Float64()*oneIn < 1 {
			days[d.AddDate(0, 0, 1-d.Day()).Unix()] |= 1 << d.Day()
		}
	}
	return days
}

//rota:norace
func TestMovesAgreeWithAWalkOverTheDays(t *testing.T) {
	g, from, to := newGenerator(3), at(t, "2027-01-15T00:00:00Z"), at(t, "2029-11-20T00:00:00Z")
	specs := []Spec{
		{Cron: "0 9,23 * * *"}, {Cron: "30 0 L * ?"}, {Cron: "0 12 1,2 * 5L"}, {Cron: "0 0 9 31 12 ? 2027"}, {Cron: "0 0 1 1 *"},
		{Every: 10 * day, From: "2025-01-01T09:00"},
		{At: []time.Time{at(t, "2027-03-06T12:00:00.25Z"), at(t, "2027-03-07T12:00:00.25Z"), at(t, "2028-12-31T23:30:00Z")}},
	}
	for i := range scaled(t, 200) {
		spec, days, direction := specs[i%len(specs)], g.days(), 1-2*g.IntN(2)
		spec.Timezone = []string{"UTC", "Asia/Shanghai", "America/New_York"}[g.IntN(3)]
		plain, _, _ := mustCompile(t, spec).Between(from.AddDate(0, 0, -MaxMove-2), to.AddDate(0, 0, MaxMove+2), 1e6)
		var want []time.Time
		shortestMove := map[time.Time]time.Duration{}
		for _, original := range plain {
			due := original.In(mustZone(t, spec.Timezone))
			for n := range MaxMove + 1 {
				if moved := due.AddDate(0, 0, n*direction); days.has(moved) {
					due = moved
					break
				}
			}
			if !due.Before(from) && due.Before(to) {
				want = append(want, due)
				if move, ok := shortestMove[due.UTC()]; !ok || due.Sub(original).Abs() < move.Abs() {
					shortestMove[due.UTC()] = due.Sub(original)
				}
			}
		}
		slices.SortFunc(want, time.Time.Compare)
		spec.OnlyOn, spec.Otherwise = days, map[int]Otherwise{1: Next, -1: Previous}[direction]
		label := fmt.Sprint(i, spec.Cron, spec.From, spec.Timezone, spec.Otherwise)
		s := mustCompile(t, spec)
		requireTimes(t, label, s, from, to, slices.CompactFunc(want, time.Time.Equal))
		for due, move := range shortestMove {
			if got := s.Moved(due); got != move {
				t.Fatalf("%s: %s was moved by %s, want %s", label, due, got, move)
			}
		}
	}
}

func TestMovedTimesWithPinsJitterAndAGap(t *testing.T) {
	onlyMarch14 := someDays{at(t, "2027-03-01T00:00:00Z").Unix(): 1 << 14} // the clock skips 02:30 on that day
	pin := Pin{Original: at(t, "2027-02-28T02:30:00Z"), Due: at(t, "2027-03-03T17:04:05Z")}
	for _, spec := range []Spec{{OnlyOn: onlyMarch14}, {OnlyOn: onlyMarch14, Pins: []Pin{pin}}, {Pins: []Pin{pin}}} {
		spec.Cron, spec.Timezone, spec.Otherwise, spec.Jitter, spec.JitterSeed = "30 2 28 2 *", "America/New_York", Next, time.Hour, "job"
		s := mustCompile(t, spec)
		due, _, _ := s.Next(at(t, "2027-03-01T00:00:00Z"))
		if got := due.Add(-s.Offset() - s.Moved(due)); !got.Equal(at(t, "2027-02-28T07:30:00Z")) {
			t.Errorf("with %d pins, the original time of %s is %s", len(spec.Pins), due, got)
		}
	}
}

// Santiago skips a midnight, and Havana repeats one.
func TestSkippedTimesAreThoseOfExcludedDaysAndBlackouts(t *testing.T) {
	g, from, to := newGenerator(5), at(t, "2027-01-01T00:00:00Z"), at(t, "2028-01-01T00:00:00Z")
	for i := range scaled(t, 40) {
		days, name := g.days(), []string{"UTC", "America/Santiago", "America/Havana"}[i%3]
		s := mustCompile(t, Spec{
			Cron: "*/30 0,12,23 * * *", Timezone: name, OnlyOn: days, Jitter: time.Duration(i%2) * 20 * time.Hour, JitterSeed: fmt.Sprint(i),
			Blackout: []Window{{Cron: "0 12 * * 3", Duration: 40 * time.Hour}},
		})
		times, _, _ := s.Between(from, to, 1e6)
		run, start, end, skips := time.Time{}, from, from, true
		for _, due := range times {
			_, held := s.Blackout(due)
			_, excluded := s.Excluded(due)
			if skips && !due.Before(end) {
				start, end, skips = s.NextSkipped(due, to.Add(1))
			}
			if excluded == days.has(due.Add(-s.jitter).In(mustZone(t, name))) || s.Skipped(due) != (held || excluded) || s.Skipped(due) != (skips && !due.Before(start)) {
				t.Fatalf("%s, %v: excluded %v, held %v, next skipped from %v to %v", name, due, excluded, held, start, end)
			}
			if !s.Skipped(due) {
				if run, _, _ = s.NextRun(later(run, from)); !run.Equal(due) {
					t.Fatalf("%s: the next run is %v, want %v", name, run, due)
				}
			}
		}
	}
}

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }

func TestWithoutAllowedDaysNothingRuns(t *testing.T) {
	for _, otherwise := range []Otherwise{Skip, Next, Previous} {
		s := mustCompile(t, Spec{Cron: "* * * * * *", OnlyOn: someDays{}, Otherwise: otherwise})
		now := at(t, "2027-01-01T00:00:00Z")
		next, _, _ := s.Next(now)
		if run, ok, err := s.NextRun(now); ok || err != nil || next.Sub(now) != time.Second || !s.Skipped(next) {
			t.Errorf("%s: due at %v; runs at %v, %v", otherwise, next, run, err)
		}
	}
}
