package lint

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestLoginWarnings(t *testing.T) {
	check := func(task model.Task, program string) {
		t.Helper()
		spec := model.JobSpec{Name: "j", Tasks: []model.Task{task}}
		got := strings.Join(Texts(Check(&spec)), "\n")
		if (got == "") != (program == "") || program != "" && !strings.Contains(got, ": "+program+" runs its command outside") {
			t.Errorf("%s %q: got %q, want a warning about %q", task.Command, task.Args, got, program)
		}
	}
	for program, scripts := range map[string][]string{
		"su":          {"su - a -c x", "cd / && /bin/su a -c 'x y'", "A=1 flock -n /l sudo su - a", "if x; then su a; fi", "cat <<E\nx\nE\nsu a"},
		"runuser":     {"runuser -l a -c x", "runuser - a", "runuser a --login"},
		"sudo":        {"sudo -i x", "sudo -u a -i x", "sudo -iu a x"},
		"systemd-run": {"systemd-run --wait x"},
		"":            {"sudo -u a sed -i x", "runuser -u a -- ls -l", "echo su - a", "ssh h 'x; su - a'", "ssh h <<E\nsu - a\nE", "sum x", "# su - a", "SU=/bin/su"},
	} {
		for _, script := range scripts {
			check(model.Task{Driver: model.DriverShell, Command: script}, program)
		}
	}
	check(model.Task{Command: "/bin/su", Args: []string{"-", "a", "-c", "x y"}}, "su")
	check(model.Task{Command: "bash", Args: []string{"-c", "su - a"}}, "su")
	check(model.Task{Command: "ssh", Args: []string{"h", "x; su - a"}}, "")
	check(model.Task{Driver: model.DriverPodman, Command: "su"}, "")
}
