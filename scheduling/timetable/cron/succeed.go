package cron

import (
	"cmp"
	"slices"
	"time"
)

const (
	// pinnedPast is for how many days a pin is kept after its time. It exceeds MaxMove, so an original time whose pin
	// was dropped cannot be moved into the future again.
	pinnedPast = MaxMove + 34
	// maxExamined bounds the original times that one change of a schedule looks at.
	maxExamined = 10 * MaxPins
	// catchUpDelay is how long after a change a time runs that the change has moved into the past.
	catchUpDelay = 2 * time.Second
)

// History records the outcomes of the times of a schedule that is being replaced. Its times include jitter.
type History struct {
	// Now is the time of the change. The new schedule decides only later times.
	Now time.Time
	// Decided reports whether a time has an outcome, or is certain to get one from the old schedule.
	Decided func(time.Time) bool
	// Ran reports whether a run was created for a time.
	Ran func(time.Time) bool
	// Idle means that a time which came due now would be skipped, for example because the job is paused.
	Idle bool
	// Ended means that the old schedule was stopped earlier, so none of its times is still expected.
	Ended bool
}

// Succession is the result of [Schedule.Succeed].
type Succession struct {
	// Pins are the pins that the new schedule needs, in the order of their original times.
	Pins []Pin
	// Held lists the original times that the change would have repeated, and Late those that it would have lost.
	Held, Late []Deviation
	// Vacated is the earliest undecided time of the old schedule that the change moves, or zero. If the old schedule
	// decides that time before the change takes effect, the result is out of date.
	Vacated time.Time
	// Incomplete means that a limit was reached while some original times could still be repeated or lost.
	Incomplete bool
}

// Deviation is an original time that is not due when the new schedule alone would have it.
type Deviation struct {
	// Original is a wall-clock reading, as in [Pin].
	Original time.Time
	// Instead is when the new schedule alone would have it, and Due is when it is or was due. Both include jitter
	// and are in the zone of the schedule.
	Instead, Due time.Time
}

// Succeed returns the pins that s needs in order to replace old, so that each original time of both schedules is
// decided exactly once. s must have no pins.
//
//   - An original time that was decided stays where it was.
//   - An undecided one that moves into the past is due right after the change. If that would be skipped, or if an
//     earlier time is already being caught up, it stays where it was instead.
//   - An original time that shares the run of a day's own time is not used up by that run: it joins the run without
//     a pin, and is due by itself again if its own day becomes allowed before its time.
func (s *Schedule) Succeed(old *Schedule, h History) Succession {
	c := &succession{History: h, old: old, new: s}
	examined := 0
days:
	for _, day := range c.changedDays() {
		start := time.Unix(day.number*daySeconds, 0).UTC()
		for original := range s.originals(start, addDays(start, 1)) {
			if examined++; examined > maxExamined || len(c.Pins)+len(c.late) == MaxPins {
				c.Incomplete = day.last >= dayOf(s.wallOf(h.Now))
				break days
			}
			c.examine(original, day.moves)
		}
	}
	c.catchUp()
	slices.SortFunc(c.Pins, func(a, b Pin) int { return a.Original.Compare(b.Original) })
	slices.SortFunc(c.Held, func(a, b Deviation) int { return a.Original.Compare(b.Original) })
	return c.Succession
}

// succession is the state of one call of Succeed.
type succession struct {
	Succession
	History
	old, new *Schedule
	late     []lateTime
}

// lateTime is an undecided original time whose new time has passed.
type lateTime struct {
	was    Pin
	passed time.Time
}

// changedDay is a day whose original times may need pins.
type changedDay struct {
	number int64
	// last is the latest day on which one of its times is due, before or after the change.
	last int64
	// moves is true if the two schedules move the day differently; otherwise only its pinned times matter.
	moves bool
}

// changedDays returns the days to examine. Those that reach furthest into the future come first, because they matter
// most if a limit is reached.
func (c *succession) changedDays() (days []changedDay) {
	pinned := map[int64]int64{}
	if c.old.pins != nil {
		for _, p := range c.old.pins.byOriginal {
			pinned[dayOf(p.Original)] = max(pinned[dayOf(p.Original)], dayOf(c.old.wallOf(p.Due)))
		}
	}
	// The margin covers jitter, a change of zone, and times that are decided shortly before they are due.
	const margin = 2
	today := dayOf(c.new.wallOf(c.Now))
	for day := today - pinnedPast - MaxMove; day <= today+MaxMove+margin; day++ {
		before, after := c.old.movedDay(day), c.new.movedDay(day)
		pinnedTo, hasPins := pinned[day]
		last := max(before, after, pinnedTo)
		if last >= today-pinnedPast && (hasPins || before != after && min(before, after) <= today+margin) {
			days = append(days, changedDay{day, last, before != after})
		}
	}
	slices.SortStableFunc(days, func(a, b changedDay) int { return cmp.Compare(b.last, a.last) })
	return days
}

// examine decides whether an original time of the new schedule needs a pin.
func (c *succession) examine(original time.Time, moves bool) {
	was, pinned, known := c.old.placeOf(original)
	if !known || !pinned && !moves {
		return
	}
	will, _, exists := c.new.placeOf(original)
	if !exists { // daylight saving time skips its new time
		will = Pin{Due: was.Due.Add(-1), Skipped: true}
	}
	if will.Due.Equal(was.Due) && (!pinned || will.Skipped == was.Skipped) {
		return
	}
	before, after := was.Due.Add(c.old.jitter), will.Due.Add(c.new.jitter)
	switch {
	case c.old.inBounds(before) && c.Decided(before):
		// A run that was committed before the day was excluded may still be withdrawn, and must then be decided again.
		was.Skipped = was.Skipped && !c.Ran(before)
		c.hold(was, will, pinned)
	case c.Ended || !before.After(c.Now) || !c.old.inBounds(before): // it was never expected
	default:
		if c.Vacated.IsZero() || before.Before(c.Vacated) {
			c.Vacated = before
		}
		passed := !after.After(c.Now) || c.Decided(after)
		if passed && (!c.new.sharesOwnTime(will) || !c.Ran(after)) {
			c.late = append(c.late, lateTime{was, after})
		}
	}
}

// hold pins an original time that the old schedule has decided.
func (c *succession) hold(was, will Pin, pinned bool) {
	after := will.Due.Add(c.new.jitter)
	future := after.After(c.Now)
	switch {
	case future && !will.Skipped && c.new.wallOf(will.Due).Equal(was.Original) && c.old.sharesOwnTime(was):
		return // its own day is allowed now, and the run that it shared was for another time
	case !future && was.Skipped && c.new.sharesOwnTime(will):
		return // the pin would not change the times of the schedule
	}
	c.Pins = append(c.Pins, was)
	if future && !will.Skipped && !pinned && !c.new.sharesOwnTime(will) {
		c.Held = append(c.Held, Deviation{was.Original, after.In(c.new.zone), was.Due.Add(c.old.jitter).In(c.new.zone)})
	}
}

// catchUp pins the original times whose new times have passed.
func (c *succession) catchUp() {
	slices.SortFunc(c.late, func(a, b lateTime) int {
		return cmp.Or(a.passed.Compare(b.passed), a.was.Original.Compare(b.was.Original))
	})
	soon := c.Now.Add(catchUpDelay).Truncate(time.Second).UTC()
	_, blackout := c.new.Blackout(soon)
	possible := !c.Idle && !blackout && c.new.inBounds(soon)
	for _, l := range c.late {
		pin := Pin{Original: l.was.Original, Due: l.was.Due}
		_, pinned, _ := c.old.placeOf(pin.Original)
		// Several runs at once could be skipped as overlapping, so only the earliest time is caught up.
		if due := soon.Add(-c.new.jitter); possible && !pinned && l.passed.Equal(c.late[0].passed) && due.Before(pin.Due) {
			pin.Due = due
		}
		c.Pins = append(c.Pins, pin)
		if !pinned {
			c.Late = append(c.Late, Deviation{pin.Original, l.passed.In(c.new.zone), pin.Due.Add(c.new.jitter).In(c.new.zone)})
		}
	}
}

// placeOf returns when an original time is due, whether a pin says so, and false if the schedule does not have it.
func (s *Schedule) placeOf(original time.Time) (place Pin, pinned, ok bool) {
	if s.pins != nil {
		if p, ok := s.pins.byOriginal[original.UnixNano()]; ok {
			return p, true, true
		}
	}
	if !s.hasOriginal(original) {
		return place, false, false
	}
	instants := s.instantsOf(original)
	if len(instants) == 0 {
		return place, false, false
	}
	_, excluded := s.excludedDay(instants[0])
	return Pin{original, instants[0], excluded}, false, true
}

// sharesOwnTime reports whether an original time is due together with another one that is due on its own day.
func (s *Schedule) sharesOwnTime(p Pin) bool {
	wall := s.wallOf(p.Due)
	own, _, ok := s.placeOf(wall)
	return ok && !wall.Equal(p.Original) && !own.Skipped && own.Due.Equal(p.Due)
}

func (s *Schedule) inBounds(t time.Time) bool { return !t.Before(s.notBefore) && !s.pastEnd(t) }
