package lint

import (
	"path"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

var (
	// specifier matches the most common specifiers of systemd, and formatUser the programs and options that have their own.
	specifier  = lazyregexp.New(`(?:^|[\s/_=-])(%[Hi])(?:[\s./_-]|$)`)
	formatUser = lazyregexp.New(`(?i)date|printf|strftime|format|pretty|\bstat\b|\btime\b|\bffmpeg\b`)
	// environmentName matches the usual name of an environment variable.
	environmentName = lazyregexp.New(`^[A-Z][A-Z0-9_]+$`)
)

// checkCommands warns about what a task runs.
func (c *taskCheck) checkCommands() {
	if !c.task.DriverKind().Process {
		return
	}
	for _, warning := range scriptWarnings(c.task) {
		c.reportf("", "%s", warning)
	}
	if c.task.ScriptReferences == model.ReferencesPasted {
		c.reportf("script_references", "the value of a reference becomes code in this script: remove script_references, so that each is one value")
	}
	c.checkOwnScript()
	if line := c.task.Command + " " + strings.Join(c.task.Args, " "); strings.Contains(line, "%") {
		if found := specifier().FindStringSubmatch(line); found != nil && !formatUser().MatchString(line) {
			c.reportf("", "rota does not replace the %s of systemd: write ${node.name} for the host, or ${params.NAME} for an instance", found[1])
		}
	}
	if c.task.Env["MAILTO"] != "" && !strings.Contains(c.task.Command, "MAILTO") {
		c.reportf("env", `MAILTO in env only reaches the program, and has no effect on rota: declare receiver "email" "NAME" beside the job, with server = "HOST:PORT", from and to`)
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
	if word == "" || strings.Contains(word, " ") {
		return false
	}
	return strings.Contains(list, " "+word+" ") || strings.HasPrefix(list, word+" ") || strings.HasSuffix(list, " "+word) || list == word
}
