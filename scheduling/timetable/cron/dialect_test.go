package cron

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// dayRule is an item of a day field, and the second implementation of it: it looks at one date and its neighbours.
type dayRule struct {
	text    string
	matches func(time.Time) bool
}

func daysLeft(d time.Time) int {
	return time.Date(d.Year(), d.Month()+1, 0, 0, 0, 0, 0, time.UTC).Day() - d.Day()
}

// nearestWeekdayTo matches the day from Monday to Friday that is nearest to another in the same month.
func nearestWeekdayTo(target func(time.Time) bool) func(time.Time) bool {
	return func(d time.Time) bool {
		is := func(n int) bool { return d.AddDate(0, 0, n).Month() == d.Month() && target(d.AddDate(0, 0, n)) }
		switch d.Weekday() {
		case time.Saturday, time.Sunday:
			return false
		case time.Monday:
			return is(0) || is(-1) || d.Day() == 3 && is(-2)
		case time.Friday:
			return is(0) || is(1) || is(2) && daysLeft(d) == 2
		}
		return is(0)
	}
}

func dayRules() (dates, weekdays []dayRule) {
	for n := range 31 {
		last, nth := func(d time.Time) bool { return daysLeft(d) == n }, func(d time.Time) bool { return d.Day() == n+1 }
		text := strings.TrimSuffix(fmt.Sprint("L-", n), "-0")
		dates = append(dates, dayRule{text, last}, dayRule{text + "W", nearestWeekdayTo(last)},
			dayRule{fmt.Sprint(n + 1), nth}, dayRule{fmt.Sprint(n+1, "w"), nearestWeekdayTo(nth)})
	}
	for i, name := range strings.Fields("0 1 2 3 4 5 6 7 mon TUE wed THU Fri SAT sun") {
		is := func(d time.Time) bool { return int(d.Weekday()) == i%7 }
		weekdays = append(weekdays, dayRule{name, is}, dayRule{name + "L", func(d time.Time) bool { return is(d) && daysLeft(d) < 7 }})
		for n := 1; n <= 5; n++ {
			weekdays = append(weekdays, dayRule{fmt.Sprint(name, "#", n), func(d time.Time) bool {
				return is(d) && d.AddDate(0, 0, -7*(n-1)).Month() == d.Month() && d.AddDate(0, 0, -7*n).Month() != d.Month()
			}})
		}
	}
	return dates, weekdays
}

// requireTimes compares Between, its count and Latest with a list of the times in [from, to).
func requireTimes(t *testing.T, label string, s *Schedule, from, to time.Time, want []time.Time) {
	t.Helper()
	got, _, err := s.Between(from.Add(-1), to.Add(-1), len(want)+1)
	if err != nil || !slices.EqualFunc(got, want, time.Time.Equal) {
		t.Fatalf("%s: %v (-want +got):\n%s", label, err, cmp.Diff(want, got))
	}
	if _, count, _ := s.Between(from.Add(-1), to.Add(-1), 0); count != len(want) {
		t.Fatalf("%s: counts %d, want %d", label, count, len(want))
	}
	if last, ok, _ := s.Latest(from.Add(-1), to.Add(-1)); ok != (len(want) > 0) || ok && !last.Equal(want[len(want)-1]) {
		t.Fatalf("%s: the latest is %v, %v", label, last, ok)
	}
}

func datesThat(from, to time.Time, match func(time.Time) bool) (dates []time.Time) {
	for d := from; d.Before(to); d = d.AddDate(0, 0, 1) {
		if match(d) {
			dates = append(dates, d)
		}
	}
	return dates
}

// The years have every shape of month, and 2100, which is no leap year.
func TestEachSpecialDayAgreesWithACalendar(t *testing.T) {
	from, to := at(t, "2072-01-01T00:00:00Z"), at(t, "2101-01-01T00:00:00Z")
	dates, weekdays := dayRules()
	for form, rules := range map[string][]dayRule{"0 0 %s * ?": dates, "0 0 0 ? * %s *": weekdays} {
		for _, rule := range rules {
			expr := fmt.Sprintf(form, rule.text)
			requireTimes(t, expr, mustCompile(t, Spec{Cron: expr}), from, to, datesThat(from, to, rule.matches))
		}
	}
}

func TestDayFieldsAndYearsCombine(t *testing.T) {
	g, from, to := newGenerator(7), at(t, "2031-01-01T00:00:00Z"), at(t, "2037-01-01T00:00:00Z")
	dates, weekdays := dayRules()
	for range scaled(t, 200) {
		a, b, c, d := dates[g.IntN(len(dates))], dates[g.IntN(len(dates))], weekdays[g.IntN(len(weekdays))], weekdays[g.IntN(len(weekdays))]
		year, step := 2031+g.IntN(3), 1+g.IntN(3)
		spec := Spec{Cron: fmt.Sprintf("0 0 0 %s,%s * %s,%s %d-2035/%d", a.text, b.text, c.text, d.text, year, step), DayMatch: []DayMatch{"", MatchBoth}[g.IntN(2)]}
		want := datesThat(from, to, func(day time.Time) bool {
			date, weekday := a.matches(day) || b.matches(day), c.matches(day) || d.matches(day)
			return day.Year() >= year && day.Year() <= 2035 && (day.Year()-year)%step == 0 && (date && weekday || spec.DayMatch == "" && (date || weekday))
		})
		s, err := Compile(spec)
		if bad, ok := errors.AsType[*SpecError](err); ok && bad.Attribute == "day_match" && len(want) == 0 {
			continue
		} else if err != nil {
			t.Fatal(err)
		}
		requireTimes(t, fmt.Sprint(spec.Cron, spec.DayMatch), s, from, to, want)
	}
}

// These values are permanent: a change would move the jobs of users.
func TestHashedValuesStay(t *testing.T) {
	for hashed, plain := range map[string]string{
		"H H H H H ?":              "13 49 5 1 3 *",
		"~ ~ * * ~":                "49 5 * * 1",
		"H/15 H(9-17) * * *":       "4/15 11 * * *",
		"10~39/10 H(0-11)/4 * * *": "19-39/10 1-11/4 * * *",
	} {
		got, err := ParseFor(hashed, "default/backup")
		want, _ := Parse(plain)
		if err != nil || !got.Hashed() || want.Hashed() || got.Words(English) != want.Words(English) {
			t.Errorf("%s is %q, %v; want %s", hashed, got.Words(English), err, plain)
		}
	}
}

func TestHashedValuesSpreadWithinTheirRange(t *testing.T) {
	var all Expr
	for i := range 500 {
		e, err := ParseFor("~ H(10-19) ~5 H 11~ h", fmt.Sprint("default/job", i))
		if err != nil {
			t.Fatal(err)
		}
		all.seconds, all.minutes, all.hours = all.seconds|e.seconds, all.minutes|e.minutes, all.hours|e.hours
		all.daysOfMonth, all.months, all.daysOfWeek = all.daysOfMonth|e.daysOfMonth, all.months|e.months, all.daysOfWeek|e.daysOfWeek
	}
	if want, _ := Parse("* 10-19 0-5 1-28 11-12 *"); all.Words(English) != want.Words(English) {
		t.Errorf("the names pick %s", all.Words(English))
	}
	if !mustCompile(t, Spec{Every: time.Hour, Blackout: []Window{{Cron: "H 2 * * *", Duration: time.Hour}}}).Hashed() {
		t.Error("the H of a blackout does not count")
	}
}

func TestWordsOfSpecialDays(t *testing.T) {
	for expr, want := range map[string][2]string{
		"0 0 0 * * ? *":           {"at 00:00, every day", "每天，00:00"},
		"0 9 L,L-1 * ?":           {"at 09:00, on the last day and the 2nd day from the end of the month", "每月最后一天和倒数第2天，09:00"},
		"0 9 LW * *":              {"at 09:00, on the last weekday of the month", "每月最后一个工作日（周一至周五），09:00"},
		"0 9 15W * *":             {"at 09:00, on the weekday nearest to day 15 of the month", "每月离15日最近的工作日（周一至周五），09:00"},
		"0 9 ? * 1,5L":            {"at 09:00, on Monday and on the last Friday of the month", "每周一和每月最后一个周五，09:00"},
		"0 0 9 ? * 7#3 2027-2029": {"at 09:00, on the 3rd Sunday of the month, in 2027 to 2029", "2027至2029年，每月第3个周日，09:00"},
	} {
		e, err := Parse(expr)
		if got := [2]string{e.Words(English), e.Words(Chinese)}; err != nil || got != want {
			t.Errorf("%s: %q, %v", expr, got, err)
		}
	}
}
