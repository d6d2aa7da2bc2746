package jobspec

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/model"
)

// readReference returns the pages that describe the job language. The last one lists the features that are not built.
func readReference(t *testing.T) (text string) {
	t.Helper()
	for page := range strings.FieldsSeq("schedules triggers tasks drivers xxl-job environment expressions pipelines shards placement lost-nodes alerts alerts-reference jobfile") {
		text += readPage(t, "../../docs/"+page+".md")
	}
	return text
}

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
	all := []string{"../../README.md"}
	err := filepath.WalkDir("../../docs", func(path string, _ fs.DirEntry, err error) error {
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
			if _, diags := Decode([]Source{src}, Options{}); len(diags) > 0 {
				t.Errorf("an example does not decode:\n%s", printed(t, diags, src))
			}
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

// The reference has a row for every attribute and names every block; what is not
// built stands in its own section.
func TestReferenceIsComplete(t *testing.T) {
	built, missing, found := strings.Cut(readReference(t), "## Not in this version")
	if !found {
		t.Fatal("the reference has no section on what is not built")
	}
	for _, a := range receiverSchema.Attributes {
		if !strings.Contains(built, "`"+a.Name+"`") && !strings.Contains(built, "  "+a.Name+" ") && !strings.Contains(built, "`"+a.Name+" = ") {
			t.Errorf("no word on the attribute %s of receivers", a.Name)
		}
	}
	for _, schema := range []*hcl.BodySchema{fileSchema, jobSchema, scheduleSchema, blackoutSchema, historySchema, taskSchema, retrySchema,
		paramSchema, shardsSchema, notifySchema, constraintSchema, affinitySchema, spreadSchema, poolSchema, variableSchema, validationSchema, dynamicSchema,
		quietSchema, subscriptionSchema, triggerSchema, defaultsSchema, calendarSchema, pollSchema, exitCodesSchema, fileBlockSchema, appSchema} {
		for _, a := range schema.Attributes {
			if !strings.Contains(built, "| `"+a.Name+"`") && !strings.Contains(built, ", `"+a.Name+"` |") {
				t.Errorf("no row for the attribute %s", a.Name)
			}
		}
		for _, b := range schema.Blocks {
			if !strings.Contains(built, "`"+b.Type+"`") && !strings.Contains(built, "`"+b.Type+" ") {
				t.Errorf("no word on the block %s", b.Type)
			}
		}
	}
	for _, names := range notYetNames {
		for _, name := range names {
			if !strings.Contains(missing, "`"+name+"`") {
				t.Errorf("%s is not built, and the reference does not say so", name)
			}
		}
	}
}

// A name cannot be both built and not.
func TestNotYetIsNotBuilt(t *testing.T) {
	for kind, schema := range map[string]*hcl.BodySchema{
		"": fileSchema, "job": jobSchema, "schedule": scheduleSchema,
		"blackout": blackoutSchema, "history": historySchema, "task": taskSchema, "retry": retrySchema,
		"param": paramSchema, "shards": shardsSchema, "notify": notifySchema, "constraint": constraintSchema, "affinity": affinitySchema, "spread": spreadSchema,
	} {
		for _, a := range schema.Attributes {
			if isNotYetName(kind, a.Name) {
				t.Errorf("%s has %s in its schema and in the list of what is not built", kind, a.Name)
			}
		}
		for _, b := range schema.Blocks {
			if isNotYetName(kind, b.Type) {
				t.Errorf("%s has %s in its schema and in the list of what is not built", kind, b.Type)
			}
		}
	}
}

// Every function is named, and every one that is named exists.
func TestReferenceNamesTheFunctions(t *testing.T) {
	_, rest, _ := strings.Cut(readReference(t), "## Functions")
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
		if !strings.Contains(readReference(t), "`"+name+"`") {
			t.Errorf("no word on %s", name)
		}
	}
}
