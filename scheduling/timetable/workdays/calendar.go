package workdays

import (
	"cmp"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/rickar/cal/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Calendar is a compiled model.WorkCalendar. It is safe for concurrent use.
type Calendar struct {
	weekend            [7]bool
	country            []*cal.Holiday
	holidays, workdays []period
	// recent caches years, each at its remainder. A search for a day stays within three.
	recent [4]atomic.Pointer[year]
}

// year has the working days of each month: bit d stands for day d.
type year struct {
	number  int
	working [12]uint32
}

// Compile checks a calendar, also its country. Its error wraps model.ErrInvalid.
func Compile(spec *model.WorkCalendar) (*Calendar, error) {
	if err := spec.Validate(); err != nil {
		return nil, err
	}
	c := &Calendar{holidays: periodsOf(spec.Holidays), workdays: periodsOf(spec.Workdays)}
	var err error
	if c.country, err = holidaysOf(spec.Country); err != nil {
		return nil, fmt.Errorf("%w: calendar %s: country: %w", model.ErrInvalid, spec.Name, err)
	}
	for day := range c.weekend {
		c.weekend[day] = spec.IsWeekend(time.Weekday(day))
	}
	return c, nil
}

// Working returns the working days of a month: bit d stands for day d.
func (c *Calendar) Working(number int, month time.Month) uint32 {
	slot := &c.recent[number&(len(c.recent)-1)]
	y := slot.Load()
	if y == nil || y.number != number {
		y = c.year(number)
		slot.Store(y)
	}
	return y.working[month-1]
}

func (c *Calendar) year(number int) *year {
	y := &year{number: number}
	for month := range y.working {
		first := date(number, time.Month(month+1), 1)
		weekday := int(first.Weekday())
		for day := range date(number, time.Month(month+2), 0).Day() {
			if !c.weekend[(weekday+day)%7] {
				y.working[month] |= 2 << day
			}
		}
	}
	c.visit(number, func(day time.Time, working bool, _ string) {
		_, month, d := day.Date()
		if y.working[month-1] &^= 1 << d; working {
			y.working[month-1] |= 1 << d
		}
	})
	return y
}

// visit reports each day of a year that the country or a list names. Of two reports of a day the later counts.
func (c *Calendar) visit(number int, report func(day time.Time, working bool, name string)) {
	first, last := date(number, time.January, 1), date(number, time.December, 31)
	days := func(p period, working bool) {
		for day := later(p.from, first); !day.After(p.to) && !day.After(last); day = day.Add(oneDay) {
			report(day, working, p.name)
		}
	}
	for _, p := range countryDays(c.country, number) {
		days(p, false)
	}
	for i, list := range [...][]period{c.holidays, c.workdays} {
		for _, p := range list {
			if !p.yearly {
				days(p, i == 1)
				continue
			}
			for _, begins := range [...]int{number - 1, number} {
				if repeated, ok := p.in(begins); ok {
					days(repeated, i == 1)
				}
			}
		}
	}
}

// Day is a day that a calendar's country or one of its lists names.
type Day struct {
	// Date is midnight in UTC.
	Date    time.Time
	Working bool
	// Name is the name of the holiday, of the list's entry, or of the event in a published file. It may be empty.
	Name string
}

// Days returns the named days of a year in order, each with the entry that decides it.
func (c *Calendar) Days(year int) []Day {
	var days [367]Day
	c.visit(year, func(date time.Time, working bool, name string) {
		day := &days[date.YearDay()]
		if day.Working == working {
			name = cmp.Or(name, day.Name)
		}
		*day = Day{date, working, name}
	})
	return slices.DeleteFunc(days[:], func(d Day) bool { return d.Date.IsZero() })
}

// Explain puts into words what kind of day one is: "a holiday (Labour Day)", "a Sunday", "a working day".
func (c *Calendar) Explain(day time.Time) string {
	kind, name := "a working day", ""
	if c.weekend[day.Weekday()] {
		kind = "a " + day.Weekday().String()
	}
	c.visit(day.Year(), func(listed time.Time, working bool, listedAs string) {
		switch {
		case !listed.Equal(day):
		case working:
			kind, name = "a working day", listedAs
		default:
			kind, name = "a holiday", cmp.Or(listedAs, name)
		}
	})
	if name == "" {
		return kind
	}
	return kind + " (" + name + ")"
}

// Warning returns a sentence if the lists of a calendar lack the current year, or from December on the next:
// China publishes its days in November. It is empty for a calendar with a country, whose lists are exceptions,
// and for one without dated days.
func Warning(spec *model.WorkCalendar, now time.Time) string {
	dated := slices.DeleteFunc(periodsOf(slices.Concat(spec.Holidays, spec.Workdays)), func(p period) bool { return p.yearly })
	if spec.Country != "" || len(dated) == 0 {
		return ""
	}
	now = now.UTC()
	for _, number := range [...]int{now.Year(), now.AddDate(0, 0, 31).Year()} {
		if !slices.ContainsFunc(dated, func(p period) bool { return p.from.Year() == number || p.to.Year() == number }) {
			return fmt.Sprintf("calendar %s lists no days of %d, so that year's holidays count as working days: add them, and apply the file again", spec.Key(), number)
		}
	}
	return ""
}
