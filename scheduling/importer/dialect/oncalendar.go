package dialect

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

var shorthands = map[string]string{
	"minutely": "*:*", "hourly": "*:00", "daily": "00:00", "weekly": "Mon", "monthly": "*-*-01",
	"quarterly": "*-01,04,07,10-01", "semiannually": "*-01,07-01", "semi-annually": "*-01,07-01",
	"biannually": "*-01,07-01", "bi-annually": "*-01,07-01", "yearly": "*-01-01", "annually": "*-01-01",
}

// OnCalendar translates a calendar event of systemd.time(7). zoneOf is given the zone that it names, if any,
// and returns that of the schedule.
func OnCalendar(event string, zoneOf func(own string) string) (draft.Schedule, error) {
	words := strings.Fields(strings.ReplaceAll(event, ", ", " "))
	if len(words) == 0 || len(event) > maxExpression {
		return draft.Schedule{}, fmt.Errorf("it must have 1 to %d bytes", maxExpression)
	}
	var zone string
	if last := words[len(words)-1]; len(words) > 1 && unicode.IsLetter(rune(last[0])) {
		if zone, words = last, words[:len(words)-1]; strings.EqualFold(zone, "UTC") {
			zone = "UTC"
		}
	}
	if long, ok := shorthands[strings.ToLower(words[0])]; ok && len(words) == 1 {
		words[0] = long
	}
	if epoch, ok := strings.CutPrefix(words[0], "@"); ok && len(words) == 1 {
		n, err := number(epoch, 1, 1<<31-1)
		return draft.Schedule{At: time.Unix(int64(n), 0).UTC(), Timezone: "UTC"}, err
	}
	fields, err := calendarFields(words)
	if err != nil {
		return draft.Schedule{}, err
	}
	s := assemble(fields, true)
	s.Timezone = zoneOf(zone)
	setDaylight(&s, cron.GapSkip, "")
	return s, nil
}

// calendarFields reads weekdays, date and time, of which each may be missing.
func calendarFields(words []string) (fields []*field, err error) {
	weekday, date, clock := &field{unit: weekdays, text: "*"}, "*-*-*", "00:00"
	if unicode.IsLetter(rune(words[0][0])) {
		if weekday, err = calendarWeekdays(words[0]); err != nil {
			return nil, err
		}
		words = words[1:]
	}
	if len(words) > 0 && !strings.Contains(words[0], ":") {
		date, words = words[0], words[1:]
	}
	if len(words) > 0 {
		clock, words = words[0], words[1:]
	}
	fromEnd := strings.LastIndex(date, "~") > strings.LastIndex(date, "-")
	if fromEnd {
		date = strings.Replace(date, "~", "-", 1)
	}
	d, t := strings.Split(date, "-"), strings.Split(clock, ":")
	if len(words) > 0 || len(d) < 2 || len(d) > 3 || len(t) < 2 || len(t) > 3 {
		return nil, errors.New("expected weekdays, YEAR-MONTH-DAY and HOUR:MINUTE:SECOND")
	}
	d, t = slices.Insert(d, 0, "*")[len(d)-2:], append(t, "0")
	for i, u := range []unit{seconds, minutes, hours, days, months, years} {
		f, err := component(u, []string{t[2], t[1], t[0], d[2], d[1], d[0]}[i], fromEnd && u.name == days.name)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", u.name, err)
		}
		fields = append(fields, f)
	}
	return slices.Insert(fields, 5, weekday), nil
}

func calendarWeekdays(text string) (*field, error) {
	f := &field{unit: weekdays}
	for item := range strings.SplitSeq(strings.TrimSuffix(text, ","), ",") {
		from, to, ranged := strings.Cut(strings.Replace(item, "..", "-", 1), "-")
		if !ranged {
			to = from
		}
		low, okLow := weekdays.named(from)
		high, okHigh := weekdays.named(to)
		if low, high = (low+6)%7, (high+6)%7; !okLow || !okHigh || low > high { // its week begins on Monday
			return nil, fmt.Errorf("%q is not a weekday or a range of weekdays", item)
		}
		for v := low; v <= high; v++ {
			f.values = append(f.values, (v+1)%7)
		}
	}
	return f, nil
}

// component reads a list of values, ranges and repetitions. fromEnd: they are days that count from the month's last.
func component(u unit, text string, fromEnd bool) (*field, error) {
	f := &field{unit: u}
	if text == "*" {
		f.text = text
		return f, nil
	}
	for item := range strings.SplitSeq(text, ",") {
		values, err := repetition(u, item, fromEnd)
		if err != nil {
			return nil, err
		}
		f.values = append(f.values, values...)
	}
	if fromEnd {
		for _, v := range slices.Compact(slices.Sorted(slices.Values(f.values))) {
			f.special = append(f.special, strings.TrimSuffix(fmt.Sprintf("L-%d", v-1), "-0"))
		}
		f.values = nil
	}
	return f, nil
}

func repetition(u unit, item string, fromEnd bool) (values []int, err error) {
	base, stepText, repeated := strings.Cut(item, "/")
	from, to, ranged := strings.Cut(base, "..")
	if !ranged {
		to = from
	}
	low, errLow := calendarValue(u, from)
	high, errHigh := calendarValue(u, to)
	step := 1
	if repeated {
		step, err = number(stepText, 1, 9999)
	}
	switch {
	case errLow != nil || errHigh != nil || err != nil || low > high:
		return nil, fmt.Errorf("%q: expected whole numbers from %d to %d, a range A..B or a repetition A/N", item, u.min, u.max)
	case repeated && !ranged && fromEnd: // towards the end of the month
		low = (low-1)%step + 1
	case repeated && !ranged:
		high = u.max
	}
	for v := low; v <= high; v += step {
		values = append(values, v)
	}
	return values, nil
}

func calendarValue(u unit, text string) (int, error) {
	if short, err := number(text, 0, 99); err == nil && u.name == years.name {
		return 1970 + (short+30)%100, nil
	}
	return number(text, u.min, u.max)
}
