package expr

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxNodes bounds the parts of an expression. A constant counts as one part, however large it is.
const MaxNodes = 256

// SecretFunction is the function that stands for a secret of the job's namespace.
const SecretFunction = "secret"

// Compile checks the source of an expression, and returns the form in which a task stores it. An error is a sentence.
func Compile(source string) (model.Expr, error) {
	p, err := compile(source, nil)
	if err != nil {
		return model.Expr{}, err
	}
	return p.Expr, nil
}

// program is a parsed expression whose parts call back into an evaluator.
type program struct {
	model.Expr
	root hclsyntax.Expression
	// required are the references whose text may be in the result, and that are neither tested nor given a default.
	required []string
}

// compile parses an expression. Without an evaluator, the result must not be evaluated.
func compile(source string, e *Evaluator) (*program, error) {
	if err := checkShape(source); err != nil {
		return nil, err
	}
	parsed, diags := hclsyntax.ParseExpression([]byte(source), "", hcl.InitialPos)
	if diags.HasErrors() {
		return nil, errorOf(diags)
	}
	c := &compiler{evaluator: e}
	root, copies := c.part(parsed, position{result: true, secrets: true})
	required := slices.DeleteFunc(sorted(copies), func(name string) bool { return slices.Contains(c.optional, name) })
	return &program{model.Expr{Source: source, Reads: sorted(c.reads), Copies: sorted(copies), Format: c.format}, root, required}, c.err
}

func sorted(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

var errTooManyNodes = sentence(fmt.Sprintf("The expression has more than %d parts: let a task compute the value.", MaxNodes))

// checkShape refuses source that would be dangerous to parse. The parser recurses for each bracket and operator.
func checkShape(source string) error {
	const maxNumberBytes = 700 // the digits of the largest number
	if len(source) > model.MaxExprBytes {
		return sentence(fmt.Sprintf("With its local values and variables, the expression has more than %d bytes: let a task compute the value.", model.MaxExprBytes))
	}
	tokens, diags := hclsyntax.LexExpression([]byte(source), "", hcl.InitialPos)
	if diags.HasErrors() {
		return errorOf(diags)
	}
	depth, unary := 0, 0
	for i := range tokens {
		t := &tokens[i]
		if unary++; t.Type != hclsyntax.TokenBang && t.Type != hclsyntax.TokenMinus {
			unary = 0
		}
		switch t.Type {
		case hclsyntax.TokenOBrace, hclsyntax.TokenOBrack, hclsyntax.TokenOParen, hclsyntax.TokenTemplateInterp, hclsyntax.TokenTemplateControl:
			depth++
		case hclsyntax.TokenCBrace, hclsyntax.TokenCBrack, hclsyntax.TokenCParen, hclsyntax.TokenTemplateSeqEnd:
			depth = max(depth-1, 0)
		case hclsyntax.TokenNumberLit:
			if len(t.Bytes) > maxNumberBytes || bytes.ContainsAny(t.Bytes, "eE") {
				return sentence("A number is too long, or has an exponent: write its digits.")
			}
		}
		if depth > MaxNodes || unary > MaxNodes {
			return errTooManyNodes
		}
	}
	return nil
}

// sentence is an error whose text is one or more complete sentences, as HCL's diagnostics have them.
type sentence string

func (s sentence) Error() string { return string(s) }

func errorOf(diags hcl.Diagnostics) error {
	for _, d := range diags {
		if d.Severity == hcl.DiagError {
			return sentence(d.Detail)
		}
	}
	return errors.New("no error was reported")
}

// position describes how the value of a part is used.
type position struct {
	// result is set if the value, if it is used at all, goes into the expression's result unchanged.
	result bool
	// secrets is set if nothing is computed from the value, so that it may be or contain a secret.
	secrets bool
}

// compiler replaces the parts of an expression with parts that are bounded, and finds their references.
type compiler struct {
	evaluator *Evaluator
	nodes     int
	reads     []string
	err       error
	// optional are the references that the expression tests, or gives a default.
	optional []string
	// joins counts the parts that build a string from several others.
	joins int
	// operands counts the operands that enclose the current part.
	operands int
	// format is the value of [model.Expr.Format].
	format int
}

func (c *compiler) refuse(format string, args ...any) {
	if c.err == nil {
		c.err = sentence(fmt.Sprintf(format, args...))
	}
}

// part compiles one part. copies lists the references whose text may be in the part's value.
func (c *compiler) part(n hclsyntax.Expression, at position) (_ hclsyntax.Expression, copies []string) {
	if wrapped, ok := n.(*hclsyntax.ParenthesesExpr); ok {
		return c.part(wrapped.Expression, at)
	}
	if c.nodes++; c.nodes > MaxNodes && c.err == nil {
		c.err = errTooManyNodes
	}
	if c.err != nil || IsConstant(n) {
		return &bounded{Expression: n, evaluator: c.evaluator, constant: true, operand: c.operands > 0}, nil
	}
	joins := c.joins
	if structure, copies := c.structure(n, at); structure != nil {
		return &bounded{Expression: structure, evaluator: c.evaluator, joins: c.joins > joins}, copies
	}
	computed, copies := c.computation(n, at)
	computed = &bounded{Expression: computed, evaluator: c.evaluator, joins: c.joins > joins}
	if at.result && len(copies) > 0 {
		computed = &recorded{computed, c.evaluator, sorted(copies)}
	}
	return computed, copies
}

func (c *compiler) parts(nodes []hclsyntax.Expression, at position) (compiled []hclsyntax.Expression, copies []string) {
	for _, n := range nodes {
		one, more := c.part(n, at)
		compiled, copies = append(compiled, one), append(copies, more...)
	}
	return compiled, copies
}

// operand compiles a part whose text cannot reach the result.
func (c *compiler) operand(n hclsyntax.Expression, want cty.Type) *converted {
	c.operands++
	readBefore := len(c.reads)
	compiled, _ := c.part(n, position{})
	c.optional = append(c.optional, c.reads[readBefore:]...)
	c.operands--
	return &converted{Expression: compiled, want: want}
}

// structure compiles a part that only arranges or chooses the values within it. It returns nil for other parts.
func (c *compiler) structure(n hclsyntax.Expression, at position) (_ hclsyntax.Expression, copies []string) {
	switch n := n.(type) {
	case *hclsyntax.ConditionalExpr:
		condition := c.operand(n.Condition, cty.Bool)
		branches, copies := c.parts([]hclsyntax.Expression{n.TrueResult, n.FalseResult}, at)
		return &conditional{Expression: n, condition: condition, yes: branches[0], no: branches[1]}, copies
	case *hclsyntax.TemplateWrapExpr:
		return c.part(n.Wrapped, at)
	case *hclsyntax.TemplateExpr:
		c.joins++
		n.Parts, copies = c.parts(n.Parts, at)
		for i, part := range n.Parts {
			n.Parts[i] = &formatted{Expression: part, evaluator: c.evaluator}
		}
		return n, copies
	case *hclsyntax.TupleConsExpr:
		n.Exprs, copies = c.parts(n.Exprs, at)
		return n, copies
	case *hclsyntax.FunctionCallExpr:
		if n.Name == "concat" || n.Name == "flatten" || n.Name == "coalesce" {
			return c.call(n, position{result: at.result})
		}
	}
	return nil, nil
}

// computation compiles a reference, or a part that computes a new value.
func (c *compiler) computation(n hclsyntax.Expression, at position) (_ hclsyntax.Expression, copies []string) {
	within := position{secrets: at.secrets}
	switch n := n.(type) {
	case *hclsyntax.ScopeTraversalExpr:
		return c.reference(n)
	case *hclsyntax.FunctionCallExpr:
		if n.Name == SecretFunction {
			return c.secret(n, at), nil
		}
		return c.call(n, position{})
	case *hclsyntax.BinaryOpExpr:
		types := n.Op.Impl.Params()
		left, right := c.operand(n.LHS, types[0].Type), c.operand(n.RHS, types[1].Type)
		right.divisor = n.Op == hclsyntax.OpDivide || n.Op == hclsyntax.OpModulo
		n.LHS, n.RHS = left, right
		return &binary{n, c.evaluator}, nil
	case *hclsyntax.UnaryOpExpr:
		n.Val = c.operand(n.Val, n.Op.Impl.Params()[0].Type)
		return n, nil
	case *hclsyntax.ObjectConsExpr:
		return c.object(n, within)
	case *hclsyntax.IndexExpr:
		n.Collection, copies = c.part(n.Collection, within)
		n.Key = &formatted{Expression: c.operand(n.Key, cty.DynamicPseudoType), evaluator: c.evaluator}
		return &index{n}, copies
	case *hclsyntax.RelativeTraversalExpr:
		return c.steps(n, within)
	}
	c.refuse("Loops and splat expressions cannot use values that are known only when the job runs. To repeat a task for each item of an output, use shards with items_from.")
	return n, nil
}

func (c *compiler) object(n *hclsyntax.ObjectConsExpr, at position) (_ hclsyntax.Expression, copies []string) {
	for i := range n.Items {
		item := &n.Items[i]
		if !IsConstantKey(item.KeyExpr) {
			c.refuse("The keys of a map must be known when the job is applied.")
		}
		value, more := c.part(item.ValueExpr, at)
		item.ValueExpr, copies = value, append(copies, more...)
	}
	return n, copies
}

// steps compiles attributes and constant indexes as index expressions, which convert their keys safely.
func (c *compiler) steps(n *hclsyntax.RelativeTraversalExpr, at position) (hclsyntax.Expression, []string) {
	compiled, copies := c.part(n.Source, at)
	for _, step := range n.Traversal {
		key := &hclsyntax.LiteralValueExpr{SrcRange: step.SourceRange()}
		switch step := step.(type) {
		case hcl.TraverseAttr:
			key.Val = cty.StringVal(step.Name)
		case hcl.TraverseIndex:
			key.Val = step.Key
		}
		compiled = &index{&hclsyntax.IndexExpr{Collection: compiled, Key: key, SrcRange: n.SrcRange}}
	}
	return compiled, copies
}

func (c *compiler) reference(n *hclsyntax.ScopeTraversalExpr) (_ hclsyntax.Expression, copies []string) {
	name, ok := ReferenceName(n.Traversal)
	name = input.Name(name)
	if _, secret := model.SecretReference(name); !ok || secret || model.CheckReference(name) != nil {
		c.refuse("There is no value %.100s.", name)
	}
	c.reads = append(c.reads, name)
	return &reference{n, c.evaluator, name}, []string{name}
}

func (c *compiler) secret(n *hclsyntax.FunctionCallExpr, at position) hclsyntax.Expression {
	if !at.secrets {
		c.refuse("%s", SecretOperand)
	}
	if len(n.Args) == 1 && !n.ExpandFinal && IsConstant(n.Args[0]) {
		if v, diags := n.Args[0].Value(nil); !diags.HasErrors() && v.Type() == cty.String && model.CheckName(input.Name(v.AsString())) == nil {
			name := "secrets." + input.Name(v.AsString())
			c.reads = append(c.reads, name)
			return &reference{n, c.evaluator, name}
		}
	}
	c.refuse(`secret takes the name of one secret, as in secret("NAME").`)
	return n
}

// SecretOperand explains why nothing can be computed from a secret.
const SecretOperand = `A secret cannot be used in a computation. Use it unchanged, insert it into a string such as "Bearer ${secret("NAME")}", or choose between secrets with a condition.`

func (c *compiler) call(n *hclsyntax.FunctionCallExpr, at position) (_ hclsyntax.Expression, copies []string) {
	f, known := utcFunctions()[n.Name]
	switch {
	case NeverAtRunTime(n.Name):
		c.refuse(`%s cannot take values that are known only when the job runs. Use a template such as "${a}-${b}", or compute the value in the command.`, n.Name)
	case !known:
		c.refuse("There is no function named %.64q.", n.Name)
	case n.ExpandFinal:
		c.refuse("A list that is known only when the job runs cannot be expanded into arguments.")
	}
	if c.err != nil {
		return n, nil
	}
	if n.Name == "urlencode" {
		c.format = model.FeatureURLEncoding.Format()
	}
	if n.Name == "join" || n.Name == "replace" {
		c.joins++
	}
	var searched *formatted
	readsLast := false
	for i, arg := range n.Args {
		compiled, more := c.part(arg, at)
		readsLast = len(more) > 0
		if !slices.Contains(arranging, n.Name) {
			charged := &formatted{Expression: compiled, evaluator: c.evaluator, searched: searched}
			if compiled = charged; n.Name == "contains" {
				searched = charged
			}
		}
		n.Args[i] = &converted{Expression: compiled, want: ParameterType(n.Name, f, i)}
		if n.Name == "coalesce" && i < len(n.Args)-1 {
			c.optional = append(c.optional, more...)
		}
		if isKey := n.Name == "lookup" && i == 1; i < builtins[n.Name].copies && !isKey {
			copies = append(copies, more...)
		}
	}
	return c.wrapCall(n, readsLast), copies
}

// wrapCall returns the node that evaluates a compiled call. readsLast is true if its last argument has a reference.
func (c *compiler) wrapCall(n *hclsyntax.FunctionCallExpr, readsLast bool) hclsyntax.Expression {
	switch {
	case n.Name == "coalesce" && readsLast:
		return &nonEmpty{n}
	case n.Name == "contains" && len(n.Args) == 2:
		return &search{n}
	case len(n.Args) == 1 && (n.Name == "jsondecode" || rewriters[n.Name] != nil):
		return &exactCall{n, c.evaluator}
	}
	return n
}

// ReferenceName spells a reference as a job's texts do; tasks["a"] is the same as tasks.a. ok is false if a step is
// neither a name nor a string.
func ReferenceName(t hcl.Traversal) (name string, ok bool) {
	var b strings.Builder
	for _, step := range t {
		switch s := step.(type) {
		case hcl.TraverseRoot:
			b.WriteString(s.Name)
		case hcl.TraverseAttr:
			b.WriteString("." + s.Name)
		case hcl.TraverseIndex:
			if s.Key.Type() != cty.String {
				return b.String(), false
			}
			b.WriteString("." + s.Key.AsString())
		default:
			return b.String(), false
		}
	}
	return b.String(), true
}

// IsConstant reports whether an expression consists of literals, so that its value is no larger than its source.
func IsConstant(n hclsyntax.Expression) bool {
	switch n := n.(type) {
	case *hclsyntax.LiteralValueExpr:
		return true
	case *hclsyntax.TemplateExpr:
		return n.IsStringLiteral()
	case *hclsyntax.TupleConsExpr:
		return !slices.ContainsFunc(n.Exprs, func(e hclsyntax.Expression) bool { return !IsConstant(e) })
	case *hclsyntax.ObjectConsExpr:
		return !slices.ContainsFunc(n.Items, func(i hclsyntax.ObjectConsItem) bool { return !IsConstantKey(i.KeyExpr) || !IsConstant(i.ValueExpr) })
	}
	return false
}

// IsConstantKey is IsConstant for the key of a map. It also accepts a bare word, which as a key is a string.
func IsConstantKey(n hclsyntax.Expression) bool {
	key, ok := n.(*hclsyntax.ObjectConsKeyExpr)
	if !ok || key.ForceNonLiteral {
		return ok && IsConstant(key.Wrapped)
	}
	_, bare := key.Wrapped.(*hclsyntax.ScopeTraversalExpr)
	return bare || IsConstant(key.Wrapped)
}
