package expr

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"

	"github.com/rota-scheduler/rota/fsm/input"
)

// A builtin is a function of the language. None reads the clock, files or the environment.
type builtin struct {
	function function.Function
	// estimate predicts the size of the result, if that can be far larger than the arguments. They are known and not null.
	estimate func(args []cty.Value) Size
	// copies is how many of the first arguments may have their text copied into the result.
	copies int
}

// everyArgument is the value of copies for most functions.
const everyArgument = math.MaxInt

// builtins are the functions that do not depend on a time zone.
var builtins = map[string]builtin{
	"abs": {function: stdlib.AbsoluteFunc}, "ceil": {function: stdlib.CeilFunc}, "floor": {function: stdlib.FloorFunc},
	"max": {function: stdlib.MaxFunc}, "min": {function: stdlib.MinFunc},
	"range": {function: stdlib.RangeFunc}, // at most 1024 numbers

	"lower": copying(stdlib.LowerFunc), "upper": copying(stdlib.UpperFunc), "substr": {function: stdlib.SubstrFunc, copies: 1},
	"trim": copying(stdlib.TrimFunc), "trimspace": copying(stdlib.TrimSpaceFunc), "chomp": copying(stdlib.ChompFunc),
	"trimprefix": copying(stdlib.TrimPrefixFunc), "trimsuffix": copying(stdlib.TrimSuffixFunc),
	"urlencode": copying(urlEncodeFunc),
	"format":    {stdlib.FormatFunc, formatSize, everyArgument},
	"join":      {stdlib.JoinFunc, joinSize, everyArgument},
	"replace":   {stdlib.ReplaceFunc, replaceSize, everyArgument},
	"split":     {stdlib.SplitFunc, splitSize, everyArgument},

	"jsonencode": copying(stdlib.JSONEncodeFunc), "jsondecode": {jsonDecodeFunc, jsonSize, everyArgument},
	"formatdate": {function: stdlib.FormatDateFunc, copies: 1},

	"concat": copying(concatFunc), "contains": {function: stdlib.ContainsFunc}, "distinct": copying(distinctFunc),
	"element": {function: stdlib.ElementFunc, copies: 1}, "flatten": copying(stdlib.FlattenFunc), "keys": copying(stdlib.KeysFunc),
	"length": {function: lengthFunc}, "lookup": copying(lookupFunc), "merge": copying(stdlib.MergeFunc),
	"reverse": copying(stdlib.ReverseListFunc), "slice": {function: stdlib.SliceFunc, copies: 1}, "sort": copying(stdlib.SortFunc),
	"values": copying(stdlib.ValuesFunc), "zipmap": copying(stdlib.ZipmapFunc),

	"coalesce": copying(coalesceFunc), "tostring": copying(stdlib.MakeToFunc(cty.String)),
	"tonumber": {function: stdlib.MakeToFunc(cty.Number)}, "tobool": {function: stdlib.MakeToFunc(cty.Bool)},
	"toset": copying(stdlib.MakeToFunc(cty.Set(cty.String))),
}

// jsonDecodeFunc also accepts a byte order mark, which some servers and editors put before JSON.
var jsonDecodeFunc = function.New(&function.Spec{
	Params: stdlib.JSONDecodeFunc.Params(),
	Type: func(args []cty.Value) (cty.Type, error) {
		return stdlib.JSONDecodeFunc.ReturnTypeForValues(withoutMark(args[0]))
	},
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		return stdlib.JSONDecodeFunc.Call(withoutMark(args[0]))
	},
})

func withoutMark(text cty.Value) []cty.Value {
	if text.IsKnown() {
		text = cty.StringVal(input.Decode(text.AsString()))
	}
	return []cty.Value{text}
}

// arranging lists the functions that neither compare numbers nor convert them to text.
var arranging = []string{"coalesce", "concat", "dateadd", "element", "flatten", "keys", "length", "lookup", "merge", "reverse", "slice", "values"}

func copying(f function.Function) builtin { return builtin{function: f, copies: everyArgument} }

// Functions returns the functions that can be evaluated when a job file is read. Each refuses to compute a result that
// would be far beyond the limits.
func Functions(limits Limits) map[string]function.Function {
	guarded := make(map[string]function.Function, len(builtins))
	for name, b := range builtins {
		guarded[name] = b.guarded(name, limits)
	}
	return guarded
}

// FunctionNames returns the sorted names of all functions, including those that need a time zone.
func FunctionNames() []string {
	return sorted(slices.Concat(slices.Collect(maps.Keys(builtins)), zonedNames))
}

// OnlyAtRunTime reports whether a function needs the job's time zone, so that it is evaluated only when a task runs.
func OnlyAtRunTime(name string) bool { return slices.Contains(zonedNames, name) }

// NeverAtRunTime reports whether a function is available only for values that are known when a job file is read.
func NeverAtRunTime(name string) bool { return name == "range" || name == "format" }

func (b builtin) guarded(name string, limits Limits) function.Function {
	spec := &function.Spec{Params: b.function.Params(), VarParam: b.function.VarParam()}
	spec.Type = func(args []cty.Value) (cty.Type, error) {
		if err := b.check(name, args, limits); err != nil {
			return cty.NilType, err
		}
		return b.function.ReturnTypeForValues(args)
	}
	spec.Impl = implOf(b.function.Call)
	return function.New(spec)
}

// check refuses arguments that are dangerous to work with.
func (b builtin) check(name string, args []cty.Value, limits Limits) error {
	for i, a := range args {
		if !a.IsWhollyKnown() || a.IsNull() {
			return nil // of which nothing is made
		}
		if a.Type() == cty.Number && CheckMagnitude(a) != "" {
			return function.NewArgErrorf(i, "the number is out of range")
		}
		if a.Type() == cty.String && len(a.AsString()) > MaxNumberText && (name == "tonumber" || name == "tobool") {
			return function.NewArgErrorf(i, "a string of %d bytes is neither a number nor a bool", len(a.AsString()))
		}
	}
	if name == "contains" && slowSearch(args[0], args[1], limits) {
		return errors.New("the list has too many fractions to search it for such a large or small number")
	}
	if b.estimate == nil {
		return nil
	}
	if size := b.estimate(args); size.Bytes > limits.Bytes || size.Nodes > limits.Nodes {
		return fmt.Errorf("the result may have more than %d bytes or %d elements, or lists more than %d deep", limits.Bytes, limits.Nodes, MaxDepth)
	}
	return nil
}

// slowSearch reports whether contains would take more than a few seconds. It converts the value that it looks for to a
// string once for each fraction in the list, which takes a millisecond for 1e-600.
func slowSearch(list, value cty.Value, limits Limits) bool {
	const maxExponents = 10_000_000
	searched, _ := limits.Measure(value)
	if searched.Exponents == 0 {
		return false
	}
	size, _ := limits.Measure(list)
	return size.Fractions*searched.Exponents > maxExponents
}

// tooLarge is an estimate that exceeds every limit.
var tooLarge = Size{Bytes: math.MaxInt}

// maxWidth is the largest width and precision in a format.
const maxWidth = 1000

// formatSize takes every verb for the longest argument.
func formatSize(args []cty.Value) Size {
	form, longest, verbs := args[0].AsString(), 0, 0
	for _, a := range args[1:] {
		size, _ := Limits{math.MaxInt, math.MaxInt}.Measure(a) // its limits have been checked
		longest = max(longest, 6*size.Bytes+700*size.Nodes)
	}
	for digits, rest := 0, form; rest != ""; rest = rest[1:] {
		switch c := rest[0]; {
		case c == '%':
			verbs++
			digits = 0
		case '0' <= c && c <= '9':
			if digits++; verbs > 0 && digits > 3 && isWidth(form[:len(form)-len(rest)]) {
				return tooLarge
			}
		default:
			digits = 0
		}
	}
	return Size{Bytes: len(form) + verbs*(longest+2*maxWidth)}
}

// isWidth reports whether digits at the end of text belong to a verb.
func isWidth(text string) bool {
	return strings.HasSuffix(strings.TrimRight(text, "0123456789.+-# []"), "%")
}

func joinSize(args []cty.Value) Size {
	total, n := 0, 0
	for _, list := range args[1:] {
		n += list.LengthInt()
		for it := list.ElementIterator(); it.Next(); {
			if _, v := it.Element(); !v.IsNull() {
				total += len(v.AsString())
			}
		}
	}
	return Size{Bytes: total + n*len(args[0].AsString())}
}

func replaceSize(args []cty.Value) Size {
	text, old, replacement := args[0].AsString(), args[1].AsString(), args[2].AsString()
	return Size{Bytes: len(text) + strings.Count(text, old)*len(replacement)}
}

func splitSize(args []cty.Value) Size {
	return Size{Nodes: strings.Count(args[1].AsString(), args[0].AsString())}
}

func jsonSize(args []cty.Value) Size {
	elements, depth, quoted := 0, 0, false
	for text, i := args[0].AsString(), 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++
		case quoted:
		case c == '[', c == '{':
			elements++
			if depth++; depth > MaxDepth {
				return tooLarge
			}
		case c == ']', c == '}':
			depth--
		case c == ',':
			elements++
		}
	}
	return Size{Nodes: elements}
}
