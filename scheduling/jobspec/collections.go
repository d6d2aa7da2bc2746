package jobspec

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
)

// collect prepares a value for its conversion to the type want: it turns the tuples and objects in it into the lists
// and maps that the type asks for. cty does that too, but compares the type of each element with that of every other,
// which takes minutes for 100,000 elements. Parts that do not fit the type are left for cty to report.
func collect(v cty.Value, want cty.Type) cty.Value {
	if v.IsNull() || !v.IsKnown() || want.HasDynamicTypes() {
		return v
	}
	switch t := v.Type(); {
	case t.IsTupleType() && (want.IsListType() || want.IsSetType()) && v.LengthInt() > 0:
		elements, fit := v.AsValueSlice(), want.IsListType()
		for i := range elements {
			elements[i] = convertIfPossible(elements[i], want.ElementType())
			fit = fit && elements[i].Type().Equals(want.ElementType())
		}
		if fit {
			return cty.ListVal(elements)
		}
		return cty.TupleVal(elements)
	case t.IsObjectType() && (want.IsMapType() || want.IsObjectType()) && v.LengthInt() > 0:
		return collectAttributes(v.AsValueMap(), want)
	}
	return v
}

// collectAttributes is collect for the attributes of an object. want is a map type or an object type.
func collectAttributes(attributes map[string]cty.Value, want cty.Type) cty.Value {
	fit := want.IsMapType()
	for name, v := range attributes {
		if want.IsMapType() {
			attributes[name] = convertIfPossible(v, want.ElementType())
			fit = fit && attributes[name].Type().Equals(want.ElementType())
		} else if want.HasAttribute(name) {
			attributes[name] = collect(v, want.AttributeType(name))
		}
	}
	if fit {
		return cty.MapVal(attributes)
	}
	return cty.ObjectVal(attributes)
}

func convertIfPossible(v cty.Value, want cty.Type) cty.Value {
	v = collect(v, want)
	if converted, err := convert.Convert(v, want); err == nil {
		return converted
	}
	return v
}

// listArgument is an argument of a function that takes a list.
type listArgument struct {
	hclsyntax.Expression
	want cty.Type
}

// longTuple is the length from which an argument is collected. A shorter one is cheap to convert, and keeps the types
// of its elements in case the call is postponed to run time.
const longTuple = 64

func (e *listArgument) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := e.Expression.Value(ctx)
	if v.IsKnown() && !v.IsNull() && v.Type().IsTupleType() && v.LengthInt() >= longTuple {
		v = collect(v, e.want)
	}
	return v, diags
}
