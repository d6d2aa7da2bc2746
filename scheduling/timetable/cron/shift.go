package cron

import "time"

// Shift is a change of the offset of a schedule's time zone.
type Shift struct {
	// Before and After are the moment of the change, expressed with the old and with the new offset. After is in the
	// schedule's time zone.
	Before, After time.Time
	// Kind is Gap or Fold.
	Kind string
	// Matched is true if the expression matches a wall-clock time that is skipped or repeated.
	Matched bool
	// Due lists the scheduled times that result from those wall-clock times, after jitter and within the schedule's
	// bounds.
	Due []time.Time
}

// Shifts returns the changes of the offset in [from, to), each with at most limit times. It returns none for a schedule
// that has neither a cron expression nor an interval of calendar days.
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
