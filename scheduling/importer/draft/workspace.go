package draft

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/lazyregexp"
)

// Setup is a task that fills the workspace before the containers of a job start. It prints the path of the workspace
// on the node, which lets a container mount a part of the workspace at any path and as any user.
type Setup struct {
	Shell
	Task Task
}

// NewSetup returns a setup task that runs as the given user. Its name differs from the names that are taken.
func NewSetup(user string, taken []string) *Setup {
	name := "setup"
	for slices.Contains(taken, name) {
		name += "-volumes"
	}
	return &Setup{Task: Task{Name: name, User: user}}
}

// Mount makes a container mount a path of the workspace. target is the rest of the volume, such as "/data:ro".
func (s *Setup) Mount(t *Task, source, target string) {
	volume := Join(Reference("tasks."+s.Task.Name+".output"), Plain("/"+source+":"+target))
	t.Container.Mounts = append(t.Container.Mounts, volume)
}

// Finish returns the setup task, followed by the given tasks, which now depend on it.
func (s *Setup) Finish(tasks []Task) []Task {
	s.Line("echo %s", Variable("ROTA_WORKSPACE"))
	s.Install(&s.Task)
	for i := range tasks {
		tasks[i].DependsOn = append([]string{s.Task.Name}, tasks[i].DependsOn...)
	}
	return append([]Task{s.Task}, tasks...)
}

// startsAtRoot matches official images that set no working directory.
var startsAtRoot = lazyregexp.New(`^docker\.io/library/(alpine|amazonlinux|almalinux|bash|busybox|centos|debian|fedora|mariadb|mongo|mysql|` +
	`nginx|node|postgres|python|rockylinux|ruby|ubuntu)([:@]|$)`)

// KeepImageDir sets the working directory of a container that uses the workspace, because the workspace would
// otherwise replace the image's working directory. It pauses the job if that directory is not known.
func (j *Job) KeepImageDir(t *Task, line int) {
	if t.Dir != "" {
		return
	}
	if t.Dir = "/"; !startsAtRoot().MatchString(t.Container.Image[0]) {
		j.NoteAt(j.File, line, Paused, `task %s uses the workspace, so it needs an explicit working directory: `+
			`set dir to the WorkingDir that "podman image inspect" shows for its image, or keep "/" if that is empty`, t.Name)
	}
}
