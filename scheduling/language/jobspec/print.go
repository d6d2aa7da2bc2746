package jobspec

import (
	"bytes"
	"cmp"
	"fmt"
	"io"

	"github.com/hashicorp/hcl/v2"
)

// maxScanned bounds the source text that Write reads for the lines it shows. The
// HCL library reads a file from its beginning to its end for each diagnostic.
const maxScanned = 4 << 20

// maxExcerpt bounds the source lines that are printed for one diagnostic, in bytes.
const maxExcerpt = 4 << 10

// Write prints diagnostics in HCL's format, each with the source lines that it refers to. If there are very many
// diagnostics for large files, the later ones give only the line number. width is the column at which text is wrapped;
// 0 disables wrapping. color enables terminal escape sequences. Write returns any error from w.
func Write(w io.Writer, diags hcl.Diagnostics, sources []Source, width uint, color bool) error {
	files := make(map[string]*hcl.File)
	for _, src := range sources {
		if isSubject(diags, src.Name) {
			files[src.Name] = fileOf(src)
		}
	}
	withLines := hcl.NewDiagnosticTextWriter(w, files, width, color)
	without := hcl.NewDiagnosticTextWriter(w, nil, width, color)
	scanned := 0
	for _, d := range diags {
		writer := withLines
		if file := files[subject(d).Filename]; file != nil {
			if scanned += len(file.Bytes); scanned > maxScanned {
				writer = without
			} else if d = withShortExcerpt(d, file.Bytes); len(linesOf(file.Bytes, subject(d))) > maxExcerpt {
				writer = without
			}
		}
		if err := writePlace(w, subject(d)); err != nil {
			return err
		}
		if err := writer.WriteDiagnostic(d); err != nil {
			return fmt.Errorf("print the problems of the job files: %w", err)
		}
	}
	return nil
}

// withShortExcerpt returns a diagnostic for only the first line of its subject if all of its lines are too long to print.
func withShortExcerpt(d *hcl.Diagnostic, text []byte) *hcl.Diagnostic {
	at := subject(d)
	if len(linesOf(text, hcl.RangeOver(at, *cmp.Or(d.Context, &at)))) <= maxExcerpt {
		return d
	}
	short := *d
	at.End = at.Start
	short.Subject, short.Context = &at, nil
	return &short
}

// linesOf returns the whole lines of a text that a range touches.
func linesOf(text []byte, at hcl.Range) []byte {
	start := min(at.Start.Byte, len(text))
	end := min(max(at.End.Byte, start), len(text))
	rest, _, _ := bytes.Cut(text[end:], []byte("\n"))
	return text[bytes.LastIndexByte(text[:start], '\n')+1 : end+len(rest)]
}

func isSubject(diags hcl.Diagnostics, name string) bool {
	for _, d := range diags {
		if d.Subject != nil && d.Subject.Filename == name {
			return true
		}
	}
	return false
}

// fileOf parses a source again, since a parsed file also tells in which block a
// line is. A file that does not parse still has its lines; one that is too large
// is not shown.
func fileOf(src Source) (file *hcl.File) {
	if len(src.Bytes) > MaxSourceBytes {
		return nil
	}
	if isJSON(src) {
		return &hcl.File{Bytes: src.Bytes}
	}
	defer func() {
		if recover() != nil || file == nil { // a fault in the HCL library, or over a limit
			file = &hcl.File{Bytes: src.Bytes}
		}
	}()
	file, _ = Parse(src)
	return file
}

// Problem is a diagnostic as plain data, for use in an API. Line and Column start at 1, and Column counts characters.
// File, Line and Column are zero if the problem does not belong to a file.
type Problem struct {
	Severity string `json:"severity"` // "error" or "warning"
	Summary  string `json:"summary"`
	Detail   string `json:"detail,omitempty"`
	File     string `json:"file,omitempty"`
	Line     int    `json:"line,omitempty"`
	Column   int    `json:"column,omitempty"`
}

// Problems converts diagnostics to problems, preserving their order.
func Problems(diags hcl.Diagnostics) []Problem {
	problems := make([]Problem, 0, len(diags))
	for _, d := range diags {
		p := Problem{Severity: "error", Summary: d.Summary, Detail: d.Detail}
		if d.Severity == hcl.DiagWarning {
			p.Severity = "warning"
		}
		if d.Subject != nil {
			p.File, p.Line, p.Column = d.Subject.Filename, d.Subject.Start.Line, d.Subject.Start.Column
		}
		problems = append(problems, p)
	}
	return problems
}

// writePlace begins a diagnostic with "file:line:column: ", which editors and
// people with a terminal can follow: HCL's own text names no column.
func writePlace(w io.Writer, at hcl.Range) error {
	if at.Filename == "" {
		return nil
	}
	if _, err := fmt.Fprintf(w, "%s:%d:%d: ", at.Filename, at.Start.Line, at.Start.Column); err != nil {
		return fmt.Errorf("print the problems of the job files: %w", err)
	}
	return nil
}

// DependsOnCommand reports whether a problem could be solved by other arguments of the command, without a change to the
// file: a variable has no value, or the files have no job.
func DependsOnCommand(d *hcl.Diagnostic) bool {
	return d.Summary == missingValue || d.Summary == noJobs
}
