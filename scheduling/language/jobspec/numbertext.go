package jobspec

import (
	"bytes"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
)

// A version 3.10 and a postcode 01234 are numbers to HCL, which writes them out as 3.1
// and 1234. Programs and params get them as they stand in the file, also by way of a
// variable or a local value. Keys of maps stay as HCL writes them: what is looked up by a
// number is found in whatever form that stands.
//
// A value of HCL has no room for such a note, but its number has: a rounding mode, for
// which nothing here asks. What computes from numbers takes them in the usual mode, see
// [plain], so that its result is written out as HCL does.

// written are the numbers that stand in the files otherwise than HCL writes them.
type written struct {
	// forms are how they stand there, by how HCL writes them. The mode of a number is the
	// place of its form in the list, from 1.
	forms map[string][]string
	// isCrowded: some number has more forms than there are modes, which was reported.
	isCrowded bool
}

// maxForms is how many forms of one number are kept in one call: the modes there are.
const maxForms = int(big.ToPositiveInf)

// mayHaveUnusualNumber reports whether a text has digits that begin with a needless zero, or that follow a point and end
// with a zero. A walk through the syntax costs far more, and so does a regular expression.
func mayHaveUnusualNumber(text []byte) bool {
	for start := 0; start < len(text); start++ {
		end := start
		for end < len(text) && '0' <= text[end] && text[end] <= '9' {
			end++
		}
		isFraction := start > 0 && text[start-1] == '.'
		if end > start+1 && text[start] == '0' || end > start && isFraction && text[end-1] == '0' {
			return true
		}
		start = end
	}
	return false
}

// read notes the numbers of a syntax tree. It returns warnings alone.
func (w *written) read(root hclsyntax.Node, s section) hcl.Diagnostics {
	if !mayHaveUnusualNumber(s.text()) {
		return nil
	}
	return hclsyntax.VisitAll(root, func(node hclsyntax.Node) hcl.Diagnostics {
		if literal, ok := node.(*hclsyntax.LiteralValueExpr); ok {
			return w.readNumber(literal, s.src.Bytes)
		}
		return nil
	})
}

// readNumber notes a number. One in a form too many is written out as HCL does.
func (w *written) readNumber(n *hclsyntax.LiteralValueExpr, src []byte) hcl.Diagnostics {
	if n.Val.Type() != cty.Number || !n.SrcRange.CanSliceBytes(src) || isUsualForm(n.SrcRange.SliceBytes(src)) {
		return nil
	}
	text := string(n.SrcRange.SliceBytes(src))
	noted, ok := w.note(n.Val, text)
	n.Val = noted
	if ok || w.isCrowded {
		return nil
	}
	w.isCrowded = true
	return hcl.Diagnostics{{
		Severity: hcl.DiagWarning, Summary: "Ambiguous number", Subject: n.SrcRange.Ptr(),
		Detail: fmt.Sprintf("The number %s is written in more than %d different ways, so it becomes %s when it is converted to a string here. Put it in quotes to keep its form.",
			text, maxForms, usualText(n.Val)),
	}}
}

// isUsualForm reports whether HCL writes a number out as it stands. One with an exponent
// is short for its digits, which programs get.
func isUsualForm(text []byte) bool {
	whole, fraction, hasPoint := bytes.Cut(text, []byte("."))
	return bytes.ContainsAny(text, "eE") || (len(whole) == 1 || whole[0] != '0') && (!hasPoint || fraction[len(fraction)-1] != '0')
}

// note returns a number that remembers how it was written. If that is one form too many,
// it returns the number as it is and false.
func (w *written) note(v cty.Value, text string) (cty.Value, bool) {
	usual := usualText(v)
	form := slices.Index(w.forms[usual], text)
	if form < 0 {
		if form = len(w.forms[usual]); form == maxForms {
			return v, false
		}
		w.forms[usual] = append(w.forms[usual], text)
	}
	number := v.AsBigFloat()
	return cty.NumberVal(number.SetMode(big.RoundingMode(form + 1))), true
}

func usualText(v cty.Value) string {
	text, err := convert.Convert(v, cty.String)
	if err != nil {
		return "" // which no number has
	}
	return text.AsString()
}

// text returns a number as it was written, if that is not the usual form.
func (w *written) text(v cty.Value) (string, bool) {
	if len(w.forms) == 0 || v.Type() != cty.Number || v.IsNull() || !v.IsKnown() {
		return "", false
	}
	form := int(v.AsBigFloat().Mode())
	if form == 0 {
		return "", false
	}
	forms := w.forms[usualText(v)]
	if form > len(forms) {
		return "", false
	}
	return forms[form-1], true
}

// fit makes texts of the numbers in a value that are to become texts anyway, by a
// conversion to the type want.
func (w *written) fit(v cty.Value, want cty.Type) cty.Value {
	if len(w.forms) == 0 || v.IsNull() || !v.IsKnown() {
		return v
	}
	var within func(name string) cty.Type
	switch {
	case want == cty.String:
		if text, ok := w.text(v); ok {
			return cty.StringVal(text)
		}
		return v
	case want.IsCollectionType():
		within = func(string) cty.Type { return want.ElementType() }
	case want.IsObjectType():
		within = func(name string) cty.Type {
			if want.HasAttribute(name) {
				return want.AttributeType(name)
			}
			return cty.DynamicPseudoType
		}
	default:
		return v
	}
	switch t := v.Type(); {
	case t.IsTupleType():
		elements := v.AsValueSlice()
		for i := range elements {
			elements[i] = w.fit(elements[i], within(""))
		}
		return cty.TupleVal(elements)
	case t.IsObjectType():
		elements := v.AsValueMap()
		for name := range elements {
			elements[name] = w.fit(elements[name], within(name))
		}
		return cty.ObjectVal(elements)
	}
	return v
}

// textual is a part of an expression whose value becomes a text, or texts.
type textual struct {
	hclsyntax.Expression
	written *written
	want    cty.Type
}

func (e *textual) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := e.Expression.Value(ctx)
	return e.written.fit(v, e.want), diags
}

// plain returns a number without the form in which it was written.
func plain(v cty.Value) cty.Value {
	if v.Type() != cty.Number || v.IsNull() || !v.IsKnown() {
		return v
	}
	number := v.AsBigFloat()
	if number.Mode() == big.ToNearestEven {
		return v
	}
	return cty.NumberVal(number.SetMode(big.ToNearestEven))
}

// operand is what an operator computes from.
type operand struct{ hclsyntax.Expression }

func (e *operand) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := e.Expression.Value(ctx)
	return plain(v), diags
}

// computing returns a function that takes its numbers without the form in which they were
// written: some hand the mode of an argument on to what they make of it.
func computing(f function.Function) function.Function {
	return function.New(&function.Spec{
		Params: f.Params(), VarParam: f.VarParam(),
		Type: f.ReturnTypeForValues,
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			args = slices.Clone(args)
			for i := range args {
				args[i] = plain(args[i])
			}
			return f.Call(args)
		},
	})
}

// formatting returns the function format, which writes numbers out as they were written.
// %#v writes a text in quotes, and a number without.
func (w *written) formatting(f function.Function) function.Function {
	return function.New(&function.Spec{
		Params: f.Params(), VarParam: f.VarParam(),
		Type: f.ReturnTypeForValues,
		Impl: func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			args = slices.Clone(args)
			for i := 1; i < len(args) && !strings.Contains(args[0].AsString(), "#"); i++ {
				args[i] = w.fit(args[i], cty.String)
			}
			return f.Call(args)
		},
	})
}

// negative returns -3.10 as one number, or nil for what is more than that.
func (w *written) negative(n *hclsyntax.UnaryOpExpr) hclsyntax.Expression {
	literal, ok := n.Val.(*hclsyntax.LiteralValueExpr)
	if !ok || n.Op != hclsyntax.OpNegate {
		return nil
	}
	text, ok := w.text(literal.Val)
	if !ok || strings.Trim(text, "0.") == "" {
		return nil
	}
	v, ok := w.note(literal.Val.Negate(), "-"+text)
	if !ok {
		return nil
	}
	return &hclsyntax.LiteralValueExpr{Val: v, SrcRange: n.SrcRange}
}
