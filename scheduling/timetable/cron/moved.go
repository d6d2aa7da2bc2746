package cron

import "time"

// Moved returns the amount by which Otherwise or a pin has moved one of the schedule's times. It is negative for a move
// to an earlier day. If several original times are due at t, the nearest one counts, which may be t itself.
func (s *Schedule) Moved(t time.Time) time.Duration {
	due := t.Add(-s.jitter)
	wall := s.wallOf(due)
	var nearest time.Time
	for _, original := range s.originalsDueAt(due) {
		gap, least := wall.Sub(original).Abs(), wall.Sub(nearest).Abs()
		if gap < least || gap == least && original.Before(nearest) {
			nearest = original
		}
	}
	if nearest.IsZero() {
		return 0
	}
	instant, ok := resolve(nearest.Unix(), s.zone)
	if !ok || dayOf(nearest) == dayOf(wall) {
		return 0
	}
	return due.Sub(instant.Add(time.Duration(nearest.Nanosecond())))
}

// originalsDueAt returns the original times that pins make due at an instant, and the nearest other one.
func (s *Schedule) originalsDueAt(due time.Time) (originals []time.Time) {
	var pins map[int64]Pin
	if s.pins != nil {
		pins = s.pins.byOriginal
	}
	if s.pins != nil && has(s.pins.due, due) {
		for _, p := range pins {
			if !p.Skipped && p.Due.Equal(due) {
				originals = append(originals, p.Original)
			}
		}
	}
	moves := s.days != nil && s.days.direction != 0
	if !moves && len(originals) == 0 {
		return nil
	}
	// If the clock has just jumped forward, the readings that it has skipped are due now as well.
	last := s.wallOf(due)
	first := s.wallOf(due.Add(-1)).Add(1)
	if first.After(last) {
		first = last
	}
	for days := int64(0); s.movedDay(dayOf(last)+days) == dayOf(last); days -= s.days.direction {
		for original := range s.originals(addDays(first, days), addDays(last, days).Add(1)) {
			if _, pinned := pins[original.UnixNano()]; !pinned {
				return append(originals, original)
			}
		}
		if !moves {
			break
		}
	}
	return originals
}
