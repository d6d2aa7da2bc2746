package expr

import (
	"fmt"

	"github.com/zclconf/go-cty/cty"
)

// Limits bound one value, including the values within it.
type Limits struct{ Bytes, Nodes int }

// Limits that apply to every value.
const (
	// MaxDepth bounds lists within lists.
	MaxDepth = 32
	// MaxNumberText is the longest string that is converted to a number.
	MaxNumberText = 64
	// maxBinaryExponent keeps the digits of a number few: 1e999999999 is short to write, and gigabytes long as a string.
	maxBinaryExponent = 2048
)

// Size is the number of elements in a value, and the length of its strings and keys.
type Size struct {
	Bytes, Nodes int
	// Fractions counts the numbers that are slow to convert to text, and Exponents sums the binary exponents of the very
	// large and very small ones, which are slower still. Comparing two such numbers converts them too.
	Fractions, Exponents int
}

// formatting estimates the work of converting a value's numbers to text, in the units of maxWork. A fraction takes about
// 50 µs, and 1e-600 more than a millisecond.
func (s Size) formatting() int { return 150*s.Fractions + 2*s.Exponents }

// Measure returns the size of a value. If the value exceeds a limit, Measure stops early and describes the problem in a
// sentence.
func (l Limits) Measure(v cty.Value) (size Size, problem string) {
	problem = l.add(&size, v, 0)
	return size, problem
}

func (l Limits) add(size *Size, v cty.Value, depth int) string {
	size.Nodes++
	if v.IsNull() || !v.IsKnown() {
		return ""
	}
	switch t := v.Type(); {
	case t == cty.String:
		if size.Bytes += len(v.AsString()); size.Bytes > l.Bytes {
			return fmt.Sprintf("This value has more than %d bytes of text.", l.Bytes)
		}
	case t == cty.Number:
		size.addNumber(v)
		return CheckMagnitude(v)
	case t.IsPrimitiveType():
	case depth == MaxDepth:
		return fmt.Sprintf("This value has lists nested more than %d deep.", MaxDepth)
	case size.Nodes+v.LengthInt() > l.Nodes:
		return fmt.Sprintf("This value has more than %d elements.", l.Nodes)
	default:
		return l.addElements(size, v, depth)
	}
	return ""
}

func (l Limits) addElements(size *Size, v cty.Value, depth int) string {
	for it := v.ElementIterator(); it.Next(); {
		key, element := it.Element()
		if key.Type() == cty.String && key.IsKnown() {
			size.Bytes += len(key.AsString())
		}
		if problem := l.add(size, element, depth+1); problem != "" {
			return problem
		}
	}
	return ""
}

func (s *Size) addNumber(v cty.Value) {
	const ordinaryBits = 64
	number := v.AsBigFloat()
	exponent := number.MantExp(nil)
	switch exponent = max(exponent, -exponent); {
	case exponent > ordinaryBits:
		s.Fractions++
		s.Exponents += min(exponent, maxBinaryExponent)
	case !number.IsInt():
		s.Fractions++
	}
}

// sizeOf returns the size of a value that is within the limits of run time.
func sizeOf(v cty.Value) Size {
	size, _ := runLimits.Measure(v)
	return size
}

// CheckMagnitude returns a sentence if a known number is too large or too small to compute with; otherwise "".
func CheckMagnitude(v cty.Value) string {
	number := v.AsBigFloat()
	if exponent := number.MantExp(nil); number.IsInf() || exponent > maxBinaryExponent || exponent < -maxBinaryExponent {
		return "This number is out of range."
	}
	return ""
}

// IsList reports whether a value is a tuple, a list or a set.
func IsList(v cty.Value) bool {
	t := v.Type()
	return t.IsTupleType() || t.IsListType() || t.IsSetType()
}

// TypeName names the type of a value for a message, with its article.
func TypeName(v cty.Value) string {
	if v.IsNull() {
		return "null"
	}
	name := v.Type().FriendlyNameForConstraint()
	switch name {
	case "object":
		return "a map"
	case "tuple":
		return "a list"
	case "any type":
		return "of no known type"
	}
	return "a " + name
}
