package nomad

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

// maxTasks bounds the tasks of a job. Each task has its own copy of the settings of its job and group.
const maxTasks = 200

// allocation is a group while it is being read.
//
// Its directory has the same layout as in Nomad: "alloc", and a directory for each task. That directory is the job's
// workspace if possible. Otherwise it is the temporary directory that holds the files of each attempt.
type allocation struct {
	group *tree.Node
	// prefix starts the names of its tasks.
	prefix string
	count  int
	// several is true if it has more than one task.
	several bool
	// network is the mode of its network block.
	network string
	// setup creates the directories and files of its containers.
	setup *draft.Setup
	tasks []draft.Task
}

func (r *reader) groups() {
	groups := r.entry.List("group", "TaskGroups")
	for _, task := range r.entry.List("task") { // a task outside a group forms its own group
		name := &tree.Node{Key: "name", Text: task.String("name")}
		groups = append(groups, &tree.Node{Line: task.Line, Children: []*tree.Node{name, task}})
	}
	for _, group := range groups {
		a := &allocation{group: group, count: group.Int(1, "count")}
		if name := group.String("name"); len(groups) > 1 && name != "" {
			a.prefix = name + "-"
		}
		if len(r.job.Tasks)+len(group.List("task", "Tasks")) > maxTasks {
			r.note(nil, draft.LeftOut, "the job has more than %d tasks: split it", maxTasks)
			return
		}
		r.group(a)
		r.shareDirectory(a, len(groups) == 1)
		r.job.Tasks = append(r.job.Tasks, a.tasks...)
	}
	if len(r.job.Tasks) == 0 {
		r.note(nil, draft.LeftOut, "the job has no tasks")
	}
	for i := range r.job.Tasks {
		r.job.Tasks[i].NoWorkspace = r.job.Tasks[i].NoWorkspace && r.job.Workspace
	}
}

// group reads the tasks of a group. Each task depends on the tasks of the previous lifecycle phase.
func (r *reader) group(a *allocation) {
	nodes := a.group.List("task", "Tasks")
	var taken, before []string
	for _, node := range nodes {
		taken = append(taken, draft.Slug(a.prefix+node.String("name"), model.MaxNameLength))
	}
	for i := range r.job.Tasks {
		taken = append(taken, r.job.Tasks[i].Name)
	}
	a.several, a.setup = len(nodes) > 1, draft.NewSetup(r.opt.User, taken)
	if a.count < 1 {
		r.note(a.group, draft.Paused, "the group %s has count = 0, so it did not run: remove its tasks", a.group.String("name"))
	}
	r.network(a, nodes)
	for _, phase := range []string{"prestart", "", "poststop"} {
		var names []string
		for i, node := range nodes {
			if r.phase(node, a) != phase {
				continue
			}
			task := r.task(a, node, taken[i])
			if task.DependsOn = before; phase == "poststop" {
				task.RunIf, task.RunIfStopped, task.Timeout = model.RunIfAllDone, true, cmp.Or(task.Timeout, poststopTimeout)
			}
			a.tasks, names = append(a.tasks, task), append(names, task.Name)
		}
		if names != nil {
			before = names
		}
	}
	a.group.Skip("Update", "Migrate", "ephemeral_disk", "Consul")
}

func (r *reader) phase(task *tree.Node, a *allocation) string {
	if task.Bool(false, "leader") && a.several {
		r.note(task, draft.Paused, "Nomad stopped the other tasks when the leader ended, and rota does not: check that each task ends by itself")
	}
	lifecycle := task.Get("lifecycle")
	switch hook := lifecycle.String("hook"); {
	case lifecycle.Bool(false, "sidecar"):
		r.note(lifecycle, draft.Paused, "%s is a sidecar, and rota does not stop a task when the others end: run it as a service, and remove its task", task.String("name"))
	case hook == "poststart":
		r.note(lifecycle, draft.Partial, "the poststart task starts together with the main tasks, and may start slightly before them")
	case hook == "poststop":
		r.note(lifecycle, draft.Warning, "the poststop task gets a timeout of 24h, because it also runs after a cancellation: shorten that if you can")
		return hook
	case hook == "prestart":
		return hook
	}
	return ""
}

// shareDirectory gives the job's workspace to a group that needs it, or that is the job's only group.
func (r *reader) shareDirectory(a *allocation, onlyGroup bool) {
	if len(a.tasks) == 0 {
		return
	}
	mounts := slices.ContainsFunc(a.tasks, func(t draft.Task) bool { return len(t.Container.Mounts) > 0 })
	needed, obstacle := a.several || mounts, ""
	switch {
	case a.count > 1 || a.tasks[0].PerNode:
		obstacle = "a run has only one workspace for all its shards: combine the tasks in one script, or use count = 1"
	case r.job.Workspace:
		obstacle = "another group has the job's only workspace: move this group to its own job"
	case slices.ContainsFunc(a.tasks, func(t draft.Task) bool { return t.User != a.tasks[0].User }):
		obstacle = "tasks that share a workspace must have the same user: set one user in Nomad's file, and import it again"
	}
	if obstacle == "" && (needed || onlyGroup && a.tasks[0].Driver != model.DriverPodman) {
		if r.job.Workspace = true; mounts {
			a.tasks = a.setup.Finish(a.tasks)
		}
		return
	}
	if needed {
		r.note(a.group, draft.Paused, "the group needs its allocation directory, but %s", obstacle)
	}
	for i := range a.tasks {
		a.tasks[i].NoWorkspace, a.tasks[i].Container.Mounts = true, nil
	}
}

// network notes the parts of a group's network that rota does not have.
func (r *reader) network(a *allocation, tasks []*tree.Node) {
	network := a.group.Get("network", "Networks")
	switch a.network = network.String("mode"); {
	case strings.HasPrefix(a.network, "cni/") || network.Skip("dns"):
		r.note(network, draft.Paused, "the group had its own network or DNS settings: check that its tasks reach their servers from the node")
	case a.network == "bridge" && a.several && slices.ContainsFunc(tasks, isContainer):
		r.note(network, draft.Paused, `the tasks of the group shared localhost, and containers do not: set network = "host" if they connect to each other`)
	case a.network == "none" && slices.ContainsFunc(tasks, func(task *tree.Node) bool { return !isContainer(task) }):
		r.note(network, draft.Partial, "the group had no network, but its processes now use the network of the node")
	}
	for _, service := range a.group.List("service", "Services") {
		if service.Get("connect") != nil {
			r.note(service, draft.Paused, "rota has no Consul service mesh: give the tasks the addresses of their upstream services")
		}
	}
	if a.group.Skip("service", "Services") {
		r.note(a.group, draft.Partial, "rota does not register the services of the group")
	}
	if network.Has("port") || network.Skip("ReservedPorts", "DynamicPorts") {
		r.note(network, draft.Partial, "rota does not reserve or publish ports, and does not set NOMAD_PORT_*")
	}
	network.Skip("port", "mbits")
}

// poststopTimeout limits a poststop task. Nomad has no limit, but a task that runs after a stop needs one.
const poststopTimeout = 24 * time.Hour
