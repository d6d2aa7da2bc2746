package cron

import "time"

// OnlyOn returns the OnlyOn of the Spec.
func (s *Schedule) OnlyOn() Days {
	if s.days == nil {
		return nil
	}
	return s.days.Days
}

// Excluded reports whether Spec.OnlyOn excludes the day of a scheduled time, and returns that day as midnight in UTC.
// It uses the day before jitter is applied. A pinned time is never excluded.
func (s *Schedule) Excluded(t time.Time) (day time.Time, excluded bool) {
	if day, excluded = s.excludedDay(t.Add(-s.jitter)); !excluded || s.pins == nil {
		return day, excluded && inRange(t)
	}
	pinned, ok := s.nextPinned(t)
	return day, inRange(t) && (!ok || !pinned.Equal(t))
}

// excludedDay is Excluded for a time before jitter, without regard to pins.
func (s *Schedule) excludedDay(t time.Time) (day time.Time, excluded bool) {
	if s.days == nil || !inRange(t) && !inRange(t.Add(s.jitter)) {
		return day, false
	}
	number := floorDiv(s.days.wall(t), daySeconds)
	m, dayOfMonth := monthOf(number)
	return time.Unix(number*daySeconds, 0).UTC(), s.days.in(m)>>dayOfMonth&1 == 0
}

// NextExcluded returns the earliest period [start, end) at or after t in which Excluded is true. Another such period
// may follow without a gap. It returns false if no period begins before until.
func (s *Schedule) NextExcluded(t, until time.Time) (start, end time.Time, ok bool) {
	for {
		if start, end, ok = s.nextExcludedDays(t, until); !ok {
			return start, end, false
		}
		switch pinned, found := s.nextPinned(start); {
		case !found || !pinned.Before(end):
			return start, end, true
		case pinned.After(start):
			return start, pinned, true
		}
		t = start.Add(1) // each pin is passed once
	}
}

// nextExcludedDays is NextExcluded without regard to pins.
func (s *Schedule) nextExcludedDays(t, until time.Time) (start, end time.Time, ok bool) {
	if s.days == nil || !inRange(t) {
		return start, end, false
	}
	// Within a span of one offset, days begin at regular times.
	z := zonedCron{zone: s.days.zone}
	for at := t.Add(-s.jitter).Unix(); at < endSecond && time.Unix(at, 0).Add(s.jitter).Before(until); {
		span := z.spanAt(at)
		first, found := s.days.nearest(floorDiv(at+span.offset, daySeconds), 1, false)
		if at = min(max(at, first*daySeconds-span.offset), span.end); !found || at == span.end {
			continue
		}
		after, _ := s.days.nearest(first, 1, true)
		start, end = time.Unix(at, 0).Add(s.jitter), time.Unix(min(after*daySeconds-span.offset, span.end), 0).Add(s.jitter)
		if start.Before(t) {
			start = t
		}
		return start.UTC(), end.UTC(), start.Before(until)
	}
	return start, end, false
}

// Skipped reports whether a scheduled time starts no work, because it is in a blackout or on an excluded day.
func (s *Schedule) Skipped(t time.Time) bool {
	_, held := s.Blackout(t)
	if !held {
		_, held = s.Excluded(t)
	}
	return held
}

// NextSkipped returns the earlier of NextBlackout and NextExcluded. It returns false if neither begins before until.
func (s *Schedule) NextSkipped(t, until time.Time) (start, end time.Time, ok bool) {
	if start, end, ok = s.NextBlackout(t); ok && start.Before(until) {
		until = start
	} else {
		ok = false
	}
	if from, to, excluded := s.NextExcluded(t, until); excluded {
		return from, to, true
	}
	return start, end, ok
}

// The budget of NextRun. A period of excluded days may be a year long, and costs more than a window.
const maxPassed, excludedCost = 10_000, 50

// NextRun is like Next, but omits the times that are Skipped. It also returns false after it has skipped 10,000
// consecutive blackout windows or 200 consecutive periods of excluded days.
func (s *Schedule) NextRun(after time.Time) (t time.Time, ok bool, err error) {
	for passed := 0; passed < maxPassed; passed++ {
		if t, ok, err = s.Next(after); !ok {
			return t, false, err
		}
		end, skipped := time.Time{}, false
		if s.days != nil {
			_, end, skipped = s.NextExcluded(t, t.Add(1))
		}
		if skipped {
			passed += excludedCost - 1
		} else if end, skipped = s.endOfWindow(t); !skipped {
			return t, true, nil
		}
		after = end.Add(-1)
	}
	return time.Time{}, false, nil
}
