package crontab

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// The programs that read crontabs, as Options.Cron names them.
const (
	Debian = "debian"
	Cronie = "cronie"
)

// Split cuts the last field of a line at its first % into the command for the shell and its standard input.
// In both, \% is %. In the command, Debian's cron also makes one backslash of two, and cronie does not.
func Split(field, program string) (command, stdin string) {
	var b strings.Builder
	for i := 0; i < len(field); i++ {
		switch c := field[i]; {
		case c == '%':
			return b.String(), standardInput(field[i+1:])
		case c == '\\' && i+1 < len(field):
			if i++; field[i] != '%' && (field[i] != '\\' || program == Cronie) {
				b.WriteByte(c)
			}
		}
		b.WriteByte(field[i])
	}
	return b.String(), ""
}

var inputReplacer = strings.NewReplacer(`\%`, "%", "%", "\n")

func standardInput(text string) string {
	text = inputReplacer.Replace(text)
	if last := strings.TrimRight(text, `\`); last != "" && !strings.HasSuffix(last, "\n") {
		text += "\n"
	}
	return text
}

// CommandOf returns the command of the line from which a task was imported.
func CommandOf(task *model.Task) string {
	text := task.Command
	if n := len(task.Args); n > 0 {
		text = task.Args[n-1]
	}
	text = strings.Replace(text, guardExit, "", 1)
	return strings.ReplaceAll(strings.TrimPrefix(text, draft.WaitPrefix), "$${", "${")
}

// readsShell finds the programs that start $SHELL, which older nodes always set to the user's login shell: often nologin.
var readsShell = lazyregexp.New(`\b(SHELL|flock|screen|tmux|parallel)\b`)

// ownVariables are those that rota sets for a user, or that are settings of cron.
var ownVariables = []string{"HOME", "LOGNAME", "MAILTO", "MAILFROM", "CRON_TZ", "RANDOM_DELAY", "START_HOURS_RANGE"}

// newTask makes the task that runs a command as cron does.
func newTask(job *draft.Job, command, stdin, user string, vars map[string]string) draft.Task {
	task := draft.Task{Name: "main", User: user, Dir: cmp.Or(vars["HOME"], "~")}
	task.SetEnv("PATH", "/usr/bin:/bin")
	shell := cmp.Or(vars["SHELL"], "/bin/sh")
	var overrides []string
	for _, name := range slices.Sorted(maps.Keys(vars)) {
		if name == "HOME" || name == "USER" {
			overrides = append(overrides, name+"="+vars[name])
		} else if !slices.Contains(ownVariables, name) {
			task.SetEnv(name, vars[name])
		}
	}
	if readsShell().MatchString(command) {
		overrides = append(overrides, "SHELL="+shell)
	}
	command, guarded := withGuardExit(shell, command)
	if guarded {
		task.SkipCodes = []int{skipCode}
		job.Notef(draft.Remark, "the task is skipped if the test at the start of its command is false")
	}
	command = job.AwaitBackground(shell, command)
	argv := []string{shell, "-c", command}
	if len(overrides) > 0 {
		argv = slices.Concat([]string{"/usr/bin/env"}, overrides, argv)
	}
	switch {
	case stdin != "":
		task.RunWithInput(stdin, argv...)
	case argv[0] == "/bin/sh":
		task.Driver, task.Command = model.DriverShell, command
	default:
		task.Run(argv...)
	}
	return task
}

// Words that come before the program which a command is about.
var (
	preludes = strings.Fields("cd test [ [[ command sleep . source export umask set which type ! exit")
	wrappers = strings.Fields("if then else exec env nice ionice nohup time timeout flock sudo chronic cronic " +
		"sh bash dash zsh python python2 python3 php perl ruby node")
	separators = lazyregexp.New(`&&|\|\||[;|(){}]`)
)

// program returns the name of the program that a command is about, as far as a look at its words shows.
func program(command string) string {
	first := ""
	for _, part := range separators().Split(command, 20) {
		for word := range strings.FieldsSeq(part) {
			name := path.Base(strings.Trim(word, `"'`))
			if slices.Contains(preludes, name) || word[0] == '>' || word[0] == '#' || word == "-e" {
				break
			}
			first = cmp.Or(first, name)
			if slices.Contains(wrappers, name) || strings.ContainsAny(word, "=$") || strings.ContainsAny(word[:1], "-0123456789") || strings.HasSuffix(name, "lock") && strings.Contains(word, ".") {
				continue
			}
			if slug := draft.Slug(name, maxProgram); slug != "" {
				return slug
			}
		}
	}
	return cmp.Or(draft.Slug(first, maxProgram), "cron")
}

const maxProgram = 40 // bytes
