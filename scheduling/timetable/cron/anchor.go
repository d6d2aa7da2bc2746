package cron

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
)

const fromForm = `"2026-12-21T09:00", with or without seconds, or a date alone for midnight`

// parseFrom returns the wall-clock time of Spec.From.
func parseFrom(text string) (int64, error) {
	if err := input.Plain(text); err != nil {
		return 0, fmt.Errorf("the time %w", err)
	}
	text = strings.Replace(text, " ", "T", 1)
	for _, layout := range []string{"2006-01-02T15:04", "2006-01-02T15:04:05", time.DateOnly} {
		t, err := time.Parse(layout, text)
		switch _, withOffset := time.Parse(layout+"Z07:00", text); {
		case withOffset == nil:
			return 0, errors.New(`the time is read in the schedule's zone: leave out its offset, and set timezone, such as "Europe/Berlin" or "UTC"`)
		case err != nil:
		case t.Nanosecond() != 0:
			return 0, errors.New("the time has a fraction of a second: leave it out")
		case !inRange(t):
			return 0, fmt.Errorf("%q is out of range: use the years 1970 to 2199", text)
		default:
			return t.Unix(), nil
		}
	}
	return 0, fmt.Errorf("%.64q is not a valid time: write it as %s", text, fromForm)
}

// stride is every n-th day from a first one on. The zero value is every day.
type stride struct{ first, days int64 }

// in returns the stride's days of a month.
func (s stride) in(m month) (days uint64) {
	if s.days == 0 {
		return daysUpTo(m.length())
	}
	day := s.first
	if day < m.first {
		day += (m.first - day + s.days - 1) / s.days * s.days
	}
	for end := m.first + int64(m.length()); day < end; day += s.days {
		days |= 2 << (day - m.first)
	}
	return days
}

// everyDays returns an expression that matches a wall-clock time, and the same time of every n-th day after it.
func everyDays(wall, n int64) Expr {
	day := floorDiv(wall, daySeconds)
	hour, minute, second := clock(wall - day*daySeconds)
	return Expr{
		seconds: 1 << second, minutes: 1 << minute, hours: 1 << hour,
		daysOfMonth: daysUpTo(31), months: daysUpTo(12), daysOfWeek: 0x7f, stride: stride{day, n},
	}
}

// resolve returns when a zone's clock shows a time, by the default rules for daylight saving.
func resolve(wall int64, zone *time.Location) (time.Time, bool) {
	z := zonedCron{expr: everyDays(wall, 1), zone: zone}
	return z.next(time.Unix(wall-maxOffset, 0))
}

// countsDays reports whether Every is a number of days on the wall clock.
func (spec *Spec) countsDays() bool {
	return spec.From != "" && spec.Every > 0 && spec.Every%(24*time.Hour) == 0
}

// anchor makes a period begin at Spec.From.
func (s *Schedule) anchor(spec *Spec, zone *time.Location) error {
	if spec.From == "" {
		return nil
	}
	if spec.Every == 0 {
		return attributeError("from", errors.New("applies only to every: to make cron or at begin later, use not_before"))
	}
	wall, err := parseFrom(spec.From)
	if err != nil {
		return attributeError("from", err)
	}
	first, ok := resolve(wall, zone)
	if !ok || !inRange(first) {
		return attributeErrorf("from", "%q is out of range: use the years 1970 to 2199", spec.From)
	}
	if !spec.NotAfter.IsZero() && spec.NotAfter.Before(first) {
		return attributeErrorf("not_after", "%s is before from, %s", spec.NotAfter.Format(time.RFC3339Nano), spec.From)
	}
	if first.After(s.notBefore) {
		s.notBefore = first
	}
	if spec.countsDays() {
		s.source = &zonedCron{expr: everyDays(wall, int64(spec.Every/(24*time.Hour))), zone: zone, gap: spec.DSTGap, repeat: spec.DSTRepeat}
	} else {
		s.source = &periodic{period: spec.Every, first: first.UnixNano()}
	}
	return nil
}
