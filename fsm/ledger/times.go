package ledger

import (
	"math"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// times is a rising list of times. Those of a schedule are small multiples of one unit apart, such as a day, or an
// hour where the clocks change. Evenly spaced times need only the first time and the unit. Other times take two bytes
// each if they span at most 65,535 units, and eight bytes each otherwise.
type times struct {
	first, unit model.Time
	// steps holds the distance of each time from first, in units. If exact is set, it holds the times instead. If both
	// are nil, each time is one unit after the previous one.
	steps []uint16
	exact *[]model.Time
}

// timesOf keeps nothing of a list, which has at least one time.
func timesOf(list []model.Time) times {
	first, unit := list[0], model.Time(0)
	for _, t := range list[1:] {
		unit = gcd(t-first, unit)
	}
	unit = max(unit, 1)
	switch span := list[len(list)-1] - first; {
	case span < 0 || span/unit > math.MaxUint16: // negative: an overflow
		return times{exact: new(slices.Clone(list))}
	case span/unit == model.Time(len(list)-1):
		return times{first: first, unit: unit}
	}
	steps := make([]uint16, len(list))
	for i, t := range list {
		steps[i] = uint16((t - first) / unit) //nolint:gosec // the last one fits
	}
	return times{first: first, unit: unit, steps: steps}
}

func gcd(a, b model.Time) model.Time {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

func (t *times) at(i int) model.Time {
	if t.exact != nil {
		return (*t.exact)[i]
	}
	if t.steps != nil {
		i = int(t.steps[i])
	}
	return t.first + t.unit*model.Time(i)
}

// appendRange appends the times from place i to before j.
func (t *times) appendRange(list []model.Time, i, j int) []model.Time {
	for ; i < j; i++ {
		list = append(list, t.at(i))
	}
	return list
}

// splice returns the list of n times in which middle replaces the times from index i to before j.
func (t *times) splice(i, j, n int, middle []model.Time) times {
	if len(middle) == 1 && j == i+1 && t.at(i) == middle[0] { // an existing row is updated
		return *t
	}
	if len(middle) == 1 && i == n && n > 1 && t.exact == nil { // a row is appended
		switch span := middle[0] - t.first; {
		case span <= 0 || span%t.unit != 0: // the list must be packed again
		case t.steps == nil && span/t.unit == model.Time(n):
			return *t
		case t.steps != nil && span/t.unit <= math.MaxUint16:
			return times{first: t.first, unit: t.unit, steps: slices.Concat(t.steps, []uint16{uint16(span / t.unit)})} //nolint:gosec // it fits
		}
	}
	list := append(t.appendRange(make([]model.Time, 0, PageRows+1), 0, i), middle...)
	return timesOf(t.appendRange(list, j, n))
}
