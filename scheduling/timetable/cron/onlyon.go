package cron

import (
	"errors"
	"math/bits"
	"time"
)

// Days is a set of days on which a schedule may run. Implementations must be safe for concurrent use.
type Days interface {
	// Allowed returns the allowed days of a month as a bit set, in which bit d stands for day d. It is called for the
	// years 1968 to 2201.
	Allowed(year int, month time.Month) uint32
}

// Otherwise determines what happens to a time on a day that Spec.OnlyOn excludes.
type Otherwise string

const (
	Skip     Otherwise = "skip"     // it stays, and Excluded reports it; the default
	Next     Otherwise = "next"     // it moves to the next allowed day
	Previous Otherwise = "previous" // it moves to the allowed day before
)

// MaxMove is the maximum number of days by which a time is moved. If no allowed day is that close, the time is treated
// as with Skip.
const MaxMove = 366

// allowedDays puts Days into a zone.
type allowedDays struct {
	Days
	zone *time.Location
	// direction is that of moves: 1, -1, or 0 for none.
	direction int64
}

// restrict applies OnlyOn and Otherwise to the source.
func (s *Schedule) restrict(spec *Spec, zone *time.Location) error {
	var direction int64
	switch spec.Otherwise {
	case "", Skip:
	case Next:
		direction = 1
	case Previous:
		direction = -1
	default:
		return attributeErrorf("otherwise", "%q is not a rule: use %q, %q or %q", spec.Otherwise, Skip, Next, Previous)
	}
	if direction != 0 && spec.Every != 0 && !spec.countsDays() {
		return attributeError("otherwise", errors.New(`this period has no time of day to move to another day: use "skip", or cron, or whole days with from`))
	}
	if spec.OnlyOn == nil {
		return nil
	}
	s.days = &allowedDays{spec.OnlyOn, zone, direction}
	if direction == 0 {
		return nil
	}
	switch source := s.source.(type) {
	case *zonedCron:
		source.expr.moves = s.days
	case *listed:
		moved := make([]time.Time, len(source.instants))
		for i, t := range source.instants {
			moved[i] = s.days.move(t)
		}
		s.source = newListed(moved)
	}
	return nil
}

func (a *allowedDays) in(m month) uint64 {
	return uint64(a.Allowed(m.year, m.month)) & daysUpTo(m.length())
}

// wall returns the wall-clock time of t.
func (a *allowedDays) wall(t time.Time) int64 {
	_, offset := t.In(a.zone).Zone()
	return t.Unix() + int64(offset)
}

// nearest returns the first day from one on, in a direction and within MaxMove days, that is allowed; or that
// is excluded, if allowed is false. Without one it returns the day after those, and false.
func (a *allowedDays) nearest(from, direction int64, allowed bool) (int64, bool) {
	for day := from; (day-from)*direction <= MaxMove; {
		m, dayOfMonth := monthOf(day)
		days := a.in(m)
		if !allowed {
			days ^= daysUpTo(m.length())
		}
		if d, ok := nearestBit(days, dayOfMonth, direction); ok {
			if day = m.day(d); (day-from)*direction <= MaxMove {
				return day, true
			}
			break
		}
		day = m.edge(direction) + direction
	}
	return from + (MaxMove+1)*direction, false
}

// nearestBit returns the first set bit from one on, upwards or downwards.
func nearestBit(set uint64, from int, direction int64) (int, bool) {
	if direction > 0 {
		return nextBit(set, from)
	}
	set &= daysUpTo(from)
	return bits.Len64(set) - 1, set != 0
}

// move returns the same wall-clock time on the nearest allowed day.
func (a *allowedDays) move(t time.Time) time.Time {
	wall := a.wall(t)
	day := floorDiv(wall, daySeconds)
	if to, ok := a.nearest(day, a.direction, true); ok && to != day {
		if moved, ok := resolve(wall+(to-day)*daySeconds, a.zone); ok {
			return moved.Add(time.Duration(t.Nanosecond()))
		}
	}
	return t
}

// movedDays returns the days of a month on which an expression is due after its moves. All days have the same
// times, so moving the days moves the times, and those that meet are one.
func (e *Expr) movedDays(m month) uint64 {
	a, direction := e.moves, e.moves.direction
	matched, allowed := e.matchedDays(m), a.in(m)
	days, leaving := matched&allowed, uint64(0)
	for rest := matched &^ allowed; rest != 0; rest &= rest - 1 {
		if to, ok := nearestBit(allowed, firstBit(rest), direction); ok {
			days |= 1 << to
		} else {
			leaving |= rest & -rest
		}
	}
	if leaving != 0 {
		to, _ := a.nearest(m.edge(direction), direction, true)
		for ; leaving != 0; leaving &= leaving - 1 {
			if (to-m.day(firstBit(leaving)))*direction > MaxMove {
				days |= leaving & -leaving
			}
		}
	}
	// The excluded days before the first allowed one may reach into other months.
	if first, ok := nearestBit(allowed, int(m.edge(-direction)-m.first)+1, direction); ok && days>>first&1 == 0 {
		near := m.day(first) - direction
		far, _ := a.nearest(near, -direction, true)
		if length := min((near-far)*direction, MaxMove); length > 0 {
			far = near - (length-1)*direction
			if _, arrives := e.nextMatchedDay(min(near, far), max(near, far)); arrives {
				days |= 1 << first
			}
		}
	}
	return days
}

// nextMovedDay is nextDay for an expression with moves.
func (e *Expr) nextMovedDay(from, last int64) (int64, bool) {
	for from <= last {
		m, dayOfMonth := monthOf(from)
		if d, ok := nextBit(e.movedDays(m), dayOfMonth); ok {
			return m.day(d), m.day(d) <= last
		}
		from = m.next().first
		match, ok := e.nextMatchedDay(from-MaxMove, last+MaxMove)
		if !ok {
			break
		}
		from = max(from, match-MaxMove)
	}
	return 0, false
}
