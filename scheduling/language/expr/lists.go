package expr

import (
	"errors"

	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"
)

// concatFunc makes one list of several, whatever types their elements have. The
// library's looks for a type that fits them all, which takes long for some.
var concatFunc = function.New(&function.Spec{
	VarParam: &function.Parameter{Name: "lists", Type: cty.DynamicPseudoType},
	Type:     typeOf(concat),
	Impl:     implOf(concat),
})

func concat(args []cty.Value) (cty.Value, error) {
	var all []cty.Value
	for i, list := range args {
		if !IsList(list) {
			return cty.NilVal, function.NewArgErrorf(i, "a list is needed, and this is %s", TypeName(list))
		}
		all = append(all, list.AsValueSlice()...)
	}
	return cty.TupleVal(all), nil
}

// distinctFunc drops repeated strings, numbers and bools, in a time that grows
// with the length of the list and not with its square.
var distinctFunc = function.New(&function.Spec{
	Params: []function.Parameter{{Name: "list", Type: cty.DynamicPseudoType}},
	Type:   typeOf(distinct),
	Impl:   implOf(distinct),
})

func distinct(args []cty.Value) (cty.Value, error) {
	if !IsList(args[0]) {
		return cty.NilVal, function.NewArgErrorf(0, "a list is needed, and this is %s", TypeName(args[0]))
	}
	type key struct{ kind, text string }
	seen := map[key]bool{}
	var kept []cty.Value
	for _, v := range args[0].AsValueSlice() {
		if v.IsNull() || !v.Type().IsPrimitiveType() {
			return cty.NilVal, function.NewArgErrorf(0, "the elements are strings, numbers or bools, and one is %s", TypeName(v))
		}
		text, err := convert.Convert(v, cty.String)
		if err != nil {
			return cty.NilVal, function.NewArgError(0, err)
		}
		k := key{v.Type().FriendlyName(), text.AsString()}
		if !seen[k] {
			seen[k] = true
			kept = append(kept, v)
		}
	}
	return cty.TupleVal(kept), nil
}

// coalesceFunc returns the first argument that is neither null nor "", or else a last argument of "".
var coalesceFunc = function.New(&function.Spec{
	VarParam: &function.Parameter{Name: "values", Type: cty.DynamicPseudoType, AllowNull: true, AllowDynamicType: true},
	Type:     typeOf(coalesce),
	Impl:     implOf(coalesce),
})

func coalesce(args []cty.Value) (cty.Value, error) {
	for i, v := range args {
		if !v.IsNull() && (i == len(args)-1 || v.Type() != cty.String || v.AsString() != "") {
			return v, nil
		}
	}
	return cty.NilVal, errors.New("all arguments are null or empty")
}

// lookupFunc also accepts null as the default.
var lookupFunc = function.New(&function.Spec{
	Params: append(stdlib.LookupFunc.Params()[:2], function.Parameter{Name: "default", Type: cty.DynamicPseudoType, AllowNull: true, AllowDynamicType: true}),
	Type: func(args []cty.Value) (cty.Type, error) {
		v, err := Lookup(args[0], args[1], args[2])
		return v.Type(), err
	},
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) { return Lookup(args[0], args[1], args[2]) },
})

// Lookup computes the function lookup in a time that does not depend on the size of the map. key must be a string, and
// only the default may be null.
func Lookup(table, key, fallback cty.Value) (_ cty.Value, err error) {
	switch t := table.Type(); {
	case t.IsMapType():
		if fallback, err = convert.Convert(fallback, t.ElementType()); err != nil {
			return cty.DynamicVal, function.NewArgErrorf(2, "the default value must have the same type as the map elements")
		}
		if has := table.HasIndex(key); !has.IsKnown() || has.True() {
			return table.Index(key), nil
		}
	case !t.IsObjectType():
		return cty.DynamicVal, function.NewArgErrorf(0, "a map is needed, and this is %s", TypeName(table))
	case !key.IsKnown():
		return cty.DynamicVal, nil
	case t.HasAttribute(key.AsString()):
		return table.GetAttr(key.AsString()), nil
	}
	return fallback, nil
}

// lengthFunc counts the characters of a text or the elements of anything else.
var lengthFunc = function.New(&function.Spec{
	Params: []function.Parameter{{Name: "value", Type: cty.DynamicPseudoType}},
	Type: func(args []cty.Value) (cty.Type, error) {
		if t := args[0].Type(); t.IsPrimitiveType() && t != cty.String {
			return cty.NilType, function.NewArgErrorf(0, "a string, a list or a map is needed, and this is %s", TypeName(args[0]))
		}
		return cty.Number, nil
	},
	Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
		if args[0].Type() == cty.String {
			return stdlib.Strlen(args[0])
		}
		return cty.NumberIntVal(int64(args[0].LengthInt())), nil
	},
})

// typeOf makes a function whose result's type depends on the values of its
// arguments: it is known once they are.
func typeOf(compute func([]cty.Value) (cty.Value, error)) function.TypeFunc {
	return func(args []cty.Value) (cty.Type, error) {
		for _, a := range args {
			if !a.IsWhollyKnown() {
				return cty.DynamicPseudoType, nil
			}
		}
		v, err := compute(args)
		if err != nil {
			return cty.NilType, err
		}
		return v.Type(), nil
	}
}

func implOf(compute func([]cty.Value) (cty.Value, error)) function.ImplFunc {
	return func(args []cty.Value, _ cty.Type) (cty.Value, error) { return compute(args) }
}
