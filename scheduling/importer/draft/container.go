package draft

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/hclwriter"
)

// Container is what a task of the podman driver runs.
type Container struct {
	Image               Text
	User, Network, Pull string
	Volumes             []string
	// Mounts are further volumes, whose paths have references.
	Mounts []Text
}

// RunImage makes the task run an image, whose name is docker's: one without a registry is of docker.io, which podman
// does not assume. An image without a version is pulled at each start, as Kubernetes and Nomad do.
func (j *Job) RunImage(t *Task, image Text, line int) {
	name := strings.TrimPrefix(image[0], "docker://")
	switch host, _, below := strings.Cut(name, "/"); {
	case name == "": // a reference stands first, or there is none
	case !below:
		name = "docker.io/library/" + name
	case !strings.ContainsAny(host, ".:") && host != "localhost":
		name = "docker.io/" + name
	}
	t.Driver, t.Container.Image = model.DriverPodman, append(Text{name}, image[1:]...)
	if _, version, tagged := strings.Cut(name[strings.LastIndex(name, "/")+1:], ":"); len(image) == 1 && (!tagged || version == "latest") {
		t.Container.Pull = model.PullAlways
	}
	if strings.Contains(name, "${") {
		j.NoteAt(j.File, line, Paused, "the image %s has a placeholder that was not filled in: write the name of the image", name)
	}
	if t.Memory > 0 && t.Memory < model.MinContainerMemory {
		t.Memory = model.MinContainerMemory
		j.NoteAt(j.File, line, Warning, "the memory limit is raised to %dMiB, because podman's own processes count towards it", t.Memory>>20)
	}
}

func (w *writer) container(c *Container) {
	if c.Image == nil {
		return
	}
	w.Set("image", c.Image.expression())
	w.Text("pull", c.Pull)
	w.Text("container_user", c.User)
	w.Text("network", c.Network)
	var volumes []Text
	for _, volume := range c.Volumes {
		volumes = append(volumes, Plain(volume))
	}
	hclwriter.WriteList(&w.Writer, "volumes", append(volumes, c.Mounts...), Text.expression)
}

// RegistryLogin says how to replace the credentials of a registry. Podman's default file does not survive a reboot.
const RegistryLogin = `run "podman login --authfile ~/.config/containers/auth.json REGISTRY" on the nodes, as the task's user`
