package jobspec

import (
	"strings"
	"time"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// duration reads a span of time, longer than zero.
func (f *fields) duration(name string) model.Duration {
	return f.span(name, false)
}

// durationOrZero reads a span of time where zero is a meaning of its own.
func (f *fields) durationOrZero(name string) model.Duration {
	return f.span(name, true)
}

func (f *fields) span(name string, zero bool) model.Duration {
	v, ok := f.value(name)
	if !ok {
		return 0
	}
	if v.Type() == cty.Number {
		n := usualText(v)
		f.errorf(name, wrongType, "%s must be a duration, but %s has no unit. Write it in quotes with a unit, such as %q for seconds or %q for minutes.", name, n, n+"s", n+"m")
		return 0
	}
	if v.Type() != cty.String {
		f.errorf(name, wrongType, "%s must be a duration in quotes, but this is %s. Write %s.", name, typeName(v), input.DurationForm)
		return 0
	}
	d, err := input.Duration(v.AsString())
	switch {
	case err != nil:
		f.errorf(name, "Invalid duration", "%s.", err)
		return 0
	case d < 0:
		f.errorf(name, "Invalid duration", "%s cannot be negative.", name)
		return 0
	case d == 0 && !zero:
		f.errorf(name, "Invalid duration", "%s must be longer than zero. Omit it to use the default.", name)
		return 0
	}
	return model.Duration(d)
}

// instant reads one RFC 3339 time.
func (f *fields) instant(name string) model.Time {
	v, ok := f.value(name)
	if !ok {
		return 0
	}
	return f.parseInstant(name, f.at(name), v)
}

// instants reads one time, or a list of them.
func (f *fields) instants(name string) []model.Time {
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if !isList(v) {
		if t := f.parseInstant(name, f.at(name), v); t != 0 {
			return []model.Time{t}
		}
		return nil
	}
	times := make([]model.Time, 0, v.LengthInt())
	for i, element := range v.AsValueSlice() {
		if t := f.parseInstant(name, f.element(name, i), element); t != 0 {
			times = append(times, t)
		}
	}
	if len(times) == 0 && !f.failed[name] {
		f.errorf(name, invalidValue, "%s is empty. Give at least one time.", name)
	}
	return times
}

const instantForm = `RFC 3339 with its offset, such as "2026-03-01T02:00:00Z" or "2026-03-01T02:00:00+08:00"`

func (f *fields) parseInstant(name string, at hcl.Range, v cty.Value) model.Time {
	if v.IsNull() || v.Type() != cty.String {
		f.errorAt(name, at, wrongType, "%s must be a time in quotes, but this is %s. Write it as %s.", name, typeName(v), instantForm)
		return 0
	}
	t, err := time.Parse(time.RFC3339Nano, v.AsString())
	unlike := input.Plain(v.AsString())
	switch {
	case unlike != nil:
		f.errorAt(name, at, "Invalid time", "The time %s.", unlike)
		return 0
	case err != nil && strings.HasSuffix(err.Error(), "out of range"):
		f.errorAt(name, at, "Impossible date", "The time %q does not exist. Write a valid time as %s.", v.AsString(), instantForm)
		return 0
	case err != nil:
		f.errorAt(name, at, "Invalid time", "%q is not a time. Write it as %s.", v.AsString(), instantForm)
		return 0
	case model.TimeProblem(t) != "":
		f.errorAt(name, at, "Invalid time", "%s.", model.TimeProblem(t))
		return 0
	}
	return model.At(t)
}
