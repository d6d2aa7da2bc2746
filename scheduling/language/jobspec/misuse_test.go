package jobspec

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// misused are the blocks of the job file: where each stands, and what makes it a
// legal one.
var misused = map[string]struct {
	parent string
	header string
	legal  map[string]string
}{
	"variable":       {"", `variable "v"`, map[string]string{"default": `"x"`}},
	"validation":     {"variable", `validation`, map[string]string{"condition": "true", "error_message": `"x"`}},
	"pool":           {"", `pool "p"`, map[string]string{"limit": "1"}},
	"calendar":       {"", `calendar "c"`, nil},
	"executor_app":   {"", `executor_app "a"`, map[string]string{"token": `secret("t")`, "networks": `["10.0.0.0/8"]`}},
	"job":            {"", `job "j"`, nil},
	"defaults":       {"", `defaults`, nil},
	"namespace":      {"", `namespace "n"`, nil},
	"trigger":        {"job", `trigger "boot"`, nil},
	"history":        {"job", `history`, nil},
	"schedule":       {"job", `schedule`, map[string]string{"cron": `"@daily"`}},
	"blackout":       {"schedule", `blackout`, map[string]string{"cron": `"@weekly"`, "duration": `"1h"`}},
	"param":          {"job", `param "p"`, map[string]string{"default": `"x"`}},
	"notify":         {"job", `notify "webhook"`, map[string]string{"on": `["failure"]`, "url": `"http://host/"`}},
	"constraint":     {"job", `constraint`, map[string]string{"attribute": `"region"`, "value": `"x"`}},
	"affinity":       {"job", `affinity`, map[string]string{"attribute": `"region"`, "value": `"x"`}},
	"spread":         {"job", `spread`, map[string]string{"attribute": `"region"`}},
	"task":           {"job", `task "t"`, map[string]string{"command": `"/bin/true"`}},
	"task_template":  {"", `task_template "x"`, nil}, // its attributes are a task's
	"retry":          {"task", `retry`, map[string]string{"attempts": "2"}},
	"poll":           {"task", `poll`, map[string]string{"every": `"1m"`, "timeout": `"1h"`}},
	"exit_codes":     {"task", `exit_codes`, map[string]string{"skip": "[3]"}},
	"file":           {"task", `file "f"`, map[string]string{"content": `"x"`}},
	"shards":         {"task", `shards`, map[string]string{"count": "2"}},
	"receiver":       {"", `receiver "slack" "r"`, map[string]string{"url": `"http://host/"`}},
	"heartbeat":      {"", `heartbeat "healthchecks"`, map[string]string{"url": `"http://host/"`}}, // its attributes are a receiver's
	"quiet":          {"receiver", `quiet`, map[string]string{"from": `"22:00"`, "to": `"07:00"`}},
	"job's receiver": {"job", `receiver "r"`, map[string]string{"add": `["success"]`}},
	"dynamic":        {"job", `dynamic "param"`, map[string]string{"for_each": `["a"]`, "labels": `["a"]`}},
}

// entryOf returns the description of a kind of block in misused.
func entryOf(kind string) *joblang.Entry {
	if kind == "" {
		return joblang.File()
	}
	name, _, _ := strings.Cut(misused[kind].header, " ")
	return entryOf(misused[kind].parent).Child(name)
}

// attributesOf returns the attributes of a kind of block, unless it has those of another kind.
func attributesOf(kind string) []*joblang.Entry {
	if kind == "task_template" || kind == "heartbeat" {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(entryOf(kind).Children), (*joblang.Entry).IsBlock)
}

// misuse returns a file with one block of a kind, in which extra stands beside
// what makes the block legal, less the attribute of that name.
func misuse(kind, header, less string, extra ...string) string {
	b := misused[kind]
	lines := extra
	names := make([]string, 0, len(b.legal))
	for name := range b.legal {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		if name != less {
			lines = append(lines, name+" = "+b.legal[name])
		}
	}
	if kind == "job" {
		lines = append(lines, "task \"other\" {\n  command = \"/bin/true\"\n}")
	}
	if kind == "dynamic" {
		lines = append(lines, "content {}")
	}
	text := header + " {\n" + indent(strings.Join(lines, "\n")) + "}\n"
	switch {
	case b.parent != "":
		return misuse(b.parent, misused[b.parent].header, "", strings.TrimSuffix(text, "\n"))
	case kind == "job":
		return text
	}
	return text + "job \"j\" {\n  task \"t\" {\n    command = \"/bin/true\"\n  }\n}\n"
}

func indent(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text + "\n") {
		if strings.TrimSpace(line) != "" {
			b.WriteString("  " + line)
		}
	}
	return b.String()
}

// TestLegalBlocks: what the misuses begin with is right, so that they show what
// they are meant to.
func TestLegalBlocks(t *testing.T) {
	for kind, b := range misused {
		src := Source{Name: kind + ".hcl", Bytes: []byte(misuse(kind, b.header, ""))}
		if _, diags := Decode([]Source{src}, Options{}); len(diags) > 0 {
			t.Errorf("a legal %s is refused:\n%s%s", kind, src.Bytes, printed(t, diags, src))
		}
	}
}

// TestMisuse: every attribute of every block with a value of no use, and every
// block with what does not belong there: each is refused where it stands. The
// golden file has what is said.
func TestMisuse(t *testing.T) {
	var golden strings.Builder
	kinds := make([]string, 0, len(misused))
	for kind := range misused {
		kinds = append(kinds, kind)
	}
	slices.Sort(kinds)
	for _, kind := range kinds {
		b := misused[kind]
		for _, a := range attributesOf(kind) {
			value := "{ x = {} }"
			if kind == "variable" && a.Name == "default" {
				value = "var.other" // any value would do
			}
			if kind == "dynamic" && a.Name == "for_each" {
				value = "5"
			}
			record := &golden
			if kind == "task" && isUnreleased(a.Name) { // it has the same messages as other attributes of its type
				record = &strings.Builder{}
			}
			refusedAt(t, record, kind+" "+a.Name, misuse(kind, b.header, a.Name, a.Name+" = "+value), value)
		}
		refusedAt(t, &golden, kind+", unknown attribute", misuse(kind, b.header, "", "surprise = 1"), "surprise")
		refusedAt(t, &golden, kind+", unknown block", misuse(kind, b.header, "", "surprise {}"), "surprise")
		word, label, labelled := strings.Cut(b.header, " ")
		if labelled && kind != "dynamic" {
			refusedAt(t, &golden, kind+", no label", misuse(kind, word, ""), word+" {")
			refusedAt(t, &golden, kind+", two labels", misuse(kind, word+" "+label+` "two"`, ""), `"two"`)
		} else if !labelled {
			refusedAt(t, &golden, kind+", a label", misuse(kind, word+` "one"`, ""), `"one"`)
		}
	}
	checkGolden(t, "testdata/misuse.txt", []byte(golden.String()))
}

// isUnreleased reports whether an attribute of a task needs the newest log format.
func isUnreleased(name string) bool {
	return slices.ContainsFunc(model.TaskAttributes(), func(a model.TaskAttribute) bool { return a.Name == name && !a.Feature.InFormat(model.Format-1) })
}

// refusedAt checks that a file is refused within the first place where the text
// stands in it, and notes everything that is said.
func refusedAt(t *testing.T, golden *strings.Builder, what, file, text string) {
	t.Helper()
	_, diags := Decode([]Source{{Name: "f.hcl", Bytes: []byte(file)}}, Options{})
	fmt.Fprintf(golden, "== %s\n", what)
	line, column := placeOf(file, text)
	found := false
	for _, p := range Problems(diags) {
		fmt.Fprintf(golden, "%d:%d %s: %s\n", p.Line, p.Column, p.Summary, p.Detail)
		found = found || p.Line == line && p.Column >= column && p.Column < column+len(text)
	}
	if !found {
		t.Errorf("%s: no problem at %d:%d:\n%s\n%v", what, line, column, file, diags)
	}
}

func placeOf(file, text string) (line, column int) {
	before, _, _ := strings.Cut(file, text)
	return strings.Count(before, "\n") + 1, len(before) - strings.LastIndexByte(before, '\n')
}

// TestMisuseIsComplete: every block that a schema names is misused.
func TestMisuseIsComplete(t *testing.T) {
	for _, kind := range append(sortedKeys(misused), "") {
		for _, b := range entryOf(kind).Schema().Blocks {
			if _, known := misused[b.Type]; !known && b.Type != "locals" && b.Type != "content" {
				t.Errorf("the block %s is not misused", b.Type)
			}
		}
	}
}
