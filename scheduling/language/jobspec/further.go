package jobspec

import (
	"bytes"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

// An error usually ends the work on its file or its expression. This file finds the further problems behind the most
// common errors, so that the author can fix them all at once.

const invalidEscape = "Invalid escape sequence"

// doubleBraces matches an expression of GitHub Actions.
var doubleBraces = lazyregexp.New(`\$\{\{ *[\w.()-][^{}\n"=:]*\}\}`)

// parseDespiteHabits returns the syntax of a section whose only errors are invalid escapes and double braces, and those
// errors. For any other section, it returns nil and the given errors.
func parseDespiteHabits(s section, parsed *hcl.File, diags hcl.Diagnostics) (*hcl.File, hcl.Diagnostics) {
	var own hcl.Diagnostics
	rest := diags
	if found := doubleBraces().FindAllIndex(s.src.Bytes, maxDiagnostics); found != nil {
		s.src.Bytes = slices.Clone(s.src.Bytes)
		for _, at := range found {
			s.src.Bytes[at[0]+2], s.src.Bytes[at[1]-2] = ' ', ' '
			own = append(own, errorAt(rangeAt(s.src, at[0], 3), "Double braces",
				`An expression in a string has single braces, as in "${run.id}".`))
		}
		parsed, rest = Parse(s.src)
	}
	line := 0
	for _, d := range rest {
		if d.Summary != invalidEscape {
			return nil, append(own, diags...)
		}
		if d.Subject.Start.Line != line { // The advice for the first one covers the line.
			own, line = append(own, d), d.Subject.Start.Line
		}
	}
	return parsed, own
}

// rangeAt returns the range of some ASCII characters at an offset.
func rangeAt(src Source, offset, length int) hcl.Range {
	before := src.Bytes[:offset]
	column := 1 + len(bytes.Runes(before[bytes.LastIndexByte(before, '\n')+1:]))
	return part(hcl.Range{Filename: src.Name, Start: hcl.Pos{Line: 1 + bytes.Count(before, []byte("\n")), Column: column, Byte: offset}}, 0, length)
}

// maxFurtherParts bounds the parts of one expression that are checked after its first error.
const maxFurtherParts = 20

// reportFurtherErrors reports the errors in the later parts of a string, a list or a map that could not be evaluated.
func (f *fields) reportFurtherErrors(source hcl.Expression) {
	var parts []hclsyntax.Expression
	switch n := source.(type) {
	case *hclsyntax.TemplateExpr:
		for _, p := range n.Parts {
			parts = append(parts, &hclsyntax.TemplateWrapExpr{Wrapped: p, SrcRange: p.Range()})
		}
	case *hclsyntax.TupleConsExpr:
		parts = n.Exprs
	case *hclsyntax.ObjectConsExpr:
		for _, item := range n.Items {
			parts = append(parts, item.ValueExpr)
		}
	}
	for _, p := range parts[:min(len(parts), maxFurtherParts)] {
		known := len(f.report.diags)
		if f.env.meter.exhausted || known == 0 || known >= maxDiagnostics {
			return
		}
		last := f.report.diags[known-1]
		if p.Range().Start.Byte < subject(last).End.Byte {
			continue
		}
		f.env.evaluate(p, f.scope, &runRefs{anywhere: true})
		if len(f.report.diags) > known && f.report.diags[known].Detail == last.Detail {
			f.report.diags = f.report.diags[:known]
		}
	}
}

// maxEarlyWarnings bounds the warnings that accompany the errors of one call.
const maxEarlyWarnings = 20

// reportEarlyWarnings reports the probable mistakes in the commands that could not be read. Otherwise they would appear
// only after the errors are fixed.
func (j *jobBlock) reportEarlyWarnings() {
	orderIsKnown := !slices.ContainsFunc(j.tasks, func(f *taskBlock) bool { return f.failed["depends_on"] })
	isWanted := j.report.sawUnknownName && j.report.earlyWarnings < maxEarlyWarnings
	if hint := lint.OrderHint(&j.spec); hint != "" && orderIsKnown && isWanted {
		j.reportEarlyWarning(j.header, "In this job, "+hint)
	}
	for i, f := range j.tasks {
		if j.report.earlyWarnings >= maxEarlyWarnings || len(j.report.diags) >= maxDiagnostics/2 {
			return
		}
		task := j.spec.Tasks[i]
		if f.lists || task.Command != "" || !f.has("command") { // a command without errors has been checked
			continue
		}
		guessCommand(&task, f.attrs["command"].Expr)
		if f.failed["driver"] && len(task.Args) == 0 { // A command line may well be right for the intended driver.
			task.Driver = model.DriverShell
		}
		for _, finding := range lint.CommandRefusals(&task) {
			if !f.failed[finding.Attribute] || finding.Attribute == "command" {
				f.reportEarlyWarning(f.at(finding.Attribute), "In this task, "+finding.Text)
			}
		}
	}
}

func (f *fields) reportEarlyWarning(at hcl.Range, text string) {
	f.report.earlyWarnings++
	f.report.add(&hcl.Diagnostic{Severity: hcl.DiagWarning, Summary: "Probable mistake", Detail: text + ".", Subject: &at})
}

// guessCommand sets the command of a task from an expression that has an error, or that is a list.
func guessCommand(task *model.Task, source hcl.Expression) {
	list, ok := source.(*hclsyntax.TupleConsExpr)
	if !ok || len(list.Exprs) == 0 {
		task.Command = literalParts(source)
		return
	}
	var words []string
	for _, element := range list.Exprs {
		words = append(words, literalParts(element))
	}
	if task.DriverKind().Script {
		task.Command = strings.Join(words, "\n")
	} else {
		task.Command, task.Args = words[0], append(words[1:], task.Args...)
	}
}

// literalParts returns the text of a template, with a reference in place of each expression.
func literalParts(source hcl.Expression) string {
	var b strings.Builder
	if template, ok := source.(*hclsyntax.TemplateExpr); ok {
		for _, p := range template.Parts {
			if literal, ok := p.(*hclsyntax.LiteralValueExpr); ok && literal.Val.Type() == cty.String {
				b.WriteString(model.EscapeText(literal.Val.AsString()))
			} else if name := referenceIn(p); name != "" {
				b.WriteString("${" + name + "}")
			} else {
				b.WriteString("${" + model.ExprName(0) + "}")
			}
		}
	}
	return b.String()
}

// referenceIn returns the reference to a run that an expression consists of, or "".
func referenceIn(source hcl.Expression) string {
	if traversal, ok := source.(*hclsyntax.ScopeTraversalExpr); ok {
		if name, ok := expr.ReferenceName(traversal.Traversal); ok && model.CheckReference(name) == nil {
			return name
		}
	}
	return ""
}
