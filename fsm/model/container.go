package model

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Container configures the container of a task with the podman driver. The task's command replaces the image's
// entrypoint, its args replace the image's arguments, and its dir is a directory in the container. The task's user runs
// podman on the node.
type Container struct {
	// Image is the name of the image, including its registry.
	Image string `codec:"i" json:"image"`
	// User is the user in the container, as "name", "uid" or "uid:gid". Defaults to the image's user.
	User string `codec:"u,omitempty" json:"user,omitempty"`
	// Volumes lists the mounts, each as "SOURCE:PATH" or "SOURCE:PATH:OPTIONS". A source is a path on the node or the
	// name of a podman volume.
	Volumes []string `codec:"v,omitempty" json:"volumes,omitempty"`
	// Network is the network of the container: "none", "host" or the name of a podman network. Defaults to podman's
	// default network.
	Network string `codec:"n,omitempty" json:"network,omitempty"`
	// Pull determines when the image is pulled: missing, always or never. By default, it is pulled if it is missing. An
	// image with the tag latest, or without a tag, is also pulled if its registry has a newer one.
	Pull string `codec:"p,omitempty" json:"pull,omitempty"`
}

// Policies for pulling an image.
const (
	PullMissing = "missing"
	PullAlways  = "always"
	PullNever   = "never"
)

// Limits of a container. Podman's own processes count toward the limits of the attempt.
const (
	MaxVolumes         = 64
	MinContainerMemory = 32 << 20
	MinContainerPids   = 40
	maxImageBytes      = 512
)

// NoDocker is the message that explains why there is no docker driver and what to use instead.
const NoDocker = "docker's containers belong to its daemon: they outlive the attempt and the supervisor, so a lost node could run one beside its replacement. " +
	`Write driver = "podman", which runs the same images`

var (
	// transportForm is how the names begin by which podman reads an archive, a folder or a daemon of the node.
	transportForm = lazyregexp.New(`^(dir|oci|oci-archive|docker-archive|docker-daemon|containers-storage|sif|tarball|ostree):`)
	// imageForm is [HOST[:PORT]/]NAME[:TAG][@DIGEST]. It leaves out options.
	imageForm   = lazyregexp.New(`^([A-Za-z0-9][A-Za-z0-9.-]*(:[0-9]+)?/)?[a-z0-9][a-z0-9._-]*(/[a-z0-9][a-z0-9._-]*)*(:\w[\w.-]*)?(@[a-z0-9]+:[0-9a-f]+)?$`)
	volumeForm  = lazyregexp.New(`^(/[^:\x00]*|[A-Za-z0-9][\w.-]*):/[^:\x00]*(:(ro|rw|z|Z|U)(,(ro|rw|z|Z|U))*)?$`)
	networkForm = lazyregexp.New(`^[A-Za-z0-9][\w.-]*$`)
	// containerVariable matches the names of variables that podman hands on as they are.
	containerVariable = lazyregexp.New(`^\w[\w.-]*$`)
)

func (t Task) isContainer() bool { return t.Container != nil || t.DriverKind().Image }

// places returns the texts that decide which image runs, and which files of the node it sees.
func (c *Container) places() []place {
	places := []place{{"the image", c.Image, holdCode}}
	for _, volume := range c.Volumes {
		places = append(places, place{"volumes", volume, holdCode}, place{"volumes", volume, holdPath})
	}
	return places
}

// CheckContainer validates a task of the podman driver after its references have been expanded. It rejects values that
// a job file would not be allowed to contain.
func (t *Task) CheckContainer() error {
	var errs []error
	t.containerTexts(func(field, text, want string) { errs = append(errs, fmt.Errorf("%s %.200q: %s", field, text, want)) })
	return errors.Join(errs...)
}

// containerTexts reports the texts that have a wrong form.
func (t *Task) containerTexts(wrong func(field, text, want string)) {
	c := t.Container
	if len(c.Image) > maxImageBytes || !imageForm().MatchString(c.Image) || transportForm().MatchString(c.Image) {
		wrong("image", c.Image, `want a name such as "docker.io/library/alpine:3.20"`)
	}
	for _, volume := range c.Volumes {
		if !volumeForm().MatchString(volume) {
			wrong("volumes", volume, `use "/path/on/node:/path" or "name:/path", optionally followed by ":" and some of ro, rw, z, Z, U`)
		}
	}
	if t.Dir != "" && !isAbsolute(t.Dir) {
		wrong("dir", t.Dir, "use an absolute path in the container")
	}
}

// container checks a task of the podman driver.
func (v *validator) container(path string, t *Task) {
	c := t.Container
	switch {
	case !t.DriverKind().Image:
		return
	case c == nil || c.Image == "":
		v.add(path+" image", "the podman driver needs an image")
		return
	}
	t.containerTexts(func(field, text, want string) {
		if !strings.Contains(text, "${") { // else CheckContainer sees it
			v.add(path+" "+field, "%.200q: %s", text, want)
		}
	})
	v.between(path+" volumes", int64(len(c.Volumes)), 0, MaxVolumes)
	v.choice(path+" pull", c.Pull)
	if badUser(c.User) {
		v.add(path+" container_user", "%q: %s", c.User, wantUser)
	}
	if c.Network != "" && !networkForm().MatchString(c.Network) {
		v.add(path+" network", `%q: use "none", "host", or the name of a network of podman`, c.Network)
	}
	for _, name := range slices.Sorted(maps.Keys(t.Env)) {
		if !containerVariable().MatchString(name) {
			v.add(path+" env", "%q: the name of a container's variable has only letters, digits, dots, hyphens and underscores", name)
		}
	}
	v.containerLimits(path, t)
}

// containerLimits refuses what a container has anyway, and limits under which podman cannot start one.
func (v *validator) containerLimits(path string, t *Task) {
	if t.Isolation != "" {
		v.add(path+" isolation", "a container has its own namespaces: remove isolation")
	}
	if t.PrivateTmp {
		v.add(path+" private_tmp", "a container has its own /tmp: remove private_tmp")
	}
	if t.Memory >= MinMemory && t.Memory < MinContainerMemory {
		v.add(path+" memory", "podman's own processes count too: give at least %dMiB", MinContainerMemory>>20)
	}
	if t.Pids > 0 && t.Pids < MinContainerPids {
		v.add(path+" pids", "podman's own threads count too: give at least %d", MinContainerPids)
	}
}
