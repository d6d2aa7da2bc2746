package systemd

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

// maxCommands bounds the commands of a service.
const maxCommands = 100

func (r *reader) readService() {
	u := r.service
	common := r.settings()
	for _, step := range []struct{ key, name string }{
		{"ExecStartPre", "pre"}, {"ExecStart", "main"}, {"ExecStartPost", "post"}, {"ExecStop", "stop"}, {"ExecStopPost", "cleanup"},
	} {
		before := len(r.job.Tasks)
		for _, s := range u.list(step.key) {
			r.commands(s, common)
		}
		for i := range r.job.Tasks[before:] {
			r.job.Tasks[before+i].Name = strings.TrimSuffix(fmt.Sprintf("%s-%d", step.name, i+1), "-1")
		}
		if step.key == "ExecStart" && before == len(r.job.Tasks) {
			r.job.Notef(draft.LeftOut, "%s has no ExecStart, so there is no command to run", u.name)
		} else if step.key == "ExecStopPost" && 0 < before && before < len(r.job.Tasks) {
			markCleanup(r.job.Tasks[before:])
		}
	}
	for i := 1; i < len(r.job.Tasks); i++ {
		r.job.Tasks[i].DependsOn = []string{r.job.Tasks[i-1].Name}
	}
	if len(r.job.Tasks) > 1 && (r.opt.Node == "" || common.PrivateTmp) {
		r.job.Notef(draft.Partial, "each command became a task with its own private /tmp and, without a constraint, its own node: set workspace = true if the commands share files")
	}
	for _, s := range u.list("OnFailure") {
		r.job.Notify = append(r.job.Notify, draft.Notify{On: []string{"failure"}, Program: append([]string{"systemctl", "start", "--no-block"}, strings.Fields(r.specify(u, s, s.value))...)})
		s.note(r.job, draft.Partial, "the unit in OnFailure now starts on the cluster's leader: install it on all servers, or use a receiver")
	}
}

// settings returns what all tasks of the service have.
func (r *reader) settings() draft.Task {
	u := r.service
	text := func(key string) string { s := u.last(key); return r.specify(u, s, s.value) }
	task := draft.Task{
		User: cmp.Or(text("User"), r.opt.User, "root"), Dir: strings.TrimPrefix(text("WorkingDirectory"), "-"), Umask: text("UMask"),
		NoNewPrivs: u.flag("NoNewPrivileges"), PrivateTmp: u.flag("PrivateTmp"), KillGrace: r.duration(u.last("TimeoutStopSec", "TimeoutSec")),
		Memory: int64(r.amount(u.last("MemoryMax", "MemoryLimit"), "")), CPU: r.amount(u.last("CPUQuota"), "%") / 100, Pids: int(r.amount(u.last("TasksMax"), "")),
	}
	if task.Dir == "" && r.opt.User != "" {
		task.Dir = "~" // as for the units of a user
	}
	if group := text("Group"); group != "" && group != task.User {
		u.last("Group").note(r.job, draft.Paused, "Group=%s was not imported: add the group's number, as in user = \"NAME:GID\"", group)
	}
	start, run := r.duration(u.last("TimeoutStartSec", "TimeoutSec")), r.duration(u.last("RuntimeMaxSec"))
	switch kind := u.last("Type"); kind.value {
	case "oneshot":
		task.Timeout = start
	case "", "simple", "exec", "idle":
		task.Timeout = run
	default:
		kind.note(r.job, draft.Paused, "Type=%s describes a daemon, and rota kills all processes when the main process exits: run the program in the foreground", kind.value)
	}
	if u.flag("RemainAfterExit") {
		u.last("RemainAfterExit").note(r.job, draft.Paused, "RemainAfterExit made systemd run the service only once, and this job runs each time: check that repeating it is safe")
	}
	r.environment(&task)
	r.skipDefaults()
	r.noteDependencies()
	return task
}

// usualValues are those of settings that lose nothing.
var usualValues = map[string]lazyregexp.Regexp{
	"StandardOutput": lazyregexp.New(`^(journal|syslog|null|inherit)`), "StandardError": lazyregexp.New(`^(journal|syslog|null|inherit)`),
	"StandardInput": lazyregexp.New(`^null$`), "Restart": lazyregexp.New(`^no$`),
}

// noteDependencies names the units that systemd starts together with the service. Targets and timers do no work of their own.
func (r *reader) noteDependencies() {
	for _, key := range DependencyKeys() {
		for _, s := range r.service.list(key) {
			units := slices.DeleteFunc(strings.Fields(s.value), func(name string) bool { return path.Ext(name) == ".target" || path.Ext(name) == ".timer" })
			if len(units) > 0 {
				s.note(r.job, draft.Partial, "systemd also started %s (%s), and this job does not: add a task for any work that is done there", strings.Join(units, ", "), key)
			}
		}
	}
}

func (r *reader) skipDefaults() {
	for key, usual := range usualValues {
		r.service.read[key] = !slices.ContainsFunc(r.service.list(key), func(s setting) bool { return !usual().MatchString(s.value) })
	}
}

func (r *reader) environment(task *draft.Task) {
	for _, s := range r.service.list("Environment") {
		words, err := split(s.value)
		if err != nil {
			s.note(r.job, draft.Paused, "Environment is invalid (%v): add the variables to env", err)
		}
		for _, w := range words {
			name, value, ok := strings.Cut(r.specify(r.service, s, w.text), "=")
			if !ok {
				continue // as systemd does
			}
			if task.SetEnv(name, value); slices.Contains([]string{"USER", "LOGNAME"}, name) {
				s.note(r.job, draft.Paused, "rota replaces the variable %s with the value for the task's user: set it in the command, with the program env", name)
			}
		}
	}
}

// commands adds a task for each command of a line. A semicolon by itself separates them.
func (r *reader) commands(s setting, common draft.Task) {
	words, err := split(s.value)
	for err == nil && len(words) > 0 {
		end := slices.IndexFunc(words, func(w word) bool { return w.raw == ";" })
		if end < 0 {
			end = len(words)
		}
		if len(r.job.Tasks) == maxCommands {
			err = fmt.Errorf("the service has more than %d commands", maxCommands)
		} else if end > 0 {
			r.job.Tasks = append(r.job.Tasks, r.command(s, words[:end], common))
		}
		words = words[min(end+1, len(words)):]
	}
	if err != nil {
		s.note(r.job, draft.LeftOut, "%s is invalid: %v", s.key, err)
	}
}

func (r *reader) command(s setting, words []word, task draft.Task) draft.Task {
	program := strings.TrimLeft(words[0].text, "-@:+!")
	prefixes := strings.TrimSuffix(words[0].text, program)
	argv := []string{r.specify(r.service, s, program)}
	if strings.Contains(prefixes, "@") && len(words) > 1 {
		s.note(r.job, draft.Paused, "the prefix @ is not supported, so the program does not get %q as its name: start it through a link with that name if it needs it", words[1].text)
		words = words[1:]
	}
	for _, w := range words[1:] {
		if text := r.specify(r.service, s, w.text); w.raw == `\;` {
			argv = append(argv, ";")
		} else if strings.Contains(prefixes, ":") {
			argv = append(argv, text)
		} else {
			argv = append(argv, r.substitute(s, text, task.Env)...)
		}
	}
	if strings.Contains(prefixes, "+") {
		task.PrivateTmp, task.NoNewPrivs = false, false
	}
	if strings.ContainsAny(prefixes, "+!") && !strings.Contains(prefixes, "!!") && r.opt.User == "" {
		task.User = "root"
	}
	if strings.Contains(prefixes, "-") {
		argv = append([]string{"/bin/sh", "-c", `"$@" || true`, "sh"}, argv...)
	}
	task.Run(argv...)
	return task
}

var (
	wholeVariable = lazyregexp.New(`^\$[A-Za-z_]\w*$`)
	innerVariable = lazyregexp.New(`\$\$|\$\{\w+\}`)
)

// substitute fills in variables as systemd does: $NAME as a word becomes the words of its value, ${NAME} its value, $$ a dollar sign.
func (r *reader) substitute(s setting, text string, env map[string]draft.Text) (argv []string) {
	value := func(match string) (draft.Text, bool) {
		if match == "$$" {
			return draft.Plain("$"), true
		}
		known, ok := env[strings.Trim(match, "${}")]
		if !ok {
			s.note(r.job, draft.Paused, "the variable %s in %s is not set by Environment: replace it with its value", match, s.key)
		}
		return known, ok
	}
	if !wholeVariable().MatchString(text) {
		return r.job.Expand(text, innerVariable(), value)
	}
	words, err := split(r.job.Expand(text, wholeVariable(), value)[0])
	if err != nil {
		s.note(r.job, draft.Paused, "the value of %s cannot be split into words (%v): add the arguments by hand", text, err)
	}
	for _, w := range words {
		argv = append(argv, w.text)
	}
	return argv
}

// markCleanup makes the commands of ExecStopPost run however the earlier ones have ended, and also after a stop.
func markCleanup(tasks []draft.Task) {
	const defaultStopTimeout = 90 * time.Second
	tasks[0].RunIf = model.RunIfAllDone
	for i := range tasks {
		tasks[i].RunIfStopped, tasks[i].Timeout = true, cmp.Or(tasks[i].KillGrace, defaultStopTimeout)
	}
}
