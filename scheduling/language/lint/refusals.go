package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
)

const useLiteral = `if the program is meant to get exactly this text, write literal("…")`

// Refusals returns the certain mistakes of a job, which need not be valid.
func Refusals(spec *model.JobSpec) (errs []*model.FieldError) {
	refuse := func(path, message string) {
		if message != "" {
			errs = append(errs, &model.FieldError{Path: path, Message: message, Summary: "Unintended effect"})
		}
	}
	for i := range spec.Schedules {
		refuse(fmt.Sprintf("schedule[%d] cron", i), cronProblem(&spec.Schedules[i]))
	}
	maySkip := slices.ContainsFunc(spec.Tasks, func(t model.Task) bool { return t.MaySkipItself() })
	for i := range spec.Tasks {
		c := &taskCheck{spec: spec, task: &spec.Tasks[i]}
		c.refuseCommand()
		c.refuseIneffective(maySkip)
		for _, f := range c.found {
			refuse(fmt.Sprintf("task %q %s", f.Task, f.Attribute), f.Text)
		}
	}
	for i := range spec.Notify {
		if n := &spec.Notify[i]; n.Kind == model.NotifyExec {
			refuse(fmt.Sprintf("notify[%d] command", i), programProblem(n.Command, `write command = "/bin/sh" and args = ["-c", "…"]`))
		}
	}
	return errs
}

// CommandRefusals returns those of the Refusals that concern what one task runs.
func CommandRefusals(task *model.Task) []Finding {
	c := &taskCheck{spec: &model.JobSpec{}, task: task}
	c.refuseCommand()
	return c.found
}

var steppedWeekday = lazyregexp.New(`^[A-Za-z]{3}/\d+$`)

func cronProblem(s *model.Schedule) string {
	switch fields := s.CronFields(); {
	case len(fields) < 6:
	case fields[0] == "*" && fields[1] != "*":
		return fmt.Sprintf("the first field of %q is the seconds, so it is due 60 times in each of those minutes: "+
			"begin with 0 to run once, or with 0-59 to run every second", s.Cron)
	case steppedWeekday().MatchString(fields[5]):
		return fmt.Sprintf(`%s steps through the days of each week: for every second week write every = "2w" with from, or else list the days`, fields[5])
	}
	return ""
}

// refuseIneffective refuses safeguards that cannot work. maySkip is set if any task of the job may be skipped.
func (c *taskCheck) refuseIneffective(maySkip bool) {
	t := c.task
	if maySkip && t.RunIf == model.RunIfNoneFailed && len(t.DependsOn) == 1 {
		c.reportf("run_if", "%q needs a dependency that has succeeded, so this task is skipped if %q is: use %q to run anyway, or %q to be skipped too",
			t.RunIf, t.DependsOn[0], model.RunIfSuccessOrSkipped, model.RunIfAllSuccess)
	}
	if s := t.Shards; s.LimitsFailures() && s.MaxParallel == 0 && len(t.Pools) == 0 && (s.PerNode || t.CallsJob()) {
		c.reportf("shards max_failures", "these shards start together, so max_failures cannot stop them: set max_parallel to the number that may run at once")
	}
}

// escapedPercent matches a format of date in which the backslash of a crontab stays, because it is in quotes.
var escapedPercent = lazyregexp.New(`\bdate\b[^|;)\n]*(?:['"]\+|\+['"])[^'"\n]*\\%`)

// refuseCommand refuses the syntax of shells and of other schedulers where nothing interprets it.
func (c *taskCheck) refuseCommand() {
	c.refuseMacros()
	t, driver := c.task, c.task.DriverKind()
	if !driver.Process {
		return
	}
	script, _ := t.Script()
	if !driver.Script {
		if problem := programProblem(withoutReferences(t.Command), c.useShell()); problem != "" {
			c.reportf("command", "%s", problem)
		} else if script == "" {
			c.checkArguments()
		}
	}
	isFormat := func(arg string) bool { return strings.HasPrefix(arg, "+") && strings.Contains(arg, `\%`) }
	if strings.Contains(script, `\%`) && escapedPercent().MatchString(script) || programName(t.Command) == "date" && slices.ContainsFunc(t.Args, isFormat) {
		c.reportf("command", `unlike cron, rota keeps the backslash of \%%, so it would become a part of the date: write %% alone`)
	}
	if dir := withoutReferences(t.Dir); !t.DirInHome() && needsShell(dir) {
		c.reportf("dir", "dir is not read by a shell, so %q is not expanded: write the full path, or begin it with ~/ for the home directory", quote(dir))
	}
	c.refuseEnv()
}

func (c *taskCheck) useShell() string {
	if c.task.DriverKind().Image {
		return `write command = "sh" and args = ["-c", "…"]`
	}
	return `use driver = "` + model.DriverShell + `" with the whole command line in command`
}

// expansionInEnv matches the values of variables that are clearly meant for a shell. Other values may be passwords.
var expansionInEnv = lazyregexp.New(`^\S*(?:\$\{?ROTA_\w+|\$\((?:date|hostname|cat|pwd)\b[^()]*\))\S*$|^(?:\S*:)?\$\{?(?:HOME|PATH)\b\S*$`)

func (c *taskCheck) refuseEnv() {
	for _, name := range slices.Sorted(maps.Keys(c.task.Env)) {
		switch value := withoutReferences(c.task.Env[name]); {
		case strings.Contains(value, "$") && expansionInEnv().MatchString(value):
			c.reportf("env", "env is not read by a shell, so %s = %q is not expanded: write the full value or a reference, or set the variable in a script; %s",
				name, quote(value), useLiteral)
		case name == "CRON_TZ" && !strings.Contains(value, placeholder):
			c.reportf("env", "CRON_TZ has no effect on the schedule: set timezone in the job; %s", useLiteral)
		}
	}
}

// airflowMacro matches the most common templates of Airflow.
var airflowMacro = lazyregexp.New(`\{\{\s*(?:(?:(?:prev_|next_|yesterday_)?(?:ds|ts)(?:_nodash)?|execution_date|logical_date|data_interval_(?:start|end))\b|` +
	`(?:params|macros|dag_run|var\.value)\.\w|ti\.xcom_pull)[^{}]{0,80}\}\}`)

// refuseMacros refuses templates of Airflow, which would reach the program as text.
func (c *taskCheck) refuseMacros() {
	check := func(attribute, text string) {
		if len(c.found) == 0 && strings.Contains(text, "{{") && airflowMacro().MatchString(text) {
			c.reportf(attribute, `%q is a template of Airflow, which rota does not replace: use a reference, such as ${params.NAME} or `+
				`${formatdate("YYYY-MM-DD", run.time)}; in a template for another program, put the expression in parentheses`, airflowMacro().FindString(text))
		}
	}
	for field, text := range c.task.Texts() {
		check(field, text)
	}
	for _, file := range c.task.Files {
		if input.Shebang(file.Content) != nil { // Other files may be templates that a program fills in.
			check("file", file.Content)
		}
	}
}

// programProblem returns why a command needs a shell, or "". fix says how to get one.
func programProblem(command, fix string) string {
	switch {
	case hasArguments(command):
		return fmt.Sprintf("command is the path of one program, and %q is a command line: put its arguments into args, or %s", quote(command), fix)
	case needsShell(command):
		return fmt.Sprintf("command is not read by a shell, so %q is not expanded: write the full path, or %s", quote(command), fix)
	}
	return ""
}

var shellVariable = lazyregexp.New(`(?:^|/)\$\{?[A-Za-z]`)

// needsShell reports whether a path has a part that a shell would replace.
func needsShell(path string) bool {
	return strings.HasPrefix(path, "~") || strings.Contains(path, "$") && shellVariable().MatchString(path)
}

// hasArguments reports whether a command looks like a program with its arguments. "/opt/My App/run" does not.
func hasArguments(command string) bool {
	words := strings.Fields(command)
	isArgument := func(word string) bool { return word[0] == '-' || word[0] == '/' }
	return len(words) > 1 && (slices.ContainsFunc(words[1:], isArgument) || command[0] != '/' || !strings.Contains(words[len(words)-1], "/"))
}
