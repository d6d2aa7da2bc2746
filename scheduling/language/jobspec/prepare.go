package jobspec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// preparer checks the references of one expression and makes a copy of it whose
// parts are metered.
type preparer struct {
	env   *env
	scope *scope
	// bound are the names of the for expressions around.
	bound []string
	// hint is what the author of an unknown reference probably meant.
	hint string
	// inText is the part of a string that is being prepared.
	inText hclsyntax.Expression
	// refs collects the references to a run where they may stand; else it is nil.
	refs *runRefs
	// mayDefer is set once a part has been prepared whose value may be deferred.
	mayDefer bool
}

// expr prepares one part.
func (p *preparer) expr(n hclsyntax.Expression) hclsyntax.Expression {
	if expr.IsConstant(n) {
		return n
	}
	p.env.meter.spend(prepareCost, n.Range())
	switch n := n.(type) {
	case *hclsyntax.ScopeTraversalExpr:
		return p.reference(n)
	case *hclsyntax.ParenthesesExpr:
		return &hclsyntax.ParenthesesExpr{Expression: p.expr(n.Expression), SrcRange: n.SrcRange}
	case *hclsyntax.ConditionalExpr:
		c := *n
		c.Condition, c.TrueResult, c.FalseResult = p.expr(n.Condition), p.expr(n.TrueResult), p.expr(n.FalseResult)
		return p.part(&conditional{&c, p.env})
	case *hclsyntax.TemplateExpr, *hclsyntax.TemplateWrapExpr, *hclsyntax.TemplateJoinExpr:
		return p.template(n)
	case *hclsyntax.TupleConsExpr, *hclsyntax.ObjectConsExpr, *hclsyntax.ObjectConsKeyExpr, *hclsyntax.ForExpr:
		return p.collection(n)
	case *hclsyntax.FunctionCallExpr:
		return p.call(n)
	case *hclsyntax.BinaryOpExpr, *hclsyntax.UnaryOpExpr:
		return p.operation(n)
	default:
		return p.access(n)
	}
}

// part meters what takes a part of a value, made what makes a new one.
func (p *preparer) part(n hclsyntax.Expression) hclsyntax.Expression {
	return &metered{Expression: n, meter: p.env.meter}
}

func (p *preparer) made(n hclsyntax.Expression) hclsyntax.Expression {
	if m, ok := n.(*metered); ok && m.made > 0 {
		return n
	}
	return p.times(1, n)
}

// times meters what costs more than its size tells.
func (p *preparer) times(factor int, n hclsyntax.Expression) hclsyntax.Expression {
	return &metered{Expression: n, meter: p.env.meter, made: factor}
}

func (p *preparer) list(nodes []hclsyntax.Expression) []hclsyntax.Expression {
	prepared := make([]hclsyntax.Expression, len(nodes))
	for i, n := range nodes {
		prepared[i] = p.expr(n)
	}
	return prepared
}

func (p *preparer) template(n hclsyntax.Expression) hclsyntax.Expression {
	outside := p.hint
	defer func() { p.hint = outside }()
	p.hint = shellHint
	switch n := n.(type) {
	case *hclsyntax.TemplateWrapExpr:
		return &hclsyntax.TemplateWrapExpr{Wrapped: p.expr(n.Wrapped), SrcRange: n.SrcRange}
	case *hclsyntax.TemplateJoinExpr:
		return p.made(&hclsyntax.TemplateJoinExpr{Tuple: p.textual(p.expr(n.Tuple), cty.List(cty.String))})
	case *hclsyntax.TemplateExpr:
		parts := make([]hclsyntax.Expression, len(n.Parts))
		for i, part := range n.Parts {
			p.inText = part
			parts[i] = p.textual(p.expr(part), cty.String)
		}
		template := &hclsyntax.TemplateExpr{Parts: parts, SrcRange: n.SrcRange}
		if p.mayDefer {
			return p.made(&stringTemplate{template, p.env})
		}
		return p.made(template)
	}
	return n
}

func (p *preparer) collection(n hclsyntax.Expression) hclsyntax.Expression {
	switch n := n.(type) {
	case *hclsyntax.TupleConsExpr:
		c := *n
		c.Exprs = p.list(n.Exprs)
		return p.made(&c)
	case *hclsyntax.ObjectConsExpr:
		c := *n
		c.Items = make([]hclsyntax.ObjectConsItem, len(n.Items))
		for i, item := range n.Items {
			c.Items[i] = hclsyntax.ObjectConsItem{KeyExpr: p.key(item.KeyExpr), ValueExpr: p.expr(item.ValueExpr)}
		}
		return p.made(&c)
	case *hclsyntax.ObjectConsKeyExpr:
		if _, word := n.Wrapped.(*hclsyntax.ScopeTraversalExpr); word && !n.ForceNonLiteral {
			return n
		}
		return &hclsyntax.ObjectConsKeyExpr{Wrapped: p.expr(n.Wrapped), ForceNonLiteral: n.ForceNonLiteral}
	case *hclsyntax.ForExpr:
		return p.loop(n)
	}
	return n
}

func (p *preparer) key(n hclsyntax.Expression) hclsyntax.Expression {
	return p.known(p.expr(n), knownKey)
}

func (p *preparer) loop(n *hclsyntax.ForExpr) hclsyntax.Expression {
	c := *n
	c.CollExpr = p.known(p.expr(n.CollExpr), noLoops)
	outside := p.bound
	defer func() { p.bound = outside }()
	p.bound = append(slices.Clip(p.bound), n.KeyVar, n.ValVar)
	for _, name := range []string{n.KeyVar, n.ValVar} {
		if slices.Contains(reservedNames, name) {
			stop(n.OpenRange, "Reserved name", "A for expression cannot name its variable %q, which is reserved. Use another name.", name)
		}
	}
	if n.KeyExpr != nil {
		c.KeyExpr = p.key(n.KeyExpr)
	}
	// Each turn costs something, whatever it evaluates.
	if n.CondExpr != nil {
		c.CondExpr = p.part(p.known(p.expr(n.CondExpr), noLoops))
	}
	c.ValExpr = p.part(p.expr(n.ValExpr))
	return p.made(&c)
}

func (p *preparer) operation(n hclsyntax.Expression) hclsyntax.Expression {
	switch n := n.(type) {
	case *hclsyntax.BinaryOpExpr:
		c := *n
		types := n.Op.Impl.Params()
		left, right := p.operand(n.LHS, types[0].Type, 1), p.operand(n.RHS, types[1].Type, 1)
		left.Expression, right.Expression = &operand{left.Expression}, &operand{right.Expression}
		right.divisor = n.Op == hclsyntax.OpDivide || n.Op == hclsyntax.OpModulo
		c.LHS, c.RHS = left, right
		return p.made(p.deferrable(&c, p.env.postponeOperator(n.Op, n.SrcRange), &c.LHS, &c.RHS))
	case *hclsyntax.UnaryOpExpr:
		if number := p.env.written.negative(n); number != nil {
			return number
		}
		c := *n
		c.Val = p.operand(n.Val, n.Op.Impl.Params()[0].Type, 1)
		return p.made(p.deferrable(&c, p.env.postponeOperator(n.Op, n.SrcRange), &c.Val))
	}
	return n
}

// operand prepares what a function or an operator takes, which looks at all of it.
func (p *preparer) operand(n hclsyntax.Expression, want cty.Type, factor int) *metered {
	return &metered{Expression: p.textual(p.expr(n), want), meter: p.env.meter, made: factor, number: want == cty.Number}
}

// textual marks what becomes a text, or texts, if want is such a type.
func (p *preparer) textual(n hclsyntax.Expression, want cty.Type) hclsyntax.Expression {
	if len(p.env.written.forms) == 0 || want == cty.DynamicPseudoType || want == cty.Number || want == cty.Bool {
		return n
	}
	return &textual{n, p.env.written, want}
}

func (p *preparer) call(n *hclsyntax.FunctionCallExpr) hclsyntax.Expression {
	f, static := p.env.root.ctx.Functions[n.Name]
	switch {
	case n.Name == secretFunction:
		return p.secretCall(n)
	case n.Name == fileFunction:
		return p.fileCall(n)
	case expr.OnlyAtRunTime(n.Name), n.Name == LiteralFunction:
		if p.mayDefer = true; p.refs == nil || p.refs.onlySecrets {
			stop(n.NameRange, referenceNotAllowed, "%s", onlyAtRunTime("The result of "+n.Name, whereReferencesStand))
		}
	case !static:
		stop(n.NameRange, "Unknown function", "There is no function named %q.%s", n.Name, cmp.Or(outsideFunction(n.Name), input.Suggest(n.Name, functionNames())))
	}
	c := *n
	c.Args = make([]hclsyntax.Expression, len(n.Args))
	operands := make([]*hclsyntax.Expression, len(n.Args))
	for i, arg := range n.Args {
		want := cty.DynamicPseudoType
		if static && !(n.ExpandFinal && i == len(n.Args)-1) {
			want = expr.ParameterType(n.Name, f, i)
		}
		c.Args[i], operands[i] = p.operand(arg, want, callFactor), &c.Args[i]
	}
	if isSelection(n) {
		return p.made(p.selection(&c, operands))
	}
	call := p.deferrable(&c, p.env.postponeCall(n), operands...)
	// Wrap the arguments after deferrable, because a postponed call must keep them as they were written.
	if static {
		for i := range c.Args {
			if expanded := n.ExpandFinal && i == len(n.Args)-1; expanded || expr.ParameterType(n.Name, f, i).IsListType() {
				c.Args[i] = &listArgument{c.Args[i], func(j int) cty.Type { return expr.ParameterType(n.Name, f, i+j) }, expanded}
			}
		}
	}
	return p.made(call)
}

// access prepares an index, an attribute or a splat of a value.
func (p *preparer) access(n hclsyntax.Expression) hclsyntax.Expression {
	switch n := n.(type) {
	case *hclsyntax.AnonSymbolExpr:
		return n
	case *hclsyntax.RelativeTraversalExpr:
		c := *n
		checkKeys(n.Traversal)
		if c.Source = p.expr(n.Source); p.mayDefer {
			return p.part(&traversal{n, p.env, c.Source, n.Traversal})
		}
		return p.part(&c)
	case *hclsyntax.IndexExpr:
		c := *n
		c.Collection = p.expr(n.Collection)
		c.Key = &metered{Expression: p.expr(n.Key), meter: p.env.meter, key: true}
		return p.part(p.deferrable(&c, p.env.postponeIndex(n.SrcRange), &c.Collection, &c.Key))
	case *hclsyntax.SplatExpr:
		c := *n
		c.Source = p.known(p.expr(n.Source), noLoops)
		c.Each = p.expr(n.Each)
		return p.times(splatFactor, &c)
	}
	stop(n.Range(), "Unsupported syntax", "Job files do not support this form of expression.")
	return nil
}

// What the author of an unknown reference probably meant, outside of a text and
// inside of one. %[1]s is the reference's first word.
const (
	quotesHint = `To write a word, put it in quotes: "%[1]s".`
	shellHint  = "For a variable of the shell, write $%[1]s, or $${%[1]s}." + useFile
)

// reservedNames begin references, and cannot be bound to other things.
var reservedNames = append([]string{"var", "local"}, runRoots...)

// reference checks that what is referred to exists.
func (p *preparer) reference(n *hclsyntax.ScopeTraversalExpr) hclsyntax.Expression {
	checkKeys(n.Traversal)
	root := n.Traversal.RootName()
	switch {
	case slices.Contains(p.bound, root), p.scope.binds(root):
		return p.variable(n, p.scope.deferred)
	case p.inText == hclsyntax.Expression(n) && len(n.Traversal) == 1 && slices.Contains(reservedNames, root):
		stop(n.SrcRange, "Incomplete reference", "%s must be followed by a name, as in %[1]s.name. "+shellHint, root)
	case root == "var":
		checkNamed(p, n, p.env.vars, p.env.failedVars, "variable", `variable "%s" {}`)
		return p.part(n)
	case root == "local":
		checkNamed(p, n, p.env.localBlocks, p.env.failedLocals, "local value", "locals { %s = … }")
		name, _ := secondName(n.Traversal)
		return p.variable(n, p.env.deferredLocals[name])
	case slices.Contains(runRoots, root):
		return p.runReference(n)
	case root == "locals":
		stop(n.SrcRange, "Unknown variable", `There is no "locals" here. Write local.NAME, without the "s".`)
	case root == "task_template":
		stop(n.SrcRange, "Unknown variable", `A template is not a value. Write its name in quotes: use = "NAME".`)
	case root == "each":
		stop(n.SrcRange, "Unknown variable", `"each" is not available here. In a task with shards, the element is shard.item. `+
			`In the content of a dynamic block, use the block's name instead: dynamic "task" provides task.key and task.value.`)
	}
	if strings.HasPrefix(root, "NOMAD_") {
		stop(n.SrcRange, "Unknown variable", "There is no %s here. Use params.NAME, run.id, node.name or shard.index. "+
			"A task has no directory of its own, but with workspace = true in the job, run.workspace is one for the run.", root)
	}
	if name, ok := secondName(n.Traversal); ok && foreignReference(root, name) != "" {
		stop(n.SrcRange, "Unknown variable", "There is no %q here. %s", root, foreignReference(root, name))
	}
	stop(n.SrcRange, "Unknown variable", "There is no variable named %q. "+fmt.Sprintf(p.hint, root), root)
	return nil
}

// variable prepares a reference to a value that is known to exist. deferred is set if it may contain deferred values.
func (p *preparer) variable(n *hclsyntax.ScopeTraversalExpr, deferred bool) hclsyntax.Expression {
	if p.mayDefer = p.mayDefer || deferred; !p.mayDefer {
		return p.part(n)
	}
	return p.part(&traversal{n, p.env, &hclsyntax.ScopeTraversalExpr{Traversal: n.Traversal[:1], SrcRange: n.SrcRange}, n.Traversal[1:]})
}

// checkNamed checks a reference to a variable or a local value.
func checkNamed[T any](p *preparer, n *hclsyntax.ScopeTraversalExpr, declared map[string]T, failed map[string]bool, kind, form string) {
	root := n.Traversal.RootName()
	if p.scope.constant {
		stop(n.SrcRange, "Reference not allowed", "This value cannot refer to other values. Use a locals block for values that are derived from variables.")
	}
	name, ok := secondName(n.Traversal)
	if !ok {
		stop(n.SrcRange, "Incomplete reference", "%s must be followed by a name, as in %s.name.", root, root)
	}
	if p.scope.only != "" && name != p.scope.only {
		stop(n.SrcRange, "Reference not allowed", "The condition of a validation block can refer only to its own variable, var.%s.", p.scope.only)
	}
	if failed[name] {
		panic(&abort{}) // what is wrong with it was reported
	}
	if _, ok := declared[name]; !ok {
		names := slices.Sorted(maps.Keys(declared))
		stop(n.SrcRange, "Unknown "+kind, "There is no %s named %q. Declare it with: "+form+".%s", kind, name, name, input.Suggest(name, names))
	}
}

// checkKeys refuses keys that are long: a list takes a text for a number.
func checkKeys(t hcl.Traversal) {
	for _, step := range t {
		if index, ok := step.(hcl.TraverseIndex); ok {
			checkKey(index.Key, index.SrcRange)
		}
	}
}

// secondName returns "x" of var.x and var["x"].
func secondName(t hcl.Traversal) (string, bool) {
	if len(t) < 2 {
		return "", false
	}
	switch step := t[1].(type) {
	case hcl.TraverseAttr:
		return step.Name, true
	case hcl.TraverseIndex:
		if step.Key.Type() == cty.String {
			return step.Key.AsString(), true
		}
	}
	return "", false
}
