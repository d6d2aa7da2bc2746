package nomad

import (
	"cmp"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

func isContainer(node *tree.Node) bool {
	return node.String("driver") == "docker" || node.String("driver") == "podman"
}

// container converts a task of the drivers docker and podman.
func (t *taskReader) container() {
	task, config := &t.task, t.config
	t.shell, t.holder = &t.alloc.setup.Shell, &t.alloc.setup.Task
	t.variables(draft.Plain("/alloc"), draft.Plain("/local"), draft.Plain("/secrets"))
	t.templates()
	t.job.RunImage(task, t.expandConfig(config.String("image")), t.node.Line)
	task.User, task.Container.User = t.opt.User, t.node.String("user")
	task.Dir = t.literal(config.String("work_dir", "working_dir"))
	// The command of a container is an argument of its entrypoint.
	if entrypoint := config.Strings("entrypoint"); len(entrypoint) > 0 {
		task.Command, task.Args = t.literal(entrypoint[0]), t.arguments("entrypoint")[1:]
	}
	task.Args = append(task.Args, t.arguments("command", "args")...)
	if task.Pids = config.Int(0, "pids_limit"); task.Pids > 0 {
		task.Pids += model.MinContainerPids // podman's own processes count too
	}
	if config.Bool(false, "force_pull") {
		task.Container.Pull = model.PullAlways
	}
	t.containerFeatures()
	t.volumes()
	t.mountDirectories()
}

// literal expands a config attribute that cannot have references in rota.
func (t *taskReader) literal(text string) string {
	value, isLiteral := t.expandConfig(text).Literal()
	if !isLiteral {
		t.note(t.config, draft.Paused, "%s depends on a value that is known only at run time: replace it in the task", text)
		return text
	}
	return value
}

func (t *taskReader) containerFeatures() {
	config := t.config
	switch mode := config.String("network_mode"); {
	case mode == "host", mode == "none":
		t.task.Container.Network = mode
	case mode == "" && t.alloc.network == "none":
		t.task.Container.Network = "none"
	case !slices.Contains([]string{"", "bridge", "default", "slirp4netns"}, mode):
		t.note(config, draft.Paused, "the container was in the network %s: create it with podman on the nodes, and set network", mode)
	}
	if config.Skip("auth") {
		t.note(config, draft.Paused, `the task had credentials for its registry: `+draft.RegistryLogin)
	}
	for _, key := range strings.Fields("privileged cap_add devices group_add extra_hosts dns_servers dns_search_domains pid_mode ipc_mode sysctl runtime load volume_driver") {
		if config.Skip(key) {
			t.note(config, draft.Paused, "rota's containers have no equivalent of %s: check that the task works without it", key)
		}
	}
	config.Skip("auth_soft_fail", "image_pull_timeout", "init")
}

// volumes converts the bind mounts. A relative source is in the task's directory.
func (t *taskReader) volumes() {
	for _, volume := range t.config.Strings("volumes") {
		source, target, _ := strings.Cut(t.literal(volume), ":")
		t.bind(source, target)
	}
	for _, mount := range t.config.List("mount", "mounts") {
		source, target := t.literal(mount.String("source")), t.literal(mount.String("target"))
		if mount.Bool(false, "readonly") {
			target += ":ro"
		}
		if kind := cmp.Or(mount.String("type"), "volume"); kind == "bind" {
			t.bind(source, target)
		} else {
			t.note(mount, draft.Paused, "the container had a mount of the type %s at %s: put its data on the nodes, and add that path to volumes", kind, target)
		}
	}
}

func (t *taskReader) bind(source, target string) {
	inside := path.Join(t.task.Name, source)
	switch {
	case strings.Contains(source, "${") || !path.IsAbs(source) && !fs.ValidPath(inside):
		t.note(t.config, draft.Paused, "the volume %s cannot be converted: add a path of the node to volumes", source)
	case path.IsAbs(source):
		t.task.Container.Volumes = append(t.task.Container.Volumes, source+":"+target)
	default:
		if t.usesDirs = true; !t.rendered[inside] {
			t.shell.Line("mkdir -p %s", draft.Plain(inside))
		}
		t.alloc.setup.Mount(&t.task, inside, target)
	}
}

var relativeDir = lazyregexp.New(`(^|[\s"'=])(\./)?(local|secrets|alloc)/`)

// mountDirectories mounts /alloc, /local and /secrets if the container appears to need them. Otherwise the container
// needs no workspace, and keeps the working directory of its image.
func (t *taskReader) mountDirectories() {
	task := &t.task
	if !t.usesDirs && !t.alloc.several && len(t.rendered) == 0 {
		for _, name := range dirVariables {
			delete(task.Env, name)
		}
		t.note(t.node, draft.Remark, "the job does not mention /alloc, /local or /secrets, so the container does not get these directories")
		return
	}
	t.shell.Line("for dir in alloc alloc/data alloc/logs alloc/tmp %[1]s/local %[1]s/secrets; do mkdir -p \"$dir\"; chmod 777 \"$dir\"; done", draft.Plain(task.Name))
	t.alloc.setup.Mount(task, "alloc", "/alloc")
	t.alloc.setup.Mount(task, task.Name+"/local", "/local")
	t.alloc.setup.Mount(task, task.Name+"/secrets", "/secrets")
	if task.Dir == "" && len(t.rendered) > 0 && relativeDir().MatchString(task.Command+" "+strings.Join(slices.Concat(task.Args...), " ")) {
		task.Dir = "/" // a relative path to a template works only from there
	}
	t.job.KeepImageDir(task, t.node.Line)
}
