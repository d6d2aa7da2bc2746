package model

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Values of [Task.Shell]. If an applied job omits the field, [Task.DerivedShell] supplies it.
const (
	// DefaultShell stops a script at a failed command, a failed pipe or an unset variable.
	DefaultShell = "bash -euo pipefail"
	// BackgroundShell is DefaultShell, but also fails a script that ends before the commands that it has started with &.
	// bash itself ignores checkjobs in a script. A node of 0.6.0 takes this value for the author's own, and needs inherit_errexit.
	BackgroundShell = DefaultShell + " -O checkjobs -O inherit_errexit"
	// ShebangShell stands for the interpreter and the options that the script's #! line names.
	ShebangShell = "#! line"
	// SystemShell runs the script of a stored task that names no shell.
	SystemShell = "/bin/sh"
)

// Values of [Task.ScriptReferences].
const (
	// ReferencesQuoted passes each reference to the script as one value, like a quoted variable.
	ReferencesQuoted = "quoted"
	// ReferencesPasted copies the value of each reference into the text of the script. It is stored as an omission.
	ReferencesPasted = "pasted"
)

// Script returns the script of a shell task, or of a task that starts a shell with -c, and the command line of its
// interpreter. For any other task it returns "" and nil.
func (t *Task) Script() (text string, interpreter []string) {
	if t.DriverKind().Shell {
		if interpreter = strings.Fields(t.Shell); t.Shell == ShebangShell {
			interpreter = input.Shebang(t.Command)
		}
		if len(interpreter) == 0 {
			interpreter = []string{SystemShell}
		}
		return t.Command, interpreter
	}
	i := t.scriptArgument()
	if i < 0 {
		return "", nil
	}
	if t.Command == "" {
		return t.Args[i], slices.Clone(t.Args[:i])
	}
	return t.Args[i], append([]string{t.Command}, t.Args[:i]...)
}

// WithScript returns a copy of a task that has a script, with another text.
func (t *Task) WithScript(text string) *Task {
	changed := *t
	if t.DriverKind().Shell {
		changed.Command = text
	} else {
		changed.Args = slices.Clone(t.Args)
		changed.Args[t.scriptArgument()] = text
	}
	return &changed
}

// scriptArgument returns the index of the script in Args, or -1.
func (t *Task) scriptArgument() int {
	switch {
	case len(t.Args) < 2 || !t.DriverKind().Process:
	case IsShell(t.Command):
		return ScriptArgument(t.Args)
	case t.Command == "" && IsShell(t.Args[0]): // most images run their arguments
		if i := ScriptArgument(t.Args[1:]); i >= 0 {
			return 1 + i
		}
	}
	return -1
}

// ScriptArgument returns the index of the script among the arguments of a shell, or -1 if they have no option -c.
func ScriptArgument(args []string) int {
	hasOption := false
	for i := 0; i < len(args); i++ {
		switch arg := args[i]; {
		case strings.HasPrefix(arg, "--"):
		case strings.HasPrefix(arg, "-"), strings.HasPrefix(arg, "+"):
			hasOption = hasOption || strings.Contains(arg, "c")
			i += strings.Count(strings.ToLower(arg), "o") // each takes a value
		case hasOption:
			return i
		default:
			return -1
		}
	}
	return -1
}

// HasScriptReferences reports whether the task has a script that contains a reference.
func (t *Task) HasScriptReferences() bool {
	text, _ := t.Script()
	names, _ := References(text) // Validate reports an invalid text
	return len(names) > 0
}

// MayBeDash reports whether a shell may lack the extensions of bash. /bin/sh is dash on Debian and Ubuntu.
func MayBeDash(shell string) bool { return path.Base(shell) == "sh" || path.Base(shell) == "dash" }

// arithmeticSyntax matches the forms in which bash evaluates a variable as an expression: arithmetic, a numeric test in double
// brackets, an index, an offset, and an integer variable.
var arithmeticSyntax = lazyregexp.New(`\(\(|\$\[|\[\[.*\s-(?:eq|ne|lt|le|gt|ge|v)\s|\w\[[^\]@*]*[A-Za-z$]|\$\{\w+:[^-=?+}]*[A-Za-z$]|\blet\s|\b(?:declare|local|typeset)\s+-\w*i`)

// evaluatesVariables reports whether the task's script may use a variable in arithmetic. Unlike dash, bash then runs the command
// in a value such as a[$(command)].
func (t *Task) evaluatesVariables() bool {
	text, interpreter := t.Script()
	return text != "" && IsShell(interpreter[0]) && !MayBeDash(interpreter[0]) && arithmeticSyntax().MatchString(text)
}

// RunsDefaultShell reports whether the rules of the default shell apply to the script of a stored task.
func (t *Task) RunsDefaultShell() bool { return t.Shell == DefaultShell || t.Shell == BackgroundShell }

// backgroundOperator matches an ampersand that may start a command in the background.
var backgroundOperator = lazyregexp.New(`(?:^|[^&<>|])&(?:[\s)#]|$)`)

// DerivedShell returns the shell of a script whose task names none.
func (t *Task) DerivedShell() string {
	switch {
	case input.Shebang(t.Command) != nil:
		return ShebangShell
	case strings.Contains(t.Command, "&") && backgroundOperator().MatchString(t.Command):
		return BackgroundShell
	}
	return DefaultShell
}

// AppliedShell returns the value of Shell after the job has been applied. A default is derived anew, because a client may
// have edited the script and sent the earlier value back. DefaultShell does not become BackgroundShell, because writing
// a stored job back must not change it.
func (t *Task) AppliedShell() string {
	if !t.DriverKind().Shell || t.Shell != "" && t.Shell != ShebangShell && !t.RunsDefaultShell() {
		return t.Shell
	}
	if derived := t.DerivedShell(); t.Shell != DefaultShell || derived != BackgroundShell {
		return derived
	}
	return DefaultShell
}

func fillScripts(s *JobSpec) {
	for i := range s.Tasks {
		t := &s.Tasks[i]
		t.Shell = t.AppliedShell()
		if t.HasScriptReferences() {
			t.ScriptReferences = cmp.Or(t.ScriptReferences, ReferencesQuoted)
		} else if slices.Contains(Choices("script_references"), t.ScriptReferences) { // Validate reports any other value
			t.ScriptReferences = ""
		}
	}
}

func spellOutScripts(s *JobSpec) {
	for i := range s.Tasks {
		t := &s.Tasks[i]
		if t.DriverKind().Shell {
			t.Shell = cmp.Or(t.Shell, SystemShell)
		}
		if t.ScriptReferences == "" && t.HasScriptReferences() {
			t.ScriptReferences = ReferencesPasted
		}
	}
}

func (t Task) needsScriptsFeature() bool {
	return t.ScriptReferences != "" || strings.Contains(t.Shell, " ")
}
