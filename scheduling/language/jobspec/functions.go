package jobspec

import (
	"slices"

	"github.com/zclconf/go-cty/cty/function"

	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// functionNames returns the sorted names of everything that an expression may call.
func functionNames() []string {
	return slices.Sorted(slices.Values(append(expr.FunctionNames(), expr.SecretFunction, fileFunction)))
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
