package cron

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Languages of [Expr.Words].
const (
	English = "en"
	Chinese = "zh"
)

// Words describes the expression in Chinese or, for any other language, in English. It describes the matching values
// and not the text, so "*/45" is described as minutes 0 and 45, not as every 45 minutes.
func (e Expr) Words(language string) string {
	p := &english
	if language == Chinese {
		p = &chinese
	}
	times, fixed := p.times(&e)
	days, months := p.days(&e), ""
	if days == "" && fixed {
		days = p.daily
	}
	if values := valuesOf(e.months, 1, 12); len(values) < 12 {
		months = fmt.Sprintf(p.inMonths, p.list(values, p.month))
	}
	parts := slices.DeleteFunc(append(times, days, months, p.years(e.years)), func(s string) bool { return s == "" })
	if p.largestFirst {
		slices.Reverse(parts)
	}
	return strings.Join(parts, p.clause)
}

// phrases is a language. Most are formats.
type phrases struct {
	largestFirst                bool
	clause, comma, and, through string
	// each, step and some are for seconds, minutes and hours: all values, every n-th, a list.
	each, step, some                 [3]string
	at, between, daily               string
	onDays, onWeekdays, either, both string
	inMonths, inYears                string
	// last, beforeLast and nearest are for L, L-3 and W; lastWeekday for LW; lastOf and nthOf for 5L and 5#2.
	last, beforeLast, nearest, lastWeekday string
	date, lastOf, nthOf, onSpecial         string
	weekday, month, ordinal                func(int) string
}

var english = phrases{
	clause: ", ", comma: ", ", and: " and ", through: " to ",
	each: [3]string{"every second", "every minute", "every hour"},
	step: [3]string{"every %d seconds", "every %d minutes", "every %d hours"},
	some: [3]string{"at second %s", "at minute %s", "in hour %s"},
	at:   "at %s", between: "from %02d:00 to %02d:59", daily: "every day",
	onDays: "on day %s of the month", onWeekdays: "on %s", either: "%s and also %s", both: "%s if that falls %s", inMonths: "in %s", inYears: "in %s",
	last: "the last day", beforeLast: "the %s day from the end", nearest: "the weekday nearest to %s", lastWeekday: "the last weekday",
	date: "day %d", lastOf: "the last %s", nthOf: "the %s %s", onSpecial: "on %s of the month",
	ordinal: englishOrdinal,
	weekday: func(d int) string { return time.Weekday(d % 7).String() },
	month:   func(m int) string { return time.Month(m).String() },
}

var chinese = phrases{
	largestFirst: true, clause: "，", comma: "、", and: "和", through: "至",
	each: [3]string{"每秒", "每分钟", "每小时"},
	step: [3]string{"每%d秒", "每%d分钟", "每%d小时"},
	some: [3]string{"第%s秒", "第%s分", "%s点"},
	at:   "%s", between: "%02d:00至%02d:59", daily: "每天",
	onDays: "每月%s日", onWeekdays: "每%s", either: "%s以及%s", both: "%s（仅限%s）", inMonths: "仅在%s", inYears: "%s年",
	last: "最后一天", beforeLast: "倒数%s天", nearest: "离%s最近的工作日（周一至周五）", lastWeekday: "最后一个工作日（周一至周五）",
	date: "%d日", lastOf: "最后一个%s", nthOf: "%s个%s", onSpecial: "每月%s",
	ordinal: func(n int) string { return "第" + strconv.Itoa(n) },
	weekday: func(d int) string { return "周" + string([]rune("日一二三四五六")[d%7]) },
	month:   func(m int) string { return strconv.Itoa(m) + "月" },
}

// maxClockTimes is how many times of a day are listed one by one.
const maxClockTimes = 6

// times returns the clauses about the time of day, smallest unit first, and whether they list clock times.
func (p *phrases) times(e *Expr) (clauses []string, fixed bool) {
	seconds, minutes, hours := valuesOf(e.seconds, 0, 59), valuesOf(e.minutes, 0, 59), valuesOf(e.hours, 0, 23)
	if len(seconds) == 1 && len(minutes)*len(hours) <= maxClockTimes {
		var clock []string
		for _, h := range hours {
			for _, m := range minutes {
				clock = append(clock, strings.TrimSuffix(fmt.Sprintf("%02d:%02d:%02d", h, m, seconds[0]), ":00"))
			}
		}
		return []string{fmt.Sprintf(p.at, p.join(clock))}, true
	}
	repeats := false // the clause before begins with "every"
	for unit, values := range [][]int{seconds, minutes, hours} {
		step := stepOf(values, [...]int{60, 60, 24}[unit])
		switch {
		case len(values) == 0, unit == 0 && e.seconds == 1, step == 1 && repeats:
		case step == 1:
			clauses = append(clauses, p.each[unit])
		case step > 1 && !repeats:
			clauses = append(clauses, fmt.Sprintf(p.step[unit], step))
		case unit == 2 && values[len(values)-1]-values[0] == len(values)-1:
			clauses = append(clauses, fmt.Sprintf(p.between, values[0], values[len(values)-1]))
		default:
			clauses = append(clauses, fmt.Sprintf(p.some[unit], p.list(values, strconv.Itoa)))
		}
		repeats = step > 0
	}
	return clauses, false
}

// days returns the clause about days; "" if all match.
func (p *phrases) days(e *Expr) string {
	dates, weekdays := valuesOf(e.daysOfMonth, 1, 31), valuesOf(e.daysOfWeek|e.daysOfWeek<<7, 1, 7) // Sunday last
	onDates := p.field(p.onDays, p.list(dates, strconv.Itoa), e.specialDates)
	onWeekdays := p.field(p.onWeekdays, p.list(weekdays, p.weekday), e.specialWeekdays)
	switch anyDate, anyWeekday := len(dates) == 31, len(weekdays) == 7; {
	case anyDate && anyWeekday, e.eitherDay && (anyDate || anyWeekday):
		return ""
	case anyDate:
		return onWeekdays
	case anyWeekday:
		return onDates
	case e.eitherDay:
		return fmt.Sprintf(p.either, onDates, onWeekdays)
	}
	return fmt.Sprintf(p.both, onDates, onWeekdays)
}

// field returns the clause about one day field.
func (p *phrases) field(format, plain string, s *specials) string {
	var clauses, items []string
	if plain != "" {
		clauses = append(clauses, fmt.Sprintf(format, plain))
	}
	if s != nil {
		for _, item := range s.items {
			items = append(items, p.special(item))
		}
		clauses = append(clauses, fmt.Sprintf(p.onSpecial, p.join(items)))
	}
	return p.join(clauses)
}

func (p *phrases) special(s special) string {
	switch {
	case s.kind == numberedWeekday:
		return fmt.Sprintf(p.nthOf, p.ordinal(s.nth), p.weekday(s.day))
	case s.kind == lastWeekday:
		return fmt.Sprintf(p.lastOf, p.weekday(s.day))
	case s.kind == nearDay:
		return fmt.Sprintf(p.nearest, fmt.Sprintf(p.date, s.day))
	case s.kind == nearLastDay && s.day == 0:
		return p.lastWeekday
	case s.kind == nearLastDay:
		return fmt.Sprintf(p.nearest, p.special(special{kind: lastDay, day: s.day}))
	case s.day == 0:
		return p.last
	}
	return fmt.Sprintf(p.beforeLast, p.ordinal(s.day+1))
}

func englishOrdinal(n int) string {
	if last := n % 10; last >= 1 && last <= 3 && n/10 != 1 {
		return strconv.Itoa(n) + [...]string{"st", "nd", "rd"}[last-1]
	}
	return strconv.Itoa(n) + "th"
}

// years returns the clause about years; "" if all match.
func (p *phrases) years(set *yearSet) string {
	if set == nil {
		return ""
	}
	var years []int
	for year, ok := set.from(firstYear); ok; year, ok = set.from(year + 1) {
		years = append(years, year)
	}
	return fmt.Sprintf(p.inYears, p.list(years, strconv.Itoa))
}

// list names values, three or more in a row as a range.
func (p *phrases) list(values []int, name func(int) string) string {
	var items []string
	for i := 0; i < len(values); i++ {
		item, last := name(values[i]), i
		for last+1 < len(values) && values[last+1] == values[last]+1 {
			last++
		}
		if last-i >= 2 {
			item, i = item+p.through+name(values[last]), last
		}
		items = append(items, item)
	}
	return p.join(items)
}

func (p *phrases) join(items []string) string {
	if last := len(items) - 1; last > 0 {
		return strings.Join(items[:last], p.comma) + p.and + items[last]
	}
	return strings.Join(items, "")
}

func valuesOf(set uint64, first, last int) (values []int) {
	for v := first; v <= last; v++ {
		if set>>v&1 == 1 {
			values = append(values, v)
		}
	}
	return values
}

// stepOf returns the distance of values that divide a cycle evenly, from 0 on; 0 for others.
func stepOf(values []int, cycle int) int {
	if len(values) < 2 {
		return 0
	}
	for i, v := range values {
		if v*len(values) != i*cycle {
			return 0
		}
	}
	return values[1]
}
