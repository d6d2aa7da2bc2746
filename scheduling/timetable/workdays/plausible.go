package workdays

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	// maxUsualDaysOff is well above the number of public holidays that a country has from Monday to Friday in a year.
	maxUsualDaysOff = 40
	// makeUpDistance is how far a make-up working day usually is from its holiday.
	makeUpDistance = 14 * oneDay
)

func isWeekend(day time.Time) bool {
	return day.Weekday() == time.Saturday || day.Weekday() == time.Sunday
}

// onWeekend reports whether the period lies within one Saturday and Sunday.
func (p period) onWeekend() bool {
	return !p.yearly && p.to.Sub(p.from) <= oneDay && isWeekend(p.from) && isWeekend(p.to)
}

// resolveSwapped turns the days off with one of these names into working days if they cover only a weekend. Such an
// entry would have no effect as a day off, so 调休 means a make-up working day there.
func (f *File) resolveSwapped(names map[string]bool) {
	var holidays []model.DaySpan
	var moved []string
	for _, p := range periodsOf(Sorted(f.Holidays)) {
		if names[p.name] && p.onWeekend() {
			f.Workdays, moved = append(f.Workdays, p.span()), append(moved, p.label())
		} else {
			holidays = append(holidays, p.span())
		}
	}
	f.Holidays = holidays
	f.note(moved, "events that are marked only as 调休 and fall on a weekend count as working days")
}

func (p period) label() string { return strings.TrimSpace(p.from.Format(time.DateOnly) + " " + p.name) }

// checkPlausibility adds notes about signs that the sorted lists were misread or are not lists of holidays.
func (f *File) checkPlausibility() {
	holidays := periodsOf(f.Holidays)
	if year, days := busiestYear(holidays); days > maxUsualDaysOff {
		f.Notes = append(f.Notes, fmt.Sprintf(`it has %d days off from Monday to Friday in %d, so it may include days that are not holidays; `+
			`check them with "rota calendars show"`, days, year))
	}
	f.note(unmarkedMakeUpDays(holidays), "weekend days that are named like a nearby holiday count as days off, but may be make-up working days")
	has := func(name string) bool {
		return slices.ContainsFunc(holidays, func(p period) bool { return strings.Contains(p.name, name) })
	}
	if len(f.Workdays) == 0 && has("春节") && has("国庆") {
		f.Notes = append(f.Notes, "it has China's holidays but no make-up working days; add them to workdays, or use a list that marks them")
	}
}

// busiestYear returns the year in which the sorted periods cover the most days from Monday to Friday, and that number.
// A yearly period counts in its first year only.
func busiestYear(periods []period) (year, days int) {
	counts := map[int]int{}
	var next time.Time // the first day that has not been counted
	for _, p := range periods {
		for day := later(p.from, next); !day.After(p.to); day = next {
			if next = day.Add(oneDay); isWeekend(day) {
				continue
			}
			if counts[day.Year()]++; counts[day.Year()] > days {
				year, days = day.Year(), counts[day.Year()]
			}
		}
	}
	return year, days
}

// unmarkedMakeUpDays finds the weekend days among sorted periods that are near a holiday of at least three days with
// the same name.
func unmarkedMakeUpDays(periods []period) (found []string) {
	previous := map[string]period{}
	for _, p := range periods {
		before, ok := previous[p.name]
		if previous[p.name] = p; !ok || p.name == "" || p.from.Sub(before.to) > makeUpDistance {
			continue
		}
		for _, pair := range [...][2]period{{p, before}, {before, p}} {
			if day, holiday := pair[0], pair[1]; day.onWeekend() && holiday.to.Sub(holiday.from) >= 2*oneDay {
				found = append(found, day.label())
			}
		}
	}
	return found
}
