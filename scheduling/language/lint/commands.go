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
	c.checkPercents()
	// A command line without a shell has its own warning. These findings are those that apply once it has one.
	defer func(written *model.Task) { c.task = written }(c.task)
	c.task = asScriptIfMeant(c.task)
	if script := scriptOf(c.task); script != "" {
		c.checkInlineScript(script)
	} else if !driver.Script {
		c.checkArguments()
	}
	for _, file := range c.task.Files {
		if words := input.Shebang(file.Content); words != nil && strings.Contains(c.task.Command, file.Name) {
			c.checkScript(&script{shell: words[0], attribute: "command", code: file.Content, options: words[1:], hasShebang: true, isFile: true})
		}
	}
	c.checkEnv()
}

// asScriptIfMeant returns the task with the shell driver if its command is a command line or a script.
func asScriptIfMeant(task *model.Task) *model.Task {
	driver := task.DriverKind()
	runsProgram := driver.Process && !driver.Script && !driver.Image
	if !runsProgram || len(task.Args) > 0 || !strings.ContainsAny(task.Command, " \n") {
		return task
	}
	meant := *task
	meant.Driver = model.DriverShell
	if words := input.Shebang(task.Command); words != nil {
		meant.Shell, meant.Command = words[0], strings.Join(append([]string{"set"}, words[1:]...), " ")+" "+task.Command
	}
	return &meant
}

// cronVariables maps the variables that configure cron to their replacements in rota.
var cronVariables = map[string]string{
	"MAILTO":  `declare receiver "email" "NAME" beside the job, with server = "HOST:PORT", from and to`,
	"CRON_TZ": "set timezone in the job",
}

func (c *taskCheck) checkEnv() {
	for _, name := range slices.Sorted(maps.Keys(c.task.Env)) {
		if fix := cronVariables[name]; fix != "" && !strings.Contains(c.task.Command, name) {
			c.reportf("env", "%s in env only reaches the program, and has no effect on rota: %s", name, fix)
		}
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

var (
	// specifier matches the most common specifiers of systemd, and formatUser the programs and options that have their own.
	specifier  = lazyregexp.New(`(?:^|[\s/_=-])(%[Hi])(?:[\s./_-]|$)`)
	formatUser = lazyregexp.New(`(?i)date|printf|strftime|format|pretty|\bstat\b|\btime\b|\bffmpeg\b`)
	// escapedPercent matches a format of date in which a backslash of a crontab stays, because it is in quotes.
	escapedPercent = lazyregexp.New(`\bdate\b[^|;)\n]*(?:['"]\+|\+['"])[^'"\n]*\\%`)
)

// checkPercents reports percent signs that are written as for systemd or cron.
func (c *taskCheck) checkPercents() {
	line := strings.Join(append([]string{c.task.Command}, c.task.Args...), " ")
	if !strings.Contains(line, "%") {
		return
	}
	if found := specifier().FindStringSubmatch(line); found != nil && !formatUser().MatchString(line) {
		c.reportf("", "rota does not replace the %s of systemd: write ${node.name} for the host, or ${params.NAME} for an instance", found[1])
	}
	if escapedPercent().MatchString(line) {
		c.reportf("command", `unlike cron, rota keeps the backslash of \%% in quotes, so it becomes a part of the date: write %% alone`)
	}
}

// checkMacros reports templates of Airflow, which would reach the program as text.
func (c *taskCheck) checkMacros() {
	var texts []string
	for _, text := range c.task.Texts() {
		texts = append(texts, text)
	}
	for _, file := range c.task.Files {
		if input.Shebang(file.Content) != nil { // Other files may be templates that a program fills in.
			texts = append(texts, file.Content)
		}
	}
	for _, text := range texts {
		if !strings.Contains(text, "{{") {
			continue
		}
		if macro := airflowMacro().FindString(text); macro != "" {
			c.reportf("", `%q is a template of Airflow, which rota does not replace: pass the value in env, as in env = { DAY = formatdate("YYYY-MM-DD", run.time) }, and read that variable`, macro)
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
	if word == "" || strings.Contains(word, " ") {
		return false
	}
	return strings.Contains(list, " "+word+" ") || strings.HasPrefix(list, word+" ") || strings.HasSuffix(list, " "+word) || list == word
}
