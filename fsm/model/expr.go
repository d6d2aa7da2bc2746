package model

import (
	"strconv"
	"strings"
)

// Expr is an expression that is evaluated when its task runs.
//
// Apply never parses Source; it relies on Reads and Copies, which are verified when the job enters the cluster.
type Expr struct {
	// Source is an HCL expression in which variables and local values have been replaced by their values.
	Source string `codec:"s" json:"source"`
	// Reads lists the references in the source, sorted. The server verifies the list.
	Reads []string `codec:"r,omitempty" json:"reads,omitempty"`
	// Copies lists the references in reads whose text can become part of the result. The other references only choose
	// between strings that the job's author wrote, or yield numbers and times.
	Copies []string `codec:"c,omitempty" json:"copies,omitempty"`
	// Format is the log format that the functions in the source require, or 0 if every format with expressions has them.
	// The server verifies it.
	Format int `codec:"f,omitempty" json:"format,omitempty"`
}

// Limits of expressions.
const (
	MaxExprBytes = 16 << 10
	MaxTaskExprs = 1000
)

const exprRoot = "expr."

// ExprName returns the name by which a text refers to the expression with the given index.
func ExprName(index int) string { return exprRoot + strconv.Itoa(index) }

// ExprReference returns the index of the expression that a reference names.
func ExprReference(name string) (int, bool) {
	digits, ok := strings.CutPrefix(name, exprRoot)
	if !ok {
		return 0, false
	}
	index, err := strconv.Atoi(digits)
	return index, err == nil && index >= 0 && name == ExprName(index)
}

// Expr returns the expression that a reference names, or nil.
func (t *Task) Expr(name string) *Expr {
	if index, ok := ExprReference(name); ok && index < len(t.Exprs) {
		return &t.Exprs[index]
	}
	return nil
}

// OnlyReference returns the reference that a text consists of, if it has nothing else.
func OnlyReference(text string) (string, bool) {
	spans, _ := ScanText(text) // an invalid text has no spans
	if len(spans) != 1 || !spans[0].Ref {
		return "", false
	}
	return spans[0].Text, true
}

// Show formats one of the task's strings for display, with the source of each expression in place of its number.
func (t *Task) Show(text string) string {
	spans, err := ScanText(text)
	if err != nil || len(t.Exprs) == 0 {
		return text
	}
	var b strings.Builder
	for _, span := range spans {
		switch e := t.Expr(span.Text); {
		case !span.Ref:
			b.WriteString(EscapeText(span.Text))
		case e != nil:
			b.WriteString("${" + e.Source + "}")
		default:
			b.WriteString("${" + span.Text + "}")
		}
	}
	return b.String()
}

// ShownCondition returns the task's when as it would be written in a job file.
func (t *Task) ShownCondition() string {
	name, single := OnlyReference(t.When)
	if !single {
		return t.When
	}
	if e := t.Expr(name); e != nil {
		return e.Source
	}
	return name
}
