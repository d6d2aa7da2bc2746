package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// unknown stands for a part of a message that is computed at run time.
const unknown = "UNKNOWN"

// maxVariants limits the texts that are derived from one expression.
const maxVariants = 16

// message is a text in the source code.
type message struct{ place, text string }

// productMessages returns the texts of the Go sources and of the web UI, without those of tests.
func productMessages(t *testing.T) (all []message) {
	t.Helper()
	err := filepath.WalkDir(repository, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := strings.TrimPrefix(path, repository+"/")
		if entry.IsDir() && slices.Contains([]string{".git", "test", "testdata", "node_modules"}, entry.Name()) {
			return fs.SkipDir
		}
		isGo := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		isUI := strings.HasPrefix(name, "transport/httpapi/ui/src/") && !strings.Contains(name, ".test.")
		if entry.IsDir() || !isGo && !isUI {
			return nil
		}
		source, err := os.ReadFile(path)
		if isGo {
			all = append(all, goMessages(t, name, string(source))...)
		} else {
			all = append(all, uiMessages(name, string(source))...)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

var interpolation = regexp.MustCompile(`\$?\{[\w.()]+\}`)

// uiMessages returns the lines of a TypeScript or JSON file.
func uiMessages(name, source string) (all []message) {
	source = strings.NewReplacer("<code>", `"`, "</code>", `"`, `\"`, `"`).Replace(source)
	for i, line := range strings.Split(interpolation.ReplaceAllString(source, unknown), "\n") {
		all = append(all, message{fmt.Sprintf("%s:%d", name, i+1), line})
	}
	return all
}

// goMessages returns the possible values of the string expressions in a Go file.
func goMessages(t *testing.T, name, source string) []message {
	t.Helper()
	e := &evaluator{files: token.NewFileSet(), values: map[string][]string{}}
	file, err := parser.ParseFile(e.files, name, source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	ast.Inspect(file, e.visit)
	return e.messages
}

// evaluator follows concatenations, format strings and variables. It ignores control flow: a variable can have any
// value that was assigned to it earlier in the same function.
type evaluator struct {
	files    *token.FileSet
	values   map[string][]string
	messages []message
}

func (e *evaluator) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncDecl:
		global := maps.Clone(e.values)
		if n.Body != nil {
			ast.Inspect(n.Body, e.visit)
		}
		e.values = global
	case *ast.KeyValueExpr:
		return fmt.Sprint(n.Key) != "Example" // TestExamples checks these
	case *ast.ValueSpec:
		for i, value := range n.Values {
			e.values[n.Names[i].Name] = e.record(value, e.evaluate(value))
		}
	case *ast.AssignStmt:
		for i, value := range n.Rhs {
			e.assign(n.Lhs[i], n.Tok, value)
		}
	case *ast.BasicLit, *ast.BinaryExpr, *ast.CallExpr:
		e.record(n, e.evaluate(n))
	default:
		return true
	}
	return false
}

func (e *evaluator) record(at ast.Node, texts []string) []string {
	for _, text := range texts {
		if strings.Contains(text, "rota ") {
			e.messages = append(e.messages, message{e.files.Position(at.Pos()).String(), text})
		}
	}
	return texts
}

func (e *evaluator) assign(target ast.Expr, operator token.Token, value ast.Expr) {
	texts := e.evaluate(value)
	if operator == token.ADD_ASSIGN {
		texts = concatenate(e.evaluate(target), texts)
	}
	e.record(value, texts)
	if variable, ok := target.(*ast.Ident); ok {
		if operator != token.DEFINE {
			texts = slices.Concat(texts, e.values[variable.Name])
		}
		e.values[variable.Name] = texts[:min(len(texts), maxVariants)]
	}
}

// evaluate returns at least one text.
func (e *evaluator) evaluate(node ast.Node) []string {
	switch n := node.(type) {
	case *ast.BasicLit:
		if text, err := strconv.Unquote(n.Value); err == nil {
			return []string{text}
		}
	case *ast.Ident:
		if texts := e.values[n.Name]; texts != nil {
			return texts
		}
	case *ast.BinaryExpr:
		return concatenate(e.evaluate(n.X), e.evaluate(n.Y))
	case *ast.CallExpr:
		ast.Inspect(n.Fun, e.visit)
		for i, arg := range n.Args {
			texts := e.evaluate(arg)
			if formatVerb.MatchString(texts[0]) {
				return e.format(texts[0], n.Args[i+1:])
			}
			e.record(arg, texts)
		}
	default:
		ast.Inspect(n, e.visit)
	}
	return []string{unknown}
}

var formatVerb = regexp.MustCompile(`%[-+#.\d]*(\[\d+\])?[a-z]`)

// format substitutes the arguments into a format string.
func (e *evaluator) format(format string, args []ast.Expr) []string {
	values := make([][]string, len(args))
	for i, arg := range args {
		values[i] = e.record(arg, e.evaluate(arg))
	}
	literals := formatVerb.Split(format, -1)
	texts := literals[:1]
	for i, verb := range formatVerb.FindAllString(format, -1) {
		value := []string{unknown}
		if i < len(values) && !strings.Contains(verb, "[") {
			value = values[i]
		}
		texts = concatenate(concatenate(texts, value), literals[i+1:i+2])
	}
	return texts
}

func concatenate(heads, tails []string) (texts []string) {
	for _, head := range heads {
		for _, tail := range tails {
			texts = append(texts, head+tail)
		}
	}
	return texts[:min(len(texts), maxVariants)]
}
