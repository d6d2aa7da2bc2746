package executor

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// TestJobUser: the node's user is that of tasks which name none, and of commands.
func TestJobUser(t *testing.T) {
	for _, c := range []struct{ of, node, want string }{
		{"", "", ""}, {"", "jobs", "jobs"}, {"builder", "jobs", "builder"}, {"root", "jobs", "root"}, {"builder", "", "builder"},
	} {
		bubble(t, func(r *rig) {
			r.cfg.JobUser = c.node
			ref := r.fire(job{name: "a", task: model.Task{User: c.of}})
			r.after(time.Second + step)
			if got, ok := r.procs.requests[ref.String()]; !ok || got.User != c.want {
				t.Errorf("%+v: started %v as %q", c, ok, got.User)
			}
		})
	}
}

func TestCommandsRunAsTheJobUser(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("needs root")
	}
	e, _ := manager(t)
	e.cfg.JobUser = "nobody"
	if err := e.RunCommand(t.Context(), shell("own", `test "$(id -un)" = nobody`)); err != nil {
		t.Error(err)
	}
	asRoot := shell("root", `test "$(id -u)" = 0`)
	asRoot.User = "root"
	if err := e.RunCommand(t.Context(), asRoot); err != nil {
		t.Error(err)
	}
}

// TestConfinedTask: what a task asks for reaches the process manager, and TMPDIR of the agent does
// not lead past a private /tmp.
func TestConfinedTask(t *testing.T) {
	agents := t.TempDir()
	t.Setenv("TMPDIR", agents)
	for _, c := range []struct {
		task   model.Task
		tmpDir []string
	}{
		{model.Task{}, []string{"TMPDIR=" + agents}},
		{model.Task{NoNewPrivs: true}, []string{"TMPDIR=" + agents}},
		{model.Task{PrivateTmp: true}, nil},
		{model.Task{PrivateTmp: true, Env: map[string]string{"TMPDIR": "/data"}}, []string{"TMPDIR=/data"}},
	} {
		bubble(t, func(r *rig) {
			ref := r.fire(job{name: "a", task: c.task})
			r.after(time.Second + step)
			got, ok := r.procs.requests[ref.String()]
			if !ok || got.NoNewPrivs != c.task.NoNewPrivs || got.PrivateTmp != c.task.PrivateTmp {
				t.Errorf("%+v: started %v: %+v", c.task, ok, got)
			}
			tmpDir := slices.DeleteFunc(got.Env, func(kv string) bool { return !strings.HasPrefix(kv, "TMPDIR=") })
			if !slices.Equal(tmpDir, c.tmpDir) {
				t.Errorf("%+v: %q, want %q", c.task, tmpDir, c.tmpDir)
			}
		})
	}
}
