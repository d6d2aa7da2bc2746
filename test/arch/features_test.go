package arch

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

var (
	// formatValues are the names of the fields, variables and functions that hold or return a log format.
	formatValues = []string{"Format", "FormatOf", "FormatVersion", "LogFormat", "MinFormat", "minFormat"}
	// featureCalls take a model.Feature, for which the compiler would also accept a number.
	featureCalls = []string{"Feature", "Supports", "supports", "CheckFeature"}
	comparisons  = []token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ, token.EQL, token.NEQ}
)

// finalName returns the last identifier of a name, a selector or a call: "c" for a.b.c and for a.b.c().
func finalName(e ast.Expr) string {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	case *ast.CallExpr:
		return finalName(e.Fun)
	}
	return ""
}

// isFormatNumber reports whether e is a literal that could be a log format. Zero means that the format is unknown.
func isFormatNumber(e ast.Expr) bool {
	literal, ok := ast.Unparen(e).(*ast.BasicLit)
	return ok && literal.Kind == token.INT && literal.Value != "0"
}

// isUnnamedFormatCheck reports whether a node selects a log format without naming a feature.
func isUnnamedFormatCheck(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		compares := func(a, b ast.Expr) bool {
			return slices.Contains(formatValues, finalName(a)) && isFormatNumber(b)
		}
		if finalName(n.X) == "format" && isFormatNumber(n.Y) {
			// Other kinds of formats use this name too, but only log formats are ordered.
			return slices.Contains(comparisons, n.Op) && n.Op != token.EQL && n.Op != token.NEQ
		}
		return slices.Contains(comparisons, n.Op) && (compares(n.X, n.Y) || compares(n.Y, n.X))
	case *ast.CallExpr:
		if len(n.Args) != 1 {
			return false
		}
		callee, arg := finalName(n.Fun), finalName(n.Args[0])
		return slices.Contains(featureCalls, callee) && isFormatNumber(n.Args[0]) ||
			callee == "FormatOf" && strings.HasPrefix(arg, "Op")
	}
	return false
}

// unnamedFormatChecks returns the lines of a Go file that select a log format without naming a feature.
func unnamedFormatChecks(t *testing.T, name, source string) []int {
	t.Helper()
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	var lines []int
	for node := range ast.Preorder(file) {
		if isUnnamedFormatCheck(node) {
			lines = append(lines, fset.Position(node.Pos()).Line)
		}
	}
	return lines
}

// TestFormatChecksAreNamed checks that product code asks for a model.Feature instead of comparing log formats.
func TestFormatChecksAreNamed(t *testing.T) {
	for _, file := range programFiles(t) {
		for _, line := range unnamedFormatChecks(t, file, read(t, file)) {
			t.Errorf("%s:%d: this format check has no name; use a feature from fsm/model/feature.go", file, line)
		}
	}
}

func TestUnnamedFormatChecksAreFound(t *testing.T) {
	for expr, want := range map[string]int{
		"v.Settings().Format < 3":               1,
		"format >= 3":                           1,
		"format == 1":                           0,
		"8 <= node.Format":                      1,
		"member.FormatVersion == 7":             1,
		"c.supports(3)":                         1,
		"s.Supports(model.Feature(8))":          1,
		"s.Format >= model.FormatOf(OpCutTask)": 1,
		"s.Supports(model.FeatureCauses)":       0,
		"backup.Format > s.Format":              0,
		"model.FormatOf(op) > model.BaseFormat": 0,
		"version.LogFormat > 0":                 0,
	} {
		source := fmt.Sprintf("package p\nvar _ = %s\n", expr)
		if got := len(unnamedFormatChecks(t, "p.go", source)); got != want {
			t.Errorf("%s: found %d unnamed checks, want %d", expr, got, want)
		}
	}
}
