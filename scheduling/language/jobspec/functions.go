package jobspec

import (
	"slices"

	"github.com/zclconf/go-cty/cty/function"

	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// LiteralFunction marks a string that is meant exactly as it is written, although it looks like a mistake. The string is
// stored as a constant expression, whose value no check reads.
const LiteralFunction = "literal"

// functionNames returns the sorted names of everything that an expression may call.
func functionNames() []string {
	return slices.Sorted(slices.Values(append(expr.FunctionNames(), expr.SecretFunction, fileFunction, LiteralFunction)))
}

// guardedFunctions returns the functions that are evaluated when a file is read. They know how its numbers were written.
func guardedFunctions(w *written) map[string]function.Function {
	functions := expr.Functions(valueLimits)
	for _, name := range []string{"abs", "ceil", "floor", "range"} {
		functions[name] = computing(functions[name])
	}
	functions["lookup"] = collectingDefault(functions["lookup"])
	functions["format"] = w.formatting(functions["format"])
	return functions
}
