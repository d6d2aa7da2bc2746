package nomad

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/importer/draft"
	"github.com/rota-scheduler/rota/scheduling/importer/tree"
)

func isContainer(node *tree.Node) bool {
	return node.String("driver") == "docker" || node.String("driver") == "podman"
}

// container reads the config of the drivers docker and podman. values are what Nomad's names stand for.
func (r *reader) container(task *draft.Task, node *tree.Node, values map[string]draft.Text) {
	config, c := node.Get("config"), &task.Container
	pause := func(format string, args ...any) { r.job.NoteAt(r.job.File, node.Line, draft.Paused, format, args...) }
	r.job.RunImage(task, r.expand(task, config.String("image"), values), node.Line)
	task.User, c.User = r.opt.User, node.String("user")
	task.Dir, task.Pids = config.String("work_dir", "working_dir"), config.Int(0, "pids_limit")
	if task.Pids > 0 {
		task.Pids += model.MinContainerPids // podman's own
	}
	if config.Bool(false, "force_pull") {
		c.Pull = model.PullAlways
	}
	switch mode := config.String("network_mode"); mode {
	case "host", "none":
		c.Network = mode
	case "", "bridge", "default", "slirp4netns":
	default:
		pause("it was in the network %s: make one with podman on the nodes, and name it in network", mode)
	}
	for _, volume := range config.Strings("volumes") {
		if strings.HasPrefix(volume, "/") && !strings.Contains(volume, "${") {
			c.Volumes = append(c.Volumes, volume)
		} else {
			pause("its volume %s is no path of the node: add one to volumes", volume)
		}
	}
	if config.Skip("mount", "mounts") {
		pause("it had mounts: add them to volumes")
	}
	if config.Skip("auth") {
		pause("it had a login for its registry: run \"podman login\" on the nodes")
	}
	if config.Skip("privileged", "cap_add", "devices") {
		pause("it had privileges, capabilities or devices, which rota gives no container")
	}
}
