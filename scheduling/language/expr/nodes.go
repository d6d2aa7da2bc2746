package expr

import (
	"fmt"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
)

// The types in this file take the place of HCL's own syntax nodes, or wrap them.

func failure(format string, args ...any) (cty.Value, hcl.Diagnostics) {
	return cty.DynamicVal, hcl.Diagnostics{{Severity: hcl.DiagError, Detail: fmt.Sprintf(format, args...)}}
}

// bounded refuses a value that is too large, and charges its size to the evaluator's budget.
// While only types are checked, it makes computed values and large constants unknown, so that a check costs no more
// than parsing does.
type bounded struct {
	hclsyntax.Expression
	evaluator *Evaluator
	constant  bool
	// operand is set for a constant whose text cannot reach the result.
	operand bool
	// joins is set if the part, or one within it, builds a string from several others.
	joins bool
	// value is set by the evaluation. Without loops, no part is evaluated twice.
	value cty.Value
}

const maxCheckedNodes = 32

const tooMuchWork = "The expressions of this task are too expensive to evaluate: compute the value in a task instead."

func (n *bounded) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if n.evaluator.work > maxWork {
		return failure(tooMuchWork)
	}
	v, diags := n.Expression.Value(ctx)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	size, problem := runLimits.Measure(v)
	if n.evaluator.work += size.Nodes + size.Bytes/bytesPerUnit; problem != "" {
		return failure("%s", problem)
	}
	switch checking := n.evaluator.checking; {
	case !checking && !v.IsWhollyKnown(): // cty answers in this way if a function gets a null of no type
		return failure(`A function was given null. Give the value a default, as in coalesce(VALUE, "none").`)
	case checking && size.Nodes > maxCheckedNodes:
		return cty.DynamicVal, nil
	case checking && !n.constant:
		return cty.UnknownVal(v.Type()), nil
	}
	if n.constant && !n.operand {
		n.evaluator.current.spellings.addConstant(v)
	}
	n.value = v
	return v, nil
}

// formatted charges for a value whose numbers may be converted to text, before that happens.
type formatted struct {
	hclsyntax.Expression
	evaluator *Evaluator
	// searched is set for the value that contains looks for. It is converted again for each fraction of that list.
	searched  *formatted
	fractions int
}

func (n *formatted) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.Expression.Value(ctx)
	size, times := sizeOf(v), 1
	if n.fractions = size.Fractions; n.searched != nil {
		times = n.searched.fractions
	}
	switch {
	case size.Fractions > 0 && n.evaluator.checking:
		return cty.UnknownVal(v.Type()), diags
	case !n.evaluator.afford(times * size.formatting()):
		return failure(tooMuchWork)
	}
	return v, diags
}

// reference asks the evaluator for a value of the run.
type reference struct {
	hclsyntax.Expression
	evaluator *Evaluator
	name      string
}

func (n *reference) Value(*hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, err := n.evaluator.valueOf(n.name)
	if err != nil {
		return failure("%s.", err)
	}
	return v, nil
}

// recorded notes the strings that a part puts into the result, with the references that they come from.
type recorded struct {
	hclsyntax.Expression
	evaluator *Evaluator
	from      []string
}

func (n *recorded) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.Expression.Value(ctx)
	n.evaluator.record(v, n.from, false)
	return v, diags
}

// converted converts an operand before HCL does. HCL would not look at the size of a number that a string holds, and
// takes quadratic time to convert a long tuple to a list.
type converted struct {
	hclsyntax.Expression
	want    cty.Type
	divisor bool
}

func (n *converted) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.Expression.Value(ctx)
	switch {
	case diags.HasErrors() || v.IsNull() || !v.IsWhollyKnown():
		return v, diags
	case n.want == cty.Number:
		if v, diags = asNumber(v); !diags.HasErrors() && n.divisor && v.AsBigFloat().Sign() == 0 {
			return failure("The divisor is zero.")
		}
	case n.want.IsCollectionType() && n.want.ElementType() == cty.String && v.Type().IsTupleType() && v.LengthInt() > 0:
		return asStrings(v)
	}
	return v, diags
}

// asNumber converts a known value that is not null.
func asNumber(v cty.Value) (cty.Value, hcl.Diagnostics) {
	if v.Type() == cty.String && len(v.AsString()) > MaxNumberText {
		return failure("A number is needed, but this is a string of %d bytes.", len(v.AsString()))
	}
	number, err := convert.Convert(v, cty.Number)
	if err != nil {
		return failure("A number is needed, but this is %s that cannot be converted to a number. To compare times, use unixtime.", TypeName(v))
	}
	if problem := CheckMagnitude(number); problem != "" {
		return failure("%s", problem)
	}
	return number, nil
}

func asStrings(tuple cty.Value) (cty.Value, hcl.Diagnostics) {
	elements := tuple.AsValueSlice()
	for i, element := range elements {
		var err error
		if elements[i], err = convert.Convert(element, cty.String); err != nil || element.IsNull() {
			return failure("A list of strings is needed, and an element is %s.", TypeName(element))
		}
	}
	return cty.ListVal(elements), nil
}

// conditional evaluates only the chosen branch. HCL's own evaluates both, and requires them to have the same type.
type conditional struct {
	hclsyntax.Expression
	condition, yes, no hclsyntax.Expression
	// chosen is the branch that was evaluated.
	chosen hclsyntax.Expression
}

func (n *conditional) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	condition, diags := asCondition(n.condition.Value(ctx))
	switch {
	case diags.HasErrors():
		return cty.DynamicVal, diags
	case condition.IsKnown():
		n.chosen = n.no
		if condition.True() {
			n.chosen = n.yes
		}
		return n.chosen.Value(ctx)
	}
	yes, diags := n.yes.Value(ctx)
	no, more := n.no.Value(ctx)
	switch diags = append(diags, more...); {
	case diags.HasErrors():
	case yes.Type().Equals(no.Type()) && yes.Type().IsPrimitiveType():
		return cty.UnknownVal(yes.Type()), nil
	case IsList(yes) && IsList(no):
		return cty.UnknownVal(cty.List(cty.DynamicPseudoType)), nil
	}
	return cty.DynamicVal, diags
}

func asCondition(v cty.Value, diags hcl.Diagnostics) (cty.Value, hcl.Diagnostics) {
	if diags.HasErrors() {
		return v, diags
	}
	condition, err := convert.Convert(v, cty.Bool)
	if err != nil || condition.IsNull() {
		return failure("A condition must be true or false, but this is %s.", TypeName(v))
	}
	return condition, nil
}

// binary evaluates && and || from left to right, and refuses a comparison whose result is known from the types alone.
type binary struct {
	*hclsyntax.BinaryOpExpr
	evaluator *Evaluator
}

func (n *binary) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	logical := n.Op == hclsyntax.OpLogicalAnd || n.Op == hclsyntax.OpLogicalOr
	left, diags := n.LHS.Value(ctx)
	if logical {
		left, diags = asCondition(left, diags)
	}
	if diags.HasErrors() || logical && !n.evaluator.checking && left.True() == (n.Op == hclsyntax.OpLogicalOr) {
		return left, diags
	}
	right, diags := n.RHS.Value(ctx)
	if diags.HasErrors() {
		return right, diags
	}
	if n.Op == hclsyntax.OpEqual || n.Op == hclsyntax.OpNotEqual {
		if neverEqual(left, right, n.evaluator.checking) {
			return failure("This compares %s with %s, which are never equal. %s", TypeName(left), TypeName(right), convertOneSide)
		}
		left, right = asLiteral(left), asLiteral(right)
	}
	if a, b := sizeOf(left), sizeOf(right); a.Fractions > 0 && b.Fractions > 0 {
		if n.evaluator.checking {
			return cty.UnknownVal(n.Op.Type), nil
		}
		if !n.evaluator.afford(a.formatting() + b.formatting()) {
			return failure(tooMuchWork)
		}
	}
	operation := *n.BinaryOpExpr
	operation.LHS, operation.RHS = &hclsyntax.LiteralValueExpr{Val: left}, &hclsyntax.LiteralValueExpr{Val: right}
	return operation.Value(ctx)
}

// index names the key that is missing.
type index struct{ *hclsyntax.IndexExpr }

func (n *index) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	collection, diags := n.Collection.Value(ctx)
	key, more := n.Key.Value(ctx)
	if diags = append(diags, more...); diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	if collection.Type().IsPrimitiveType() {
		return failure("This is %s, which has no elements or keys. To read JSON, use jsondecode first.", TypeName(collection))
	}
	if !key.IsKnown() || key.IsNull() || !key.Type().IsPrimitiveType() || !collection.IsKnown() || collection.IsNull() {
		return hcl.Index(collection, key, &n.SrcRange)
	}
	if IsList(collection) {
		if key, diags = asNumber(key); diags.HasErrors() {
			return key, diags
		}
	}
	v, diags := hcl.Index(collection, key, &n.SrcRange)
	switch name, _ := convert.Convert(key, cty.String); {
	case !diags.HasErrors() || collection.Type().IsSetType():
		return v, diags
	case IsList(collection):
		return failure("There is no element %s in a list of %d.", name.AsString(), collection.LengthInt())
	default:
		return failure("There is no key \"%s\".", name.AsString())
	}
}
