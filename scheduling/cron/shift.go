package cron

import "time"

// Shift is a change of the offset of a schedule's zone.
type Shift struct {
	// Before and After are the moment of the change, as the clock shows it with the old offset and the new.
	// After is in the zone.
	Before, After time.Time
	// Kind is Gap or Fold.
	Kind string
	// Matched: the expression matches a wall-clock time that is skipped or repeated.
	Matched bool
	// Due is what the schedule has for those wall-clock times, after jitter and within its bounds.
	Due []time.Time
}

// Shifts returns the changes in [from, to), each with at most limit times. A schedule that has neither
// a cron expression nor a period of calendar days has none.
func (s *Schedule) Shifts(from, to time.Time, limit int) (shifts []Shift) {
	z, zoned := s.source.(*zonedCron)
	if !zoned {
		return nil
	}
	for before := z.spanAt(from.Add(-1).Unix()); before.end < endSecond && time.Unix(before.end, 0).Before(to); {
		after := z.spanAt(before.end)
		if after.offset != before.offset {
			shifts = append(shifts, s.shift(z, before, after, limit))
		}
		before = after
	}
	return shifts
}

func (s *Schedule) shift(z *zonedCron, before, after span, limit int) Shift {
	at := time.Unix(before.end, 0)
	shift := Shift{
		Before: at.In(time.FixedZone("", int(before.offset))), After: at.In(z.zone), Kind: Gap,
		Matched: z.expr.count(before.end+min(before.offset, after.offset), before.end+max(before.offset, after.offset)) > 0,
	}
	moved := at.Add(s.jitter)
	// With an error, Between has no times.
	switch repeated := time.Duration(before.offset-after.offset) * time.Second; {
	case repeated > 0:
		shift.Kind = Fold
		shift.Due, _, _ = s.Between(moved.Add(-repeated-1), moved.Add(repeated-1), limit)
	case z.transitionAt(before.end) == Gap:
		shift.Due, _, _ = s.Between(moved.Add(-1), moved, limit)
	}
	return shift
}
