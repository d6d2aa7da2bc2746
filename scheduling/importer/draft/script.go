package draft

import (
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// RunScript stores a script with the task and makes the task run it. The node writes the file into a private
// directory, so an interpreter that loads modules from the script's directory finds no files of other users. The
// interpreter and the arguments are shell code. Without an interpreter, the script must begin with "#!".
func (t *Task) RunScript(name, interpreter, source, arguments string) {
	t.SetFile(name, source)
	t.Driver = model.DriverShell
	t.Command = strings.TrimSpace("exec " + strings.TrimSpace(interpreter+` "$ROTA_FILES_DIR/`+name+`" `+arguments))
}

// commandStart matches the position at which a shell command begins.
const commandStart = `(?:^|[;&|(]|\b(?:then|do|exec|nohup|sudo)[ \t])[ \t]*`

var (
	commentLine    = lazyregexp.New(`(?m)^[ \t]*(#|//).*$`)
	quotedText     = lazyregexp.New(`\\.|'[^']*'|"(?:[^"\\]|\\.)*"`)
	trailingRemark = lazyregexp.New(`(?m)[ \t]#.*$`)
	// changesDirectory matches a change to a directory that does not depend on the previous one.
	changesDirectory = lazyregexp.New(`\b(?:cd|pushd)[ \t]+["']?[/~$]|\bchdir\(`)
	// relativeInCode matches relative paths in any language.
	relativeInCode = []lazyregexp.Regexp{
		lazyregexp.New(`(?m)(?:^|[\s"'=(;&|<>])(\.\.?/[\w./-]+)`),
		lazyregexp.New(`\b(?:f?open|file_(?:get|put)_contents|(?:read|write|append)File(?:Sync)?)\(\s*["'](\w[\w./-]*)["']`),
	}
	// relativeInShell matches a program, a script, a directory, the first file of a common command, and a redirection
	// with a relative path.
	relativeInShell = []lazyregexp.Regexp{
		lazyregexp.New(`(?m)` + commandStart + `([A-Za-z_][\w.-]*/[\w./-]+)(?:\s|;|$)`),
		lazyregexp.New(`(?m)` + commandStart + `(?:/[\w/]*/)?(?:(?:ba)?sh|python[\d.]*|php|node|perl|ruby|source|\.|cd|java -jar)[ \t]+(\w[\w./-]*)`),
		lazyregexp.New(`(?m)` + commandStart + `(?:cat|cp|mv|rm|touch|head|tail|gzip|gunzip|unzip|ls|mkdir)(?:[ \t]+[-+]\S+)*[ \t]+([A-Za-z_*][\w*./-]*)(?:\s|;|$)`),
		lazyregexp.New(`(?:\s|\s\d|&)>>?[ \t]*([A-Za-z_][\w./-]*)`),
	}
	// background matches the operator & in a script, which may have other ampersands in a here-document. It also
	// matches in a URL without quotes.
	background = lazyregexp.New(`(?m)&(?:[ \t)]|$)|://[^\s&]*&\w`)
	// detaches matches commands that start a process for which the shell cannot wait. staysInForeground names them too.
	detaches = lazyregexp.New(`\bdisown\b|\bscreen\b[^;&|\n]* -(?:\w*(?:dm|md)|d -m)|\btmux new(?:-session)?\b[^;&|\n]* -d`)
	// nestedShell matches the shell and the quoted code of "sh -c".
	nestedShell = lazyregexp.New(`\b((?:ba|da)?sh)(?:[ \t]+--?\w+)*[ \t]+-\w*c[ \t]+(?:'([^']*)'|"((?:[^"\\]|\\.)*)")`)
	waits       = lazyregexp.New(`(?m)(` + commandStart + `)wait([\s;)]|$)`)
	arithmetic  = lazyregexp.New(`\(\([^()]*\)\)`)
	// runsOutOfOrder matches a function, a here-document or a case command, with which the order of the text does not
	// show whether a "wait" follows an &.
	runsOutOfOrder = lazyregexp.New(`\w[ \t]*\(\)|\bfunction\b|<<|\besac\b`)
	// dropsTrap matches commands after which the trap of WaitPrefix no longer runs.
	dropsTrap = lazyregexp.New(`(?m)` + commandStart + `(?:trap\b|exec[ \t]+[^\s\d<>&])`)
)

// bareShell returns shell code without its comments, and with an empty pair of quotes for each quoted string.
func bareShell(code string) string {
	return trailingRemark().ReplaceAllString(quotedText().ReplaceAllString(commentLine().ReplaceAllString(code, ""), `""`), "")
}

// RelativePath returns a path in a script that depends on the initial working directory, or "" if it finds none. It
// recognizes the common forms only. isShell reports whether the script is shell code.
func RelativePath(script string, isShell bool) string {
	script = commentLine().ReplaceAllString(script, "")
	if at := changesDirectory().FindStringIndex(script); at != nil {
		script = script[:at[0]]
	}
	found := firstGroup(relativeInCode, script)
	if found == "" && isShell {
		found = firstGroup(relativeInShell, bareShell(script))
	}
	return found
}

func firstGroup(patterns []lazyregexp.Regexp, text string) string {
	for _, pattern := range patterns {
		if m := pattern().FindStringSubmatch(text); m != nil {
			return m[1]
		}
	}
	return ""
}

// CheckDirectory pauses the job if its script depends on a working directory that the imported task does not have.
// dir is the directory that the entry set, and former describes the directory in which the other scheduler ran it.
func (j *Job) CheckDirectory(dir, script string, isShell bool, former string) {
	if dir != "" && !path.IsAbs(dir) {
		j.Notef(Paused, "the working directory %q was relative to %s: set dir to the absolute path", dir, former)
	} else if found := RelativePath(script, isShell); dir == "" && found != "" {
		j.Notef(Paused, "the path %q was relative to %s: set dir to that directory, or use an absolute path", found, former)
	}
}

// CheckBackground pauses the job if its script starts a process that is meant to outlive it. shell is the path or the
// name of the shell that runs the script.
func (j *Job) CheckBackground(shell, script string) {
	code := shellCode(shell, script)
	found, _ := findBackground(code)
	if runsOutOfOrder().MatchString(code) {
		found = !waits().MatchString(code)
	}
	if found && background().MatchString(code) || escapesShell(script) {
		j.pauseForBackground()
	}
}

// RefuseBackground is CheckBackground for one command line of /bin/sh, in which every lone & is an operator.
func (j *Job) RefuseBackground(command string) {
	if leavesProcess("sh", command) {
		j.pauseForBackground()
	}
}

// shellCode is bareShell without the ampersands that do not start a background process in the shell.
func shellCode(shell, code string) string {
	both := ">"
	if name := path.Base(shell); name == "sh" || name == "dash" {
		both = "& >" // dash reads "a &>b" as "a & >b"
	}
	return strings.NewReplacer("&&", ";", ">&", ">", "<&", "<", "|&", "|", "&>", both).Replace(arithmetic().ReplaceAllString(bareShell(code), "0"))
}

// leavesProcess reports whether a command line starts a process that it does not wait for.
func leavesProcess(shell, command string) bool {
	found, _ := findBackground(shellCode(shell, command))
	return found || escapesShell(command)
}

// escapesShell reports whether code starts a process for which its shell cannot wait. That happens if the
// process detaches, or if a nested "sh -c" starts it in the background.
func escapesShell(code string) bool {
	nested := nestedShell().FindAllStringSubmatch(commentLine().ReplaceAllString(code, ""), -1)
	return detaches().MatchString(bareShell(code)) || slices.ContainsFunc(nested, func(m []string) bool {
		return leavesProcess(m[1], m[2]+unescapeQuoted.Replace(m[3]))
	})
}

// unescapeQuoted returns the content of a double-quoted string as a nested shell receives it.
var unescapeQuoted = strings.NewReplacer(`\"`, `"`, `\\`, `\`)

func (j *Job) pauseForBackground() {
	j.Notef(Paused, "the command leaves a process in the background, and rota kills such processes when the command ends: "+
		"run the process in the foreground, add \"wait\", or start it as a service")
}

// WaitPrefix makes a shell wait for its background processes before it exits. It does not change the exit code.
const WaitPrefix = "trap wait EXIT; "

// AwaitBackground returns a command line for a shell, with WaitPrefix if it starts background processes, which rota
// would otherwise kill. It pauses the job if the shell cannot wait for them.
func (j *Job) AwaitBackground(shell, command string) string {
	if staysInForeground(command) {
		return command
	}
	if !slices.Contains([]string{"sh", "dash", "bash"}, path.Base(shell)) {
		j.CheckBackground(shell, command)
		return command
	}
	code := shellCode(shell, command)
	switch found, inSubshell := findBackground(code); {
	case escapesShell(command), inSubshell, found && dropsTrap().MatchString(code):
		j.pauseForBackground()
	case found:
		j.Notef(Remark, "the command waits for the processes that & may start in the background, because rota would kill them when it ends")
		return WaitPrefix + command
	}
	return command
}

// harmlessAmpersands removes the most common uses of & that start no process. Each follows a space, so that no quote
// or backslash can change its meaning.
var harmlessAmpersands = strings.NewReplacer(" &&", " ", " 2>&1", " ", " >&2", " ")

// staysInForeground is a quick test that spares most commands the analysis. If it returns false, the command may still
// start no background process.
func staysInForeground(command string) bool {
	rest := harmlessAmpersands.Replace(command)
	return !slices.ContainsFunc([]string{"&", "disown", "screen", "tmux"}, func(s string) bool { return strings.Contains(rest, s) })
}

// findBackground reports whether the result of shellCode has an operator & that no "wait" of the same shell follows,
// and whether it has such an operator in parentheses.
func findBackground(code string) (found, inSubshell bool) {
	const waitMark = '\x00'
	pending := []bool{false} // for the shell and each open subshell
	for _, c := range waits().ReplaceAllString(code, "${1}"+string(waitMark)+"${2}") {
		switch last := len(pending) - 1; {
		case c == '(':
			pending = append(pending, false)
		case c == ')' && last > 0:
			inSubshell, pending = inSubshell || pending[last], pending[:last]
		case c == '&' || c == waitMark:
			pending[last] = c == '&'
		}
	}
	return inSubshell || slices.Contains(pending, true), inSubshell
}

// CheckUserVariables pauses the job if the task sets a variable that rota replaces for a task with a user.
func (j *Job) CheckUserVariables(t *Task) {
	for _, name := range [...]string{"LOGNAME", "USER"} {
		if t.User != "" && t.Env[name] != nil {
			j.Notef(Paused, "rota replaces the variable %s with the value for the user %s: set it in the command instead of env", name, t.User)
		}
	}
}
