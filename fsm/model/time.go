package model

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/rota-scheduler/rota/fsm/input"
)

// Time is a point in time, in nanoseconds since the Unix epoch. Zero means unset. It is an integer and not a time.Time,
// so that it encodes to the same bytes on every node.
type Time int64

// At converts t to a Time. The zero time.Time becomes the unset Time.
func At(t time.Time) Time {
	if t.IsZero() {
		return 0
	}
	return Time(t.UnixNano())
}

// Time returns t as a time.Time in UTC, or the zero time.Time if t is unset.
func (t Time) Time() time.Time {
	if t == 0 {
		return time.Time{}
	}
	return time.Unix(0, int64(t)).UTC()
}

// Add returns t+d.
func (t Time) Add(d Duration) Time { return t + Time(d) }

// WholeSeconds returns t without its fraction of a second.
func (t Time) WholeSeconds() Time { return t - t%Time(time.Second) }

// Sub returns t-o.
func (t Time) Sub(o Time) time.Duration { return time.Duration(t - o) }

// String formats t as RFC 3339 with nanoseconds; an unset Time is "".
func (t Time) String() string {
	if t == 0 {
		return ""
	}
	return t.Time().Format(time.RFC3339Nano)
}

// MarshalJSON writes RFC 3339, or null when unset.
func (t Time) MarshalJSON() ([]byte, error) {
	if t == 0 {
		return []byte("null"), nil
	}
	return json.Marshal(t.String())
}

// UnmarshalJSON reads RFC 3339, null or "".
func (t *Time) UnmarshalJSON(b []byte) error {
	var s *string
	if err := json.Unmarshal(b, &s); err != nil {
		return fmt.Errorf("time %s must be an RFC 3339 string: %w", b, err)
	}
	if s == nil || *s == "" {
		*t = 0
		return nil
	}
	if err := input.Plain(*s); err != nil {
		return fmt.Errorf("the time %w", err)
	}
	v, err := time.Parse(time.RFC3339Nano, *s)
	if err != nil {
		return fmt.Errorf("time %q: use RFC 3339, such as 2026-03-01T02:00:00Z: %w", *s, err)
	}
	if *t = At(v); *t != 0 && !t.Time().Equal(v) {
		return fmt.Errorf("time %q is out of range: use the years 1970 to 2199", *s)
	}
	return nil
}

// Duration is a duration in nanoseconds. In JSON, it is a string such as "1h30m".
type Duration int64

// String formats d as Go does: "1h30m0s".
func (d Duration) String() string { return time.Duration(d).String() }

// MarshalJSON writes "30s".
func (d Duration) MarshalJSON() ([]byte, error) { return json.Marshal(d.String()) }

// UnmarshalJSON accepts a string such as "30s", or null for zero. It rejects a number, because its unit would be
// ambiguous.
func (d *Duration) UnmarshalJSON(b []byte) error {
	var s *string
	if err := json.Unmarshal(b, &s); err != nil {
		return noUnit(b)
	}
	if s == nil {
		*d = 0
		return nil
	}
	v, err := input.Duration(*s)
	*d = Duration(v)
	return err
}

// noUnit refuses a JSON value that is no text.
func noUnit(b []byte) error {
	seconds := string(b) + "s"
	n, notNumber := strconv.ParseFloat(string(b), 64)
	_, notSeconds := input.Duration(seconds)
	switch {
	case notNumber != nil:
		return errors.New(`use a duration in quotes, such as "60s"`)
	case notSeconds != nil, n >= 1e6: // so many were probably meant as nanoseconds
		return fmt.Errorf(`%.40s has no unit: write a string with a unit, such as "60s" or "1h30m"`, b)
	}
	return fmt.Errorf("%s has no unit: write %q", b, seconds)
}

// Earliest returns the earlier of two times, ignoring a time that is unset.
func Earliest(a, b Time) Time {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// Seconds formats t in RFC 3339 format without fractional seconds, for use in messages.
func (t Time) Seconds() string { return t.Time().Format(time.RFC3339) }

// Range is a time range that includes its start and excludes its end. A bound that is not set does not limit the range.
type Range struct {
	// From is the start of the time range, inclusive. It is null if the range has no start.
	From Time `json:"from"`
	// To is the end of the time range, exclusive. It is null if the range has no end.
	To Time `json:"to"`
}

// End returns To, or the latest possible time if To is unset.
func (r Range) End() Time { return cmp.Or(r.To, math.MaxInt64) }

// Has reports whether t lies in the range.
func (r Range) Has(t Time) bool { return r.From <= t && t < r.End() }
