package workdays

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The years that a calendar may have.
const firstYear, lastYear = 1970, 2199

// maxRepetitions bounds the years that all the rules of one file step through, and so the time to read the file.
const maxRepetitions = 2 * maxFileDays

// rule is a yearly RRULE.
type rule struct {
	interval, count int
	until           time.Time // zero: no end
	nth             int
}

// parseRule takes the rules that repeat the day of DTSTART each year, by its date or as the n-th weekday of its month.
func parseRule(text string, start time.Time) (rule, error) {
	r := rule{interval: 1}
	parts := map[string]string{}
	for part := range strings.SplitSeq(strings.Trim(strings.ToUpper(text), ";"), ";") {
		name, value, _ := strings.Cut(part, "=")
		parts[name] = value
	}
	ok := isYearly(parts)
	for name, value := range parts {
		n, _ := strconv.Atoi(value) // 0 is right for none of them
		switch name {
		case "FREQ", "WKST", "BYSETPOS":
		case "INTERVAL":
			r.interval, ok = n, ok && n > 0 && n < lastYear
		case "COUNT":
			r.count, ok = n, ok && n > 0
		case "UNTIL":
			var err error
			r.until, _, err = parseDay(value)
			ok = ok && err == nil
		case "BYMONTH":
			ok = ok && n == int(start.Month())
		case "BYMONTHDAY":
			ok = ok && n == start.Day()
		case "BYDAY":
			nth, same := strings.CutSuffix(value, strings.ToUpper(start.Weekday().String()[:2]))
			r.nth, _ = strconv.Atoi(nth + parts["BYSETPOS"])
			ok = ok && same && r.nth != 0 && r.nth >= -5 && r.nth <= 5
		default:
			ok = false
		}
	}
	if !ok {
		return r, fmt.Errorf("the rule %.80q is not supported: rota repeats the day of DTSTART yearly, by its date or as the "+
			"n-th weekday of its month; list other days one by one, and weekly ones in weekend", text)
	}
	return r, nil
}

// isYearly reports whether the parts of a rule name one day of each year.
func isYearly(parts map[string]string) bool {
	byDate, byWeekday := parts["BYDAY"] == "" && parts["BYSETPOS"] == "", parts["BYDAY"] != "" && parts["BYMONTHDAY"] == ""
	return parts["FREQ"] == "YEARLY" && (byDate || byWeekday) && (parts["BYMONTH"] != "" || parts["BYDAY"]+parts["BYMONTHDAY"] == "")
}

// days reads a property that lists days, in their order.
func (e event) days(name string) (days []time.Time, err error) {
	for _, values := range e[name] {
		for value := range strings.SplitSeq(values, ",") {
			day, _, err := parseDay(value)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			days = append(days, day)
		}
	}
	slices.SortFunc(days, time.Time.Compare)
	return days, nil
}

// repeat adds the event with its repetitions, as far as they lie in the years of a calendar. It subtracts the years
// that its rule steps through from budget.
func (e event) repeat(first period, budget *int, add func(period) error) error {
	except, err := e.days("EXDATE")
	if err != nil {
		return err
	}
	extra, err := e.days("RDATE")
	if err != nil {
		return err
	}
	var periods []period
	for _, day := range append(extra, first.from) {
		periods = append(periods, period{from: day, to: day.Add(first.to.Sub(first.from)), name: first.name})
	}
	if text := e.get("RRULE"); text != "" {
		r, err := parseRule(text, first.from)
		if err != nil {
			return err
		}
		if periods = append(periods[:len(extra)], r.expand(first, except, budget)...); *budget < 0 {
			return fmt.Errorf("the rules of the file repeat more than %d times: remove old events, or start their rules later", maxRepetitions)
		}
	}
	for _, p := range periods {
		if _, left := slices.BinarySearchFunc(except, p.from, time.Time.Compare); left || p.from.Year() < firstYear || p.to.Year() > lastYear {
			continue
		}
		if err := add(p); err != nil {
			return err
		}
	}
	return nil
}

// expand lists the repetitions. Those without an end, after the last exception, are one yearly period.
func (r rule) expand(first period, except []time.Time, budget *int) (periods []period) {
	first.nth = r.nth
	regular := firstYear
	if len(except) > 0 {
		regular = max(regular, except[len(except)-1].Year()+1)
	}
	year := first.from.Year()
	if r.count == 0 && year < firstYear { // only COUNT depends on the repetitions before the first year of a calendar
		year += (firstYear - year) / r.interval * r.interval
	}
	for ; year <= lastYear && (r.count == 0 || len(periods) < r.count); year += r.interval {
		*budget--
		p, ok := first.in(year)
		switch {
		case !ok:
		case !r.until.IsZero() && p.from.After(r.until):
			return periods
		case r.count == 0 && r.until.IsZero() && r.interval == 1 && year >= regular:
			p.yearly = true
			return append(periods, p)
		default:
			p.nth = 0
			periods = append(periods, p)
		}
	}
	return periods
}
