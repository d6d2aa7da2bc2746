package expr

import (
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
)

// zonedNames are the functions that exist only with a time zone. formatdate uses the zone too, if there is one.
var zonedNames = []string{"dateadd", "datefloor", "timeadd", "unixtime"}

// RunTime returns the value of run.time in a zone.
func RunTime(run *model.Run, zone *time.Location) string { return FormatTime(run.RunTime(), zone) }

// FormatTime returns a time of a run as its tasks see it.
func FormatTime(t model.Time, zone *time.Location) string { return formatTime(t.Time(), zone) }

// Zone loads the time zone of a job, as [model.JobSpec.Zone] names it.
func Zone(name string) (*time.Location, error) { return cron.LoadZone(name) }

// ParseTime reads a time in RFC 3339. A date, or a time without an offset, is a local time of the zone.
func ParseTime(text string, zone *time.Location) (time.Time, error) {
	if t, err := time.Parse(time.RFC3339Nano, text); err == nil {
		return t, nil
	}
	for _, layout := range []string{time.DateOnly, "2006-01-02T15:04:05", time.DateTime, "2006-01-02T15:04", "2006-01-02 15:04"} {
		if wall, err := time.Parse(layout, text); err == nil {
			return input.LocalTime(wall, zone), nil
		}
	}
	if text == "" {
		return time.Time{}, errors.New(`it is empty: compare a value such as run.last_success with "" first`)
	}
	return time.Time{}, errors.New(`it is not a time: use a form such as "2026-03-01" or "2026-03-01T07:30:00+09:00"`)
}

// formatTime writes a time in RFC 3339. That form has no room for the seconds of a historic offset, so UTC is used then.
func formatTime(t time.Time, zone *time.Location) string {
	if _, offset := t.In(zone).Zone(); offset%60 != 0 {
		zone = time.UTC
	}
	return t.In(zone).Format(time.RFC3339Nano)
}

// dates holds the functions that compute with times in one zone.
type dates struct{ zone *time.Location }

// sampleTime stands for a time that is not known yet, so that the other arguments can already be checked.
var sampleTime = cty.StringVal("2026-03-01T00:00:00Z")

func (d dates) functions() map[string]function.Function {
	when, unit := argument{"time", sampleTime}, argument{"unit", cty.StringVal("day")}
	return map[string]function.Function{
		"formatdate": sampled(cty.String, d.format, argument{"format", cty.StringVal("")}, when),
		"timeadd":    sampled(cty.String, d.addElapsed, when, argument{"duration", cty.StringVal("1s")}),
		"dateadd":    sampled(cty.String, d.add, when, argument{"count", cty.Zero}, unit),
		"datefloor":  sampled(cty.String, d.floor, when, unit),
		"unixtime":   sampled(cty.Number, d.unix, when),
	}
}

// argument is a parameter of a function, with a valid value for it.
type argument struct {
	name   string
	sample cty.Value
}

// sampled makes a function that checks its known arguments even while others are unknown.
func sampled(result cty.Type, compute func([]cty.Value) (cty.Value, error), arguments ...argument) function.Function {
	spec := &function.Spec{Impl: implOf(compute)}
	for _, a := range arguments {
		spec.Params = append(spec.Params, function.Parameter{Name: a.name, Type: a.sample.Type()})
	}
	spec.Type = func(args []cty.Value) (cty.Type, error) {
		if !slices.ContainsFunc(args, func(v cty.Value) bool { return !v.IsKnown() }) {
			return result, nil
		}
		args = slices.Clone(args)
		for i := range args {
			if !args[i].IsKnown() {
				args[i] = arguments[i].sample
			}
		}
		_, err := compute(args)
		return result, err
	}
	return function.New(spec)
}

// timeIn reads the argument at an index as a time.
func (d dates) timeIn(args []cty.Value, i int) (time.Time, error) {
	t, err := ParseTime(args[i].AsString(), d.zone)
	if err != nil {
		return t, function.NewArgError(i, err)
	}
	return t, nil
}

func (d dates) result(t time.Time) (cty.Value, error) {
	if year := t.In(d.zone).Year(); year < 1 || year > 9999 {
		return cty.NilVal, errors.New("the result is outside the years 1 to 9999")
	}
	return cty.StringVal(formatTime(t, d.zone)), nil
}

// format keeps the offset of a time that has one, as it does when a job file is read.
func (d dates) format(args []cty.Value) (cty.Value, error) {
	t, err := d.timeIn(args, 1)
	if err != nil {
		return cty.NilVal, err
	}
	switch codes := quotedText().ReplaceAllString(args[0].AsString(), ""); {
	case strings.Contains(codes, "%Y") || strings.Contains(codes, "%d") || strings.Contains(codes, "%H"):
		return cty.NilVal, function.NewArgErrorf(0, "formatdate does not take the codes of strftime: write a format such as YYYY-MM-DD hh:mm")
	case strings.Contains(codes, "H") && !strings.ContainsAny(codes, "Aa"):
		return cty.NilVal, function.NewArgErrorf(0, "H is the hour from 1 to 12, which is ambiguous without AA: write hh for the hour from 00 to 23")
	}
	return stdlib.FormatDate(args[0], cty.StringVal(formatTime(t, t.Location())))
}

// quotedText matches the literal parts of a format.
var quotedText = lazyregexp.New(`'[^']*'`)

func (d dates) unix(args []cty.Value) (cty.Value, error) {
	t, err := d.timeIn(args, 0)
	return cty.NumberIntVal(t.Unix()), err
}

func (d dates) addElapsed(args []cty.Value) (cty.Value, error) {
	t, err := d.timeIn(args, 0)
	if err != nil {
		return cty.NilVal, err
	}
	elapsed, err := input.Duration(args[1].AsString())
	if err != nil {
		return cty.NilVal, function.NewArgError(1, err)
	}
	return d.result(t.Add(elapsed))
}

// maxCount bounds the count of dateadd, so that no product overflows.
const maxCount = 1_000_000

// add moves a time on the calendar. It keeps the time of day, and does not go past the end of a month.
func (d dates) add(args []cty.Value) (cty.Value, error) {
	t, err := d.timeIn(args, 0)
	if err != nil {
		return cty.NilVal, err
	}
	count, accuracy := args[1].AsBigFloat().Int64()
	if accuracy != big.Exact || count < -maxCount || count > maxCount {
		return cty.NilVal, function.NewArgErrorf(1, "use a whole number from %d to %d", -maxCount, maxCount)
	}
	wall, unit := input.SameClock(t.In(d.zone), time.UTC), strings.TrimSuffix(args[2].AsString(), "s")
	if days, ok := map[string]int{"day": 1, "week": 7}[unit]; ok {
		return d.result(input.LocalTime(wall.AddDate(0, 0, days*int(count)), d.zone))
	}
	months, ok := map[string]int{"month": 1, "quarter": 3, "year": 12}[unit]
	if !ok {
		return cty.NilVal, function.NewArgError(2, unknownUnit(args[2], "day, week, month, quarter or year; timeadd adds hours and minutes"))
	}
	first := wall.AddDate(0, 0, 1-wall.Day()).AddDate(0, months*int(count), 0)
	day := min(wall.Day(), first.AddDate(0, 1, -1).Day())
	return d.result(input.LocalTime(first.AddDate(0, 0, day-1), d.zone))
}

// floor returns the first moment of the local minute, hour, day, week, month, quarter or year of a time.
func (d dates) floor(args []cty.Value) (cty.Value, error) {
	t, err := d.timeIn(args, 0)
	if err != nil {
		return cty.NilVal, err
	}
	wall := input.SameClock(t.In(d.zone), time.UTC)
	year, month, day := wall.Date()
	switch args[1].AsString() {
	case "minute": // these two count back from t, so that they stay within the second of two repeated hours
		return d.result(t.Add(-wall.Sub(wall.Truncate(time.Minute))))
	case "hour":
		start := t.Add(-wall.Sub(wall.Truncate(time.Hour)))
		if since, _ := t.In(d.zone).ZoneBounds(); start.Before(since) { // the clocks were moved by a part of an hour
			start = input.LocalTime(wall.Truncate(time.Hour), d.zone)
		}
		return d.result(start)
	case "day":
	case "week":
		day -= (int(wall.Weekday()) + 6) % 7 // weeks begin on Monday
	case "month":
		day = 1
	case "quarter":
		month, day = month-(month-1)%3, 1
	case "year":
		month, day = time.January, 1
	default:
		return cty.NilVal, function.NewArgError(1, unknownUnit(args[1], "minute, hour, day, week, month, quarter or year"))
	}
	return d.result(input.LocalTime(time.Date(year, month, day, 0, 0, 0, 0, time.UTC), d.zone))
}

func unknownUnit(unit cty.Value, known string) error {
	return fmt.Errorf("%.20q is not a unit: use %s", unit.AsString(), known)
}
