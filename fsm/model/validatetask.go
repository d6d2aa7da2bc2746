package model

import (
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

func (v *validator) tasks(tasks []Task) {
	seen := make(map[string]bool, len(tasks))
	for i := range tasks {
		t := &tasks[i]
		path := fmt.Sprintf("task %q", t.Name)
		v.name(path, t.Name)
		if seen[t.Name] {
			v.add(path, "there is already a task of this name")
		}
		seen[t.Name] = true
		v.task(path, t)
	}
	known := true
	for i := range tasks {
		named := make(map[string]bool, len(tasks[i].DependsOn))
		for n, d := range tasks[i].DependsOn {
			if !seen[d] {
				known = false
				v.addTitled("Unknown dependency", taskPath(&tasks[i])+" depends_on", n+1, "there is no task %q in this job", d)
			} else if named[d] {
				v.addTitled("Duplicate dependency", taskPath(&tasks[i])+" depends_on", n+1, "the list names task %q twice", d)
			}
			named[d] = true
		}
	}
	if !known {
		return
	}
	if cycle := findCycle(tasks); cycle != nil {
		v.addTitled("Dependency cycle", fmt.Sprintf("task %q depends_on", cycle[0]), 0, "the tasks wait for each other: %s", strings.Join(cycle, " -> "))
	}
}

func (v *validator) task(path string, t *Task) {
	if v.enters && t.Driver == DriverDocker {
		v.addTitled("No docker driver", path+" driver", 0, "%s", NoDocker)
		return
	}
	v.choice(path+" driver", t.Driver)
	if t.Command == "" && t.DriverKind().Process && !t.DriverKind().Image {
		v.addTitled("Missing command", path+" command", 0, "the %s driver needs a command", t.DriverName())
	}
	if v.enters && t.DriverKind().Process && !t.DriverKind().Script && strings.TrimSpace(t.Command) != t.Command {
		v.add(path+" command", "%q begins or ends with white space, which no program's name does; a heredoc ends with a line break: write the path in quotes, "+
			`or set driver = "shell" for a script`, Clip(t.Command, 64))
	}
	if t.DriverKind().Script && len(t.Args) > 0 {
		v.add(path+" args", "the %s driver takes the whole script in command and no args", t.Driver)
	}
	v.between(path+" args", int64(len(t.Args)), 0, MaxArgs)
	v.between(path+" weight", int64(t.Weight), 0, MaxWeight)
	v.between(path+" output_limit", t.OutputLimit, 0, MaxOutputLimit)
	v.duration(path+" timeout", t.Timeout)
	v.duration(path+" kill_grace", t.Grace)
	v.idle(path, t)
	v.recovery(path, t)
	v.limits(path, t)
	v.otherDrivers(path, t)
	v.call(path, t)
	v.container(path, t)
	v.handler(path, t)
	v.choice(path+" run_if", t.RunIf)
	if (t.RunIf == RunIfAnyFailed || t.RunIf == RunIfNoneFailed || t.passesSkipped()) && len(t.DependsOn) == 0 {
		v.add(path+" run_if", "%q needs depends_on: without it, no earlier task can fail", t.RunIf)
	}
	v.pipelineTask(path, t)
	v.shards(path+" shards", t)
	v.placing(path+" ", &t.Placing)
	v.pools(path+" pools", t.Pools)
	v.between(path+" max_per_node", int64(t.MaxPerNode), 0, MaxPerNodeLimit)
	v.environment(path, t.Env)
	for _, a := range rowCheckedAttributes {
		v.taskAttribute(path, a, t)
	}
}

// environment checks the names of a task's variables.
func (v *validator) environment(path string, env map[string]string) {
	if len(env) == 0 {
		return
	}
	for _, name := range slices.Sorted(maps.Keys(env)) {
		if name == "" || strings.ContainsAny(name, "=\x00") {
			v.add(path+" env", "%q is not a valid name of an environment variable", name)
		}
	}
}

// recovery checks what happens when an attempt fails or its node is lost.
func (v *validator) recovery(path string, t *Task) {
	v.between(path+" retry attempts", int64(t.Retry.Attempts), 0, MaxRetryAttempts)
	v.duration(path+" retry backoff", t.Retry.Backoff)
	v.duration(path+" retry max_backoff", t.Retry.MaxBackoff)
	v.choice(path+" on_node_loss", t.OnNodeLoss)
	if t.WaitsForNode() && t.Idempotent {
		v.add(path+" on_node_loss", "%q cannot be combined with idempotent, which starts a replacement within seconds: remove one of them", OnLossWait)
	}
	if t.WaitsForNode() && t.StopAfter != 0 {
		v.add(path+" on_node_loss", "%q cannot be combined with stop_after, which kills the task after lost contact: remove one of them", OnLossWait)
	}
	if s := t.Shards; t.OnNodeLoss == OnLossSkip && (s == nil || !s.PerNode || s.Divides()) {
		v.add(path+" on_node_loss", "%q is only for per_node shards without a range or items: the work of any other shard would be lost", OnLossSkip)
	}
	if t.StopAfter != 0 && (t.StopAfter < MinStopAfter || t.StopAfter > MaxStopAfter) {
		v.add(path+" stop_after", "%s is outside %s to %s", t.StopAfter, MinStopAfter, MaxStopAfter)
	}
}

var umaskForm = lazyregexp.New(`^0?[0-7]{1,3}$`)

// limits checks as whom an attempt runs, and what it may use.
func (v *validator) limits(path string, t *Task) {
	if t.Umask != "" && !umaskForm().MatchString(t.Umask) {
		v.add(path+" umask", `%q: use three octal digits, such as "027"`, t.Umask)
	}
	v.user(path+" user", t.User)
	v.choice(path+" isolation", t.Isolation)
	v.ofProcesses(path+" isolation", t, t.Isolation != "")
	v.ofProcesses(path+" copy_output", t, t.NoOutputCopy && !t.StoresOutput())
	if t.Sensitive && !t.DriverKind().Process && t.HTTP == nil {
		v.add(path+" sensitive", "only the output of a process or an HTTP request can be hidden: set it in the task that produces the value")
	}
	v.ofProcesses(path+" no_new_privs", t, t.NoNewPrivs)
	v.ofProcesses(path+" private_tmp", t, t.PrivateTmp)
	switch {
	case !(t.CPU >= 0 && t.CPU <= MaxCPU): // not a number is neither
		v.add(path+" cpu", "%v is outside %v to %d cores", t.CPU, MinCPU, MaxCPU)
	case v.enters && t.CPU > 0 && t.CPU < MinCPU:
		v.add(path+" cpu", "%v is outside %v to %d cores; leave it out for no limit", t.CPU, MinCPU, MaxCPU)
	}
	if t.Memory != 0 && t.Memory < MinMemory {
		v.add(path+" memory", "%d bytes is less than %d", t.Memory, MinMemory)
	}
	v.between(path+" pids", int64(t.Pids), 0, MaxPids)
}

// ofProcesses refuses what is asked of a task that has no process.
func (v *validator) ofProcesses(path string, t *Task, asked bool) {
	if d := t.DriverKind(); asked && !d.Process {
		v.add(path, "the %s driver starts no process", d.Name)
	}
}

func (v *validator) user(path, s string) {
	if badUserName(s) || v.enters && badUser(s) {
		v.add(path, "%q: %s", s, wantUser)
	}
}

const wantUser = "use a name, a uid, or uid:gid"

// badUser reports whether s can be no user, with or without a group.
func badUser(s string) bool {
	name, gid, hasGroup := strings.Cut(s, ":")
	return badUserName(s) || hasGroup && (name == "" || !gidForm().MatchString(gid))
}

func badUserName(s string) bool {
	return strings.ContainsAny(s, " \t\n\x00/") || len(s) > MaxNameLength
}

var gidForm = lazyregexp.New(`^[0-9]{1,10}$`)

// call checks the request of the http driver.
func (v *validator) call(path string, t *Task) {
	switch {
	case !t.DriverKind().Request:
		return
	case t.HTTP == nil:
		v.add(path+" url", "the http driver needs a url")
		return
	case t.Command != "" || len(t.Args) > 0:
		v.add(path+" command", "the http driver runs no command")
	}
	if !strings.Contains(t.HTTP.URL, "${") && !v.webURL(t.HTTP.URL) {
		v.add(path+" url", "%q: use a form such as https://host/path", t.HTTP.URL)
	}
	if _, unnamed := t.HTTP.Query[""]; unnamed {
		v.add(path+" query", "a parameter has an empty name: give it a name, or write it in url")
	}
	if !methodForm().MatchString(t.HTTP.Method) {
		v.add(path+" method", "%q: use a method such as GET or POST", t.HTTP.Method)
	}
	if v.parses {
		if problem := ExpectedBodyProblem(t.HTTP.ExpectedBody); problem != "" {
			v.add(path+" expected_body", "%s", problem)
		}
	}
	for _, e := range t.HTTP.ExpectedStatus {
		low, high, isRange := strings.Cut(e, "-")
		switch {
		case !statusForm().MatchString(e):
			v.add(path+" expected_status", `%q: use a code ("204"), a class ("2xx") or a range ("200-204")`, e)
		case v.enters && isRange && low > high:
			v.add(path+" expected_status", "%q: the range is empty: write %q", e, high+"-"+low)
		}
	}
}

// ExpectedBodyProblem returns why a pattern cannot be an expected_body, or "". Apply must not call it.
func ExpectedBodyProblem(pattern string) string {
	if len(pattern) > 1024 {
		return "the pattern is longer than 1024 bytes: match a shorter part of the response"
	}
	if _, err := regexp.Compile(pattern); err != nil {
		return err.Error() + `: use RE2 syntax, and write \\ before a special character to match the character itself`
	}
	return ""
}

// webURL reports whether a text is the URL of a web server, as far as it may be read.
func (v *validator) webURL(text string) bool {
	if !v.parses {
		return text != ""
	}
	u, err := url.Parse(text)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
}

var (
	methodForm = lazyregexp.New(`^[A-Z]{0,16}$`)
	statusForm = lazyregexp.New(`^([1-5]\d\d|[1-5]xx|[1-5]\d\d-[1-5]\d\d)$`)
)

// findCycle returns the names along one cycle, its first repeated at the end,
// or nil. Every dependency must exist. It does not recurse: a graph of ten
// thousand tasks in a row is a legal job.
func findCycle(tasks []Task) []string {
	waits := make(map[string]int, len(tasks))
	dependents := make(map[string][]string, len(tasks))
	var free []string
	for i := range tasks {
		t := &tasks[i]
		waits[t.Name] = len(t.DependsOn)
		if len(t.DependsOn) == 0 {
			free = append(free, t.Name)
		}
		for _, d := range t.DependsOn {
			dependents[d] = append(dependents[d], t.Name)
		}
	}
	for len(free) > 0 {
		name := free[len(free)-1]
		free = free[:len(free)-1]
		for _, d := range dependents[name] {
			if waits[d]--; waits[d] == 0 {
				free = append(free, d)
			}
		}
	}
	return walkCycle(tasks, waits)
}

// walkCycle follows dependencies among the tasks that never became free until a
// name repeats.
func walkCycle(tasks []Task, waits map[string]int) []string {
	stuck := make(map[string]*Task)
	var name string
	for i := range tasks {
		if waits[tasks[i].Name] > 0 {
			stuck[tasks[i].Name] = &tasks[i]
			if name == "" {
				name = tasks[i].Name
			}
		}
	}
	if name == "" {
		return nil
	}
	at := map[string]int{}
	var path []string
	for {
		if i, ok := at[name]; ok {
			return append(path[i:], name)
		}
		at[name] = len(path)
		path = append(path, name)
		for _, d := range stuck[name].DependsOn {
			if stuck[d] != nil {
				name = d
				break
			}
		}
	}
}
