package cron

import "time"

// maxRuleShift is how far a change of a zone's rules is assumed to move a time whose local time is not known.
const maxRuleShift = 2 * time.Hour

// Position is the next time of a schedule, in a form that remains meaningful when the rules of its zone change.
type Position struct {
	// Next is the scheduled time. It is zero if the schedule has no further times.
	Next time.Time
	// Local is the wall-clock time that makes Next due, before jitter, expressed in UTC. It is zero if it is not known,
	// or if Next does not follow from a local time.
	Local time.Time
}

// PositionAt returns the position of one of the schedule's times.
func (s *Schedule) PositionAt(t time.Time) Position {
	z, zoned := s.source.(*zonedCron)
	plain := t.Add(-s.jitter)
	if !zoned || z.zone == time.UTC || t.IsZero() || s.pins != nil && has(s.pins.due, plain) {
		return Position{Next: t}
	}
	span := z.spanAt(plain.Unix())
	wall := plain.Unix() + span.offset
	if entry := span.from(plain.Unix()); entry < wall {
		if inGap, ok := z.expr.next(entry, wall); ok {
			wall = inGap
		}
	}
	return Position{Next: t, Local: time.Unix(wall, 0).UTC()}
}

// Locate translates a position, which may have been computed with other rules for the zone, to the rules of this
// schedule. The result has the same local time, so no local time is repeated or omitted. It may lie in the past, but it
// is always after decided, the last time that has an outcome.
func (s *Schedule) Locate(p Position, decided time.Time) Position {
	z, zoned := s.source.(*zonedCron)
	switch {
	case s.zone == time.UTC || p.Next.IsZero():
		return p
	case p.Local.IsZero() || !zoned:
		return s.nearest(p, decided)
	case s.following(p.Next.Add(-1)).Equal(p.Next) && s.PositionAt(p.Next).Local.Equal(p.Local):
		return p
	case z.expr.elapsed && s.following(decided).Equal(p.Next):
		return s.PositionAt(p.Next) // a job that runs every minute must not stop for an hour
	}
	moved, ok := resolve(p.Local.Unix(), z.zone)
	moved = moved.Add(s.jitter)
	if !ok || moved.Equal(p.Next) {
		return p
	}
	found := s.PositionAt(s.following(moved.Add(-1)))
	if !found.Next.IsZero() && !found.Next.After(decided) {
		// The local times that have moved behind the last outcome become one time, as in a gap of daylight saving time.
		found.Next = decided.Truncate(time.Second).Add(time.Second)
	}
	return found
}

// nearest locates a position without a local time. If the schedule no longer has its time, the closest time replaces it.
func (s *Schedule) nearest(p Position, decided time.Time) Position {
	best := s.following(p.Next.Add(-1))
	if best.Equal(p.Next) {
		return s.PositionAt(best)
	}
	earlier, ok, _ := s.Latest(p.Next.Add(-maxRuleShift-1), p.Next) // with an error there is none
	if ok && (best.IsZero() || p.Next.Sub(earlier) <= best.Sub(p.Next)) {
		best = earlier
	}
	if !best.After(decided) || best.Sub(p.Next) > maxRuleShift {
		return p
	}
	return s.PositionAt(best)
}

// following returns the first time after t, or the zero time.
func (s *Schedule) following(t time.Time) time.Time {
	next, _, _ := s.Next(t) // with an error there is none
	return next
}
