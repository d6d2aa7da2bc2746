package jobspec

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// A value that is known only when a job runs is deferred. While a file is evaluated, a mark stands for it: a string that
// no file can contain, because it has a random part. Templates, lists, maps and local values carry marks like any other
// string. An operation whose result depends on a mark is deferred itself, and its source is built from the values of its
// operands (see deferring.go). In the end, each mark in a task becomes a reference such as ${run.id} or ${expr.0}.

// deferred is a reference to a run, a secret, or an expression that uses those.
type deferred struct {
	// name is set for a reference or a secret, as a spec spells it.
	name string
	// source is its HCL source. compound is set if that needs parentheses as an operand, and conditional if it needs them
	// even as a condition.
	source                string
	compound, conditional bool
	// refs are its references, each name once.
	refs []runRef
	at   hcl.Range
}

// marks holds the deferred values of one call.
type marks struct {
	// prefix begins each mark. The index of the value and a semicolon follow it.
	prefix string
	values []*deferred
}

// deferredCost is the work that a deferred value counts as, besides its source.
const deferredCost = 20

// mark returns the string that stands for a deferred value.
func (e *env) mark(d *deferred) cty.Value {
	m := &e.marks
	if m.prefix == "" {
		m.prefix = "\x00" + rand.Text()
	}
	e.meter.spend(deferredCost+len(d.refs)*nodeCost+len(d.source)>>byteShift, d.at)
	m.values = append(m.values, d)
	return cty.StringVal(m.prefix + strconv.Itoa(len(m.values)-1) + ";")
}

// markReference returns the mark of a reference or a secret.
func (e *env) markReference(name string, at hcl.Range) cty.Value {
	return e.mark(&deferred{name: name, source: expr.ReferenceSource(name), refs: []runRef{{name: name, at: at}}, at: at})
}

// piece is literal text, followed by a deferred value unless it is the last piece of its string.
type piece struct {
	text  string
	index int
	value *deferred
}

// split cuts a string at its marks. Marks are always whole, because no function gets to see one.
func (m *marks) split(s string) (pieces []piece) {
	for m.prefix != "" {
		before, rest, found := strings.Cut(s, m.prefix)
		if !found {
			break
		}
		digits, after, _ := strings.Cut(rest, ";")
		index, _ := strconv.Atoi(digits)
		pieces, s = append(pieces, piece{before, index, m.values[index]}), after
	}
	return append(pieces, piece{text: s})
}

// isMarked reports whether a value is a string with a mark.
func (m *marks) isMarked(v cty.Value) bool {
	return len(m.values) > 0 && v.Type() == cty.String && v.IsKnown() && !v.IsNull() && strings.Contains(v.AsString(), m.prefix)
}

// whole returns the deferred value that a value stands for, if it is exactly one mark. It may then have any type.
func (m *marks) whole(v cty.Value) *deferred {
	if !m.isMarked(v) {
		return nil
	}
	if pieces := m.split(v.AsString()); len(pieces) == 2 && pieces[0].text == "" && pieces[1].text == "" {
		return pieces[0].value
	}
	return nil
}

// first returns the first deferred value at any depth of a value, or nil.
func (m *marks) first(v cty.Value) *deferred {
	switch {
	case m.isMarked(v):
		return m.split(v.AsString())[0].value
	case len(m.values) == 0 || !v.IsKnown() || v.IsNull() || !v.CanIterateElements():
		return nil
	}
	for it := v.ElementIterator(); it.Next(); {
		_, element := it.Element()
		if d := m.first(element); d != nil {
			return d
		}
	}
	return nil
}

// describe names a deferred value in a message.
func (d *deferred) describe() string {
	if d.name != "" {
		return d.name
	}
	return model.ClipWhole(d.source, 80)
}

// hasSecret reports whether a deferred value may be or contain a secret.
func (d *deferred) hasSecret() bool {
	return slices.ContainsFunc(d.refs, func(ref runRef) bool { return isSecret(ref.name) })
}

func isSecret(name string) bool {
	_, ok := model.SecretReference(name)
	return ok
}

// sourceWriter builds a deferred expression from literal source and from values.
type sourceWriter struct {
	env    *env
	source strings.Builder
	result deferred
}

func (e *env) newSource(at hcl.Range) *sourceWriter {
	return &sourceWriter{env: e, result: deferred{at: at}}
}

func (w *sourceWriter) write(parts ...string) {
	for _, part := range parts {
		w.source.WriteString(part)
	}
	if w.source.Len() > model.MaxExprBytes {
		stop(w.result.at, tooMuch, "With its local values and variables, this expression has more than %d bytes, and it is evaluated each time the job runs. "+
			"Let a task compute the value.", model.MaxExprBytes)
	}
}

// finish returns the mark of the expression.
func (w *sourceWriter) finish(compound bool) cty.Value {
	w.result.source, w.result.compound = w.source.String(), compound
	return w.env.mark(&w.result)
}

// operand is like value, but it puts parentheses around a compound expression.
func (w *sourceWriter) operand(v cty.Value) {
	if d := w.env.marks.whole(v); d != nil && d.compound {
		w.write("(")
		defer w.write(")")
	}
	w.value(v)
}

// collection writes a value from which an element is selected. Without parentheses, a key would extend a reference.
func (w *sourceWriter) collection(v cty.Value) {
	if d := w.env.marks.whole(v); v.Type().IsPrimitiveType() && (d == nil || d.compound || d.name != "") {
		w.write("(")
		defer w.write(")")
	}
	w.value(v)
}

// value writes the source of a value.
func (w *sourceWriter) value(v cty.Value) {
	switch t := v.Type(); {
	case v.IsNull():
		w.write("null")
	case t == cty.String:
		w.text(v)
	case t == cty.Bool:
		w.write(strconv.FormatBool(v.True()))
	case t == cty.Number:
		if form, unusual := w.env.written.text(v); unusual { // such as 3.10; arithmetic converts it back
			w.write(`"`, form, `"`)
		} else {
			w.write(usualText(v))
		}
	case isList(v):
		w.write("[")
		w.list(v.AsValueSlice())
		w.write("]")
	default:
		w.write("{")
		for it, separator := v.ElementIterator(), " "; it.Next(); separator = ", " {
			key, element := it.Element()
			w.write(separator, `"`, expr.Escape(key.AsString()), `" = `)
			w.value(element)
		}
		w.write(" }")
	}
}

func (w *sourceWriter) list(values []cty.Value) {
	for i, v := range values {
		if i > 0 {
			w.write(", ")
		}
		w.value(v)
	}
}

func (w *sourceWriter) text(v cty.Value) {
	if d := w.env.marks.whole(v); d != nil {
		w.include(d)
		return
	}
	w.write(`"`)
	for _, p := range w.env.marks.split(v.AsString()) {
		if w.write(expr.Escape(p.text)); p.value != nil {
			w.write("${")
			w.include(p.value)
			w.write("}")
		}
	}
	w.write(`"`)
}

func (w *sourceWriter) include(d *deferred) {
	w.write(d.source)
	for _, ref := range d.refs {
		if !slices.ContainsFunc(w.result.refs, func(known runRef) bool { return known.name == ref.name }) {
			w.result.refs = append(w.result.refs, ref)
		}
	}
}

// refuseDeferred ends the evaluation if a value depends on a run. rule says why it must not.
func (e *env) refuseDeferred(v cty.Value, at hcl.Range, rule string) {
	switch d := e.marks.first(v); {
	case d == nil:
	case d.hasSecret():
		stop(at, secretNotAllowed, "%s", whereSecretsStand)
	default:
		stop(at, referenceNotAllowed, "%s", onlyAtRunTime(d.describe(), rule))
	}
}

func onlyAtRunTime(what, rule string) string {
	return fmt.Sprintf("%s is known only when the job runs. %s", what, rule)
}
