package script

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// jobOf returns an applied job with one task and some parameters.
func jobOf(task model.Task) *model.JobSpec {
	task.Name = "t"
	params := []model.Param{{Name: "v"}, {Name: "w"}, {Name: "flags", Default: new("")}, {Name: "glob", Default: new("*.tmp")}, {Name: "n", Type: model.ParamNumber}, {Name: "mode", OneOf: []string{"a", "b"}}}
	return (&model.JobSpec{Namespace: model.DefaultNamespace, Name: "j", Params: params, Tasks: []model.Task{task}}).WithDefaults()
}

func shellTask(shell, code string) model.Task {
	return model.Task{Driver: model.DriverShell, Shell: shell, Command: code}
}

type outcome struct {
	stdout, stderr string
	status         int
}

// run starts the task of a job in the way that a node does. values maps references to their values.
func run(t *testing.T, spec *model.JobSpec, values map[string]string) outcome {
	t.Helper()
	return runWith(t, "bash", spec, values)
}

// runWith is run with another program in place of bash.
func runWith(t *testing.T, bash string, spec *model.JobSpec, values map[string]string) outcome {
	t.Helper()
	bound, err := Bind(&spec.Tasks[0])
	if err != nil {
		t.Fatal(err)
	}
	task, err := bound.MapTexts(func(_, text string) (string, error) {
		return model.ExpandText(text, func(name string) (string, error) { return values[name], nil }, 1<<20)
	})
	if err != nil {
		t.Fatal(err)
	}
	task, err = WithValues(&spec.Tasks[0], task, spec.Params, func(name string) (string, bool) { return values[name], true })
	if err != nil {
		return outcome{stderr: err.Error(), status: -1}
	}
	launch, dir := Launch{Argv: task.Argv()}, t.TempDir()
	if task.DriverKind().Shell {
		if launch, err = LaunchOf(spec.Name, task); err != nil {
			return outcome{stderr: err.Error(), status: -1}
		}
	}
	files := task.Files
	if launch.File.Name != "" {
		launch.Argv, files = append(launch.Argv, filepath.Join(dir, launch.File.Name)), append(files, launch.File)
	}
	for _, file := range append(files, model.File{Name: "bystander"}) { // an unquoted * would match it
		if err := os.WriteFile(filepath.Join(dir, file.Name), []byte(file.Content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if launch.Argv[0] == "bash" {
		launch.Argv[0] = bash
	}
	var stdout, stderr bytes.Buffer
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, launch.Argv[0], launch.Argv[1:]...)
	cmd.WaitDelay = 10 * time.Second
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, &stdout, &stderr
	cmd.Env = append(launch.Env, "PATH="+os.Getenv("PATH"), "ROTA_FILES_DIR="+dir)
	for _, p := range spec.Params {
		cmd.Env = append(cmd.Env, model.ParamVariable(p.Name)+"="+values["params."+p.Name])
	}
	for name, value := range task.Env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	if err := cmd.Run(); err != nil {
		if _, exited := errors.AsType[*exec.ExitError](err); !exited {
			t.Fatal(err)
		}
	}
	return outcome{stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()}
}
