package model

import (
	"slices"
	"strings"
)

// WorkCalendar divides days into working days and days off: it is a calendar block. A day of Workdays is a
// working day. Any other is one unless it is of Weekend, of Holidays, or a public holiday of Country.
type WorkCalendar struct {
	Namespace string `codec:"ns" json:"namespace"`
	Name      string `codec:"n" json:"name"`
	// Country is a code of ISO 3166, such as "DE" or "DE-BY"; empty means none.
	Country string `codec:"c,omitempty" json:"country,omitempty"`
	// Weekend holds "mon" to "sun", or "none" alone; empty means Saturday and Sunday.
	Weekend  []string  `codec:"we,omitempty" json:"weekend,omitempty"`
	Holidays []DaySpan `codec:"h,omitempty" json:"holidays,omitempty"`
	Workdays []DaySpan `codec:"w,omitempty" json:"workdays,omitempty"`
}

// DaySpan is the days From to To, both included, written as 2026-10-01. An empty To means From alone.
type DaySpan struct {
	From string `codec:"f" json:"from"`
	To   string `codec:"t,omitempty" json:"to,omitempty"`
	Name string `codec:"n,omitempty" json:"name,omitempty"`
}

// Key returns the calendar's name within the cluster.
func (c *WorkCalendar) Key() JobKey { return JobKey{c.Namespace, c.Name} }

// Validate returns the first rule that the calendar breaks. It wraps ErrInvalid. Apply calls it.
func (c *WorkCalendar) Validate() error { return CheckName(c.Name) }

// What a schedule does with a time on a day that its OnlyOn excludes.
const (
	OtherwiseSkip     = "skip"
	OtherwiseNext     = "next"
	OtherwisePrevious = "previous"
)

// CalendarName returns the calendar that OnlyOn names; "" without one.
func (s *Schedule) CalendarName() string {
	return s.OnlyOn[:max(strings.LastIndexByte(s.OnlyOn, '.'), 0)]
}

// format returns the log format that the schedule belongs to.
func (s *Schedule) format() int {
	if s.From != "" || s.DayMatch != "" || s.OnlyOn != "" || s.Otherwise != "" || s.Calendar != nil ||
		isExtendedCron(s.Cron) || slices.ContainsFunc(s.Blackout, func(b Blackout) bool { return isExtendedCron(b.Cron) }) {
		return ImportFormat
	}
	return BaseFormat
}

// isExtendedCron reports whether an expression has a year, ?, L, W, #, H or ~, which programs before
// ImportFormat refuse. Logs are replayed with it: its answer for an expression that was ever taken is permanent.
func isExtendedCron(expr string) bool {
	if strings.Contains(expr, "@") {
		return false
	}
	fields := 0
	for field := range strings.FieldsSeq(strings.ToUpper(expr)) {
		for _, name := range [...]string{"JUL", "WED", "THU"} {
			field = strings.ReplaceAll(field, name, "")
		}
		if fields++; fields > 6 || strings.ContainsAny(field, "?LW#H~") {
			return true
		}
	}
	return false
}
