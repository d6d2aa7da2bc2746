package jobspec

import (
	"math/big"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// texts reads a list of strings. With lenient set, numbers and bools are written
// out as strings.
func (f *fields) texts(name string, lenient bool) []string {
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if name == "args" && isExpression(v) && f.kind == "task" { // its result is flattened when the task starts
		return []string{v.AsString()}
	}
	if !isList(v) {
		f.errorf(name, wrongType, "%s must be a list of strings, but this is %s.%s", name, typeName(v), f.howToWrite(name, v))
		return nil
	}
	if v.LengthInt() == 0 || !f.hasTimeFor(name) {
		return nil
	}
	defer f.env.meter.stopwatch()()
	texts := make([]string, 0, v.LengthInt())
	for i, element := range v.AsValueSlice() {
		if name == "args" && f.kind == "task" {
			var problem string
			if texts, problem = f.env.written.appendArgs(texts, element); problem != "" {
				f.errorAt(name, f.element(name, i), wrongType, "Each element of args must be a string: %s.", problem)
				return nil
			}
			continue
		}
		s, problem := f.env.written.elementText(element, lenient)
		if problem != "" {
			f.errorAt(name, f.element(name, i), wrongType, "Each element of %s must be a string: %s.", name, problem)
			return nil
		}
		texts = append(texts, s)
	}
	return texts
}

// hasTimeFor reports whether the elements of an attribute may still be converted. If not, the error has been reported.
func (f *fields) hasTimeFor(name string) bool {
	if f.env.charge(0, f.at(name)) {
		return true
	}
	f.fail(name)
	return false
}

// isExpression reports whether a spelled value consists of one run-time expression.
func isExpression(v cty.Value) bool {
	if v.Type() != cty.String {
		return false
	}
	name, _ := model.OnlyReference(v.AsString())
	_, ok := model.ExprReference(name)
	return ok
}

// appendArgs appends an argument, or the elements of a list at any depth.
func (w *written) appendArgs(args []string, v cty.Value) (_ []string, problem string) {
	if v.IsNull() || !isList(v) {
		text, problem := w.elementText(v, true)
		return append(args, text), problem
	}
	for it := v.ElementIterator(); it.Next() && problem == ""; {
		_, element := it.Element()
		args, problem = w.appendArgs(args, element)
	}
	return args, problem
}

// textOrTexts reads a list of strings, or one. Numbers are written out.
func (f *fields) textOrTexts(name string) []string {
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if isList(v) {
		return f.texts(name, true)
	}
	s, problem := f.env.written.elementText(v, true)
	if problem != "" {
		f.errorf(name, wrongType, "%s must be a string or a list of strings: %s.", name, problem)
		return nil
	}
	return []string{s}
}

// table reads a map of strings; numbers and bools are written out as strings.
func (f *fields) table(name string) map[string]string {
	table, _ := f.tableWithNulls(name)
	return table
}

// tableWithNulls also returns the keys whose values are null, which only a task with a template may have.
func (f *fields) tableWithNulls(name string) (table map[string]string, nulls []string) {
	v, ok := f.value(name)
	if !ok {
		return nil, nil
	}
	if isExpression(v) {
		f.errorf(name, wrongType, "The keys of %s must be known when the job is applied. Move the expression into the values, as in { KEY = params.test ? \"a\" : \"b\" }.", name)
		return nil, nil
	}
	if !v.Type().IsObjectType() && !v.Type().IsMapType() {
		f.errorf(name, wrongType, `%s must be a map of strings, such as { key = "value" }, but this is %s.`, name, typeName(v))
		return nil, nil
	}
	// HCL lets the last of equal keys win, in silence.
	if object, ok := f.attrs[name].Expr.(*hclsyntax.ObjectConsExpr); ok && len(object.Items) != v.LengthInt() {
		f.errorf(name, invalidValue, "A key of %s appears twice. Give each key once.", name)
		return nil, nil
	}
	if v.LengthInt() == 0 || !f.hasTimeFor(name) {
		return nil, nil
	}
	defer f.env.meter.stopwatch()()
	table = make(map[string]string, v.LengthInt())
	for it := v.ElementIterator(); it.Next(); {
		key, element := it.Element()
		if element.IsNull() && f.template != nil {
			nulls = append(nulls, key.AsString())
			continue
		}
		s, problem := f.env.written.elementText(element, true)
		if problem != "" {
			f.errorAt(name, f.item(name, key.AsString()), wrongType, "Each value of %s must be a string: %s.", name, problem)
			return nil, nil
		}
		table[key.AsString()] = s
	}
	if len(table) == 0 {
		return nil, nulls
	}
	return table, nulls
}

// item returns where a value of a map stands.
func (f *fields) item(name, key string) hcl.Range {
	object, ok := f.attrs[name].Expr.(*hclsyntax.ObjectConsExpr)
	if !ok {
		return f.at(name)
	}
	for _, item := range object.Items {
		if !expr.IsConstantKey(item.KeyExpr) {
			continue
		}
		if v, diags := item.KeyExpr.Value(nil); !diags.HasErrors() && v.Type() == cty.String && v.AsString() == key {
			return item.ValueExpr.Range()
		}
	}
	return f.at(name)
}

// elementText returns an element of a list or a map as a string, or what is
// wrong with it. With lenient set, a number or a bool is written out.
func (w *written) elementText(v cty.Value, lenient bool) (s, problem string) {
	if !v.IsNull() && v.Type() == cty.String { // as nearly all are; converting costs ten times as much
		return v.AsString(), model.TextProblem(v.AsString())
	}
	if v.IsNull() || !v.Type().IsPrimitiveType() || !lenient {
		return "", "this is " + typeName(v)
	}
	text, err := convert.Convert(w.fit(v, cty.String), cty.String)
	if err != nil {
		return "", err.Error()
	}
	return text.AsString(), model.TextProblem(text.AsString())
}

// interval reads a list of two whole numbers.
func (f *fields) interval(name string) *[2]int64 {
	v, ok := f.value(name)
	if !ok {
		return nil
	}
	if !isList(v) || v.LengthInt() != 2 {
		f.errorf(name, wrongType, "%s must be a list of two whole numbers, such as [0, 1000]. The second number is not included in the range.", name)
		return nil
	}
	var ends [2]int64
	for i, element := range v.AsValueSlice() {
		if element.IsNull() || element.Type() != cty.Number {
			f.errorAt(name, f.element(name, i), wrongType, "Each end of %s must be a whole number, but this is %s.", name, typeName(element))
			return nil
		}
		n, accuracy := element.AsBigFloat().Int64()
		if accuracy != big.Exact {
			f.errorAt(name, f.element(name, i), invalidValue, "Each end of %s must be a whole number that fits in 63 bits.", name)
			return nil
		}
		ends[i] = n
	}
	return &ends
}

func isList(v cty.Value) bool { return expr.IsList(v) }
