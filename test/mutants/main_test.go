package main

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestPatchesApply: a change of a text that a mutant replaces must change the mutant as
// well. Whether each is caught takes long: make mutants finds that out.
func TestPatchesApply(t *testing.T) {
	root := filepath.Join("..", "..")
	seen := map[string]bool{}
	for _, m := range mutants() {
		if m.name == "" || m.breaks == "" || m.promise == "" || len(m.edits) == 0 || seen[m.name] {
			t.Errorf("mutant %q is not complete, or not the only one of its name: %+v", m.name, m)
		}
		seen[m.name] = true
		changes, err := m.changes(root)
		if err != nil {
			t.Error(err)
		}
		for _, c := range changes {
			if _, err := parser.ParseFile(token.NewFileSet(), c.path, c.after, parser.SkipObjectResolution); err != nil {
				t.Errorf("mutant %s: %v", m.name, err)
			}
		}
		m.testsExist(t, root)
	}
}

var testName = regexp.MustCompile(`Test\w+`)

// testsExist fails if a test that is to notice the mutant is in none of its packages: go
// test passes if it finds none.
func (m mutant) testsExist(t *testing.T, root string) {
	t.Helper()
	var code strings.Builder
	for dir := range strings.FieldsSeq(m.in) {
		files, err := filepath.Glob(filepath.Join(root, dir, "*_test.go"))
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			code.Write(text)
		}
	}
	names := testName.FindAllString(m.test, -1)
	if len(names) == 0 {
		t.Errorf("mutant %s: no test is to notice it", m.name)
	}
	for _, name := range names {
		if !strings.Contains(code.String(), "\nfunc "+name+"(") {
			t.Errorf("mutant %s: there is no %s in %s", m.name, name, m.in)
		}
	}
}
