package cron

import "time"

// Ways in which a change of a zone's offset can affect a time.
const (
	// Gap means that the time replaces matches in a period that the clock skips.
	Gap = "gap"
	// Fold means that the clock shows the time twice.
	Fold = "fold"
)

// Occurrence is a time at which an expression is due.
type Occurrence struct {
	Time time.Time
	// DST is Gap, Fold or empty.
	DST string
}

// Occurrences returns up to n next times in a time zone, using the default rules for daylight saving time.
func (e Expr) Occurrences(zone *time.Location, after time.Time, n int) []Occurrence {
	z := &zonedCron{expr: e, zone: zone}
	s := Schedule{source: z}
	var found []Occurrence
	for len(found) < n {
		t, ok, _ := s.Next(after) // with an error there is none
		if !ok {
			break
		}
		found, after = append(found, Occurrence{t.In(zone), z.transitionAt(t.Unix())}), t
	}
	return found
}

func (z *zonedCron) transitionAt(t int64) string {
	s := z.spanAt(t)
	switch shown := t + s.offset; {
	case t == s.start && s.wall < shown && z.expr.count(s.wall, shown) > 0:
		return Gap
	case shown < s.start+z.spanAt(s.start-1).offset, shown >= s.end+z.spanAt(s.end).offset:
		return Fold
	}
	return ""
}
