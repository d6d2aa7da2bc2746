package jobspec

import (
	"math/big"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// cty walks through all arguments of a call several times, so a loop that selects each element of a collection would
// take quadratic time. The usual forms of such calls are computed directly.

// A selector computes a call from its collection and its other arguments. It returns false to leave the call, and any
// error, to the function itself.
type selector func(collection cty.Value, args []cty.Value) (cty.Value, bool)

var selectors = map[string]selector{"lookup": selectByKey, "element": selectByIndex, "length": selectLength}

// selection wraps a prepared call of a function that has a selector.
func (p *preparer) selection(call *hclsyntax.FunctionCallExpr, operands []*hclsyntax.Expression) hclsyntax.Expression {
	collection := call.Args[0].(*metered)
	collection.made = 0 // it was weighed when it was made
	e, mayDefer := p.env, p.mayDefer
	postpone := e.postponeCall(call)
	return newDeferrable(call, func(args []cty.Value) (cty.Value, bool) {
		if mayDefer {
			if v, postponed := postpone(args); postponed {
				return v, true
			}
		}
		if isPresent(args[0]) && args[0].CanIterateElements() {
			if v, ok := selectors[call.Name](args[0], args[1:]); ok {
				return v, true
			}
		}
		e.meter.weigh(args[0], callFactor, collection.Range())
		return cty.NilVal, false
	}, operands)
}

// isSelection reports whether a selector applies to a call. A constant collection is built anew for each call.
func isSelection(n *hclsyntax.FunctionCallExpr) bool {
	return selectors[n.Name] != nil && !n.ExpandFinal && len(n.Args) > 0 && !expr.IsConstant(n.Args[0])
}

func isPresent(v cty.Value) bool { return v.IsKnown() && !v.IsNull() }

func selectByKey(table cty.Value, args []cty.Value) (cty.Value, bool) {
	if len(args) != 2 || !isPresent(args[0]) {
		return cty.NilVal, false
	}
	key, err := convert.Convert(args[0], cty.String)
	if err != nil {
		return cty.NilVal, false
	}
	v, err := expr.Lookup(table, key, collectDefault(table, args[1]))
	return v, err == nil
}

func selectByIndex(list cty.Value, args []cty.Value) (cty.Value, bool) {
	ordered := list.Type().IsTupleType() || list.Type().IsListType()
	if !ordered || len(args) != 1 || !isPresent(args[0]) || args[0].Type() != cty.Number {
		return cty.NilVal, false
	}
	index, accuracy := args[0].AsBigFloat().Int64()
	if accuracy != big.Exact || index < 0 || list.LengthInt() == 0 {
		return cty.NilVal, false
	}
	return list.Index(cty.NumberIntVal(index % int64(list.LengthInt()))), true
}

func selectLength(collection cty.Value, args []cty.Value) (cty.Value, bool) {
	return cty.NumberIntVal(int64(collection.LengthInt())), len(args) == 0
}
