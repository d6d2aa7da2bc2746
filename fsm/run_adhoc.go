package fsm

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// An ad hoc command is the only run of a job that is created for it, and deleted when that run ends. The run then moves
// to the archive, like the runs of any deleted job.

// RunCommand creates the job of an ad hoc command, and starts its run.
type RunCommand struct {
	// Start has the ID of the run, the name of the job and the selected nodes.
	Start StartRun      `codec:"s"`
	Spec  model.JobSpec `codec:"j"`
	// Line is the command as a person would type it into a shell.
	Line string `codec:"l"`
}

// runCommandName is the name of RunCommand in the audit log.
const runCommandName = "run_command"

// MaxCommandLine is the maximum length of an ad hoc command in bytes. Its audit row and its run hold all of it.
const MaxCommandLine = 8 << 10

// subject describes the command for the audit log.
func (cmd *RunCommand) subject() string {
	nodes, user := "all nodes", "the node's job_user"
	if cmd.Start.Selection != nil {
		nodes = model.Abridged(cmd.Start.Selection.String(), maxAuditSubject)
	}
	if cmd.Spec.Tasks[0].User != "" {
		user = cmd.Spec.Tasks[0].User
	}
	return fmt.Sprintf("run %s on %s as %s: %s", cmd.Start.ID, nodes, user, cmd.Line)
}

func applyRunCommand(c *change, cmd *RunCommand) (any, error) {
	key := cmd.Spec.Key()
	switch {
	case key != cmd.Start.Job || len(cmd.Line) > MaxCommandLine || cmd.Line == "" || len(cmd.Spec.Tasks) != 1 || cmd.Spec.StartsByItself():
		return nil, fmt.Errorf("%w: job %s is not the job of an ad hoc command", model.ErrInvalid, key)
	case c.Job(key) != nil || c.DeletedJob(key) != nil || c.Run(cmd.Start.ID) != nil:
		return nil, fmt.Errorf("%w: the command of run %s has already been started", model.ErrConflict, cmd.Start.ID)
	}
	if _, err := applyPutJobs(c, &model.PutJobs{At: cmd.Start.At, Jobs: []model.PutJob{{Spec: cmd.Spec}}}); err != nil {
		return nil, err
	}
	if _, err := applyStartRun(c, &cmd.Start); err != nil {
		return nil, fmt.Errorf("the command runs as a temporary job: %w", err)
	}
	job, run := *c.Job(key), *c.Run(cmd.Start.ID)
	job.AdHoc, run.Command = true, cmd.Line
	c.putJob(&job)
	c.putRun(&run)
	return &run, nil
}

// checkNotAdHoc refuses to change the job of an ad hoc command or to start it again. job may be nil.
func checkNotAdHoc(job *model.Job) error {
	if job == nil || !job.AdHoc {
		return nil
	}
	return fmt.Errorf("%w: job %s belongs to an ad hoc command, and cannot be changed or started again", model.ErrConflict, job.Key())
}

// withEndedCommand marks the job of an ad hoc command as deleted, and returns it. It returns any other job as it is.
func withEndedCommand(c *change, job *model.Job, at model.Time) *model.Job {
	if !job.AdHoc || job.Deleting {
		return job
	}
	ended := *job
	ended.Deleting, ended.DeletedAt = true, at
	c.putJob(&ended)
	return &ended
}
