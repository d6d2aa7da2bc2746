package expr

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
)

// In cty, values of different types are unequal. In a condition that would skip a task in every run without a message.

const convertOneSide = "Convert one side with tostring, tonumber or tobool, or declare the type of the param."

// kindOf names a type as the author of a job sees it. It returns "" if the type is not known.
func kindOf(t cty.Type) string {
	switch {
	case t == cty.DynamicPseudoType:
		return ""
	case t.IsPrimitiveType():
		return t.FriendlyName()
	case t.IsObjectType() || t.IsMapType():
		return "map"
	}
	return "list"
}

// neverEqual reports whether a comparison is a mistake. A field of JSON may be a map in one run and "" in the next, so
// lists and maps count only while checking, when their types hold for every run.
func neverEqual(left, right cty.Value, checking bool) bool {
	a, b := kindOf(left.Type()), kindOf(right.Type())
	if left.IsNull() || right.IsNull() || a == "" || b == "" {
		return false
	}
	return a != b && (checking || left.Type().IsPrimitiveType() && right.Type().IsPrimitiveType())
}

// asLiteral gives a value the types that it would have if it were written out. For example, split returns a list, which
// cty would never find equal to the tuple ["a"].
func asLiteral(v cty.Value) cty.Value {
	switch {
	case v.IsNull():
		return cty.NullVal(cty.DynamicPseudoType)
	case !v.IsKnown() || v.Type().IsPrimitiveType():
		return v
	case IsList(v):
		elements := v.AsValueSlice()
		for i := range elements {
			elements[i] = asLiteral(elements[i])
		}
		return cty.TupleVal(elements)
	}
	attributes := v.AsValueMap()
	for name := range attributes {
		attributes[name] = asLiteral(attributes[name])
	}
	return cty.ObjectVal(attributes)
}

// search is a call of contains. It refuses a list that has elements, but none of the value's type.
type search struct{ *hclsyntax.FunctionCallExpr }

func (n *search) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	list, diags := n.Args[0].Value(ctx)
	value, more := n.Args[1].Value(ctx)
	diags = append(diags, more...)
	if diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	list, value = asLiteral(list), asLiteral(value)
	switch kind := kindOf(list.Type()); {
	case kind == "":
	case kind != "list":
		return failure(`contains searches a list, but this is a %s. Use keys for a map, and split or jsondecode for a string.`, kind)
	case value.IsNull() && list.IsKnown():
		if found := slices.ContainsFunc(list.AsValueSlice(), cty.Value.IsNull); found || list.LengthInt() == 0 {
			return cty.BoolVal(found), nil
		}
	case !mayContain(list, kindOf(value.Type())):
		return failure("This looks for a %[1]s in a list that has no %[1]ss. %[2]s", kindOf(value.Type()), convertOneSide)
	}
	return callWith(ctx, n.FunctionCallExpr, list, value)
}

// mayContain reports whether a tuple or an unknown list is empty, or may have an element of a kind.
func mayContain(list cty.Value, kind string) bool {
	fits := func(t cty.Type) bool { return kind == "" || kindOf(t) == kind || kindOf(t) == "" && !list.IsKnown() }
	if t := list.Type(); t.IsTupleType() {
		return t.Length() == 0 || slices.ContainsFunc(t.TupleElementTypes(), fits)
	}
	return fits(list.Type().ElementType())
}

// callWith evaluates a call whose arguments have already been evaluated.
func callWith(ctx *hcl.EvalContext, n *hclsyntax.FunctionCallExpr, args ...cty.Value) (cty.Value, hcl.Diagnostics) {
	call := *n
	call.Args = nil
	for _, arg := range args {
		call.Args = append(call.Args, &hclsyntax.LiteralValueExpr{Val: arg})
	}
	return call.Value(ctx)
}
