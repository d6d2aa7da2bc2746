package nomad

import (
	"cmp"
	"maps"
	"regexp"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// Bounds of a job. Each task has its own copy of what its job and group say.
const (
	maxTasks = 200
	maxMeta  = 1000
)

func (r *reader) groups() {
	groups := r.entry.List("group", "TaskGroups")
	for _, task := range r.entry.List("task") { // a group of its own
		groups = append(groups, &tree.Node{Children: []*tree.Node{task}})
	}
	for _, group := range groups {
		prefix := ""
		if name := group.String("name"); len(groups) > 1 && name != "" {
			prefix = name + "-"
		}
		r.group(group, prefix)
	}
	if len(r.job.Tasks) == 0 {
		r.job.Notef(draft.LeftOut, "it has no task")
	}
}

// group adds the tasks of a group, each after those of the phase before.
func (r *reader) group(group *tree.Node, prefix string) {
	nodes := group.List("task", "Tasks")
	if len(r.job.Tasks)+len(nodes) > maxTasks {
		r.job.Notef(draft.LeftOut, "it has more than %d tasks", maxTasks)
		return
	}
	if len(nodes) > 1 {
		r.job.NoteAt(r.job.File, group.Line, draft.Partial, "the tasks of a group shared a node and a folder, and now each is placed by itself")
	}
	var before []string
	for _, phase := range []string{"prestart", "", "poststop"} {
		var names []string
		for _, node := range nodes {
			if r.phase(node) != phase {
				continue
			}
			task := r.task(group, node)
			task.Name, task.DependsOn = draft.Slug(prefix+node.String("name"), model.MaxNameLength), before
			if phase == "poststop" {
				task.RunIf = model.RunIfAllDone
			}
			r.job.Tasks, names = append(r.job.Tasks, task), append(names, task.Name)
		}
		if names != nil {
			before = names
		}
	}
	group.Skip("Update", "Migrate", "ephemeral_disk", "Consul")
}

func (r *reader) phase(task *tree.Node) string {
	lifecycle := task.Get("lifecycle")
	if lifecycle.Bool(false, "sidecar") {
		r.job.NoteAt(r.job.File, lifecycle.Line, draft.Paused, "rota does not stop a sidecar when the other tasks have ended")
	} else if hook := lifecycle.String("hook"); hook == "prestart" || hook == "poststop" {
		return hook
	}
	return ""
}

func (r *reader) task(group, node *tree.Node) draft.Task {
	task := draft.Task{User: cmp.Or(node.String("user"), r.opt.User), Shards: group.Int(1, "count")}
	if task.Shards < 1 {
		r.job.Notef(draft.Paused, "a group has the count 0, and so did not run")
	}
	if r.entry.String("type") == "sysbatch" {
		task.Shards, task.PerNode = 0, true
	}
	task.KillGrace = tree.Parse(node, duration, 5*time.Second, "kill_timeout")
	for _, owner := range []*tree.Node{r.entry, group, node} {
		r.constraints(&task, owner)
	}
	r.retry(&task, group, node)
	r.driver(&task, node)
	r.command(&task, group, node)
	for _, keys := range [][]string{{"template", "Templates"}, {"artifact", "Artifacts"}, {"vault"}, {"volume_mount", "VolumeMounts"}, {"dispatch_payload"}} {
		if node.Skip(keys...) {
			r.job.NoteAt(r.job.File, node.Line, draft.Paused, "rota has no %s: the command has to find or fetch what it needs", keys[0])
		}
	}
	node.Skip("logs", "LogConfig", "Identity")
	return task
}

// retry counts Nomad's restarts on each node that it tries. The defaults are those of batch jobs.
func (r *reader) retry(task *draft.Task, group, node *tree.Node) {
	restarts, moves, pause := 3, 1, 15*time.Second
	for _, owner := range []*tree.Node{r.entry, group, node} {
		restart, reschedule := owner.Get("restart", "RestartPolicy"), owner.Get("reschedule", "ReschedulePolicy")
		restarts, pause = restart.Int(restarts, "attempts"), tree.Parse(restart, duration, pause, "delay")
		if moves = reschedule.Int(moves, "attempts"); reschedule.Bool(false, "unlimited") || restart.String("mode") == "delay" {
			r.job.Notef(draft.Partial, "Nomad retried it without an end, and rota gives up after its attempts")
		}
		owner.Skip("restart", "RestartPolicy", "reschedule", "ReschedulePolicy")
	}
	if task.PerNode {
		moves = 0
	}
	task.Retry((restarts+1)*(moves+1)-1, pause)
}

func (r *reader) driver(task *draft.Task, node *tree.Node) {
	config, resources := node.Get("config"), node.Get("resources")
	task.Memory = int64(max(resources.Int(0, "memory", "MemoryMB"), resources.Int(0, "memory_max", "MemoryMaxMB"))) << 20
	task.CPU, task.Dir = float64(resources.Int(0, "cores")), config.String("work_dir")
	if resources.Skip("cpu") {
		r.job.Notef(draft.Remark, "cpu in MHz reserved room, as weight does in rota")
	}
	switch driver := node.String("driver"); {
	case driver == "raw_exec":
		if task.Memory > 0 {
			r.job.NoteAt(r.job.File, resources.Line, draft.Warning, "rota kills a task that uses more than its memory, which raw_exec may not have done")
		}
	case driver == "exec":
		task.User = cmp.Or(task.User, "nobody")
		r.job.NoteAt(r.job.File, node.Line, draft.Warning, "the exec driver ran it in a chroot, and now it sees the files of the node")
	case !isContainer(node):
		r.job.NoteAt(r.job.File, node.Line, draft.LeftOut, "rota has no driver %q: write a job with the program", driver)
	}
}

var (
	interpolation = regexp.MustCompile(`\$\{[\w.-]+\}`)
	ownName       = regexp.MustCompile(`\bNOMAD_\w+|\$\{(attr|node|meta)\.[\w.-]+\}|(^|[\s"'])(local|secrets|alloc)/\S*`)
)

// command sets the program, its arguments and its variables, with what Nomad fills in.
func (r *reader) command(task *draft.Task, group, node *tree.Node) {
	values := r.variables(task, group, node)
	config, own := node.Get("config"), maps.Clone(values)
	for name, value := range node.Pairs("env") {
		own[name] = r.expand(task, value, values)
		task.SetEnvText(name, own[name])
	}
	argv := append(config.Strings("entrypoint"), append(config.Strings("command"), config.Strings("args")...)...)
	if isContainer(node) {
		r.container(task, node, own)
	}
	// The command of a container is an argument of its entrypoint.
	if len(argv) > 0 && (!isContainer(node) || config.Get("entrypoint") != nil) {
		task.Command, argv = argv[0], argv[1:]
		if program := r.expand(task, task.Command, own); len(program) == 1 {
			task.Command = program[0]
		} else {
			r.job.Notef(draft.Paused, "the name of its program is filled in by Nomad")
		}
	}
	for _, arg := range argv {
		task.Args = append(task.Args, r.expand(task, arg, own))
	}
}

// variables returns what Nomad's names stand for. Those of meta are in the task's environment too, as in Nomad.
func (r *reader) variables(task *draft.Task, group, node *tree.Node) map[string]draft.Text {
	values := map[string]draft.Text{
		"NOMAD_ALLOC_INDEX": draft.Reference("shard.index"), "NOMAD_ALLOC_ID": draft.Reference("run.id"),
		"NOMAD_JOB_NAME": draft.Reference("run.job"), "NOMAD_NAMESPACE": draft.Reference("run.namespace"),
		"NOMAD_GROUP_NAME": draft.Plain(group.String("name")), "NOMAD_TASK_NAME": draft.Plain(node.String("name")),
		"node.unique.name": draft.Reference("node.name"), "attr.unique.hostname": draft.Reference("node.name"),
	}
	set := func(key string, value draft.Text) {
		name := "NOMAD_META_" + notInParam.ReplaceAllString(key, "_")
		values["NOMAD_META_"+key], values[name], values[strings.ToUpper(name)] = value, value, value
		task.SetEnvText(name, value)
	}
	for _, owner := range []*tree.Node{r.entry, group, node} {
		for key, value := range owner.Pairs("meta") {
			if len(task.Env) < maxMeta {
				set(key, draft.Plain(value))
			}
		}
	}
	if len(task.Env)+len(r.params) >= maxMeta {
		r.job.Notef(draft.LeftOut, "it has %d keys of meta or more", maxMeta)
		return values
	}
	for key, param := range r.params {
		set(key, draft.Reference("params."+param))
	}
	return values
}

// expand fills in ${NAME}. An unknown name stays, as in Nomad. Variables that a shell would read are put into the environment.
func (r *reader) expand(task *draft.Task, text string, values map[string]draft.Text) draft.Text {
	out := r.job.Expand(text, interpolation, func(match string) (draft.Text, bool) {
		name := match[2 : len(match)-1]
		if key, isMeta := strings.CutPrefix(name, "meta."); isMeta && !notInParam.MatchString(key) {
			return draft.Reference("node.labels." + key), true
		}
		value, known := values[name]
		return value, known
	})
	for i := 0; i < len(out); i += 2 {
		for _, name := range ownName.FindAllString(out[i], 100) {
			if value, known := values[name]; known {
				task.SetEnvText(name, value)
			} else {
				r.job.Notef(draft.Paused, "it uses %s, which only Nomad has", strings.TrimLeft(name, " \t\n\"'"))
			}
		}
	}
	return out
}
