package cron

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/adhocore/gronx"
)

// special is an item of a day field whose day depends on the month: L, W or #.
type special struct {
	kind specialKind
	// day is the day of the month, the days before the last one, or the weekday with 0 for Sunday.
	day int
	nth int
}

type specialKind uint8

const (
	lastDay         specialKind = iota // L, L-3
	nearLastDay                        // LW, L-3W
	nearDay                            // 15W
	lastWeekday                        // 5L
	numberedWeekday                    // 5#2
)

// shapeDays holds days, as bits, for each shape that a month can have: one of four lengths, beginning on one
// of seven weekdays. L, W and # depend on nothing else.
type shapeDays [4 * 7]uint32

func (m month) shape() int { return (m.length()-28)*7 + int(m.weekday()) }

// specials are the special items of one field.
type specials struct {
	items []special
	days  shapeDays
}

func newSpecials(items []special) *specials {
	if len(items) == 0 {
		return nil
	}
	s := &specials{items: items}
	for _, item := range items {
		for shape, days := range item.days() {
			s.days[shape] |= days
		}
	}
	return s
}

// in returns the days of a month. A nil receiver has none.
func (s *specials) in(m month) uint64 {
	if s == nil {
		return 0
	}
	return uint64(s.days[m.shape()])
}

// answers caches what gronx said. The grammar bounds it: there are 135 items.
var answers sync.Map // special -> *shapeDays

func (s special) days() *shapeDays {
	if known, ok := answers.Load(s); ok {
		return known.(*shapeDays)
	}
	var days shapeDays
	var asked [len(days)]bool
	// Every shape occurs within 28 years.
	for m, _ := monthOf(0); m.year < firstYear+28; m = m.next() {
		if !asked[m.shape()] {
			asked[m.shape()], days[m.shape()] = true, s.ask(m)
		}
	}
	answers.Store(s, &days)
	return &days
}

// ask puts the item to gronx, which knows neither L-3 nor LW: they are made of its L and W.
func (s special) ask(m month) uint32 {
	const dateField, weekdayField = 3, 5
	switch s.kind {
	case lastDay:
		return askGronx("L", dateField, m) >> s.day &^ 1
	case nearLastDay:
		return special{kind: nearDay, day: m.length() - s.day}.ask(m)
	case nearDay:
		if s.day < 1 || s.day > m.length() {
			return 0
		}
		return askGronx(fmt.Sprintf("%dW", s.day), dateField, m)
	case lastWeekday:
		return askGronx(fmt.Sprintf("%dL", s.day), weekdayField, m)
	}
	return askGronx(fmt.Sprintf("%d#%d", s.day, s.nth), weekdayField, m)
}

// askGronx returns the days of a month, in UTC, that gronx's checker takes for due.
func askGronx(item string, field int, m month) (days uint32) {
	var checker gronx.SegmentChecker
	for day := 1; day <= m.length(); day++ {
		checker.SetRef(time.Date(m.year, m.month, day, 0, 0, 0, 0, time.UTC))
		if due, err := checker.CheckDue(item, field); due && err == nil {
			days |= 1 << day
		}
	}
	return days
}

// parseSpecialDate reads L, L-3, LW, L-3W and 15W. It returns false for an item without L and W.
func (p *fieldParser) parseSpecialDate(item token) (special, bool, error) {
	text, near := strings.CutSuffix(strings.ToUpper(item.text), "W")
	before, last := strings.CutPrefix(text, "L")
	if !near && !last && !strings.HasSuffix(text, "L") {
		return special{}, false, nil
	}
	kind := lastDay
	if near {
		kind = nearLastDay
	}
	if text == "L" {
		return special{kind: kind}, true, nil
	}
	if n, ok := numberIn(strings.TrimPrefix(before, "-"), 0, 30); ok && last && before[0] == '-' {
		return special{kind: kind, day: n}, true, nil
	}
	if n, ok := numberIn(text, 1, 31); ok {
		return special{kind: nearDay, day: n}, true, nil
	}
	return special{}, true, p.errorf(item, "is not a day: write L for the last day, L-1 to L-30 for days before it, "+
		"LW for the last weekday, or 1W to 31W for the weekday nearest to a day")
}

// parseSpecialWeekday reads 5L and 5#2. It returns false for an item without L and #.
func (p *fieldParser) parseSpecialWeekday(item token) (special, bool, error) {
	day, nth, numbered := item.cut("#")
	s := special{kind: numberedWeekday}
	switch {
	case numbered:
		var ok bool
		if s.nth, ok = numberIn(nth.text, 1, 5); !ok {
			return s, true, p.errorf(item, "is not a day: write 1 to 5 after the #, such as FRI#2 for the second Friday")
		}
	case strings.EqualFold(item.text, "L"):
		return s, true, p.errorf(item, "needs a weekday: write FRIL for the last Friday of the month, or SAT for the last day of the week")
	case strings.HasSuffix(item.text, "L"), strings.HasSuffix(item.text, "l"):
		s.kind, day.text = lastWeekday, item.text[:len(item.text)-1]
	default:
		return s, false, nil
	}
	if strings.ContainsAny(day.text, "-/*") {
		return s, true, p.errorf(item, "is not a day: L and # take one weekday each, such as MON#1,TUE#1")
	}
	n, err := p.parseValue(day)
	s.day = p.normal(n)
	return s, true, err
}

// numberIn reads a number from low to high.
func numberIn(text string, low, high int) (int, bool) {
	n, err := strconv.Atoi(text)
	return n, err == nil && isNumber(text) && n >= low && n <= high
}
