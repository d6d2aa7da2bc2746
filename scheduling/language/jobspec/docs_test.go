package jobspec

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
)

func readPage(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// pages lists README.md and the Markdown files below docs.
func pages(t *testing.T) []string {
	t.Helper()
	all := []string{"../../../README.md"}
	err := filepath.WalkDir("../../../docs", func(path string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(path, ".md") {
			all = append(all, path)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func expectNoFindings(t *testing.T, name string, content *Content) {
	t.Helper()
	var findings []lint.Finding
	for i := range content.Jobs {
		findings = append(findings, lint.Check(content.Jobs[i].WithDefaults())...)
	}
	if len(findings) > 0 {
		t.Errorf("%s has the warnings %q", name, findings)
	}
}

func TestExampleFilesHaveNoFindings(t *testing.T) {
	for _, path := range append(glob(t, "../../../docs/examples/*.hcl"), glob(t, "../../../docs/examples/*/*.hcl")...) {
		content, diags := Decode([]Source{{Name: path, Bytes: []byte(readPage(t, path))}}, Options{Include: ReadBelow, ReadFile: ReadBeside})
		if diags.HasErrors() {
			t.Error(diags)
		}
		expectNoFindings(t, path, &content)
	}
}

// Every example of a job file can be applied, and is formatted. Blocks of another kind than "hcl" alone,
// such as the agent's settings, are not job files.
func TestReferenceExamples(t *testing.T) {
	examples := 0
	for _, page := range pages(t) {
		_, rest, found := strings.Cut(readPage(t, page), "```hcl\n")
		for found {
			examples++
			var example string
			example, rest, _ = strings.Cut(rest, "```\n")
			src := Source{Name: filepath.Base(page), Bytes: []byte(example)}
			content, diags := Decode([]Source{src}, Options{Include: func(_, _ string) ([]byte, error) { return []byte("load\n"), nil }})
			if len(diags) > 0 {
				t.Errorf("an example does not decode:\n%s", printed(t, diags, src))
			}
			expectNoFindings(t, page, &content)
			if got, _ := Format(src); string(got) != example {
				t.Errorf("an example of %s is not formatted; it should be:\n%s", page, got)
			}
			_, rest, found = strings.Cut(rest, "```hcl\n")
		}
	}
	if examples == 0 {
		t.Fatal("the documents have no example")
	}
}

// Every function is named, and every one that is named exists.
func TestReferenceNamesTheFunctions(t *testing.T) {
	_, rest, _ := strings.Cut(readPage(t, "../../../docs/reference/expressions.md"), "## Functions")
	table, _, found := strings.Cut(rest, "They behave as")
	if !found {
		t.Fatal("the reference has no table of functions")
	}
	for _, name := range functionNames() {
		if !strings.Contains(table, "`"+name+"`") {
			t.Errorf("no word on %s", name)
		}
	}
	if named := strings.Count(table, "`") / 2; named != len(functionNames()) {
		t.Errorf("the table names %d functions, and there are %d", named, len(functionNames()))
	}
}

// Every reference to a run is named, and those that are named are right.
func TestReferenceNamesTheRun(t *testing.T) {
	for _, name := range slices.Concat(model.ReferenceForms("run."), model.ReferenceForms("shard."), model.ReferenceForms("node.")) {
		if err := model.CheckReference(name); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if !strings.Contains(readPage(t, "../../../docs/reference/environment.md"), "`"+name+"`") {
			t.Errorf("no word on %s", name)
		}
	}
}
