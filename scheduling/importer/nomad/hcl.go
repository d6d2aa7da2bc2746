package nomad

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
)

// Bounds of what the variables of a file may make.
const (
	maxWork  = 16 << 20 // bytes of text, with 32 for each value
	maxDepth = 50
)

// converter turns HCL into a tree. It evaluates literals, the defaults of variables and local values. Anything
// else stays as its source and is noted, so that no file can make it compute for long.
type converter struct {
	text   string
	values map[string]hclsyntax.Expression // by "var.NAME" and "local.NAME"
	work   int
	job    *draft.Job
}

// readHCL returns the job blocks of a file, each with the job that has its notes.
func readHCL(file draft.File) (jobs []*draft.Job, entries []*tree.Node, err error) {
	parsed, diags := jobspec.Parse(jobspec.Source{Name: file.Name, Bytes: []byte(file.Text)})
	if diags.HasErrors() {
		problem := jobspec.Problems(diags)[0]
		return nil, nil, syntaxError(file.Text, problem.Line, problem.Summary, problem.Detail)
	}
	body := parsed.Body.(*hclsyntax.Body) //nolint:errcheck // Parse reads this syntax alone
	c := &converter{text: file.Text, values: declared(body)}
	for _, block := range body.Blocks {
		if block.Type == "job" {
			c.job = (&tree.Node{Line: block.TypeRange.Start.Line, Source: c.source(block.Range())}).NewJob(file.Name, "nomad")
			jobs, entries = append(jobs, c.job), append(entries, c.block(block))
		}
	}
	if c.work > maxWork {
		return nil, nil, fmt.Errorf("the variables of the file refer to themselves, or expand to more than %d MiB", maxWork>>20)
	}
	return jobs, entries, nil
}

func declared(body *hclsyntax.Body) map[string]hclsyntax.Expression {
	values := map[string]hclsyntax.Expression{}
	for _, block := range body.Blocks {
		for name, a := range block.Body.Attributes {
			switch {
			case block.Type == "locals":
				values["local."+name] = a.Expr
			case block.Type == "variables":
				values["var."+name] = a.Expr
			case block.Type == "variable" && name == "default" && len(block.Labels) == 1:
				values["var."+block.Labels[0]] = a.Expr
			}
		}
	}
	return values
}

func (c *converter) source(r hcl.Range) string { return c.text[r.Start.Byte:r.End.Byte] }

// block returns a block as an object. Its label is the member "name".
func (c *converter) block(b *hclsyntax.Block) *tree.Node {
	n := &tree.Node{Key: b.Type, Line: b.TypeRange.Start.Line, Children: []*tree.Node{}}
	if len(b.Labels) > 0 {
		n.Children = append(n.Children, &tree.Node{Key: "name", Text: b.Labels[0]})
	}
	if b.Type == "dynamic" {
		c.job.NoteAt(c.job.File, n.Line, draft.Paused, "rota does not evaluate dynamic blocks: import the output of \"nomad job run -output\" instead")
	}
	byPlace := func(a, b *hclsyntax.Attribute) int { return cmp.Compare(a.SrcRange.Start.Byte, b.SrcRange.Start.Byte) }
	for _, a := range slices.SortedFunc(maps.Values(b.Body.Attributes), byPlace) {
		child := c.value(a.Expr, 0)
		child.Key, n.Children = a.Name, append(n.Children, child)
	}
	for _, inner := range b.Body.Blocks {
		child := c.block(inner)
		if len(child.Children) == 0 && inner.Type == "vault" { // it means something by itself
			child.Text = "true"
		}
		n.Children = append(n.Children, child)
	}
	return n
}

func (c *converter) value(expr hclsyntax.Expression, depth int) *tree.Node {
	n := &tree.Node{Line: expr.Range().Start.Line}
	if c.work += 32; depth > maxDepth || c.work > maxWork {
		c.work = maxWork + 1
		return n
	}
	switch e := expr.(type) {
	case *hclsyntax.LiteralValueExpr:
		n.Text = c.literal(e)
	case *hclsyntax.TemplateWrapExpr:
		return c.value(e.Wrapped, depth+1)
	case *hclsyntax.ParenthesesExpr:
		return c.value(e.Expression, depth+1)
	case *hclsyntax.TemplateExpr:
		var b strings.Builder
		for _, part := range e.Parts {
			b.WriteString(c.value(part, depth+1).Text)
		}
		n.Text = b.String()
	case *hclsyntax.TupleConsExpr:
		n.IsList = true
		for _, item := range e.Exprs {
			n.Children = append(n.Children, c.value(item, depth+1))
		}
	case *hclsyntax.ObjectConsExpr:
		n.Children = c.members(e, depth)
	default:
		source := c.source(expr.Range())
		if known, ok := c.values[source]; ok {
			return c.value(known, depth+1)
		}
		n.Text = c.unknown(expr, source)
	}
	c.work += len(n.Text)
	return n
}

func (c *converter) literal(e *hclsyntax.LiteralValueExpr) string {
	if e.Val.IsNull() {
		return ""
	} else if e.Val.Type() == cty.String {
		return e.Val.AsString()
	}
	return c.source(e.Range())
}

func (c *converter) members(e *hclsyntax.ObjectConsExpr, depth int) []*tree.Node {
	members := []*tree.Node{}
	for _, item := range e.Items {
		child := c.value(item.ValueExpr, depth+1)
		child.Key = hcl.ExprAsKeyword(item.KeyExpr)
		if key, ok := item.KeyExpr.(*hclsyntax.ObjectConsKeyExpr); ok && (child.Key == "" || key.ForceNonLiteral) {
			child.Key = c.value(key.Wrapped, depth+1).Text
		}
		members = append(members, child)
	}
	return members
}

// unknown returns the text for an expression that is not evaluated here. Nomad fills in some names when a task starts.
func (c *converter) unknown(expr hclsyntax.Expression, source string) string {
	if _, negative := expr.(*hclsyntax.UnaryOpExpr); negative && strings.Trim(source, "-0123456789") == "" {
		return source
	}
	if _, isName := expr.(*hclsyntax.ScopeTraversalExpr); !isName || strings.HasPrefix(source, "var.") || strings.HasPrefix(source, "local.") {
		c.job.NoteAt(c.job.File, expr.Range().Start.Line, draft.Paused, "rota cannot evaluate %.60s: import the output of \"nomad job run -output\" instead", source)
	}
	return "${" + source + "}"
}
