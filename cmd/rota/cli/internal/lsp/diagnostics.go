package lsp

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	protocol "github.com/tliron/glsp/protocol_3_16"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/scheduling/language/jobspec"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

// maxWarnings bounds the warnings of one document.
const maxWarnings = 200

// check returns the errors of a document or, if it has none, its warnings.
func (s *server) check(d *document) (found []protocol.Diagnostic) {
	defer func() {
		if fault := recover(); fault != nil {
			found = []protocol.Diagnostic{d.diagnostic(hcl.Range{}, protocol.DiagnosticSeverityError, fmt.Sprintf("rota cannot check this file: %v", fault))}
		}
	}()
	own := d.source()
	content, diags := jobspec.Decode(append([]jobspec.Source{own}, s.workspace.declarationsFor(d)...), s.options.Decode)
	for _, problem := range diags {
		at, severity, message := hcl.Range{}, protocol.DiagnosticSeverityError, problem.Summary+": "+problem.Detail
		if problem.Subject != nil && problem.Subject.Filename == own.Name {
			at = *problem.Subject
		} else if problem.Subject != nil {
			message = fmt.Sprintf("%s:%d: %s", problem.Subject.Filename, problem.Subject.Start.Line, message)
		}
		switch {
		case jobspec.DependsOnCommand(problem):
			severity = protocol.DiagnosticSeverityHint
		case problem.Severity == hcl.DiagWarning:
			severity = protocol.DiagnosticSeverityWarning
		}
		found = append(found, d.diagnostic(at, severity, message))
	}
	return append(found, d.warnings(jobfile.Warnings(&content, time.Now()))...)
}

func (d *document) diagnostic(at hcl.Range, severity protocol.DiagnosticSeverity, message string) protocol.Diagnostic {
	return protocol.Diagnostic{Range: d.span(at.Start.Byte, at.End.Byte), Severity: &severity, Source: new("rota"), Message: message}
}

func (d *document) warnings(findings []lint.Finding) (found []protocol.Diagnostic) {
	if len(findings) == 0 {
		return nil
	}
	body := bodyOf(d.source())
	for _, finding := range findings[:min(len(findings), maxWarnings)] {
		at, isExact := placeOf(body, finding)
		message := finding.String()
		if isExact {
			message = finding.Text
		}
		found = append(found, d.diagnostic(at, protocol.DiagnosticSeverityWarning, message))
	}
	if more := len(findings) - maxWarnings; more > 0 {
		found = append(found, d.diagnostic(hcl.Range{}, protocol.DiagnosticSeverityWarning, fmt.Sprintf("%d more warnings are not shown", more)))
	}
	return found
}

// bodyOf returns the syntax of a file, which is empty if the file has a syntax error.
func bodyOf(src jobspec.Source) *hclsyntax.Body {
	if file, diags := jobspec.Parse(src); !diags.HasErrors() {
		if body, ok := file.Body.(*hclsyntax.Body); ok {
			return body
		}
	}
	return &hclsyntax.Body{}
}

// placeOf returns the attribute, the task or the job that a finding is about. isExact is false if the file has no such
// block, for example because a dynamic block creates it.
func placeOf(body *hclsyntax.Body, finding lint.Finding) (at hcl.Range, isExact bool) {
	for _, step := range [][2]string{{"job", finding.Job.Name}, {"task", finding.Task}} {
		i := slices.IndexFunc(body.Blocks, func(b *hclsyntax.Block) bool { return b.Type == step[0] && strings.Join(b.Labels, " ") == step[1] })
		if i < 0 {
			return at, step[1] == ""
		}
		at, body = body.Blocks[i].DefRange(), body.Blocks[i].Body
	}
	if attribute := body.Attributes[finding.Attribute]; attribute != nil {
		return attribute.NameRange, true
	}
	return at, true
}
