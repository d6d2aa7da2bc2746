package jobspec

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/joblang"
)

// What the HCL library reports as unknown is often known elsewhere: to a shell, to
// Terraform or to Nomad. This file adds what to write instead.

// explain adds the fix to a diagnostic of the HCL library that names none.
func explain(d *hcl.Diagnostic) *hcl.Diagnostic {
	if d.Summary != invalidEscape {
		return d
	}
	better := *d
	better.Detail += ` In quotes, write a backslash as \\, or use a heredoc (<<-EOT), which has no escapes. Unlike in a crontab, % needs no backslash.`
	return &better
}

// outsideFunction says why there is no function that reads what may change, and what
// serves instead. There are none, so that a file means the same everywhere.
func outsideFunction(name string) string {
	const none = " A job file must evaluate the same way everywhere, so no function "
	switch name {
	case "templatefile", "filebase64", "fileexists", "fileset":
		return ` Only file("PATH") reads a file. It returns the text of a file below the job file's directory.`
	case "env", "getenv":
		return none + "reads the environment. Declare a variable and set ROTA_VAR_NAME or --var NAME=VALUE. In a command of the shell driver, $NAME reads the environment of the run."
	case "timestamp", "now", "date", "plantimestamp":
		return none + `reads the clock. run.time is the time of each run.`
	case "uuid", "random", "uuidv4":
		return none + `returns random values. "${run.id}" is unique to each run.`
	case "success", "failure", "always", "cancelled":
		return " " + useRunIf
	}
	return ""
}

const useRunIf = `To act on the results of the tasks in depends_on, write run_if = "any_failed" or run_if = "all_done" instead of when.`

// foreignReference returns the hint for a reference from another tool, or "" if there is none. name is the second word of
// the reference.
func foreignReference(root, name string) string {
	switch root {
	case "param", "parameters", "inputs", "input":
		return fmt.Sprintf(`The value of a parameter is params.%s. A script reads it as "$%s".`, name, model.ParamVariable(name))
	case "task", "steps", "needs":
		return fmt.Sprintf(`The output of a task is tasks.%s.output. For a script, write env = { OUTPUT = tasks.%[1]s.output }, and read "$OUTPUT".`, name)
	case "matrix":
		return `With shards { items = ["a", "b"] } in the task, the element of each shard is shard.item.`
	case "github":
		return `rota has no such context. Use run.id or run.time, or declare a param and read it in a script as "$ROTA_PARAM_NAME".`
	case "secrets", "secret":
		return fmt.Sprintf("The secret %[1]s is secret(%[1]q). For a script, pass it in env.", name)
	case "env":
		return fmt.Sprintf(shellHint, name)
	case "variable", "vars":
		return "The value of a variable is var." + name + "."
	}
	return ""
}

// misusedReference reports a reference in an attribute that takes a plain name, as Terraform and Nomad write it. It
// returns true if it did.
func (f *fields) misusedReference(attr *hcl.Attribute) bool {
	entry := f.lang.Child(attr.Name)
	if entry == nil || entry.NamesBlock == "" && attr.Name != "attribute" {
		return false
	}
	for _, reference := range attr.Expr.Variables() {
		root := reference.RootName()
		name, _ := secondName(reference)
		switch {
		case name == "" || f.scope.binds(root):
		case attr.Name == "attribute" && slices.Contains([]string{"meta", "attr", "node"}, root):
			f.errorf(attr.Name, referenceNotAllowed, `Name the attribute without ${…}, as in attribute = "label.role" for a label of the node. `+
				`The others are "name", "os", "arch", "region", "zone" and "version".`)
			return true
		case root == entry.NamesBlock, root == "tasks" && entry.NamesBlock == "task":
			f.errorAt(attr.Name, reference.SourceRange(), referenceNotAllowed, "%s takes names, not references. Write %q.", attr.Name, name)
			return true
		}
	}
	return false
}

// howToWrite returns the sentences that follow an error about the type of an attribute.
func (f *fields) howToWrite(name string, v cty.Value) string {
	entry := f.lang.Child(name)
	switch {
	case name == "command" && isList(v):
		return ` Put the program in command and its arguments in args, as in command = "ls" and args = ["-l"]. ` +
			`For several commands, use driver = "shell" and a heredoc (<<-EOT) that begins with set -e.`
	case name == "args" && v.Type() == cty.String:
		return ` Write each argument as an element, or use driver = "shell" with the whole command line in command.`
	case entry.Type == joblang.String && len(entry.Values) > 0:
		return " Use one of: " + strings.Join(entry.Values, ", ") + "."
	case entry.Type == joblang.Any, entry.Type == joblang.String && v.Type().IsPrimitiveType():
		return " Put the value in quotes."
	}
	return joblang.ExampleSentence(entry.Example)
}

// reportName reports a name that a block does not accept, or accepts only in another form, with what to write instead.
// It returns the entry that the author intended, or nil.
func (f *fields) reportName(name string, at hcl.Range, isBlock bool) (meant *joblang.Entry) {
	summary, detail := "Unsupported argument", "An argument named %q is not expected here. %s"
	if isBlock {
		summary, detail = "Unsupported block type", "Blocks of type %q are not expected here. %s"
	}
	if len(f.report.diags) >= maxDiagnostics { // It is only counted, so the search for a hint would be wasted.
		f.report.errorf(at, summary, "")
		return nil
	}
	hint, meant := hintFor(f.lang, name)
	f.report.sawUnknownName = true
	f.report.errorf(at, summary, detail, name, hint)
	return meant
}

func hintFor(block *joblang.Entry, name string) (hint string, meant *joblang.Entry) {
	if own := block.Child(name); own != nil && own.IsBlock() {
		return "It is a block, which takes no equals sign. " + own.Summary + joblang.ExampleSentence(own.Example), own
	} else if own != nil {
		return "It is an attribute, which takes an equals sign." + joblang.ExampleSentence(own.Example), own
	}
	if hint, meant = block.Hint(name); hint != "" {
		return hint, meant
	}
	var known []string
	for _, child := range block.Children {
		known = append(known, child.Name)
	}
	const shortName = 4 // Two edits turn such a name into an unrelated one.
	if nearest := input.Nearest(name, known); nearest != "" && (len(name) > shortName || input.EditDistance(name, nearest, true) == 1) {
		return fmt.Sprintf("Did you mean %q?", nearest), block.Child(nearest)
	}
	return fmt.Sprintf(`Remove it, or find its counterpart with "%s".`, strings.TrimSpace("rota explain "+block.Path())), nil
}

// explainLabels adds an example to a diagnostic about a missing or an extraneous label.
func explainLabels(d *hcl.Diagnostic, parent *joblang.Entry) *hcl.Diagnostic {
	_, blockType, _ := strings.Cut(d.Summary, " for ")
	block := parent.Child(blockType)
	if block == nil {
		return d
	}
	better := *d
	if outer := joblang.File().Child(blockType); outer != nil && len(outer.Values) > len(block.Values) {
		better.Detail += " To declare a " + blockType + ", put this block outside the job."
		return &better
	}
	if len(block.Values) > 0 {
		better.Detail += " The kinds are: " + strings.Join(block.Values, ", ") + "."
	}
	better.Detail += joblang.ExampleSentence(block.Example)
	return &better
}
