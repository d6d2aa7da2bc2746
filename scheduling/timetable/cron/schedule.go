package cron

import (
	"fmt"
	"time"
)

// Schedule is a compiled Spec, which represents an ordered set of times. It is immutable and safe for concurrent use.
type Schedule struct {
	source              source
	jitter              time.Duration
	notBefore, notAfter time.Time // zero: no bound
	blackout            []window
	days                *allowedDays // nil: all
	zone                *time.Location
	at                  *listed // the instants of At before any move; nil for other schedules
	pins                *pinSet // nil: none
}

// Zone returns the time zone of the schedule.
func (s *Schedule) Zone() *time.Location { return s.zone }

// Next returns the earliest scheduled time after the given time, in UTC, or false if there is none. If the computed
// time is not after the given time, it returns an error that wraps ErrStalled.
func (s *Schedule) Next(after time.Time) (t time.Time, ok bool, err error) {
	after = s.clampAfter(after)
	if !after.Before(time.Unix(endSecond, 0)) {
		return time.Time{}, false, nil
	}
	t, ok = s.nextOfSource(after.Add(-s.jitter))
	if !ok {
		return time.Time{}, false, nil
	}
	t = t.Add(s.jitter)
	if !t.After(after) {
		return time.Time{}, false, fmt.Errorf("%w: %s follows %s", ErrStalled,
			t.Format(time.RFC3339Nano), after.UTC().Format(time.RFC3339Nano))
	}
	if !inRange(t) || s.pastEnd(t) {
		return time.Time{}, false, nil
	}
	return t, true, nil
}

// Between returns the first limit scheduled times in (after, until], oldest first, and the exact number of further
// times. Its cost depends only on limit, because the further times are counted arithmetically.
func (s *Schedule) Between(after, until time.Time, limit int) (instants []time.Time, more int, err error) {
	for len(instants) < limit {
		t, ok, err := s.Next(after)
		if err != nil {
			return nil, 0, err
		}
		if !ok || t.After(until) {
			return instants, 0, nil
		}
		instants = append(instants, t)
		after = t
	}
	return instants, s.count(after, until), nil
}

// Latest returns the last scheduled time in (after, until], or false if there is none. It uses bisection, so its cost
// does not depend on the number of times.
func (s *Schedule) Latest(after, until time.Time) (last time.Time, ok bool, err error) {
	last, ok, err = s.Next(after)
	if err != nil || !ok || last.After(until) {
		return time.Time{}, false, err
	}
	// last is an instant; none lies in (bound, until].
	for bound := s.clampUntil(until); last.Before(bound); {
		middle := last.Add(bound.Sub(last) / 2)
		t, ok, err := s.Next(middle)
		if err != nil {
			return time.Time{}, false, err
		}
		if ok && !t.After(until) {
			last = t
		} else {
			bound = middle
		}
	}
	return last, true, nil
}

// Blackout returns the first blackout window, in the order of the Spec, that contains t.
func (s *Schedule) Blackout(t time.Time) (Window, bool) {
	if !inRange(t) {
		return Window{}, false
	}
	for _, w := range s.blackout {
		if w.holds(t) {
			return w.Window, true
		}
	}
	return Window{}, false
}

// maxChainedWindows bounds the windows that lie one in the other or side by side: those of
// two months of minutes.
const maxChainedWindows = 100_000

// FreeFrom returns the earliest time at or after t that is outside all blackouts. If more than 100,000 windows follow
// each other without a gap, it returns the end of the last window that it examined.
func (s *Schedule) FreeFrom(t time.Time) time.Time {
	for range maxChainedWindows {
		end, held := s.endOfWindow(t)
		if !held {
			break
		}
		t = end
	}
	return t
}

// endOfWindow returns the end of the first window that holds t.
func (s *Schedule) endOfWindow(t time.Time) (time.Time, bool) {
	if !inRange(t) {
		return t, false
	}
	for _, w := range s.blackout {
		switch {
		case !w.holds(t):
		case w.starts == nil:
			return w.To, true
		default:
			start, _ := w.starts.next(t.Add(-w.Duration)) // it holds t, so there is one
			return start.Add(w.Duration), true
		}
	}
	return t, false
}

// count returns how many instants lie in (after, until].
func (s *Schedule) count(after, until time.Time) int {
	after, until = s.clampAfter(after), s.clampUntil(until)
	if !after.Before(until) {
		return 0
	}
	return s.countOfSource(after.Add(-s.jitter), until.Add(-s.jitter))
}

// clampAfter moves a reference up to just before the first instant that may be.
func (s *Schedule) clampAfter(after time.Time) time.Time {
	first := time.Unix(startSecond, 0)
	if s.notBefore.After(first) {
		first = s.notBefore
	}
	if after.Before(first) {
		return first.Add(-1)
	}
	return after
}

// clampUntil moves a limit down to the last instant that may be.
func (s *Schedule) clampUntil(until time.Time) time.Time {
	last := time.Unix(endSecond, 0).Add(-1)
	if s.pastEnd(last) {
		last = s.notAfter
	}
	if until.After(last) {
		return last
	}
	return until
}

func (s *Schedule) pastEnd(t time.Time) bool {
	return !s.notAfter.IsZero() && t.After(s.notAfter)
}
