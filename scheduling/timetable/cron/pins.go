package cron

import (
	"iter"
	"slices"
	"time"
)

// MaxPins is the most pins that [Schedule.Succeed] returns.
const MaxPins = 2000

// Pin fixes when one original time of a schedule is due, whatever OnlyOn and Otherwise say. An original time is a
// time of Cron, At or Every before any move.
type Pin struct {
	// Original is the wall-clock reading of the original time, expressed in UTC. It is not an instant, because
	// daylight saving time can skip or repeat it on a day that it is moved away from.
	Original time.Time
	// Due is the instant at which it is due, before jitter.
	Due time.Time
	// Skipped means that Due was skipped because its day was excluded. Such a pin adds no time to the schedule.
	Skipped bool
}

// pinSet holds the pins of a schedule and their effect on its source. All instants are before jitter.
type pinSet struct {
	byOriginal map[int64]Pin
	// due has the instants of the pins that are not skipped.
	due *listed
	// added has the instants that the source lacks, and removed the instants of the source whose original times are
	// all pinned elsewhere.
	added, removed *listed
}

// pin applies pins to a schedule that is otherwise complete. It ignores a pin whose original time the schedule lacks.
func (s *Schedule) pin(pins []Pin) {
	if len(pins) == 0 {
		return
	}
	set := &pinSet{byOriginal: make(map[int64]Pin, len(pins))}
	var due, added, removed []time.Time
	for _, p := range pins {
		if s.hasOriginal(p.Original) {
			if set.byOriginal[p.Original.UnixNano()] = p; !p.Skipped {
				due = append(due, p.Due)
			}
		}
	}
	set.due = newListed(due)
	for _, t := range set.due.instants {
		if !has(s.source, t) {
			added = append(added, t)
		}
	}
	for _, p := range pins {
		if _, valid := set.byOriginal[p.Original.UnixNano()]; !valid || s.meetsUnpinned(p.Original, set) {
			continue
		}
		for _, t := range s.instantsOf(p.Original) {
			if has(s.source, t) && !has(set.due, t) {
				removed = append(removed, t)
			}
		}
	}
	set.added, set.removed = newListed(added), newListed(removed)
	s.pins = set
}

func has(s source, t time.Time) bool {
	next, ok := s.next(t.Add(-1))
	return ok && next.Equal(t)
}

// meetsUnpinned reports whether an original time without a pin moves to the same time as the given one.
func (s *Schedule) meetsUnpinned(original time.Time, set *pinSet) bool {
	if s.days == nil || s.days.direction == 0 {
		return false
	}
	from := dayOf(original)
	to := s.movedDay(from)
	for day := to; s.movedDay(day) == to; day -= s.days.direction {
		other := addDays(original, day-from)
		if _, pinned := set.byOriginal[other.UnixNano()]; !pinned && s.hasOriginal(other) {
			return true
		}
	}
	return false
}

// nextOfSource is source.next with the pins applied.
func (s *Schedule) nextOfSource(after time.Time) (time.Time, bool) {
	t, ok := s.source.next(after)
	if s.pins == nil {
		return t, ok
	}
	for n := len(s.pins.removed.instants); n > 0 && ok && has(s.pins.removed, t); n-- {
		t, ok = s.source.next(t)
	}
	if added, found := s.pins.added.next(after); found && (!ok || added.Before(t)) {
		return added, true
	}
	return t, ok
}

// countOfSource is source.count with the pins applied.
func (s *Schedule) countOfSource(after, until time.Time) int {
	n := s.source.count(after, until)
	if s.pins != nil {
		n += s.pins.added.count(after, until) - s.pins.removed.count(after, until)
	}
	return n
}

// nextPinned returns the first time from t on at which a pin wants a run.
func (s *Schedule) nextPinned(t time.Time) (time.Time, bool) {
	if s.pins == nil {
		return time.Time{}, false
	}
	next, ok := s.pins.due.next(t.Add(-s.jitter - 1))
	return next.Add(s.jitter), ok
}

func dayOf(wall time.Time) int64 { return floorDiv(wall.Unix(), daySeconds) }

func addDays(wall time.Time, n int64) time.Time { return wall.Add(time.Duration(n) * 24 * time.Hour) }

// wallOf returns the reading of the schedule's clock at an instant, expressed in UTC.
func (s *Schedule) wallOf(t time.Time) time.Time {
	_, offset := t.In(s.zone).Zone()
	return t.UTC().Add(time.Duration(offset) * time.Second)
}

// movedDay returns the day on which the original times of a day are due.
func (s *Schedule) movedDay(day int64) int64 {
	if s.days != nil && s.days.direction != 0 {
		if to, ok := s.days.nearest(day, s.days.direction, true); ok {
			return to
		}
	}
	return day
}

// originals yields the original times whose wall-clock readings lie in [from, until). A period of elapsed time has
// none, because it cannot be moved.
func (s *Schedule) originals(from, until time.Time) iter.Seq[time.Time] {
	return func(yield func(time.Time) bool) {
		if z, ok := s.source.(*zonedCron); ok {
			unmoved, end := z.expr, until.Add(time.Second-1).Unix()
			unmoved.moves = nil
			wall, ok := unmoved.next(from.Add(time.Second-1).Unix(), end)
			for ok && yield(time.Unix(wall, 0).UTC()) {
				wall, ok = unmoved.next(wall+1, end)
			}
			return
		}
		for _, t := range s.listedNear(from, until) {
			if wall := s.wallOf(t); !wall.Before(from) && wall.Before(until) && !yield(wall) {
				return
			}
		}
	}
}

// listedNear returns the instants of At whose wall-clock readings may lie in [from, until].
func (s *Schedule) listedNear(from, until time.Time) []time.Time {
	if s.at == nil {
		return nil
	}
	return s.at.instants[s.at.passed(addDays(from, -1)):s.at.passed(addDays(until, 1))]
}

func (s *Schedule) hasOriginal(wall time.Time) bool {
	for range s.originals(wall, wall.Add(1)) {
		return true
	}
	return false
}

// instantsOf returns when an original time is due without its pin, before jitter. Daylight saving time can leave
// no instant, or two.
func (s *Schedule) instantsOf(original time.Time) (instants []time.Time) {
	if z, ok := s.source.(*zonedCron); ok {
		day := dayOf(original)
		wall := addDays(original, s.movedDay(day)-day).Unix()
		once := zonedCron{expr: everyDays(wall, 7), zone: z.zone, gap: z.gap, repeat: z.repeat}
		once.expr.elapsed = z.expr.elapsed
		for t, ok := once.next(time.Unix(wall-maxOffset, 0)); ok && t.Unix() < wall+maxOffset; t, ok = once.next(t) {
			instants = append(instants, t)
		}
		return instants
	}
	near := s.listedNear(original, original)
	i := slices.IndexFunc(near, func(t time.Time) bool { return s.wallOf(t).Equal(original) })
	switch {
	case i < 0:
		return nil
	case s.days != nil && s.days.direction != 0:
		return []time.Time{s.days.move(near[i])}
	}
	return near[i : i+1]
}
