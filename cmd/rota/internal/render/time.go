package render

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

const day = 24 * time.Hour

// Span writes a duration in at most two units: "1.2ms", "45s", "3m20s", "2d4h".
func Span(d time.Duration) string {
	if d < 0 {
		return "-" + Span(-d)
	}
	switch {
	case d == 0:
		return "0s"
	case d < time.Millisecond:
		return strconv.FormatInt(d.Microseconds(), 10) + "µs"
	case d < 100*time.Millisecond:
		return fraction(d, time.Millisecond) + "ms"
	case d < time.Second:
		return strconv.FormatInt(d.Milliseconds(), 10) + "ms"
	case d < 10*time.Second:
		return fraction(d, time.Second) + "s"
	case d < time.Minute:
		return fmt.Sprintf("%ds", d/time.Second)
	case d < time.Hour:
		return twoUnits(d, time.Minute, time.Second, "m", "s")
	case d < day:
		return twoUnits(d, time.Hour, time.Minute, "h", "m")
	default:
		return twoUnits(d, day, time.Hour, "d", "h")
	}
}

// fraction writes d in the unit with at most one decimal, never rounding up to
// the next unit.
func fraction(d, unit time.Duration) string {
	tenths := d * 10 / unit
	if tenths%10 == 0 {
		return strconv.FormatInt(int64(tenths/10), 10)
	}
	return fmt.Sprintf("%d.%d", tenths/10, tenths%10)
}

// twoUnits writes d in a large unit, followed by the remainder in a small unit unless that is 0.
func twoUnits(d, large, small time.Duration, largeName, smallName string) string {
	text := fmt.Sprintf("%d%s", d/large, largeName)
	if rest := d % large / small; rest > 0 {
		text += fmt.Sprintf("%d%s", rest, smallName)
	}
	return text
}

// Time formats a point in time for tables, detail views and messages: RFC 3339 to the second, with the offset of the
// zone. The result contains no space, and flags such as --from accept it. It is "" if t is not set.
func Time(t model.Time, zone *time.Location) string {
	if t == 0 {
		return ""
	}
	return t.Time().In(zone).Format(time.RFC3339)
}

// TimeWithAge is [Time] in the zone of now, followed by the distance from now: "2026-03-01T11:57:00Z (3m ago)".
func TimeWithAge(t model.Time, now time.Time) string {
	if t == 0 {
		return ""
	}
	return fmt.Sprintf("%s (%s)", Time(t, now.Location()), relative(t.Time().Sub(now)))
}

type zoneKey struct{}

// WithZone returns a context that carries the time zone in which a command shows times.
func WithZone(ctx context.Context, zone *time.Location) context.Context {
	return context.WithValue(ctx, zoneKey{}, zone)
}

// ZoneOf returns the zone that was set with [WithZone], or else the zone of this machine.
func ZoneOf(ctx context.Context) *time.Location {
	if zone, ok := ctx.Value(zoneKey{}).(*time.Location); ok {
		return zone
	}
	return time.Local
}

// When writes an instant as seen from now: "3m ago", "in 12s"; a date when it
// is more than two weeks away; "" if unset.
func When(t model.Time, now time.Time) string {
	if t == 0 {
		return ""
	}
	d := t.Time().Sub(now)
	if d > 14*day || d < -14*day {
		return t.Time().In(now.Location()).Format(time.DateOnly)
	}
	return relative(d)
}

// relative formats the distance of a time from now.
func relative(d time.Duration) string {
	switch {
	case d > -time.Second && d < time.Second:
		return "now"
	case d < 0:
		return single(-d) + " ago"
	default:
		return "in " + single(d)
	}
}

// single writes a duration in one unit.
func single(d time.Duration) string {
	switch {
	case d >= 2*day:
		return fmt.Sprintf("%dd", d/day)
	case d >= 2*time.Hour:
		return fmt.Sprintf("%dh", d/time.Hour)
	case d >= 2*time.Minute:
		return fmt.Sprintf("%dm", d/time.Minute)
	default:
		return fmt.Sprintf("%ds", d/time.Second)
	}
}

// Took writes how long something ran, up to now if it has not ended; "" if it
// has not begun.
func Took(started, ended model.Time, now time.Time) string {
	switch {
	case started == 0:
		return ""
	case ended == 0:
		return Span(max(0, now.Sub(started.Time())).Truncate(time.Second))
	default:
		return Span(max(0, ended.Sub(started))) // reports of parallel tasks can arrive out of order
	}
}

// Late writes how long after its instant something started; "" if it has not
// started or had no instant.
func Late(due, started model.Time) string {
	if due == 0 || started == 0 {
		return ""
	}
	return Span(started.Sub(due))
}
