package cron

import (
	"fmt"
	"iter"
	"strconv"
	"strings"
)

// fieldSpec describes one of the fields of an expression.
type fieldSpec struct {
	name     string
	min, max int      // what "*" spans
	limit    int      // largest number a person may write: 7 for weekdays, otherwise max
	names    []string // names[i] stands for min+i
	accepts  string
}

var (
	secondField     = fieldSpec{name: "second", max: 59, limit: 59, accepts: "0-59"}
	minuteField     = fieldSpec{name: "minute", max: 59, limit: 59, accepts: "0-59"}
	hourField       = fieldSpec{name: "hour", max: 23, limit: 23, accepts: "0-23"}
	dayOfMonthField = fieldSpec{name: "day of month", min: 1, max: 31, limit: 31, accepts: "1-31"}
	monthField      = fieldSpec{
		name: "month", min: 1, max: 12, limit: 12, accepts: "1-12 or JAN-DEC",
		names: []string{"JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"},
	}
	dayOfWeekField = fieldSpec{
		name: "day of week", max: 6, limit: 7, accepts: "0-7 (0 and 7 are Sunday) or SUN-SAT",
		names: []string{"SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"},
	}
	yearField = fieldSpec{name: "year", min: firstYear, max: lastYear, limit: lastYear, accepts: "1970-2199"}
)

// token is a piece of an expression and where it stands.
type token struct {
	text   string
	offset int
}

func (t token) cut(sep string) (before, after token, found bool) {
	left, right, found := strings.Cut(t.text, sep)
	return token{left, t.offset}, token{right, t.offset + len(left) + len(sep)}, found
}

// items yields what stands between commas.
func (t token) items() iter.Seq[token] {
	return func(yield func(token) bool) {
		for rest, more := t, true; more; {
			var item token
			if item, rest, more = rest.cut(","); !yield(item) {
				return
			}
		}
	}
}

// fieldSet is a parsed field: bit v is set when value v matches.
type fieldSet struct {
	bits     uint64
	specials []special
	star     bool // the field begins with "*", or is "?"
}

// values are low, low + step and so on, up to high.
type values struct{ low, high, step int }

// fieldParser reads one field. It holds what every error has to name.
type fieldParser struct {
	fieldSpec
	expr   string
	seed   string // of H and ~
	hashed bool   // one of them was read
}

func (p *fieldParser) errorf(at token, format string, args ...any) error {
	return &SyntaxError{
		Expr: p.expr, Field: p.name, Offset: at.offset, Text: at.text,
		Problem: fmt.Sprintf(format, args...),
	}
}

func (p *fieldParser) parse(field token) (fieldSet, error) {
	if field.text == "?" && (p.name == dayOfMonthField.name || p.name == dayOfWeekField.name) {
		field.text = "*"
	}
	set := fieldSet{star: strings.HasPrefix(field.text, "*")}
	for item := range field.items() {
		s, isSpecial, err := p.parseSpecial(item)
		if err != nil {
			return fieldSet{}, err
		}
		if isSpecial {
			set.specials = append(set.specials, s)
			continue
		}
		read, err := p.parseItem(item)
		if err != nil {
			return fieldSet{}, err
		}
		for v := read.low; v <= read.high; v += read.step {
			set.bits |= 1 << p.normal(v)
		}
	}
	return set, nil
}

func (p *fieldParser) parseSpecial(item token) (special, bool, error) {
	switch p.name {
	case dayOfMonthField.name:
		return p.parseSpecialDate(item)
	case dayOfWeekField.name:
		return p.parseSpecialWeekday(item)
	}
	return special{}, false, nil
}

func (p *fieldParser) parseItem(item token) (v values, err error) {
	if item.text == "" {
		return v, p.errorf(item, "the list has an empty item: write values with one comma between them, such as 1,2")
	}
	base, stepText, stepped := item.cut("/")
	if isHashed(base.text) {
		return p.parseHashed(base, stepText, stepped)
	}
	v.step = 1
	if v.low, v.high, err = p.parseBase(base, stepped); err == nil && stepped {
		v.step, err = p.parseStep(stepText, p.max-p.min+1)
	}
	return v, err
}

// normal folds the second name of Sunday onto the first.
func (p *fieldParser) normal(v int) int {
	if v > p.max {
		return p.min
	}
	return v
}

// parseBase reads what stands before the step: "*", a value or a range. A value
// with a step runs to the field's end.
func (p *fieldParser) parseBase(base token, stepped bool) (low, high int, err error) {
	if base.text == "*" {
		return p.min, p.max, nil
	}
	if strings.Count(base.text, "-") > 1 {
		return 0, 0, p.errorf(base, "is not a range: write a-b with values %s", p.accepts)
	}
	from, to, ranged := base.cut("-")
	if low, err = p.parseValue(from); err != nil {
		return 0, 0, err
	}
	if !ranged {
		if stepped {
			return low, max(low, p.max), nil
		}
		return low, low, nil
	}
	if high, err = p.parseValue(to); err != nil {
		return 0, 0, err
	}
	if low > high {
		return 0, 0, p.errorf(base, "is a range that runs backwards: write %s,%s", spell(low, p.max), spell(p.min, high))
	}
	return low, high, nil
}

// spell writes a range as a person would.
func spell(low, high int) string {
	if low >= high {
		return strconv.Itoa(low)
	}
	return fmt.Sprintf("%d-%d", low, high)
}

func (p *fieldParser) parseStep(step token, size int) (int, error) {
	if step.text == "" {
		return 0, p.errorf(step, "the step is missing: write a number from 1 to %d after the /", size)
	}
	if !isNumber(step.text) {
		return 0, p.errorf(step, "is not a step: write a number from 1 to %d after the /", size)
	}
	n, err := strconv.Atoi(step.text)
	if err != nil || n < 1 || n > size {
		return 0, p.errorf(step, "is out of range for a step: use 1-%d; for a period of any length use every", size)
	}
	return n, nil
}

func (p *fieldParser) parseValue(value token) (int, error) {
	switch {
	case value.text == "":
		return 0, p.errorf(value, "a value is missing: use %s", p.accepts)
	case isNumber(value.text):
		n, err := strconv.Atoi(value.text)
		if err != nil || n < p.min || n > p.limit {
			return 0, p.errorf(value, "is out of range: use %s", p.accepts)
		}
		return n, nil
	}
	upper := strings.ToUpper(value.text)
	for i, name := range p.names {
		if upper == name {
			return p.min + i, nil
		}
	}
	if hint := misplacedHint(upper); hint != "" {
		return 0, p.errorf(value, "%s", hint)
	}
	return 0, p.errorf(value, "is not a value: use %s, a range a-b, a step */n, or a list of them", p.accepts)
}

// misplacedHint explains what would be right in another field. It is empty for anything else.
func misplacedHint(upper string) string {
	const order = "; six fields begin with the second, and only seven end with the year"
	switch suffix := strings.TrimLeft(upper, "0123456789"); {
	case upper == "?":
		return "stands alone, in day of month or day of week" + order
	case suffix == "L":
		return "belongs in day of month or day of week" + order
	case suffix == "W" || suffix == "LW":
		return "belongs in day of month" + order
	case strings.Contains(upper, "#"):
		return "belongs in day of week" + order
	}
	return ""
}

// isNumber reports whether s is made of ASCII digits only: no sign, no space.
func isNumber(s string) bool {
	return strings.Trim(s, "0123456789") == ""
}
