package dialect

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// unit is what a field counts, in rota's numbering.
type unit struct {
	name     string
	min, max int
	names    []string // names[i] stands for min+i
}

var (
	seconds  = unit{name: "second", max: 59}
	minutes  = unit{name: "minute", max: 59}
	hours    = unit{name: "hour", max: 23}
	days     = unit{name: "day of month", min: 1, max: 31}
	months   = unit{"month", 1, 12, strings.Fields("JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER")}
	weekdays = unit{"day of week", 0, 6, strings.Fields("SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY")}
	years    = unit{name: "year", min: 1970, max: 2199}
)

func (u unit) size() int { return u.max - u.min + 1 }

// named returns the value of a name, whole or of three letters.
func (u unit) named(text string) (int, bool) {
	i := slices.IndexFunc(u.names, func(name string) bool { return strings.EqualFold(text, name) || strings.EqualFold(text, name[:3]) })
	return u.min + i, i >= 0
}

// number reads digits that stand for a value from low to high.
func number(text string, low, high int) (int, error) {
	n, err := strconv.ParseUint(text, 10, 31)
	if err != nil || int(n) < low || int(n) > high {
		return 0, fmt.Errorf("%q is not a number from %d to %d", text, low, high)
	}
	return int(n), nil
}

// spell writes values as a field, briefly.
func (u unit) spell(values []int) string {
	values = slices.Compact(slices.Sorted(slices.Values(values)))
	if len(values) == u.size() {
		return "*"
	}
	word := strconv.Itoa
	if u.name == weekdays.name {
		word = func(v int) string { return u.names[v][:3] }
	}
	var items []string
	for len(values) > 0 {
		n, step := progression(values)
		switch {
		case n >= 3 && step == 1:
			items = append(items, word(values[0])+"-"+word(values[n-1]))
		case n >= 5:
			items = append(items, fmt.Sprintf("%s-%s/%d", word(values[0]), word(values[n-1]), step))
		default:
			items, n = append(items, word(values[0])), 1
		}
		values = values[n:]
	}
	return strings.Join(items, ",")
}

// progression returns how many values at the beginning are the same step apart.
func progression(values []int) (n, step int) {
	for n = 1; n < len(values) && (n == 1 || values[n]-values[n-1] == step); n++ {
		step = values[n] - values[n-1]
	}
	return n, step
}

// field is a field that was read.
type field struct {
	unit   unit
	values []int
	// special are items that no list of values can say, in rota's spelling: L, 5#2, ~.
	special []string
	// any: an item is * or ?, without a step. But for Cronexpr, a step of 1 is none.
	any bool
	// text is the field as it was written, if rota reads that alike.
	text string
}

func (f *field) String() string {
	if f.text != "" {
		return f.text
	}
	list := f.unit.spell(f.values)
	if list == "*" || len(f.special) == 0 {
		return list
	}
	return strings.TrimPrefix(list+","+strings.Join(f.special, ","), ",")
}

// reader reads the fields of one expression.
type reader struct {
	*Dialect
	doubt string
}

var (
	specialDay     = lazyregexp.New(`^(L(-\d+)?W?|\d+W)$`)
	specialWeekday = lazyregexp.New(`^(\d+|[A-Z]{3,})(L|#\d)$`)
	longName       = lazyregexp.New(`[A-Za-z]{4}`)
)

func (r *reader) field(u unit, text string) (*field, error) {
	f := &field{unit: u, text: text}
	if u.name == years.name || u.name == weekdays.name && r.sunday != 0 || strings.Contains(text, "?") || len(u.names) > 0 && longName().MatchString(text) {
		f.text = ""
	}
	for item := range strings.SplitSeq(strings.ToUpper(text), ",") {
		if err := r.item(f, item); err != nil {
			return nil, fmt.Errorf("%s: %w", u.name, err)
		}
	}
	return f, nil
}

func (r *reader) item(f *field, item string) error {
	isWeekday := f.unit.name == weekdays.name
	switch {
	case r.tilde && strings.Contains(item, "~"), r.extended && f.unit.name == days.name && specialDay().MatchString(item):
		if f.special = append(f.special, item); r.Dialect == Quartz && slices.Contains([]string{"29W", "30W", "31W"}, item) {
			r.doubt = fmt.Sprintf("with %s, Quartz also fired in some months that lack this day, and this schedule does not: use LW for the last weekday of each month", item)
		}
	case r.sunday == 1 && isWeekday && item == "L":
		f.values = append(f.values, weekdays.max)
	case r.extended && isWeekday && specialWeekday().MatchString(item):
		parts := specialWeekday().FindStringSubmatch(item)
		day, err := r.value(f.unit, parts[1])
		if err != nil {
			return err
		}
		f.special, f.text = append(f.special, strconv.Itoa(day%7)+parts[2]), ""
	default:
		return r.stepped(f, item)
	}
	return nil
}

// value reads a name or a number. Sunday may come out as 7.
func (r *reader) value(u unit, text string) (int, error) {
	if v, ok := u.named(text); ok {
		return v, nil
	}
	if u.name != weekdays.name {
		return number(text, u.min, u.max)
	}
	v, err := number(text, r.sunday, 7)
	return v - r.sunday, err
}

// stepped reads *, a value or a range, with or without a step.
func (r *reader) stepped(f *field, item string) (err error) {
	base, stepText, hasStep := strings.Cut(item, "/")
	step := 1
	if hasStep {
		if step, err = number(stepText, 1, 9999); err != nil {
			return fmt.Errorf("the step %w", err)
		}
	}
	low, high, err := r.bounds(f, base, hasStep)
	if err != nil {
		return err
	}
	if _, named := f.unit.named(base[:min(3, len(base))]); named && hasStep && r.sunday == 1 {
		return fmt.Errorf("%q has a step after a name, which versions of Quartz read differently: use numbers", item)
	}
	f.any = f.any || (base == "*" || base == "?") && (!hasStep || step == 1 && r.Dialect != Cronexpr)
	if low > high {
		if high += f.unit.size(); !r.wraps {
			r.doubt = fmt.Sprintf("the range %[2]s runs backwards; it wraps around in this schedule, but did not in %[1]s: check the times", r.name, base)
		}
		f.text = ""
	}
	if step > f.unit.size() {
		f.text = ""
	}
	for v := low; v <= high; v += step {
		f.values = append(f.values, f.unit.min+(v-f.unit.min)%f.unit.size())
	}
	return nil
}

func (r *reader) bounds(f *field, base string, hasStep bool) (low, high int, err error) {
	if base == "*" || base == "?" {
		return f.unit.min, f.unit.max, nil
	}
	if base == "" && hasStep && r.sunday == 1 {
		f.text = ""
		return f.unit.min, f.unit.max, nil
	}
	from, to, ranged := strings.Cut(base, "-")
	if low, err = r.value(f.unit, from); err != nil {
		return 0, 0, err
	}
	if r.Dialect == Cronexpr && f.unit.name == weekdays.name && low == 7 {
		low, f.text = 0, ""
	}
	switch {
	case ranged:
		high, err = r.value(f.unit, to)
		if r.Dialect == Cronexpr && f.unit.name == weekdays.name && high%7 == 0 { // it ends such a range on Saturday
			high, f.text = weekdays.max, ""
		}
	case hasStep:
		if high = max(low, f.unit.max); r.Dialect == Vixie {
			r.doubt = fmt.Sprintf("cron rejects a step after the single value %s, so the entry did not run; this schedule steps from that value to the end of the field: check the times", base)
		}
	default:
		high = low
	}
	return low, high, err
}
