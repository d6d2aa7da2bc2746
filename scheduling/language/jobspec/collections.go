package jobspec

import (
	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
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
	case t.IsTupleType() && want.IsTupleType() && t.Length() == want.Length():
		return collectEach(v, want.TupleElementType)
	case t.IsObjectType() && (want.IsMapType() || want.IsObjectType()) && v.LengthInt() > 0:
		return collectAttributes(v.AsValueMap(), want)
	}
	return v
}

// collectEach collects each element of a tuple to a type of its own. It returns any other value unchanged.
func collectEach(v cty.Value, want func(i int) cty.Type) cty.Value {
	if v.IsNull() || !v.IsKnown() || !v.Type().IsTupleType() {
		return v
	}
	elements := v.AsValueSlice()
	for i := range elements {
		elements[i] = collect(elements[i], want(i))
	}
	return cty.TupleVal(elements)
}

// collectAttributes collects the attributes of an object. want is a map type or an object type.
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

// listArgument is an argument of a function that takes a list, or a last argument that is expanded into several.
type listArgument struct {
	hclsyntax.Expression
	// want returns the type of the function's parameter that is i places after this argument.
	want     func(i int) cty.Type
	expanded bool
}

func (e *listArgument) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := e.Expression.Value(ctx)
	if !e.expanded {
		return collect(v, e.want(0)), diags
	}
	return collectEach(v, e.want), diags
}

// collectingDefault wraps lookup, which converts its default to the type of the map's elements.
func collectingDefault(lookup function.Function) function.Function {
	collected := func(args []cty.Value) []cty.Value {
		return []cty.Value{args[0], args[1], collectDefault(args[0], args[2])}
	}
	return function.New(&function.Spec{
		Params: lookup.Params(),
		Type:   func(args []cty.Value) (cty.Type, error) { return lookup.ReturnTypeForValues(collected(args)) },
		Impl:   func(args []cty.Value, _ cty.Type) (cty.Value, error) { return lookup.Call(collected(args)) },
	})
}

func collectDefault(table, fallback cty.Value) cty.Value {
	if t := table.Type(); t.IsMapType() {
		return collect(fallback, t.ElementType())
	}
	return fallback
}
