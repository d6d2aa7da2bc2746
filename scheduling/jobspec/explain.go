package jobspec

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/zclconf/go-cty/cty"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/scheduling/joblang"
)

// What the HCL library reports as unknown is often known elsewhere: to a shell, to
// Terraform or to Nomad. This file adds what to write instead.

// explainTemplates adds a hint to the syntax errors in a line that has ${{, as GitHub Actions writes expressions.
func explainTemplates(diags hcl.Diagnostics, src []byte) {
	if !bytes.Contains(src, []byte("${{")) {
		return
	}
	for _, d := range diags[:min(len(diags), maxDiagnostics)] {
		before := src[:min(subject(d).Start.Byte, len(src))]
		if bytes.Contains(before[bytes.LastIndexByte(before, '\n')+1:], []byte("${{")) {
			d.Detail += ` An expression in a string has single braces, as in "${params.NAME}" or "${secret("NAME")}".`
		}
	}
}

// explain completes a diagnostic of the HCL library that names no cure.
func explain(d *hcl.Diagnostic) *hcl.Diagnostic {
	if d.Summary != "Invalid template control keyword" {
		return d
	}
	better := *d
	better.Detail += " %{ begins a template directive in a string. For a literal %{, as in the format of curl -w, write %%{."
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

// foreignReference says what to write instead of a reference of another tool, or returns "". name is the second word of
// the reference.
func foreignReference(root, name string) string {
	switch root {
	case "param", "parameters", "inputs", "input":
		return "The value of a parameter is params." + name + "."
	case "task", "steps", "needs":
		return "The output of a task is tasks." + name + ".output."
	case "matrix":
		return `With shards { items = ["a", "b"] } in the task, the element of each shard is shard.item.`
	case "secrets", "secret":
		return fmt.Sprintf("The secret %[1]s is secret(%[1]q).", name)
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
			f.errorf(attr.Name, referenceNotAllowed, `Name the attribute without ${…}, as in attribute = "label.role" for a label of the node, or attribute = "name" for its name.`)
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
		return ` Put the program in command and its arguments in args, as in command = "ls" and args = ["-l"]. For a script, use driver = "shell".`
	case name == "args" && v.Type() == cty.String:
		return ` Write each argument as an element, or use driver = "shell" with the whole command line in command.`
	case entry.Type == joblang.String && len(entry.Values) > 0:
		return " Use one of: " + strings.Join(entry.Values, ", ") + "."
	case entry.Type == joblang.Any, entry.Type == joblang.String && v.Type().IsPrimitiveType():
		return " Put the value in quotes."
	}
	return joblang.ExampleSentence(entry.Example)
}

// explainName completes a diagnostic about a name that a block does not accept, or accepts only in another form. It adds
// what to write instead, or the most similar name. meant is the name in this block that the author intended, if any.
func explainName(d *hcl.Diagnostic, src []byte, block *joblang.Entry) (better *hcl.Diagnostic, meant string) {
	unknown := d.Summary == "Unsupported argument" || d.Summary == "Unsupported block type"
	if !unknown || d.Subject == nil || !d.Subject.CanSliceBytes(src) {
		return explainLabels(d, block), ""
	}
	name := string(d.Subject.SliceBytes(src))
	better = new(*d)
	better.Detail, _, _ = strings.Cut(d.Detail, " Did you mean")
	if own := block.Child(name); own != nil {
		form := " It is an attribute, which takes an equals sign."
		if own.IsBlock() {
			form = " It is a block, which takes no equals sign."
		}
		better.Detail += form + joblang.ExampleSentence(own.Example)
		return better, name
	}
	if hint, entry := block.Hint(name); hint != "" {
		better.Detail += " " + hint
		if entry != nil && block.Child(entry.Name) == entry {
			meant = entry.Name
		}
		return better, meant
	}
	var known []string
	for _, child := range block.Children {
		known = append(known, child.Name)
	}
	if meant = input.Nearest(name, known); meant != "" {
		better.Detail += input.Suggest(name, known)
	} else {
		better.Detail += fmt.Sprintf(` "%s" lists what is allowed.`, strings.TrimSpace("rota explain "+block.Path()))
	}
	return better, meant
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
