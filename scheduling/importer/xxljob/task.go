package xxljob

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
)

const broadcastStrategy = "SHARDING_BROADCAST"

// routings has the nearest routing for each of XXL-JOB's strategies, with a note where the two differ.
var routings = map[string]struct{ routing, level, note string }{
	"":                      {routing: model.RoutingRoundRobin},
	"ROUND":                 {routing: model.RoutingRoundRobin},
	"FAILOVER":              {routing: model.RoutingFailover},
	broadcastStrategy:       {routing: model.RoutingBroadcast},
	"RANDOM":                {model.RoutingRoundRobin, draft.Remark, "XXL-JOB chose an executor at random; rota uses the executors in turn"},
	"LEAST_FREQUENTLY_USED": {model.RoutingRoundRobin, draft.Remark, "XXL-JOB chose the least frequently used executor; rota uses the executors in turn"},
	"LEAST_RECENTLY_USED":   {model.RoutingRoundRobin, draft.Remark, "XXL-JOB chose the least recently used executor; rota uses the executors in turn"},
	"BUSYOVER":              {model.RoutingLeastBusy, draft.Remark, "XXL-JOB chose the first idle executor; rota chooses the idle executor with the fewest attempts"},
	"CONSISTENT_HASH": {model.RoutingConsistentHash, draft.Warning,
		"jobs with the routing CONSISTENT_HASH stay on one executor, but it may not be the same executor as before: move any local state that they need"},
	"FIRST": {model.RoutingFailover, draft.Warning,
		"the routing FIRST became failover, which moves to the next executor as soon as the first does not respond, and not only when it has unregistered"},
	"LAST": {model.RoutingFailover, draft.Partial,
		"the routing LAST became failover, which prefers the first executor instead of the last: check that the job can run on any executor of its app"},
}

// scriptTypes has the interpreter and the file name for each type of script.
var scriptTypes = map[string]struct{ interpreter, file string }{
	"GLUE_SHELL": {"bash", "script.sh"}, "GLUE_PHP": {"php", "script.php"}, "GLUE_NODEJS": {"node", "script.js"}, "GLUE_POWERSHELL": {"pwsh", "script.ps1"},
	"GLUE_PYTHON": {"python", "script.py"}, "GLUE_PYTHON2": {"python", "script.py"}, "GLUE_PYTHON3": {"python3", "script.py"},
}

// readWork sets what the task does. It reports false if the job is left out.
func (db *database) readWork(job *draft.Job, task *draft.Task, r *row) bool {
	glue, handler, param := r.String("glue_type"), strings.TrimSpace(r.String("executor_handler")), r.String("executor_param")
	broadcast := r.String("executor_route_strategy") == broadcastStrategy
	switch {
	case scriptTypes[glue].file != "":
		readScript(job, task, glue, r.String("glue_source"), param)
		db.runOnExecutorMachines(job, task, r)
	case glue != "BEAN" && glue != "":
		job.Notef(draft.LeftOut, "the job %q has the type %s, whose code the executor compiled: move the code into a handler of the application, "+
			"and call it with the xxl-job driver", job.Name, glue)
		return false
	case handler == "":
		job.Notef(draft.LeftOut, "the job %q names no handler, so there is nothing to run", job.Name)
		return false
	case handler == "commandJobHandler" && readCommand(task, param):
		job.Workspace = !broadcast // keeps files that the command writes out of the root directory
		db.runOnExecutorMachines(job, task, r)
	case handler == "httpJobHandler" && !broadcast && readRequest(task, param):
		job.NoteAt(job.File, 0, draft.Warning, "requests of httpJobHandler now come from any node instead of an executor, and an error status fails the job: "+
			"check that the nodes can reach the URLs")
	default:
		task.Driver, task.Handler, task.Params = model.DriverXXLJob, handler, param
		db.callExecutor(job, task, r)
	}
	return true
}

// retryAfterLoss makes a task with retries run again after its executor or node is lost. XXL-JOB counts that as a failure
// and retries it, whereas a retry block does not cover it.
func retryAfterLoss(job *draft.Job, task *draft.Task) {
	switch {
	case task.Attempts <= 1:
	case task.PerNode:
		job.Notef(draft.Warning, "XXL-JOB retried the shard of a dead executor on another one; in rota, the shard of a lost node fails")
	case task.OnNodeLoss == model.OnLossFail:
		task.OnNodeLoss = model.OnLossRestart
	default:
		task.Idempotent = true
		job.NoteAt(job.File, 0, draft.Warning, "calls with retries have idempotent = true, so that they are repeated when their result is lost, as in XXL-JOB: "+
			"remove it from tasks that must never run twice at once")
	}
}

func readScript(job *draft.Job, task *draft.Task, glue, source, param string) {
	script, isShell := scriptTypes[glue], glue == "GLUE_SHELL"
	task.RunScript(script.file, script.interpreter, source, input.ShellQuote(param)+` "$ROTA_SHARD_INDEX" "$ROTA_SHARD_COUNT"`)
	if job.CheckDirectory("", source, isShell, "the executor's working directory"); isShell {
		job.CheckBackground(script.interpreter, source)
	}
	switch glue {
	case "GLUE_PYTHON":
		job.Notef(draft.Warning, "the script runs with python: if your version of XXL-JOB calls its type GLUE(Python3), write python3 in the command")
	case "GLUE_POWERSHELL":
		job.Notef(draft.Paused, "the script probably ran on Windows, and now runs with pwsh on Linux: check that it works there")
	}
}

// appName matches the names that an executor app can have in rota.
var appName = lazyregexp.New(`^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$`)

// appOf returns the row and the name of a job's executor app. The name is empty if it is unknown or invalid.
func (db *database) appOf(r *row) (group *row, name string) {
	if group = db.groupsByID.find(r.String("job_group"), r.file); group != nil && appName().MatchString(group.String("app_name")) {
		name = group.String("app_name")
	}
	return group, name
}

// runOnExecutorMachines limits a task that starts a process to the nodes that stand for the machines of its app.
func (db *database) runOnExecutorMachines(job *draft.Job, task *draft.Task, r *row) {
	strategy := r.String("executor_route_strategy")
	task.User, task.PerNode, task.OnNodeLoss = db.opt.User, strategy == broadcastStrategy, model.OnLossFail
	job.NoteAt(job.File, 0, draft.Warning, "scripts and commands inherited the user, environment variables and directory of the executor; in rota they get "+
		"the default user, a minimal environment and a temporary directory: set user, env and dir where a job needs more")
	if strategy == "FIRST" || strategy == "LAST" || strategy == "CONSISTENT_HASH" {
		job.Notef(draft.Warning, "the routing %s kept the job on one machine, and rota may choose another node for each run: add a constraint if it keeps local files", strategy)
	}
	_, app := db.appOf(r)
	if app == "" {
		job.Notef(draft.Partial, "the job ran on the machines of its executor, which is unknown, and now runs on any node: "+
			"add a constraint, or import the table xxl_job_group together with the jobs")
		return
	}
	job.Constraints = []draft.Constraint{{Attribute: "label.executor-" + app, Value: "true"}}
	job.NoteAt(job.File, 0, draft.Warning, "scripts and commands of the app %s run only on nodes with the label executor-%[1]s=true: "+
		"run rota with that label on the executors' machines, or remove the constraint if any node will do", app)
}

// callExecutor completes a task of the xxl-job driver.
func (db *database) callExecutor(job *draft.Job, task *draft.Task, r *row) {
	strategy := r.String("executor_route_strategy")
	route, known := routings[strategy]
	switch task.Routing = route.routing; {
	case !known:
		job.Notef(draft.Paused, "the routing %q is not part of standard XXL-JOB: choose a routing for the task", strategy)
	case route.level == draft.Warning:
		job.NoteAt(job.File, 0, route.level, "%s", route.note)
	case route.level != "":
		job.Notef(route.level, "%s", route.note)
	}
	if r.Has("name") && !r.Has("job_desc") {
		job.NoteAt(job.File, 0, draft.Paused, "the jobs are from XXL-JOB 3.5, whose executors use a protocol that rota does not support: use executors of version 2.2 to 3.4")
	} else if r.Has("job_cron") {
		job.NoteAt(job.File, 0, draft.Warning, "the jobs are from XXL-JOB 2.2 or earlier, and rota cannot call executors before version 2.2: upgrade older executors")
	}
	group, app := db.appOf(r)
	switch task.App = app; {
	case group == nil:
		task.App = "unknown"
		job.Notef(draft.Paused, "the executor app of job_group %q is unknown: import the jobs of one database together with its table xxl_job_group, or set app", r.String("job_group"))
	case app == "":
		task.App = "unknown"
		job.Notef(draft.Paused, "the executor's app name %q is not valid in rota: rename the app with letters, digits, '-', '_' and '.', and set app", group.String("app_name"))
	case !db.apps[app]:
		db.describeApp(group, app)
	}
	if app != "" && group.String("address_type") == "1" {
		job.NoteAt(group.file, group.Line, draft.Partial, "the addresses of the app %s were entered by hand, but rota calls exactly the executors that register: "+
			"make these executors, and no others, register under that name", app)
	}
}

// describeApp adds a notice with the block that the user must declare for an app.
func (db *database) describeApp(group *row, app string) {
	db.apps[app] = true
	entry := db.notice(group.file, group.Line)
	entry.Notef(draft.Warning, "jobs of the app %s wait until it is declared and its executors register with rota: complete and apply the executor_app block in the job file", app)
	entry.Notef(draft.Remark, "executor_app %q {", app)
	entry.Notef(draft.Remark, "  token    = secret(%q) # the executors' access token", "xxl-"+app)
	entry.Notef(draft.Remark, `  networks = ["192.0.2.0/24"] # replace with the executors' networks`)
	entry.Notef(draft.Remark, "}")
}
