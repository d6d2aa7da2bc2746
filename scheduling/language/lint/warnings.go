package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Warnings returns the findings of a valid job that every apply reports, even if the job does not change.
func Warnings(s *model.JobSpec) (found []Finding) {
	add := func(task string, texts ...string) {
		for _, text := range texts {
			found = append(found, Finding{Job: s.Key(), Task: task, Text: text})
		}
	}
	title := "job " + s.Key().String()
	for _, text := range model.StrictWarnings(title, s) {
		add("", strings.TrimPrefix(text, title+": "))
	}
	if s.RepeatDelay() != 0 && slices.ContainsFunc(s.Schedules, func(sched model.Schedule) bool { return sched.Overlap == "" && s.RunOverlap == "" }) {
		add("", `a scheduled time is skipped while a run of the repeat trigger is active: `+
			`set overlap = "queue" to run it afterwards, or "forbid" if that is intended`)
	}
	for i := range s.Schedules {
		add("", scheduleWarnings(&s.Schedules[i])...)
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		add(t.Name, slices.Concat(commandWarnings(s, t), shardWarnings(t))...)
	}
	for i := range s.Notify {
		if n := &s.Notify[i]; n.Kind == model.NotifyExec {
			if text := programWarning(n.Command, `give command = "/bin/sh" and args = ["-c", "…"]`); text != "" {
				found = append(found, Finding{Text: fmt.Sprintf("%s, notify %q: %s", title, n.Kind, text)})
			}
		}
	}
	return found
}

// commandWarnings returns the warnings about what a task runs.
func commandWarnings(s *model.JobSpec, t *model.Task) []string {
	code := unquoted(withoutReferences(scriptOf(t)))
	return slices.Concat(programWarnings(t), scriptWarnings(s, t, code), loginWarnings(t, code))
}

func shardWarnings(t *model.Task) []string {
	s := t.Shards
	if s.LimitsFailures() && s.MaxParallel == 0 && len(t.Pools) == 0 && (s.PerNode || t.CallsJob()) {
		return []string{"its shards start together, so max_failures cannot stop them: set max_parallel"}
	}
	return nil
}

// programWarnings warns about shell syntax in attributes that no shell reads.
func programWarnings(t *model.Task) []string {
	var found []string
	driver := t.DriverKind()
	if text := commandLineWarning(t); text != "" {
		found = append(found, text)
	}
	if driver.Process && !t.DirInHome() && needsShell(t.Dir) {
		found = append(found, fmt.Sprintf("dir is not read by a shell, so %q is not expanded: write the full path", t.Dir))
	}
	for _, name := range slices.Sorted(maps.Keys(t.Env)) {
		if value := t.Env[name]; homeOrPath().MatchString(value) && !strings.ContainsAny(value, " \t\n") {
			found = append(found, fmt.Sprintf("env is not read by a shell, so the variable in %s = %q is not expanded: write the full value, or set it in a script", name, t.Env[name]))
		}
	}
	return found
}

// commandLineWarning returns a warning if the task's command needs a shell and has none. Otherwise it returns "".
func commandLineWarning(t *model.Task) string {
	driver := t.DriverKind()
	if !driver.Process || driver.Script {
		return ""
	}
	fix := `use driver = "` + model.DriverShell + `"`
	if driver.Image {
		fix = `write command = "sh" and args = ["-c", "…"]`
	}
	return expressionName().ReplaceAllLiteralString(programWarning(t.Command, fix), "${…}")
}

// expressionName matches the reference that stands for a run-time expression, which the author did not write.
var expressionName = lazyregexp.New(`\$\{expr\.\d+\}`)

// homeOrPath matches a path that begins with $HOME or $PATH. Other values with a $ may be passwords.
var homeOrPath = lazyregexp.New(`(^|:)\$(\$\{)?(HOME|PATH)\b`)

// programWarning returns a warning if a command needs a shell, or "". fix says how to get one.
func programWarning(command, fix string) string {
	switch {
	case hasArguments(command):
		return fmt.Sprintf("command is the path of one program, and %q looks like a command line: put its arguments into args, or %s", command, fix)
	case needsShell(command):
		return fmt.Sprintf("command is not read by a shell, so %q is not expanded: write the full path, or %s", command, fix)
	}
	return ""
}

// shellVariable also finds $${NAME}, which stands for ${NAME}.
var shellVariable = lazyregexp.New(`\$(\$\{)?[A-Za-z_]`)

// needsShell reports whether a path has what a shell would replace.
func needsShell(path string) bool {
	return strings.HasPrefix(path, "~") || shellVariable().MatchString(path)
}

// hasArguments reports whether a command looks like a program with its arguments.
// "/opt/My App/run" does not.
func hasArguments(command string) bool {
	words := strings.Fields(command)
	if len(words) < 2 {
		return false
	}
	for _, word := range words[1:] {
		if strings.HasPrefix(word, "-") || strings.HasPrefix(word, "/") {
			return true
		}
	}
	return !strings.HasPrefix(command, "/") || !strings.Contains(words[len(words)-1], "/")
}
