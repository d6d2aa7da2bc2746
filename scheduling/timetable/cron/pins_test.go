package cron

import (
	"math/rand/v2"
	"testing"
	"time"
)

// daysOff excludes days of March 2026.
type daysOff uint32

func (d daysOff) Allowed(year int, month time.Month) uint32 {
	if year == 2026 && month == time.March {
		return ^uint32(d)
	}
	return ^uint32(0)
}

func march(day, hour int) time.Time { return time.Date(2026, time.March, day, hour, 0, 0, 0, time.UTC) }

// replaced returns the schedule of next after it has replaced old, which has run for all of its times until now.
func replaced(t *testing.T, old *Schedule, next Spec, now time.Time) (*Schedule, Succession) {
	t.Helper()
	compile := func() *Schedule {
		s, err := Compile(next)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	if old == nil {
		return compile(), Succession{}
	}
	past := func(at time.Time) bool { return !at.After(now) && old.count(at.Add(-1), at) == 1 }
	result := compile().Succeed(old, History{Now: now, Decided: past, Ran: past})
	next.Pins = result.Pins
	return compile(), result
}

// The clocks of Berlin skip 02:30 on 29 March 2026.
func TestPinOfATimeThatTheClockSkips(t *testing.T) {
	spec := Spec{Cron: "30 2 29 3 *", Timezone: "Europe/Berlin", Otherwise: Previous, OnlyOn: daysOff(1 << 29)}
	old, _ := replaced(t, nil, spec, time.Time{})
	spec.OnlyOn = daysOff(0)
	s, _ := replaced(t, old, spec, march(28, 12))
	times, _, err := s.Between(march(1, 0), march(31, 0), 10)
	if want := march(28, 1).Add(30 * time.Minute); err != nil || len(times) != 1 || !times[0].Equal(want) {
		t.Errorf("times are %v, %v; want only %s", times, err, want)
	}
}

func TestPinsAreBounded(t *testing.T) {
	spec := Spec{Cron: "* * * 10 3 *", Otherwise: Previous, OnlyOn: daysOff(1 << 10)}
	old, _ := replaced(t, nil, spec, time.Time{})
	spec.OnlyOn = daysOff(0)
	if _, result := replaced(t, old, spec, march(9, 12)); len(result.Pins) != MaxPins || !result.Incomplete {
		t.Errorf("%d pins, incomplete: %t", len(result.Pins), result.Incomplete)
	}
}

// With any pins, counting agrees with listing, and the excluded periods agree with the excluded times.
func TestPinnedSchedulesAreConsistent(t *testing.T) {
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 0))
		spec := Spec{Cron: []string{"0 2,14 * * *", "30 */6 */3 * *", "0 9 * * MON,TUE"}[seed%3], Timezone: "Europe/Berlin", Jitter: time.Hour, JitterSeed: "a"}
		var s *Schedule
		for now := march(20, 0); now.Before(march(31, 0)); now = now.Add(time.Duration(1+r.IntN(60)) * time.Hour) {
			spec.OnlyOn, spec.Otherwise = daysOff(r.Uint32()), []Otherwise{Skip, Next, Previous}[r.IntN(3)]
			s, _ = replaced(t, s, spec, now)
			times, _, err := s.Between(march(1, 0), march(40, 0), 1000)
			if n := s.count(march(1, 0), march(40, 0)); err != nil || n != len(times) {
				t.Fatalf("seed %d: counted %d times, listed %d: %v", seed, n, len(times), err)
			}
			for _, at := range times {
				_, excluded := s.Excluded(at)
				if _, _, inPeriod := s.NextExcluded(at, at.Add(1)); inPeriod != excluded {
					t.Fatalf("seed %d: %s is excluded: %t, in an excluded period: %t", seed, at, excluded, inPeriod)
				}
			}
		}
	}
}
