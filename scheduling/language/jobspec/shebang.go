package jobspec

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

// followShebang makes a shell task run the interpreter of its #! line, unless the task or its job sets shell. Even an
// empty shell counts, which is how an exported job keeps a line that was ignored when the job was applied.
//
// The result uses only attributes that nodes already understand, so they need not know the rule, and a plan shows its
// effect. Applying the rule to its own result changes nothing. If the line of a shell cannot be followed, the task stays
// as it is, and package lint warns about it.
func (j *jobBlock) followShebang(f *taskBlock, task *model.Task) {
	words := input.Shebang(task.Command)
	if words == nil || !task.DriverKind().Shell || task.Shell != "" {
		return
	}
	if _, given := f.value("shell"); given {
		return
	}
	script := task.Command[strings.Index(task.Command, "#!"):]
	interpreter, options := words[0], words[1:]
	suitsShell := model.IsShell(interpreter) && areSetOptions(options)
	references, _ := model.References(script)
	switch {
	case len(references) == 0 && (!suitsShell || needsFile(script)): // A file cannot have references.
		j.runAsFile(task, strings.ReplaceAll(script, "$${", "${"))
	case suitsShell:
		if interpreter != model.DefaultShell {
			task.Shell = interpreter
		}
		if len(options) > 0 { // The #! line becomes a comment on the same line, so the line numbers stay.
			task.Command = "set " + strings.Join(options, " ") + " " + script
		}
	case !slices.ContainsFunc(words, func(word string) bool { return strings.HasSuffix(word, "sh") }): // /bin/sh could never run it.
		f.errorf("command", referenceNotAllowed, "A script for %s cannot contain references such as ${%s}. Pass the value in env, as in env = { NAME = %[2]s }, "+
			"and read that environment variable in the script.", model.Clip(interpreter, 64), exampleOf(references[0]))
	}
}

// exampleOf returns a reference as its author wrote it, or any reference if it stands for an expression.
func exampleOf(reference string) string {
	if _, isExpression := model.ExprReference(reference); isExpression {
		return model.RunTimeReference
	}
	return reference
}

// areSetOptions reports whether the command "set" accepts the options of a shell, such as "-eu" or "-o pipefail".
func areSetOptions(options []string) bool {
	for i := 0; i < len(options); i++ {
		letters, isOption := strings.CutPrefix(options[i], "-")
		if !isOption || strings.Trim(letters, "aCEefTuvxo") != "" {
			return false
		}
		if strings.Contains(letters, "o") {
			i++
			if i == len(options) || input.ShellWords(options[i]) != options[i] {
				return false
			}
		}
	}
	return true
}

// needsFile reports whether a shell script may need to be a file. A script that locks $0 does not become one for that
// reason, because each attempt would lock its own copy.
func needsFile(script string) bool {
	readsZero := strings.Contains(script, "$0") || strings.Contains(script, "${0")
	return strings.Contains(script, "BASH_SOURCE") || readsZero && !strings.Contains(script, "flock")
}

// runAsFile stores a script as a file of its task, and makes the task execute that file.
func (j *jobBlock) runAsFile(task *model.Task, script string) {
	if task.Dir == "" && len(task.Files)+len(j.blocks.OfType("file")) == 0 && !j.spec.UsesWorkspace(task) {
		task.Dir = "/" // Otherwise the directory of the file would become the working directory.
	}
	// Tasks that share a workspace write their files into one directory, even if they belong to different jobs.
	sum := sha256.Sum256([]byte(j.spec.Name + "/" + task.Name))
	name := fmt.Sprintf(".script-%x", sum[:4])
	task.Files = append(slices.Clip(task.Files), model.File{Name: name, Content: script})
	task.Command = `exec "$ROTA_FILES_DIR/` + name + `"`
}
