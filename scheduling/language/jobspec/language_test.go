package jobspec

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// problemsOf returns the problems of a file, one on each line.
func problemsOf(text string) string {
	_, diags := Decode([]Source{{Name: "f.hcl", Bytes: []byte(text)}}, Options{})
	var lines []string
	for _, p := range Problems(diags) {
		lines = append(lines, p.Summary+": "+p.Detail)
	}
	return strings.Join(lines, "\n")
}

// The decoder accepts the example of each attribute, and refuses a value of another type than the described one.
func TestDescribedTypes(t *testing.T) {
	otherType := map[string]string{
		joblang.String: `["a"]`, joblang.Bool: `"a"`, joblang.Number: `"1"`, joblang.Duration: `"a"`, joblang.Time: `"1h"`,
		joblang.Size: `"1h"`, joblang.List: `"a"`, joblang.Map: `["a"]`, joblang.OneOrList: `{ a = 1 }`,
	}
	for kind, b := range misused {
		for _, a := range attributesOf(kind) {
			var driver []string
			if kind == "task" && len(a.OnlyFor) > 0 {
				driver = []string{fmt.Sprintf("driver = %q", a.OnlyFor[len(a.OnlyFor)-1])}
			}
			problems := problemsOf(misuse(kind, b.header, a.Name, append(driver, a.Example)...))
			for _, summary := range []string{wrongType, "Unsupported", "Invalid duration", "Invalid size", "Invalid time", "Reference not", "not a valid value"} {
				if strings.Contains(problems, summary) {
					t.Errorf("the example of %s is refused: %s", a.Path(), problems)
				}
			}
			if a.Type != joblang.Any && problemsOf(misuse(kind, b.header, a.Name, append(driver, a.Name+" = "+otherType[a.Type])...)) == problems {
				t.Errorf("%s is described as a %s, and accepts %s", a.Path(), a.Type, otherType[a.Type])
			}
		}
	}
}

func TestExamplesOfBlocksAreValid(t *testing.T) {
	for kind := range misused {
		text := entryOf(kind).Example + "\njob \"other\" {\ntask \"t\" { command = \"true\" }\n}\n"
		if parent := misused[kind].parent; parent != "" {
			text = misuse(parent, misused[parent].header, "", entryOf(kind).Example)
		}
		if problems := problemsOf(text); problems != "" {
			t.Errorf("%s\n%s", text, problems)
		}
	}
}

func TestFunctionsAndReferencesAreDescribed(t *testing.T) {
	var functions, references []string
	for _, f := range joblang.Functions() {
		functions = append(functions, f.Name)
		text := fmt.Sprintf("locals { v = %s }\n%s", f.Example, misuse("job", `job "j"`, ""))
		if problems := problemsOf(text); problems != "" && f.Name != fileFunction {
			t.Errorf("%s: %s", f.Example, problems)
		}
	}
	for _, r := range joblang.References() {
		references = append(references, r.Name)
	}
	written := slices.DeleteFunc(model.ReferenceForms(""), isSecret) // A file has secret("NAME") instead.
	if diff := cmp.Diff(functionNames(), functions) + cmp.Diff(slices.Sorted(slices.Values(written)), slices.Sorted(slices.Values(references))); diff != "" {
		t.Errorf("(-decoder +description):\n%s", diff)
	}
}

// Each habit of another tool gets an error that names what to write.
func TestHabitsOfOtherTools(t *testing.T) {
	for _, c := range []struct{ kind, line, want string }{
		{"task", `needs = ["other"]`, `Use "depends_on": the tasks that must end first`},
		{"task", `if = true`, `For example: when = `},
		{"task", `on_failure = "page"`, `run_if = "any_failed"`},
		{"task", `for_each = ["a"]`, `shards { items = ["a", "b"] }`},
		{"task", `retries = 2`, `Use "attempts" in the retry block: the number of attempts, including the first. For example: retry { attempts = 3 }`},
		{"task", `retry = 2`, `It is a block, which takes no equals sign`},
		{"task", `env { A = "b" }`, `For example: env = {`},
		{"task", `timeout-minutes = 5`, `Use "timeout"`},
		{"task", `workingDir = "/"`, `Use "dir"`},
		{"task", `count = 3`, `in the shards block`},
		{"task", `priority = 1`, `Use "priority" in the job`},
		{"task", `force_pull = true`, `It needs driver = "podman"`},
		{"task", `command = ["ls", "-l"]`, `its arguments in args`},
		{"task", `depends_on = [task.other]`, `Write "other"`},
		{"task", `when = failure()`, `run_if = "any_failed"`},
		{"task", `args = [inputs.day]`, `params.day`},
		{"task", `args = ["${{ inputs.day }}"]`, `single braces`},
		{"task", `xyzzy = 1`, `"rota explain job.task"`},
		{"task", `stage = "deploy"`, `depends_on`},
		{"task", `nice = 10`, `through nice`},
		{"job", `tags = { role = "web" }`, `constraint {`},
		{"job", `enabled = true`, `in place of enabled = false`},
		{"retry", `delay = "1m"`, `For example: backoff = "1m"`},
		{"constraint", `attribute = "${meta.role}"`, `"label.role"`},
		{"job", `retry { attempts = 3 }`, `Use the retry block in the task`},
		{"job", `cron = "@daily"`, `schedule { cron = `},
		{"job", `overlap = false`, `Use one of: allow`},
		{"job", `receiver "slack" "ops" {}`, `outside the job`},
		{"job", `pool "db" {}`, `Use "pool" in the task`},
		{"schedule", `prohibit_overlap = true`, `Use "overlap"`},
	} {
		name, _, _ := strings.Cut(c.line, " ")
		got := problemsOf(misuse(c.kind, misused[c.kind].header, name, c.line))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s in a %s: got %q, want %q", c.line, c.kind, got, c.want)
		}
	}
	if got := problemsOf(misuse("task", `task "t"`, "command", `run = "make"`)); strings.Contains(got, "needs a command") {
		t.Errorf("a command under another name is also reported as missing: %s", got)
	}
}
