package executor

import (
	"maps"
	"os"
	"path"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/podman"
)

// podmanSettings are the variables of the agent that podman sees, beside those that every process has.
var podmanSettings = []string{"CONTAINERS_CONF", "CONTAINERS_STORAGE_CONF", "CONTAINERS_REGISTRIES_CONF", "REGISTRY_AUTH_FILE"}

// inContainer makes the request of a task one for podman. The task's variables, folder and command are the
// container's: none of them steers podman.
func (e *Engine) inContainer(req *proc.StartRequest, task *model.Task) {
	c := task.Container
	req.Container = &podman.Container{
		Image: c.Image, User: c.User, Volumes: c.Volumes, Network: c.Network, Pull: pullPolicy(c), PullEnv: e.cfg.PullEnv,
		Entrypoint: task.Command, Args: task.Args, Env: req.Env, Dir: task.Dir,
	}
	env := maps.Clone(e.inherited)
	for _, name := range podmanSettings {
		if value, ok := os.LookupEnv(name); ok {
			env[name] = value
		}
	}
	req.Argv, req.Env, req.Dir = []string{proc.Podman}, environ(env), ""
}

// pullPolicy returns the policy for a container. By default, an image whose name refers to its newest version is
// pulled if the registry has a different one.
func pullPolicy(c *model.Container) string {
	_, version, hasVersion := strings.Cut(path.Base(c.Image), ":") // a tag or a digest
	builtOnNode := strings.HasPrefix(c.Image, "localhost/")
	if c.Pull == "" && (!hasVersion || version == "latest") && !builtOnNode {
		return podman.PullNewer
	}
	return c.Pull
}
