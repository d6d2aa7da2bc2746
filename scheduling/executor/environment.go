package executor

import (
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/expr"
)

// inherited are the variables of the agent that a job sees. The rest of the
// agent's environment may hold its secrets.
var inherited = []string{"PATH", "HOME", "USER", "LOGNAME", "SHELL", "LANG", "LC_ALL", "TZ", "TMPDIR"}

// inheritedEnvironment is what every process begins with. systemd starts a service of root
// without HOME, USER, LOGNAME and SHELL, which many programs need.
func inheritedEnvironment() map[string]string {
	env := map[string]string{"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"}
	maps.Copy(env, proc.OwnEnvironment())
	for _, name := range inherited {
		if value, ok := os.LookupEnv(name); ok {
			env[name] = value
		}
	}
	env["SHELL"] = proc.UsableShell(env["SHELL"])
	return env
}

// keptVariables returns the names of the task's variables that take precedence over those of its user.
func keptVariables(task *model.Task) (names []string) {
	if task.Container != nil {
		return nil // the task's variables are for the container, and podman needs the user's own
	}
	for _, name := range [...]string{"HOME", "SHELL"} {
		if _, set := task.Env[name]; set {
			names = append(names, name)
		}
	}
	return names
}

// environment returns an attempt's complete environment, sorted. The task's own
// variables win over the agent's, and ours over both.
func (e *Engine) environment(sc *scope, task *model.Task) []string {
	const usualRotaVariables = 17
	env := make(map[string]string, len(e.inherited)+len(task.Env)+usualRotaVariables)
	if task.Container == nil { // an image has its own environment
		maps.Copy(env, e.inherited)
	}
	if task.PrivateTmp {
		delete(env, "TMPDIR") // it would lead past the task's own
	}
	maps.Copy(env, task.Env)
	run, s := sc.run, sc.shard
	env["ROTA_NAMESPACE"] = run.Namespace
	env["ROTA_JOB"] = run.Job
	env["ROTA_RUN_ID"] = run.ID
	env["ROTA_TASK"] = s.Task
	env["ROTA_ATTEMPT"] = strconv.Itoa(s.Current.Number)
	env["ROTA_SCHEDULED_AT"] = run.ScheduledTime().String()
	env["ROTA_RUN_TIME"] = expr.RunTime(run, sc.zone)
	env["ROTA_RUN_ORIGINAL_TIME"] = expr.FormatTime(run.OriginalTime(), sc.zone)
	env["ROTA_NODE"] = e.cfg.NodeName
	env["ROTA_FENCE"] = strconv.FormatUint(s.Current.Fence, 10)
	sc.work.addVariables(env)
	if run.UpstreamRunID != "" {
		env["ROTA_UPSTREAM_RUN_ID"] = run.UpstreamRunID
	}
	if run.UpstreamDay != "" {
		env["ROTA_UPSTREAM_DAY"] = run.UpstreamDay
	}
	for name, value := range run.ExactParams() {
		env[model.ParamVariable(name)] = value
	}
	sc.shardEnvironment(env, task)
	return environ(env)
}

// shardEnvironment adds which slice of its task an attempt has to do.
func (sc *scope) shardEnvironment(env map[string]string, task *model.Task) {
	env["ROTA_SHARD_INDEX"] = strconv.Itoa(sc.slice.Index)
	env["ROTA_SHARD_COUNT"] = strconv.Itoa(sc.slice.Count)
	if task.Shards == nil {
		return
	}
	env["ROTA_SHARD_START"] = strconv.FormatInt(sc.slice.Start, 10)
	env["ROTA_SHARD_END"] = strconv.FormatInt(sc.slice.End, 10)
	env["ROTA_SHARD_NAME"] = strings.ReplaceAll(sc.shardName(), "\x00", "") // an item may hold what a variable cannot
	if sc.slice.Items == nil {
		return
	}
	if one := sc.slice.Items; len(one) == 1 && !strings.Contains(one[0], "\x00") {
		env["ROTA_SHARD_ITEM"] = one[0]
	}
	env[itemsVariable] = sc.slice.ItemsJSON()
	if !fitsVariable(env[itemsVariable]) {
		env[itemsVariable] = itemsTooLong
	}
}

// environ writes an environment as the kernel takes it, sorted.
func environ(env map[string]string) []string {
	list := make([]string, 0, len(env))
	for name, value := range env {
		list = append(list, name+"="+value)
	}
	slices.Sort(list)
	return list
}
