package runs

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfile"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/try"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/language/lint"
	"github.com/rota-scheduler/rota/transport/api"
)

const tryHelp = `Run a job on a temporary node on this machine, print its output, and exit with 1 if it fails.
No cluster is contacted, and the node is removed afterwards. Commands and requests are real, and
run as you. Schedules, triggers, alerts, notify, constraints, user and the limits that this
machine cannot enforce are off.

JOB is required if the files have several jobs that no other job calls. Called jobs must be in
the files, or their calls must be stubbed. Secrets come from the environment: secret("db-password")
is $ROTA_SECRET_DB_PASSWORD.

--stub replaces the work of a task by a success with the given output, and --fail by a failure
without retries. The task keeps its dependencies, its condition and its shards. Waits and
approvals need one of these flags. Write JOB/TASK for a task of a called job.

--dry-run prints the command of each task and starts nothing. It shows secrets, and values that
are unknown before the run, as names in angle brackets. It also works on macOS and Windows.`

// tryOptions are the arguments and flags of rota try.
type tryOptions struct {
	try.Options
	params      []string
	variables   jobfile.Variables
	dryRun, raw bool
}

// TryCommand returns "rota try". When interrupted, it needs time to stop its node.
func TryCommand(a *app.App) *cobra.Command {
	var o tryOptions
	cmd := &cobra.Command{
		Use:   "try FILE... [JOB]",
		Short: "Run a job from its file on this machine, without a cluster",
		Long:  tryHelp,
		Example: `  rota try backup.hcl
  rota try sales.hcl --time 2026-03-02 --dry-run
  rota try jobs/ release --stub build=v1.2 --stub confirm --fail test-suite/test`,
		Args:              cobra.MinimumNArgs(1),
		RunE:              func(cmd *cobra.Command, files []string) error { return o.run(a, cmd, files) },
		ValidArgsFunction: cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault),
	}
	flags := cmd.Flags()
	flags.StringArrayVar(&o.params, "param", nil, "set a parameter of the job, as `NAME=VALUE`; may be repeated")
	flags.StringVar(&o.Time, "time", "", "set run.time to this `TIME` in the job's zone, such as 2026-03-01 (default: now)")
	flags.StringVar(&o.LastSuccess, "last-success", "", "set run.last_success and run.task_last_success to this `TIME` (default: empty)")
	flags.StringArrayVar(&o.Stubs, "stub", nil, "let a task succeed without running it, as `TASK[=OUTPUT]`; may be repeated")
	flags.StringArrayVar(&o.Failures, "fail", nil, "let a task fail without running it, as `TASK[=OUTPUT]`; may be repeated")
	flags.BoolVar(&o.dryRun, "dry-run", false, "print the command of each task, and start nothing")
	addRawFlag(flags, &o.raw)
	o.variables.AddFlags(cmd)
	jobfile.AddRecursiveFlag(cmd)
	withFiles := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if last := len(args) - 1; last > 0 && !isPath(args[last]) {
			args, o.Job = args[:last], args[last]
		}
		return withFiles(cmd, args)
	}
	return cmd
}

// isPath reports whether the last argument names job files. A plain word is always a job, because a directory may well
// have the name of a job.
func isPath(argument string) bool {
	if argument == "-" || slices.Contains([]string{".hcl", ".json"}, filepath.Ext(argument)) {
		return true
	}
	_, err := os.Stat(argument)
	return err == nil && model.CheckName(argument) != nil
}

func (o *tryOptions) run(a *app.App, cmd *cobra.Command, files []string) error {
	if a.Addr != "" || a.ContextName != "" {
		return app.Usagef(cmd, "--addr and --context cannot be used, because the job runs on this machine")
	}
	params, err := paramsOf(o.params)
	if err != nil {
		return app.Usage(cmd, err)
	}
	file, err := jobfile.Load(cmd.Context(), &o.variables, files, a.Namespace, cmd.InOrStdin(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	o.Params, o.Now = params, a.Now()
	trial, err := try.New(file.Body(), o.Options)
	if err != nil {
		return app.Usage(cmd, err)
	}
	ofOthers := func(f lint.Finding) bool { return f.Job != trial.Job() }
	app.Warn(cmd.ErrOrStderr(), lint.Texts(slices.DeleteFunc(file.Warnings(o.Now), ofOthers)))
	if o.dryRun {
		return showSteps(a, cmd, trial.Predict())
	}
	if err := trial.Check(); err != nil {
		return app.Usage(cmd, err)
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "Trying %s on this machine. Commands and requests are real; "+
		"schedules, triggers, alerts, notify, constraints, user and unenforceable limits are off.\n", trial.Job())
	return trial.Run(cmd.Context(), cmd.ErrOrStderr(), func(ctx context.Context, client *api.Client, id string) error {
		return o.follow(ctx, a, cmd, client, trial, id)
	})
}

func showSteps(a *app.App, cmd *cobra.Command, steps []try.Step) error {
	var lines []string
	for i := range steps {
		lines = append(lines, steps[i].Lines()...)
	}
	if err := a.SayLines(cmd, steps, lines); err != nil {
		return err
	}
	if i := slices.IndexFunc(steps, func(s try.Step) bool { return s.Error != "" }); i >= 0 {
		return fmt.Errorf("task %s: %s", steps[i].Task, steps[i].Error)
	}
	return nil
}

// follow prints the output of a run and then the results of its tasks, which no command can show afterwards.
func (o *tryOptions) follow(ctx context.Context, a *app.App, cmd *cobra.Command, client *api.Client, trial *try.Trial, id string) error {
	f := &follower{client: client, out: cmd.OutOrStdout(), notes: cmd.ErrOrStderr(), raw: o.raw, now: a.Now, standalone: true}
	if a.JSON() {
		f.out = f.notes
	}
	run, err := f.follow(ctx, id)
	if err != nil {
		return err
	}
	w := &app.Output{Screen: render.ScreenOf(f.notes)}
	w.Table(taskResults(&run, trial, a.Now()))
	fmt.Fprintf(f.notes, "\n%s\n%s\n", w.String(), endSentence(&run.Run))
	if err := a.SayLines(cmd, run, nil); err != nil || run.State == model.RunSucceeded {
		return err
	}
	return app.SilentError{Code: app.ExitFailed, Text: errRunFailed.Error()}
}

func taskResults(run *api.Run, trial *try.Trial, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "TASK", Name: true}, {Title: "STATE"}, {Title: "TOOK", Right: true}, {Title: "WHY", Whole: true}}}
	for i := range run.Tasks {
		task := &run.Tasks[i]
		why := task.Reason
		if j := slices.IndexFunc(task.Items, func(s api.Shard) bool { return s.State == model.ShardFailed }); j >= 0 {
			why = describe.WithErrorLine(why, task.Items[j].LastAttempt())
		}
		if trial.IsStubbed(task.Name) {
			why = describe.Joined("stubbed", why)
		}
		t.Add(render.Text(task.Name), render.State(task.State), render.Text(render.Took(task.StartedAt, task.EndedAt, now)), render.Text(why))
	}
	return t
}
