package draft

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
)

// Variable returns a text that stands for an environment variable on the node. A job file cannot express that, so such
// a text may be used only in a Shell. The name must be valid in the shell.
func Variable(name string) Text { return Text{"", "$" + name, ""} }

// Join concatenates texts.
func Join(texts ...Text) Text {
	out := Text{""}
	for _, t := range texts {
		if len(t) > 0 {
			out[len(out)-1] += t[0]
			out = append(out, t[1:]...)
		}
	}
	return out
}

// Literal returns the string that the text stands for, or false if it has a reference or a variable.
func (t Text) Literal() (string, bool) {
	if len(t) != 1 {
		return "", len(t) == 0
	}
	return t[0], true
}

// Refers reports whether the text has a reference that starts with the prefix. The prefix "$" finds a Variable.
func (t Text) Refers(prefix string) bool {
	for i := 1; i < len(t); i += 2 {
		if strings.HasPrefix(t[i], prefix) {
			return true
		}
	}
	return false
}

// Shell builds a script for /bin/sh that stops at the first error. References to the run are passed to the script as
// arguments, so that their values never become code. The zero value is an empty script.
type Shell struct {
	code       strings.Builder
	references []string
}

// Line adds a line. The format is shell code with a %s for each word, and the words are quoted.
func (s *Shell) Line(format string, words ...Text) {
	quoted := make([]any, len(words))
	for i, word := range words {
		quoted[i] = s.word(word)
	}
	s.code.WriteString(fmt.Sprintf(format, quoted...) + "\n")
}

func (s *Shell) word(t Text) string {
	var b strings.Builder
	for i, part := range t {
		switch {
		case i%2 == 0 && part == "":
		case i%2 == 0:
			b.WriteString(input.ShellWords(part))
		case strings.HasPrefix(part, "$"):
			b.WriteString(`"` + part + `"`)
		default:
			if !slices.Contains(s.references, part) {
				s.references = append(s.references, part)
			}
			fmt.Fprintf(&b, `"${%d}"`, 1+slices.Index(s.references, part))
		}
	}
	return cmp.Or(b.String(), "''")
}

// Exec ends the script with a program that replaces the shell, so that it gets the task's signals and sets its exit
// code. env has assignments of the form NAME=VALUE. All of them, and argv, see the variables as they were before.
// Exec returns the arguments to pass to Install: the program stays visible in the task's args where that is possible.
func (s *Shell) Exec(env, argv []Text) (args []Text) {
	format := "exec /usr/bin/env" + strings.Repeat(" \\\n  %s", len(env)) + " \\\n "
	needsShell := slices.ContainsFunc(argv, func(t Text) bool { return t.Refers("$") })
	for _, assignment := range env {
		s.word(assignment) // registers its references
	}
	if needsShell || len(s.references) > 0 {
		s.Line(format+strings.Repeat(" %s", len(argv)), slices.Concat(env, argv)...)
		return nil
	}
	s.Line(format+` "$@"`, env...)
	return argv
}

// Install stores the script as a file of the task, and makes the task run it with the given further arguments.
func (s *Shell) Install(t *Task, args ...Text) {
	name := ".start/" + t.Name + ".sh"
	t.SetFile(name, s.code.String())
	// With an option before the script, rota treats the arguments as code when it checks an operator's parameters.
	// That is necessary, because the script may pass them to any program.
	t.Run("/bin/sh", "-e", name)
	for _, reference := range s.references {
		t.Args = append(t.Args, Reference(reference))
	}
	t.Args = append(t.Args, args...)
}
