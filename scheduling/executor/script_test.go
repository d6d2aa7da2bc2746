package executor

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

func scriptJob(code string) model.JobSpec {
	return *(&model.JobSpec{Name: "j", Tasks: []model.Task{{Name: "t", Driver: model.DriverShell, Command: code}}}).WithDefaults()
}

func TestAScriptFileIsPrivateAndEndsWithItsAttempt(t *testing.T) {
	root := t.TempDir()
	bubble(t, func(r *rig) {
		r.files.root = root
		r.runHere(scriptJob("#!/bin/sh -e -u\nload ${run.id}"), nil)
		req := r.request("t", 0)
		path := req.Argv[len(req.Argv)-1]
		code, _ := os.ReadFile(path)
		if !slices.Equal(req.Argv[:3], []string{"/bin/sh", "-e", "-u"}) || filepath.Base(path) != "j-t" || modeOf(path).Perm() != 0o500 {
			t.Errorf("the command line is %q, and the file has the mode %v", req.Argv, modeOf(path))
		}
		if string(code) != "#!/bin/sh -e -u\nload \"${ROTA_VALUE_1?}\"" || !slices.Contains(req.Env, "ROTA_VALUE_1=run") {
			t.Errorf("the script is %q, with %q", code, req.Env)
		}
		r.procs.end(firstAttempt("t"), model.AttemptSucceeded)
		r.after(10 * step)
		if left, _ := os.ReadDir(root); len(left) > 0 {
			t.Errorf("left after the attempt: %v", left)
		}
	})
}

func TestANodeWithoutBashNamesShell(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	job := scriptJob("load")
	if err := new(Engine).giveScript(&proc.StartRequest{}, job.Name, &job.Tasks[0]); err != errNoBash { //nolint:errorlint // it is returned as it is
		t.Errorf("got %v", err)
	}
}
