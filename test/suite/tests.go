package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A suite is a group of tests that one make target runs.
type suite string

const (
	quick  suite = "quick"  // make test
	system suite = "system" // make test-system
	long   suite = "long"   // make test-long
)

// A test is a top-level test, fuzz target or example. The last lines of its comment may be directives:
//
//	//rota:suite NAME   puts it into the suite quick, system or long, instead of the suite of its package
//	//rota:race         runs it under the race detector, although its package is sequential
//	//rota:norace       keeps it from the race detector, which would make it too slow
type test struct {
	name  string
	suite suite
	// race is true if the test also runs under the race detector.
	race bool
	// usesGoroutines is true if the test's own function has signs of concurrency.
	usesGoroutines bool
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// goroutineSigns match source code that starts a goroutine, directly or through a library, or that makes a channel to
// communicate with one. Each begins with literal text, which is much faster to search for than alternatives.
var goroutineSigns = []*regexp.Regexp{
	regexp.MustCompile(`go [\w.]+\(`), regexp.MustCompile(`\.Go\(`), regexp.MustCompile(`\.Parallel\(\)`),
	regexp.MustCompile(`AfterFunc\(`), regexp.MustCompile(`httptest\.New\w*Server\(`), regexp.MustCompile(`make\(chan `),
}

func usesGoroutines(source string) bool {
	return slices.ContainsFunc(goroutineSigns, func(sign *regexp.Regexp) bool { return sign.MatchString(source) })
}

// testsOf returns the tests of a package. The working directory must be the root of the module.
func testsOf(pkg string) (tests []test, err error) {
	sources, err := readSources(pkg)
	if err != nil {
		return nil, err
	}
	defaults := test{suite: suiteOf(pkg)}
	for _, source := range sources {
		defaults.race = defaults.race || !slices.Contains(mostlySequential, pkg) && usesGoroutines(source)
	}
	for path, source := range sources {
		if strings.HasSuffix(path, "_test.go") {
			found, err := parseTests(path, source, defaults)
			if err != nil {
				return nil, err
			}
			tests = append(tests, found...)
		}
	}
	return tests, nil
}

// readSources returns the contents of the Go files in a directory, by path.
func readSources(dir string) (map[string]string, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	sources := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		sources[path] = string(text)
	}
	return sources, nil
}

// parseTests returns the tests in a file. A directive that it does not understand, or that is not in the comment of a
// test, is an error, because the test would silently run in another suite.
func parseTests(path, source string, defaults test) (tests []test, err error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	owners := map[*ast.CommentGroup]int{} // positions in tests
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil && testName.MatchString(f.Name.Name) && f.Name.Name != "TestMain" {
			t := defaults
			t.name, t.usesGoroutines = f.Name.Name, usesGoroutines(source[f.Pos()-file.FileStart:f.End()-file.FileStart])
			owners[f.Doc], tests = len(tests), append(tests, t)
		}
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			directive, ok := strings.CutPrefix(comment.Text, "//rota:")
			if i, owned := owners[group]; ok && (!owned || !tests[i].apply(directive)) {
				return nil, fmt.Errorf("%s: invalid directive %s: write //rota:suite quick, system or long, //rota:race or //rota:norace directly above a test",
					fset.Position(comment.Pos()), comment.Text)
			}
		}
	}
	return tests, nil
}

// apply changes the test as a directive says, and reports whether the directive is valid.
func (t *test) apply(directive string) bool {
	switch directive {
	case "suite quick", "suite system", "suite long":
		t.suite = suite(strings.TrimPrefix(directive, "suite "))
	case "race", "norace":
		t.race = directive == "race"
	default:
		return false
	}
	return true
}
