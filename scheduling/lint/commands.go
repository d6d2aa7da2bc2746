package lint

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// checkCommands checks what a task runs.
func (c *taskCheck) checkCommands() {
	c.checkMacros()
	driver := c.task.DriverKind()
	if !driver.Process {
		return
	}
	if script := c.task.Script(); script != "" {
		c.checkInlineScript(script)
	} else if !driver.Script {
		c.checkArguments()
	}
	for _, file := range c.task.Files {
		if words := input.Shebang(file.Content); words != nil && strings.Contains(c.task.Command, file.Name) {
			c.checkScript(&script{shell: words[0], attribute: "command", code: file.Content, options: words[1:], hasShebang: true, isFile: true})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.task.Env)) {
		if found := expansionInEnv().FindString(withoutReferences(c.task.Env[name])); found != "" {
			c.reportf("env", "env is not read by a shell, so %q in %s is not expanded: use a reference such as run.time, or set the variable in a script",
				strings.TrimSpace(found), name)
		}
	}
}

// expansionInEnv matches the values of variables that are clearly meant for a shell. Other values may be passwords.
var expansionInEnv = lazyregexp.New(`^\S*\$\{?ROTA_\w+\}?\S*$|^\S*\$\((?:date|hostname|cat|pwd)\b[^()]*\)\S*$`)

// airflowMacro matches the most common templates of Airflow.
var airflowMacro = lazyregexp.New(`\{\{\s*(?:(?:(?:prev_|next_|yesterday_)?(?:ds|ts)(?:_nodash)?|execution_date|logical_date|data_interval_(?:start|end))\b|params\.\w|ti\.xcom_pull)[^{}]{0,80}\}\}`)

// checkMacros reports templates of Airflow, which would reach the program as text.
func (c *taskCheck) checkMacros() {
	for _, text := range c.task.Texts() {
		if !strings.Contains(text, "{{") {
			continue
		}
		if macro := airflowMacro().FindString(text); macro != "" {
			c.reportf("", `%q is a template of Airflow, which rota does not replace: write an expression, such as ${formatdate("YYYY-MM-DD", run.time)} or ${params.NAME}`, macro)
			return
		}
	}
}

// placeholder stands for a value that is known only when the task starts.
const placeholder = "_rota_value_"

// withoutReferences returns a text of a task as its program gets it, with a placeholder for each reference.
func withoutReferences(text string) string {
	if !strings.Contains(text, "${") {
		return text
	}
	const growth = len(placeholder)
	plain, err := model.ExpandText(text, func(string) (string, error) { return placeholder, nil }, growth*len(text))
	if err != nil {
		return ""
	}
	return plain
}

// quote returns a part of a command for a message.
func quote(code string) string {
	return model.Clip(strings.ReplaceAll(code, placeholder, "${…}"), 64)
}

// programName returns the name of a program without its directory and version, such as "python" for /usr/bin/python3.12.
func programName(program string) string {
	name := path.Base(program)
	if strings.HasPrefix(name, "python") || strings.HasPrefix(name, "php") {
		return strings.TrimRight(name, "0123456789.")
	}
	return name
}

// oneOf reports whether a list of words, separated by spaces, contains a word.
func oneOf(word, list string) bool {
	for listed := range strings.FieldsSeq(list) {
		if listed == word {
			return true
		}
	}
	return false
}
