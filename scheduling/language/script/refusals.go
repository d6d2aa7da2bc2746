package script

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Refusals returns an error for each task whose script or arguments cannot work as they are written. The job must have
// its defaults.
func Refusals(spec *model.JobSpec) (errs []*model.FieldError) {
	for i := range spec.Tasks {
		task := &spec.Tasks[i]
		if !task.DriverKind().Process || task.DriverKind().Shell && task.Command == "" {
			continue
		}
		refuse := func(attribute string, err error) {
			if err != nil && !errors.Is(err, model.ErrInvalid) { // Validate reports a malformed reference
				errs = append(errs, &model.FieldError{Path: fmt.Sprintf("task %q %s", task.Name, attribute), Message: err.Error()})
			}
		}
		for _, name := range slices.Sorted(maps.Keys(task.Env)) {
			refuse("env", checkLength("the variable "+name, name+"="+task.Env[name]))
		}
		attribute, checks := "args", []error{checkReferences(spec, task), checkStatements(task), checkSubstitutions(task)}
		if task.DriverKind().Shell {
			attribute, checks = "command", append(checks, checkShebang(task))
		} else {
			checks = append(checks, checkArguments(spec, task))
		}
		for _, err := range checks {
			refuse(attribute, err)
		}
	}
	return errs
}

// checkShebang refuses a #! line that the task's shell would override.
func checkShebang(task *model.Task) error {
	words := input.Shebang(task.Command)
	if words == nil || task.Shell == model.ShebangShell {
		return nil
	}
	_, shell := task.Script()
	sameProgram := path.Base(words[0]) == path.Base(shell[0]) || path.Base(words[0]) == "sh" && model.IsShell(shell[0])
	if sameProgram && (len(words) == 1 || slices.Equal(words[1:], shell[1:])) {
		return nil
	}
	return fmt.Errorf("the #! line names %.64q, but shell = %q would run the script: remove one of them", strings.Join(words, " "), task.Shell)
}

// substitutedName matches a variable in the syntax of Kubernetes and make.
var substitutedName = lazyregexp.New(`\$\(([A-Z][A-Z0-9_]+)\)`)

// checkSubstitutions refuses $(NAME) for a variable of the task. Even with -e, a shell replaces that with empty text.
func checkSubstitutions(task *model.Task) error {
	text, interpreter := task.Script()
	if len(task.Env) == 0 || !strings.Contains(text, "$(") || !model.IsShell(interpreter[0]) {
		return nil
	}
	for _, found := range substitutedName().FindAllStringSubmatchIndex(text, -1) {
		name := text[found[2]:found[3]]
		if _, isVariable := task.Env[name]; isVariable && !isQuotedText(text[:found[0]]) {
			return fmt.Errorf("$(%.64s) runs a command of that name: write $%.64s for the variable", name, name)
		}
	}
	return nil
}

// isQuotedText reports whether the text that follows the beginning of a script may be meant for another program.
func isQuotedText(before string) bool {
	return strings.Count(before, "'")%2 == 1 || strings.Contains(before, "<<") || strings.HasSuffix(before, `\`)
}

func checkLength(what, text string) error {
	if len(text) > MaxArgument {
		return fmt.Errorf(`%.80s has %d bytes, and Linux allows 128 KiB: use driver = "shell" for a script, or a file block for data`, what, len(text))
	}
	return nil
}

// checkReferences refuses the first reference in a task's script that would not be exactly one value.
func checkReferences(spec *model.JobSpec, task *model.Task) error {
	if task.ScriptReferences != model.ReferencesQuoted {
		return nil
	}
	t, err := newTemplate(task)
	if err != nil {
		return err
	}
	for i := range t.uses {
		u := &t.uses[i]
		if problem := t.expectsSplitting(spec, u); problem != "" {
			return t.errorAt(u, problem)
		}
		if evaluator := u.evaluator(); evaluator != "" && mayBeCode(spec, task, u.reference) {
			fix := t.useEnv(u)
			if evaluator == arithmetic {
				fix = `give the param type = "number" or one_of, or convert the value with tonumber`
			}
			return t.errorAt(u, fmt.Sprintf("is in %s, where a shell would run commands in its value: %s", evaluator, fix))
		}
	}
	return t.quote()
}

// checkArguments refuses an argument that is too long to start, or a value in a script that the task's program passes
// to a shell. rota cannot give that shell a variable, because programs such as sudo clear the environment.
func checkArguments(spec *model.JobSpec, task *model.Task) error {
	own, _ := task.Script()
	words := append([]string{task.Command}, task.Args...)
	for i, word := range words {
		if err := checkLength("an argument", word); err != nil {
			return err
		}
		references, _ := model.References(word) // Validate reports an error
		j := slices.IndexFunc(references, func(name string) bool { return mayBeCode(spec, task, name) })
		if j < 0 || i == 0 || word == own {
			continue
		}
		if evaluator := evaluatorOfArgument(words, i); evaluator != "" {
			return fmt.Errorf(`%s is in %s, where a shell would run commands in its value: add the arguments "sh" and the value after the script, `+
				`and write "$1" in it, or pass the value in env`, model.ClipWhole(task.Show("${"+references[j]+"}"), 80), evaluator)
		}
	}
	return nil
}
