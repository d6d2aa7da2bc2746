package model

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Warnings returns the settings of a valid job that are allowed but probably unintended, in the order of the file. An
// apply reports them, but does not fail because of them.
func (s *JobSpec) Warnings() []string {
	found := StrictWarnings("job "+s.Key().String(), s)
	if len(s.OverlapBy) > 0 && s.ReadsLastSuccess() {
		found = append(found, fmt.Sprintf("job %s: run.last_success is that of the whole job, not of each %s: "+
			"use run.task_last_success in a task that does the whole load, or that calls a job for it", s.Key(), strings.Join(s.OverlapBy, " and ")))
	}
	if s.RepeatDelay() != 0 && slices.ContainsFunc(s.Schedules, func(sched Schedule) bool { return sched.Overlap == "" && s.RunOverlap == "" }) {
		found = append(found, fmt.Sprintf(`job %s: a scheduled time is skipped while a run of the repeat trigger is active: `+
			`set overlap = "queue" to run it afterwards, or "forbid" if that is intended`, s.Key()))
	}
	for i := range s.Schedules {
		for _, text := range s.Schedules[i].warnings() {
			found = append(found, fmt.Sprintf("job %s: %s", s.Key(), text))
		}
	}
	for i := range s.Tasks {
		t := &s.Tasks[i]
		for _, text := range slices.Concat(t.programWarnings(), s.scriptWarnings(t), t.loginWarnings(), t.shardWarnings(), t.skippedLoadWarnings()) {
			found = append(found, fmt.Sprintf("job %s, task %q: %s", s.Key(), t.Name, text))
		}
	}
	for i := range s.Notify {
		if n := &s.Notify[i]; n.Kind == NotifyExec {
			const cure = `give command = "/bin/sh" and args = ["-c", "…"]`
			if text := programWarning(n.Command, cure); text != "" {
				found = append(found, fmt.Sprintf("job %s, notify %q: %s", s.Key(), n.Kind, text))
			}
		}
	}
	return found
}

// skippedLoadWarnings warns about an incremental load that its own exit code or another task's output can skip.
func (t *Task) skippedLoadWarnings() []string {
	maySkip := t.ExitCodes != nil && len(t.ExitCodes.Skip) > 0 || slices.ContainsFunc(t.ReferencesIn(t.When), t.isOutput)
	if maySkip && slices.Contains(t.References(), LastSuccessReference) {
		return []string{"run.last_success advances even if this task is skipped: skip it only if there is nothing to load, and otherwise let it fail or poll"}
	}
	return nil
}

func (t *Task) shardWarnings() []string {
	s := t.Shards
	if s.LimitsFailures() && s.MaxParallel == 0 && len(t.Pools) == 0 && (s.PerNode || t.CallsJob()) {
		return []string{"its shards start together, so max_failures cannot stop them: set max_parallel"}
	}
	return nil
}

// programWarnings warns of what only a shell would understand, where none reads it.
func (t *Task) programWarnings() []string {
	var found []string
	driver := t.DriverKind()
	if text := t.commandLineWarning(); text != "" {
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
func (t *Task) commandLineWarning() string {
	driver := t.DriverKind()
	if !driver.Process || driver.Script {
		return ""
	}
	fix := `use driver = "` + DriverShell + `"`
	if driver.Image {
		fix = `write command = "sh" and args = ["-c", "…"]`
	}
	return expressionName().ReplaceAllLiteralString(programWarning(t.Command, fix), "${…}")
}

// expressionName matches the reference that stands for a run-time expression, which the author did not write.
var expressionName = lazyregexp.New(`\$\{expr\.\d+\}`)

// homeOrPath finds paths that people build from variables. Passwords have a $, too, and
// command lines reach a shell later.
var homeOrPath = lazyregexp.New(`(^|:)\$(\$\{)?(HOME|PATH)\b`)

// programWarning is about a command that no shell reads; cure is how to have one.
func programWarning(command, cure string) string {
	switch {
	case hasArguments(command):
		return fmt.Sprintf("command is the path of one program, and %q looks like a command line: put its arguments into args, or %s", command, cure)
	case needsShell(command):
		return fmt.Sprintf("command is not read by a shell, so %q is not expanded: write the full path, or %s", command, cure)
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
