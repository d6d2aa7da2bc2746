package input

import (
	"fmt"
	"strings"
	"time"
)

// TimeForm says how times are written.
const TimeForm = `"02:30", "2026-03-01", "2026-03-01 02:30", "2026-03-01T02:30:00+01:00", "now", or a duration from now such as "2h"`

// Direction is where a time lies that does not say so itself: "02:30", or "2h".
type Direction int

// The directions.
const (
	Past   Direction = -1
	Future Direction = 1
)

// Time reads a time in one of the forms of TimeForm, from 1970 to 2199. One without an offset is in the zone of
// now. A duration may have a sign, which counts instead of the direction.
func Time(s string, now time.Time, dir Direction) (time.Time, error) {
	t, ok := parseTime(strings.TrimSpace(s), now, dir)
	switch {
	case !ok:
		return time.Time{}, fmt.Errorf("%.64q is not a time: use %s", s, TimeForm)
	case t.Unix() < 0 || t.UTC().Year() > 2199:
		return time.Time{}, fmt.Errorf("%.64q is out of range: use a time from 1970 to 2199", s)
	}
	return t, nil
}

func parseTime(s string, now time.Time, dir Direction) (time.Time, bool) {
	if strings.EqualFold(s, "now") {
		return now, true
	}
	if d, err := parseDuration(s); err == nil {
		if s[0] != '+' && s[0] != '-' {
			d *= time.Duration(dir)
		}
		return now.Add(d), true
	}
	if wall, ok := WallTime(s, now, dir); ok {
		return LocalTime(wall, now.Location()), true
	}
	return parseAs(s, time.RFC3339, "2006-01-02T15:04Z07:00", "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04Z07:00")
}

// WallTime reads a time that has no offset, and returns what the clock shows, as a time of UTC. A zone may
// skip it. A time of day is the nearest one in that direction from now.
func WallTime(s string, now time.Time, dir Direction) (time.Time, bool) {
	if t, ok := parseAs(s, time.DateOnly, time.DateTime, "2006-01-02 15:04", "2006-01-02T15:04:05", "2006-01-02T15:04"); ok {
		return t, true
	}
	t, ok := parseAs(s, time.TimeOnly, "15:04")
	if !ok {
		return t, false
	}
	t = time.Date(now.Year(), now.Month(), now.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), time.UTC)
	if Direction(t.Compare(SameClock(now, time.UTC))) == -dir {
		t = t.AddDate(0, 0, int(dir))
	}
	return t, true
}

// HasDate reports whether a time without an offset names its day.
func HasDate(s string) bool { return strings.Contains(s, "-") }

// SameClock returns the time at which the clocks of a zone show what those of t's zone show at t.
func SameClock(t time.Time, zone *time.Location) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), t.Nanosecond(), zone)
}

func parseAs(s string, layouts ...string) (time.Time, bool) {
	for _, layout := range layouts {
		if t, err := time.Parse(layout, strings.ToUpper(strings.TrimSpace(s))); err == nil {
			return t, true
		}
	}
	return time.Time{}, false
}

// LocalTime returns the time at which the clocks of a zone show the date and time that wall has in UTC. If they show it
// twice, it returns the first time. If they skip it, it returns the first moment after the gap.
func LocalTime(wall time.Time, zone *time.Location) time.Time {
	const beyondAnyOffset = 26 * time.Hour
	// Try each period with a constant offset that could contain the result, the earliest first.
	for probe := wall.Add(-beyondAnyOffset).In(zone); ; {
		_, offset := probe.Zone()
		t := wall.Add(-time.Duration(offset) * time.Second).In(zone)
		if t.Before(probe) {
			return probe
		}
		_, end := probe.ZoneBounds()
		if _, actual := t.Zone(); actual == offset || !end.After(probe) {
			return t
		}
		probe = end
	}
}
