package jobspec

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// Summaries of what is wrong with a value.
const (
	wrongType    = "Wrong type"
	invalidValue = "Invalid value"
)

// text reads a string. Numbers are not taken for strings here: where only one
// type makes sense, another is a mistake.
func (f *fields) text(name string) string {
	s, _ := f.givenText(name)
	return s
}

// givenText also tells a text that was given from one that was not, or was wrong.
func (f *fields) givenText(name string) (string, bool) {
	v, ok := f.value(name)
	if !ok {
		return "", false
	}
	if v.Type() != cty.String {
		f.errorf(name, wrongType, "%s must be a string, but this is %s.%s", name, typeName(v), f.howToWrite(name, v))
		return "", false
	}
	s := v.AsString()
	if problem := model.TextProblem(s); problem != "" {
		f.errorf(name, invalidValue, "%s", sentence(problem))
		return "", false
	}
	return s, true
}

// word reads one of the values that the description of the attribute lists.
func (f *fields) word(name string) string {
	s, ok := f.givenText(name)
	if !ok {
		return ""
	}
	if accepted := f.lang.Child(name).Values; !slices.Contains(accepted, s) {
		f.errorf(name, invalidValue, "%q is not a valid value for %s. Use one of: %s.%s", s, name, strings.Join(accepted, ", "), joblang.ValueAdvice(name, s))
		return ""
	}
	return s
}

// flag reads true or false.
func (f *fields) flag(name string) bool {
	v, ok := f.value(name)
	if !ok {
		return false
	}
	if v.Type() != cty.Bool {
		f.errorf(name, wrongType, "%s must be true or false, but this is %s.", name, typeName(v))
		return false
	}
	return v.True()
}

// number reads a number, if the attribute is set.
func (f *fields) number(name string) (cty.Value, bool) {
	v, ok := f.value(name)
	if ok && v.Type() != cty.Number {
		f.errorf(name, wrongType, "%s must be a number, but this is %s.", name, typeName(v))
		return v, false
	}
	return v, ok
}

// count reads a whole number from 1 to limit. Zero is refused because in a spec
// it means the default.
func (f *fields) count(name string, limit int64) int64 {
	v, ok := f.number(name)
	if !ok {
		return 0
	}
	return f.whole(name, v, limit)
}

func (f *fields) whole(name string, v cty.Value, limit int64) int64 {
	number := v.AsBigFloat()
	n, _ := number.Int64() // clamped where it does not fit, and so out of range
	if !number.IsInt() || n < 1 || n > limit {
		f.errorf(name, invalidValue, "%s must be a whole number from 1 to %d. Omit it to use the default.", name, limit)
		return 0
	}
	return n
}

// amount reads a number above 0 up to limit, whole or not.
func (f *fields) amount(name string, limit float64) float64 {
	v, ok := f.number(name)
	if !ok {
		return 0
	}
	n, _ := v.AsBigFloat().Float64() // infinite where it does not fit, and so out of range
	if n <= 0 || n > limit {
		f.errorf(name, invalidValue, "%s must be a number above 0 and at most %g. Omit it for no limit.", name, limit)
		return 0
	}
	return n
}

const sizeForm = `a whole number of bytes, or one with a unit in quotes, such as "64KiB", "10MiB" or "1GiB"; also B, KB, MB and GB`

// size reads a number of bytes from 1 to limit.
func (f *fields) size(name string, limit int64) int64 {
	v, ok := f.value(name)
	switch {
	case !ok:
		return 0
	case v.Type() == cty.Number:
		return f.whole(name, v, limit)
	case v.Type() != cty.String:
		f.errorf(name, wrongType, "%s must be a size, but this is %s. Write %s.", name, typeName(v), sizeForm)
		return 0
	}
	n, ok := input.Size(v.AsString())
	unlike := input.Plain(v.AsString())
	switch {
	case unlike != nil:
		f.errorf(name, "Invalid size", "The size %s.", unlike)
		return 0
	case !ok:
		f.errorf(name, "Invalid size", "%q is not a size. Write %s.", v.AsString(), sizeForm)
		return 0
	case n < 1 || n > limit:
		f.errorf(name, "Invalid size", "%s must be from 1 to %d bytes. Omit it to use the default.", name, limit)
		return 0
	}
	return n
}

// ParseSize parses a size in the syntax of job files, such as "10MiB" or "4096B". Its error lists the accepted forms.
func ParseSize(s string) (int64, error) {
	n, ok := input.Size(s)
	if !ok || n < 0 {
		return 0, fmt.Errorf(`%q is not a size: use a whole number with a unit, such as "64KiB", "10MiB" or "1GiB"; also B, KB, MB and GB`, s)
	}
	return n, nil
}

func typeName(v cty.Value) string { return expr.TypeName(v) }
