package try

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Check returns an error that lists every stub, job and secret that a run would lack.
func (t *Trial) Check() error {
	var problems []string
	for job, task := range t.tasks {
		switch name := t.nameOf(job, task); {
		case t.stubs[task] != nil:
		case task.CallsJob() && t.supplied[task.Other.Job] == nil:
			problems = append(problems, fmt.Sprintf("task %s calls job %s, which is not in the files: add its file, or use --stub %[1]s=OUTPUT", name, task.Other.Job))
		case task.IsApproval(), task.AwaitsRun(), task.DriverKind().Handler:
			problems = append(problems, fmt.Sprintf("task %s has the %s driver, which needs a cluster: use --stub %[1]s or --fail %[1]s", name, task.Driver))
		}
	}
	for _, name := range t.secrets() {
		if variable := secretVariable(name); os.Getenv(variable) == "" {
			problems = append(problems, fmt.Sprintf("secret %s has no value: set $%s, or stub the tasks that use it", name, variable))
		}
	}
	if len(problems) > 0 {
		return errors.New(strings.Join(problems, "; "))
	}
	return nil
}

// secrets returns the names of the secrets in the tasks that are not stubbed.
func (t *Trial) secrets() []string {
	var all model.JobSpec
	for _, task := range t.tasks {
		if t.stubs[task] == nil {
			all.Tasks = append(all.Tasks, *task)
		}
	}
	return all.Secrets()
}

// secretVariable returns the name of the environment variable that holds a secret. It is spelled like the variable of a
// parameter. The exact name takes precedence, because secrets such as a-b and a_b would otherwise share a variable.
func secretVariable(name string) string {
	const prefix = "ROTA_SECRET_"
	if os.Getenv(prefix+name) != "" {
		return prefix + name
	}
	variable := model.ParamVariable(strings.NewReplacer("-", "_", ".", "_").Replace(name))
	return prefix + strings.TrimPrefix(variable, model.ParamVariable(""))
}

// Run starts a temporary node and a run of the job, and calls follow with the ID of that run. It removes the node when
// follow returns or ctx ends. Call Check first.
func (t *Trial) Run(ctx context.Context, stderr io.Writer, follow func(ctx context.Context, client *api.Client, runID string) error) error {
	stop, err := t.serveStubs()
	if err != nil {
		return err
	}
	defer stop()
	capacity := fsm.DefaultCapacity
	for _, task := range t.tasks {
		capacity = max(capacity, task.Load())
	}
	return withNode(ctx, capacity, func(ctx context.Context, client *api.Client, node *model.Node) error {
		if err := t.apply(ctx, client, node, stderr); err != nil {
			return err
		}
		run, err := client.StartRun(ctx, t.Job(), api.RunOptions{Params: t.params, Time: t.time.String()})
		if err != nil {
			return err
		}
		return follow(ctx, client, run.ID)
	})
}

func (t *Trial) apply(ctx context.Context, client *api.Client, node *model.Node, stderr io.Writer) error {
	for job, task := range t.tasks {
		if task.DriverKind().Image && !node.Podman && t.stubs[task] == nil {
			return jobfile.Bad(fmt.Errorf("task %s needs podman, which is not available here: install it, or use --stub %[1]s=OUTPUT", t.nameOf(job, task)))
		}
	}
	for _, name := range t.secrets() {
		variable := secretVariable(name)
		if _, err := client.PutSecret(ctx, t.Job().Namespace, name, os.Getenv(variable)); err != nil {
			return fmt.Errorf("$%s: %w", variable, err)
		}
	}
	jobs, warnings := t.rewrite(node)
	app.Warn(stderr, warnings)
	calendars := t.keepMove(&jobs[0])
	_, err := client.Put(ctx, api.PutJobs{Jobs: jobs, Pools: t.pools, Calendars: calendars}, false)
	return err
}
