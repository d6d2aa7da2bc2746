package jobspec

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// This file has the parts of an expression that may meet a deferred value. The preparer uses them only after it has
// seen that one can occur.

// deferrable is an operation that evaluates its operands first, and is deferred if they do not yet determine its result.
type deferrable struct {
	hclsyntax.Expression
	operands []*memo
	// postpone returns the mark of the deferred operation or the result of a selector, or false to evaluate the operation.
	postpone func(operands []cty.Value) (cty.Value, bool)
}

// memo is an operand whose operation has already evaluated it.
type memo struct {
	hclsyntax.Expression
	value cty.Value
}

func (m *memo) Value(*hcl.EvalContext) (cty.Value, hcl.Diagnostics) { return m.value, nil }

func (n *deferrable) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	values := make([]cty.Value, len(n.operands))
	for i, operand := range n.operands {
		var diags hcl.Diagnostics
		if values[i], diags = operand.Expression.Value(ctx); diags.HasErrors() {
			return cty.DynamicVal, diags
		}
		operand.value = values[i]
	}
	if v, postponed := n.postpone(values); postponed {
		return v, nil
	}
	return n.Expression.Value(ctx)
}

// deferrable wraps an operation, given pointers to its prepared operands.
func (p *preparer) deferrable(n hclsyntax.Expression, postpone func([]cty.Value) (cty.Value, bool), operands ...*hclsyntax.Expression) hclsyntax.Expression {
	if !p.mayDefer {
		return n
	}
	return newDeferrable(n, postpone, operands)
}

func newDeferrable(n hclsyntax.Expression, postpone func([]cty.Value) (cty.Value, bool), operands []*hclsyntax.Expression) *deferrable {
	d := &deferrable{Expression: n, postpone: postpone}
	for _, operand := range operands {
		m := &memo{Expression: *operand}
		d.operands, *operand = append(d.operands, m), m
	}
	return d
}

// anyDeferred reports whether the operands of a computation depend on a run. It refuses secrets among them.
func (e *env) anyDeferred(operands []cty.Value, at hcl.Range) bool {
	if !slices.ContainsFunc(operands, func(v cty.Value) bool { return e.marks.first(v) != nil }) {
		return false
	}
	w := e.newSource(at)
	if w.list(operands); w.result.hasSecret() {
		stop(at, secretNotAllowed, "%s", expr.SecretOperand)
	}
	return true
}

var operators = map[*hclsyntax.Operation]string{
	hclsyntax.OpLogicalOr: "||", hclsyntax.OpLogicalAnd: "&&", hclsyntax.OpLogicalNot: "!", hclsyntax.OpNegate: "-",
	hclsyntax.OpEqual: "==", hclsyntax.OpNotEqual: "!=",
	hclsyntax.OpGreaterThan: ">", hclsyntax.OpGreaterThanOrEqual: ">=", hclsyntax.OpLessThan: "<", hclsyntax.OpLessThanOrEqual: "<=",
	hclsyntax.OpAdd: "+", hclsyntax.OpSubtract: "-", hclsyntax.OpMultiply: "*", hclsyntax.OpDivide: "/", hclsyntax.OpModulo: "%",
}

// postponeOperator defers an operator with one or two operands.
func (e *env) postponeOperator(op *hclsyntax.Operation, at hcl.Range) func([]cty.Value) (cty.Value, bool) {
	return func(operands []cty.Value) (cty.Value, bool) {
		if !e.anyDeferred(operands, at) {
			return cty.NilVal, false
		}
		w := e.newSource(at)
		if len(operands) == 2 {
			w.operand(operands[0])
			w.write(" ", operators[op], " ")
		} else {
			w.write(operators[op])
		}
		w.operand(operands[len(operands)-1])
		return w.finish(true), true
	}
}

// rearranges reports whether a function only moves the elements of the list or map that is its argument at an index.
// Such a function can be evaluated although those elements are deferred, which keeps the keys of env known.
func rearranges(name string, i int) bool {
	switch name {
	case "merge", "concat", "keys", "values", "length", "reverse":
		return true
	case "element", "slice":
		return i == 0
	case "lookup":
		return i != 1
	}
	return name == "zipmap" && i == 1
}

// postponeCall defers a call of a function.
func (e *env) postponeCall(n *hclsyntax.FunctionCallExpr) func([]cty.Value) (cty.Value, bool) {
	return func(args []cty.Value) (cty.Value, bool) {
		if last := len(args) - 1; n.ExpandFinal && last >= 0 {
			if e.marks.isMarked(args[last]) {
				e.refuseDeferred(args[last], n.Range(), "It cannot be expanded into arguments.")
			}
			if args[last].IsNull() || !isList(args[last]) {
				return cty.NilVal, false // HCL reports it
			}
			args = append(args[:last:last], args[last].AsValueSlice()...)
		}
		if n.Name == LiteralFunction {
			return e.deferLiteral(args, n.Range()), true
		}
		needed := expr.OnlyAtRunTime(n.Name)
		for i, arg := range args {
			moved := rearranges(n.Name, i) && (!e.marks.isMarked(arg) || n.Name == "lookup" && i == 2)
			needed = needed || !moved && e.marks.first(arg) != nil
		}
		if !needed {
			return cty.NilVal, false
		}
		if e.anyDeferred(args, n.Range()); expr.NeverAtRunTime(n.Name) {
			e.refuseDeferred(cty.TupleVal(args), n.Range(), n.Name+` cannot take such a value. Use a template such as "${a}-${b}", or compute the value in the command.`)
		}
		w := e.newSource(n.Range())
		w.write(n.Name, "(")
		w.list(args)
		w.write(")")
		return w.finish(false), true
	}
}

func (e *env) deferLiteral(args []cty.Value, at hcl.Range) cty.Value {
	if len(args) != 1 || args[0].Type() != cty.String || args[0].IsNull() || e.marks.isMarked(args[0]) {
		stop(at, invalidExpression, `literal takes one string without references, as in literal("*.log").`)
	}
	w := e.newSource(at)
	w.value(args[0])
	return w.finish(false)
}

// postponeIndex defers the selection of an element.
func (e *env) postponeIndex(at hcl.Range) func([]cty.Value) (cty.Value, bool) {
	return func(operands []cty.Value) (cty.Value, bool) {
		collection, key := operands[0], operands[1]
		if !e.marks.isMarked(collection) && !e.anyDeferred(operands[1:], at) {
			return cty.NilVal, false
		}
		return e.deferIndex(collection, key, at), true
	}
}

// deferIndex returns the mark of an element of a value. A known key completes a reference such as tasks["a"].
func (e *env) deferIndex(collection, key cty.Value, at hcl.Range) cty.Value {
	known := key.Type() == cty.String && !key.IsNull() && !e.marks.isMarked(key)
	if d := e.marks.whole(collection); d != nil && isIncomplete(d.name) {
		if !known {
			stop(at, referenceNotAllowed, "What follows %s must be a name that is known when the job is applied.", d.name)
		}
		return e.markReference(d.name+"."+key.AsString(), at)
	}
	w := e.newSource(at)
	if w.collection(collection); known {
		w.write(expr.Step(key.AsString()))
	} else {
		w.write("[")
		w.value(plain(key))
		w.write("]")
	}
	return w.finish(false)
}

// isIncomplete reports whether a name is only the beginning of a reference.
func isIncomplete(name string) bool {
	_, complete := model.TaskReference(name)
	return slices.Contains(runRoots, name) || name == "node.labels" || strings.HasPrefix(name, "tasks.") && !complete
}

// traversal selects attributes and elements one by one, because a deferred value may be on the way.
type traversal struct {
	hclsyntax.Expression
	env    *env
	source hclsyntax.Expression
	steps  hcl.Traversal
}

func (n *traversal) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.source.Value(ctx)
	for _, step := range n.steps {
		if diags.HasErrors() {
			break
		}
		if !n.env.marks.isMarked(v) {
			v, diags = step.TraversalStep(v)
			continue
		}
		switch step := step.(type) {
		case hcl.TraverseAttr:
			v = n.env.deferIndex(v, cty.StringVal(step.Name), n.Range())
		case hcl.TraverseIndex:
			v = n.env.deferIndex(v, step.Key, n.Range())
		}
	}
	return v, diags
}

// deferCondition returns the mark of a conditional whose condition is deferred.
func (e *env) deferCondition(n *hclsyntax.ConditionalExpr, condition cty.Value, ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	e.anyDeferred([]cty.Value{condition}, n.Condition.Range())
	yes, diags := n.TrueResult.Value(ctx)
	no, more := n.FalseResult.Value(ctx)
	if diags = append(diags, more...); diags.HasErrors() {
		return cty.DynamicVal, diags
	}
	w := e.newSource(n.SrcRange)
	if d := e.marks.whole(condition); d != nil && !d.conditional {
		w.value(condition)
	} else {
		w.operand(condition)
	}
	w.write(" ? ")
	w.operand(yes)
	w.write(" : ")
	w.value(no)
	w.result.conditional = true
	return w.finish(true), nil
}

// stringTemplate is a template whose result must stay a string even if it turns out to consist of one deferred value.
type stringTemplate struct {
	hclsyntax.Expression
	env *env
}

func (n *stringTemplate) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.Expression.Value(ctx)
	if d := n.env.marks.whole(v); d != nil && !d.hasSecret() {
		text := *d
		text.source, text.compound, text.conditional = "tostring("+d.source+")", false, false
		v = n.env.mark(&text)
	}
	return v, diags
}

// known is a part whose value must not be deferred.
type known struct {
	hclsyntax.Expression
	env  *env
	rule string
}

func (n *known) Value(ctx *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	v, diags := n.Expression.Value(ctx)
	if n.env.marks.isMarked(v) {
		n.env.refuseDeferred(v, n.Range(), n.rule)
	}
	return v, diags
}

// Rules for the parts that cannot be deferred.
const (
	noLoops  = "A loop cannot depend on it. To repeat a task for each item of an output, use shards with items_from."
	knownKey = "The keys of a map must be known when the job is applied."
)

func (p *preparer) known(n hclsyntax.Expression, rule string) hclsyntax.Expression {
	if !p.mayDefer {
		return n
	}
	return &known{n, p.env, rule}
}
