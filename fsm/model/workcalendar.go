package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of calendars. Each job holds a copy of the calendars that it uses.
const (
	// MaxCalendars is the maximum number of calendars in a cluster.
	MaxCalendars = 1000
	// MaxDaySpans is the maximum length of each list in a calendar. MaxSpanDays is the maximum number of days in one
	// entry.
	MaxDaySpans     = 1000
	MaxSpanDays     = 366
	MaxDayNameBytes = 96
)

// NoWeekend, as the only value in a calendar's Weekend, makes every day of the week a working day.
const NoWeekend = "none"

var weekdayNames = [...]string{"sun", "mon", "tue", "wed", "thu", "fri", "sat"}

// WorkCalendar divides days into working days and days off. A day listed in workdays is always a working day. Any other
// day is a working day unless it is a weekend day, a listed holiday, or a public holiday of the country.
type WorkCalendar struct {
	// Namespace is the namespace of the calendar.
	Namespace string `codec:"ns" json:"namespace"`
	// Name is the name of the calendar, which is unique in its namespace.
	Name string `codec:"n" json:"name"`
	// Country is the ISO 3166 code, such as "DE" or "DE-BY", of the country whose public holidays are days off.
	Country string `codec:"c,omitempty" json:"country,omitempty"`
	// Weekend lists the days off in every week, from "mon" to "sun", or only "none". Defaults to Saturday and Sunday.
	Weekend []string `codec:"we,omitempty" json:"weekend,omitempty"`
	// Holidays lists additional days off.
	Holidays []DaySpan `codec:"h,omitempty" json:"holidays,omitempty"`
	// Workdays lists working days, which override all days off.
	Workdays []DaySpan `codec:"w,omitempty" json:"workdays,omitempty"`
}

// DaySpan is a day, or a range of consecutive days, in a calendar.
type DaySpan struct {
	// From is the first day, such as 2026-10-01.
	From string `codec:"f" json:"from"`
	// To is the last day, inclusive. By default the span is a single day.
	To string `codec:"t,omitempty" json:"to,omitempty"`
	// Name is the name of the holiday or the working days.
	Name string `codec:"n,omitempty" json:"name,omitempty"`
	// Yearly repeats the days in every later year, on the same dates unless nth is set.
	Yearly bool `codec:"y,omitempty" json:"yearly,omitempty"`
	// Nth makes a yearly span begin on the nth occurrence in the month of its first day's weekday: 1 to 5, or -1 to -5
	// to count from the end of the month.
	Nth int `codec:"i,omitempty" json:"nth,omitempty"`
}

// Days returns the first and the last day of the span, each as midnight in UTC, or an error if the span is invalid.
func (s DaySpan) Days() (from, to time.Time, err error) {
	var days [2]time.Time
	for i, text := range [...]string{s.From, cmp.Or(s.To, s.From)} {
		if days[i], err = time.Parse(time.DateOnly, text); err != nil || days[i].Year() < 1970 || days[i].Year() > 2199 {
			return from, to, fmt.Errorf("%.32q is not a valid day: use a date from 1970 to 2199, such as 2026-10-01", text)
		}
	}
	switch from, to = days[0], days[1]; {
	case to.Before(from):
		err = fmt.Errorf("the days from %s to %s run backwards: write the earlier one first", s.From, s.To)
	case to.Sub(from) >= MaxSpanDays*24*time.Hour:
		err = fmt.Errorf("the days from %s to %s are more than %d: split them", s.From, s.To, MaxSpanDays)
	case s.Nth < -5 || s.Nth > 5 || s.Nth != 0 && !s.Yearly:
		err = fmt.Errorf("nth of %s is %d: use -5 to 5, and only with yearly", s.From, s.Nth)
	case len(s.Name) > MaxDayNameBytes || !utf8.ValidString(s.Name) || strings.ContainsFunc(s.Name, isControl):
		err = fmt.Errorf("the name of %s is not one line of at most %d bytes", s.From, MaxDayNameBytes)
	}
	return from, to, err
}

func isControl(r rune) bool { return r < ' ' || r >= 0x7f && r < 0xa0 }

// Key returns the calendar's name within the cluster.
func (c *WorkCalendar) Key() JobKey { return JobKey{c.Namespace, c.Name} }

// Validate returns the first error in the calendar. The error wraps ErrInvalid.
func (c *WorkCalendar) Validate() error { return c.ValidateLogged(CheckName) }

// ValidateLogged is like Validate, but checks a calendar in a log entry, using the log's rule for names.
func (c *WorkCalendar) ValidateLogged(checkName func(string) error) error {
	if err := cmp.Or(checkName(c.Name), checkName(c.Namespace)); err != nil {
		return err
	}
	if problem := c.problem(); problem != "" {
		return fmt.Errorf("%w: calendar %s: %s", ErrInvalid, c.Name, problem)
	}
	return nil
}

// problem begins with the attribute that breaks a rule; it is empty if none does.
func (c *WorkCalendar) problem() string {
	if len(c.Country) > len("AU-NSW") {
		return fmt.Sprintf(`country: %.32q is not a valid code: use a code such as "DE" or "DE-BY"`, c.Country)
	}
	for i, day := range c.Weekend {
		if !slices.Contains(weekdayNames[:], day) && (day != NoWeekend || len(c.Weekend) > 1) || slices.Contains(c.Weekend[:i], day) {
			return fmt.Sprintf(`weekend: %.32q is invalid: use days from "mon" to "sun", each once, or only "none"`, day)
		}
	}
	for i, list := range [...][]DaySpan{c.Holidays, c.Workdays} {
		attribute := [...]string{"holidays", "workdays"}[i]
		if len(list) > MaxDaySpans {
			return fmt.Sprintf("%s: %d entries, with those of files, are more than %d: leave out past years", attribute, len(list), MaxDaySpans)
		}
		for _, s := range list {
			if _, _, err := s.Days(); err != nil {
				return attribute + ": " + err.Error()
			}
		}
	}
	return ""
}

// IsWeekend reports whether a day of the week belongs to the calendar's weekend.
func (c *WorkCalendar) IsWeekend(day time.Weekday) bool {
	if len(c.Weekend) == 0 {
		return day == time.Saturday || day == time.Sunday
	}
	return slices.Contains(c.Weekend, weekdayNames[day])
}

// Policies for a scheduled time on a day that the schedule's OnlyOn excludes.
const (
	OtherwiseSkip     = "skip"
	OtherwiseNext     = "next"
	OtherwisePrevious = "previous"
)

// CalendarName returns the name of the calendar that OnlyOn refers to, or "" if there is none.
func (s *Schedule) CalendarName() string {
	return s.OnlyOn[:max(strings.LastIndexByte(s.OnlyOn, '.'), 0)]
}

// OnlyOnDaysOff reports whether OnlyOn selects the days off of its calendar, including weekends.
func (s *Schedule) OnlyOnDaysOff() bool { return strings.HasSuffix(s.OnlyOn, ".holidays") }

// scheduleDays checks what a schedule says about days. From is read where the schedule is compiled.
func (v *validator) scheduleDays(path string, s *Schedule) {
	v.choice(path+" day_match", s.DayMatch)
	v.choice(path+" otherwise", s.Otherwise)
	switch name := s.CalendarName(); {
	case s.OnlyOn == "" && s.Otherwise != "":
		v.add(path+" otherwise", `otherwise needs only_on, such as only_on = "cn.workdays"`)
	case s.OnlyOn == "" && s.Calendar == nil:
	case !s.OnlyOnDaysOff() && s.OnlyOn != name+".workdays" || v.checkName(name) != nil:
		v.add(path+" only_on", `use the name of a calendar with .workdays or .holidays, such as "cn.workdays"; found %.64q`, s.OnlyOn)
	case s.Calendar == nil:
	case s.Calendar.Name != name:
		v.add(path+" calendar", "the calendar must be %q, which only_on names; omit it, and the cluster fills it in", name)
	default:
		if problem := s.Calendar.problem(); problem != "" {
			v.add(path+" calendar", "%s", problem)
		}
	}
}

// isExtended reports whether the schedule needs [FeatureExtendedSchedules].
func (s Schedule) isExtended() bool {
	return s.From != "" || s.DayMatch != "" || s.OnlyOn != "" || s.Otherwise != "" || s.Calendar != nil ||
		isExtendedCron(s.Cron) || slices.ContainsFunc(s.Blackout, func(b Blackout) bool { return isExtendedCron(b.Cron) })
}

// isExtendedCron reports whether an expression has a year, ?, L, W, #, H or ~, which programs before
// FeatureTriggers.Format() refuse. Logs are replayed with it: its answer for an expression that was ever taken is permanent.
func isExtendedCron(expr string) bool {
	if strings.Contains(expr, "@") {
		return false
	}
	fields := 0
	for field := range strings.FieldsFuncSeq(strings.Map(upperASCII, expr), func(r rune) bool { return r == ' ' || r == '\t' }) {
		for _, name := range [...]string{"JUL", "WED", "THU"} {
			field = strings.ReplaceAll(field, name, "")
		}
		if fields++; fields > 6 || strings.ContainsAny(field, "?LW#H~") {
			return true
		}
	}
	return false
}

func upperASCII(r rune) rune {
	if r >= 'a' && r <= 'z' {
		return r - 'a' + 'A'
	}
	return r
}
