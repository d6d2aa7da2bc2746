package executor

import (
	"errors"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/language/script"
)

var errNoBash = errors.New(`this node has no bash, which runs scripts by default: install it, or set shell in the task, as in shell = "/bin/sh -eu"`)

// giveScript sets the command line of a shell task, and writes its script to a file if it runs from one.
func (e *Engine) giveScript(req *proc.StartRequest, job string, task *model.Task) error {
	launch, err := script.LaunchOf(job, task)
	if err != nil {
		return err
	}
	req.Argv, req.Env = launch.Argv, append(req.Env, launch.Env...)
	if task.RunsDefaultShell() {
		bash, err := proc.LookOwnPath(req.Argv[0]) // the task's own PATH need not have it
		if err != nil {
			return errNoBash
		}
		req.Argv[0] = bash
	}
	if launch.File.Name == "" {
		return nil
	}
	uid, gid, err := e.users.IDs(req.User)
	if err != nil {
		return err
	}
	path, err := e.files.writeScript(req.ID, launch.File, uid, gid)
	if err != nil {
		return fmt.Errorf("cannot write the script to a file: %w", err)
	}
	req.Argv = append(req.Argv, path)
	return nil
}
