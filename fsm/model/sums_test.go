package model

import (
	"math"
	"math/rand/v2"
	"testing"
)

func total(s *Sums, from, to Time) (sum int) {
	s.Count(from, to, func(_ Class, n int) { sum += n })
	return sum
}

// TestSumsCountEachDay adds times that are nearly in order, and keeps an earlier value, which must not change.
func TestSumsCountEachDay(t *testing.T) {
	rng, want := rand.New(rand.NewPCG(1, 1)), map[int32]int{}
	var sums, early *Sums
	for i := range 1000 {
		at := Time(i+1+rng.IntN(4)) * Time(Day) / 5
		sums = sums.With(&Fire{ScheduledAt: at, Outcome: OutcomeSkipped, Reason: SkipReasons()[rng.IntN(2)]})
		if want[dayOf(at)]++; i == 499 {
			early = sums
		}
	}
	for day, n := range want {
		if got := total(sums, startOfDay(day), startOfDay(day+1)); got != n {
			t.Errorf("day %d has %d, want %d", day, got, n)
		}
	}
	if got := total(early, 0, math.MaxInt64); got != 500 {
		t.Errorf("the earlier value has %d", got)
	}
}

func TestSumsOfARegularJobStaySmall(t *testing.T) {
	var sums *Sums
	for day := range int32(1000) {
		sums = sums.With(&Fire{ScheduledAt: startOfDay(day) + 1, Outcome: OutcomeRan})
	}
	if got := total(sums, 0, math.MaxInt64); got != KeptSumDays+1 || len(sums.Closed) != 1 {
		t.Errorf("%d times in %+v", got, sums)
	}
}
