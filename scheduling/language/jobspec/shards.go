package jobspec

import (
	"cmp"
	"maps"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (f *taskBlock) decodeShards(block *hcl.Block, task *model.Task) {
	s := f.once(block, f.shards)
	if s == nil {
		return
	}
	f.shards, s.refs = s, f.refs
	task.Shards = &model.Shards{
		Count:       int(s.count("count", model.MaxShards)),
		PerNode:     s.flag("per_node"),
		AbsentNodes: s.word("absent_nodes"),
		Names:       s.texts("names", false),
		Range:       s.interval("range"),
		Items:       s.texts("items", true),
		ItemsFrom:   s.text("items_from"),
		ItemsFormat: s.word("items_format"),
		MaxParallel: int(s.count("max_parallel", model.MaxShards)),
	}
	if n, given := s.between("max_failures", 0, model.MaxShards); given {
		task.Shards.MaxFailures = new(int(n))
	}
	if len(task.Shards.Items) == 0 && !s.failed["items"] {
		_, task.Shards.NoItems = s.value("items")
	}
	f.list = s.listProgram(task, f.inWorkspace)
	if !s.ok() { // what it lacks follows from what was reported
		s.fail("")
		f.list = nil
	}
}

// listProgram reads items_file and items_command, as the program that prints the items; nil without them.
// hasOwnDir is set if the task works in a workspace.
func (f *fields) listProgram(task *model.Task, hasOwnDir bool) (list *model.Task) {
	cut := task.Shards
	for _, name := range []string{"items_file", "items_command"} {
		switch text, given := f.givenText(name); {
		case !given:
		case strings.TrimSpace(text) == "":
			f.errorf(name, invalidValue, "%s is empty.", name)
		case list != nil || cut.Range != nil || len(cut.Items) > 0 || cut.NoItems || cut.ItemsFrom != "":
			f.errorf(name, invalidValue, "Set only one of range, items, items_from, items_file and items_command.")
		case f.env.refersToShard(text):
			f.errorf(name, "Reference not allowed", "This list defines the shards, so it cannot refer to a shard.")
		case name == "items_file" && f.dirOfList(task) == "" && !hasOwnDir && !strings.HasPrefix(text, "/") && !strings.HasPrefix(text, "${"):
			f.errorf(name, invalidValue, "The file is read on a node when the job runs. Use an absolute path, or set the task's dir.")
		case name == "items_file":
			list = &model.Task{Driver: model.DriverExec, Command: "cat", Args: []string{"--", text}}
		default:
			list = &model.Task{Driver: model.DriverShell, Command: text}
		}
	}
	return list
}

// listSuffix makes the name of the task that items_file or items_command stands for.
const listSuffix = model.ListSuffix

// addListTask puts the program that prints the items into a task of its own, before the one that is cut by them. It runs
// where that may, as the same user and within the same bounds.
func (j *jobBlock) addListTask(f *taskBlock, task *model.Task) {
	list := f.list
	list.Name, list.DependsOn, list.RunIf = task.Name+listSuffix, task.DependsOn, task.RunIf
	list.RunIfStopped, list.When, list.NoWorkspace = task.RunIfStopped, task.When, task.NoWorkspace
	list.NoRunIfStopped, task.NoRunIfStopped = task.NoRunIfStopped, false
	list.Files = task.Files
	if list.DriverKind().Shell && input.Shebang(list.Command) == nil {
		list.Shell = cmp.Or(task.Shell, j.taskShell)
	}
	list.Timeout, list.Grace, list.Retry, list.Constraints = task.Timeout, task.Grace, task.Retry, task.Constraints
	list.User, list.Umask, list.Isolation, list.NoNewPrivs, list.PrivateTmp = task.User, task.Umask, task.Isolation, task.NoNewPrivs, task.PrivateTmp
	list.CPU, list.Memory, list.Pids = task.CPU, task.Memory, task.Pids
	list.Sensitive = task.Sensitive
	list.NoOutputCopy = task.NoOutputCopy || j.noOutputCopy && !f.has("copy_output")
	list.Env = maps.Clone(task.Env)
	maps.DeleteFunc(list.Env, func(_, value string) bool { return f.env.refersToShard(value) })
	if !list.DriverKind().Shell { // the PATH of the task need not have cat
		delete(list.Env, "PATH")
	}
	list.Dir = f.dirOfList(task)
	task.DependsOn, task.RunIf, task.When = []string{list.Name}, "", ""
	task.Shards.ItemsFrom, task.Shards.ItemsFormat = list.Name, cmp.Or(task.Shards.ItemsFormat, model.ItemsAuto)
	j.spec.Tasks = append(j.spec.Tasks, *list)
	j.tasks = append(j.tasks, &taskBlock{fields: f.fields, retry: f.retry, placing: f.placing, lists: true})
}

// dirOfList returns the folder of a task if that is one of its node, and the same for all shards.
func (f *fields) dirOfList(task *model.Task) string {
	if driver := task.DriverKind(); !driver.Process || driver.Image || f.env.refersToShard(task.Dir) {
		return ""
	}
	return task.Dir
}
