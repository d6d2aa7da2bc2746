package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const retryHelp = `Retry a run that failed or was cancelled. RUN is its ID, or at least the first six
characters of the ID. The shards that did not succeed run again, followed by every task
that depends on them. Work that succeeded is not repeated. The run keeps its version of
the job, and its attempt numbers continue.

JOB stands for its only failed or cancelled run. A run does not count if a later run with the
same params has succeeded.

--update continues the run with the job's current version, after you have applied a fix.
The run keeps its ID, run.time, parameter values, outputs and workspace. Tasks that
succeeded are kept even if they have changed. New tasks run. A job that the run has
called also continues with its current version. To use a parameter's new default, use
--latest instead.

If the results that would be kept may no longer hold, as after a cleanup or a later run, the
command prints a question instead. Answer it with --keep, --from-task or --latest. To write a
lost result again without repeating the work after it, use "rota run --time TIME --task TASK",
and then --rebuilt. That asks again if another run has started in between.

--from-task also repeats a task that succeeded, and every task that follows it. If the whole
run has succeeded, those tasks run in a new run of the current version, which counts for the
same time. The files of earlier tasks may be gone, so that needs --keep, or make_up = "keep".

--mark-done lets a task succeed without running, after you have done its work by hand.
The mark covers all shards, except that a task with max_failures that has stopped midway
continues with its remaining shards. A mark is refused if it would pass an approval, if
the task's output is needed, or if a task before it has to run again.

A retry fails if it skips a task that had failed. If the skip is right, --mark-done accepts it.

If a job that the run has called has failed, mark the failed step in the called run, and
then retry the caller. Marking the calling task is refused if that would pass steps that
never ran. --mark-unstarted allows it, and --dry-run lists those steps.

--dry-run lists what would be kept and what would run, and changes nothing.

--task retries only the failed shards of one task, even while the run is active, and
--shard selects some of them. The tasks that depend on that task follow.

--latest starts a new run of the job's current version from the beginning. The new run
has the same trigger, scheduled time, day and given parameters, and its result counts
for that time.

A retry is refused while another run of the job is active, unless the overlap policy
is "allow". --dry-run does not check this. With --latest, the overlap policy applies as it
does to any new run.

To make up all failed and missed times of a period, use "rota heal --undone --since TIME". To repeat times
that have succeeded, use "rota backfill --again".`

// retryOptions are the flags of rota retry.
type retryOptions struct {
	api.RetryRun
	watch  runOptions
	only   shardChoice
	dryRun bool
}

func retryCommand(a *app.App) *cobra.Command {
	var o retryOptions
	cmd := &cobra.Command{
		Use:   "retry RUN|JOB",
		Short: "Retry a failed or cancelled run",
		Long:  retryHelp,
		Example: `  rota retry 01MATG4P
  rota apply etl.hcl && rota retry 01MATG4P --update --dry-run
  rota retry 01MATG4P --update --from-task transform
  rota retry 01MATG4P --mark-done migrate`,
		Args:    cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return o.check(cmd) },
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if o.dryRun {
				return showRetryPlan(a, cmd, client, args[0], o.RetryRun)
			}
			var done string
			run, err := withRun(a, cmd, client, args[0], runsToRetry(o.choosesShards()), func(ctx context.Context, id string) (run api.Run, err error) {
				run, done, err = o.retry(ctx, client, cmd.ErrOrStderr(), id)
				return run, err
			})
			if err != nil {
				return err
			}
			return sayStarted(a, cmd, client, &run, o.watch, done)
		}),
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.Update, "update", false, "continue with the job's current version")
	flags.BoolVar(&o.Keep, "keep", false, "answer a question: keep what has succeeded, and run only the rest")
	flags.BoolVar(&o.Rebuilt, "rebuilt", false, "answer a question: rely on the results that a side run for the same time has just written again")
	flags.StringArrayVar(&o.FromTasks, "from-task", nil, "also repeat this `TASK` and the tasks that follow it; may be repeated")
	flags.StringArrayVar(&o.MarkDone, "mark-done", nil, "let this `TASK` succeed without running, because its work was done by hand; may be repeated")
	flags.BoolVar(&o.MarkUnstarted, "mark-unstarted", false, "let --mark-done also pass the steps of called runs that never ran")
	flags.BoolVar(&o.dryRun, "dry-run", false, "list the tasks that would be kept and the tasks that would run, and change nothing")
	flags.BoolVar(&o.Latest, "latest", false, "start a new run of the job's current version instead")
	flags.StringVar(&o.only.task, "task", "", "only the failed shards of this `TASK`")
	flags.StringArrayVar(&o.only.shards, "shard", nil, "only this `SHARD`, by its number or name; may be repeated")
	o.watch.watchFlags(cmd)
	return cmd
}

// plansTasks reports whether one of --update, --rebuilt, --from-task, --mark-done and --dry-run is given.
func (o *retryOptions) plansTasks() bool {
	return o.Update || o.Rebuilt || len(o.FromTasks) > 0 || len(o.MarkDone) > 0 || o.dryRun
}

func (o *retryOptions) choosesShards() bool { return o.only.task != "" || len(o.only.shards) > 0 }

func (o *retryOptions) check(cmd *cobra.Command) error {
	switch {
	case o.Latest && o.choosesShards():
		return errors.New("--latest repeats the whole run, so it cannot be combined with --task or --shard")
	case o.Latest && o.plansTasks():
		return app.Usagef(cmd, "--latest starts a new run from the beginning, so it cannot be combined with --update, --rebuilt, --from-task, --mark-done or --dry-run")
	case o.choosesShards() && o.plansTasks():
		return app.Usagef(cmd, "--task and --shard retry only failed shards, so they cannot be combined with --update, --rebuilt, --from-task, --mark-done or --dry-run")
	case o.dryRun && (o.watch.wait || o.watch.follow):
		return app.Usagef(cmd, "--dry-run starts nothing, so it cannot be combined with --wait or --follow")
	case slices.Contains(o.FromTasks, ""):
		return app.Usagef(cmd, "--from-task requires the name of a task")
	case slices.Contains(o.MarkDone, ""):
		return app.Usagef(cmd, "--mark-done requires the name of a task")
	case o.MarkUnstarted && len(o.MarkDone) == 0:
		return app.Usagef(cmd, "--mark-unstarted requires --mark-done with the task that has called the other job")
	}
	return nil
}

// retry makes the request that the flags select. done describes the effect on the run.
func (o *retryOptions) retry(ctx context.Context, client *api.Client, notes io.Writer, id string) (run api.Run, done string, err error) {
	switch {
	case o.choosesShards():
		run, err = o.only.retry(ctx, client, notes, id, o.Keep)
		return run, "retried", err
	case o.Latest:
		run, err = client.RetryRunWith(ctx, id, o.RetryRun)
		return run, "started as a retry", err
	}
	run, err = o.retryTasks(ctx, client, notes, id)
	switch {
	case err != nil || run.Retries > 0:
	case run.RetryOf != "":
		return run, "started as a retry, as the job's make_up says", nil
	case run.Part != nil:
		return run, "started for those tasks", nil
	}
	if len(o.MarkDone) > 0 && run.State == model.RunSucceeded {
		return run, "resumed and has succeeded", err
	}
	if err != nil || o.Update {
		return run, fmt.Sprintf("resumed with version %d", run.Version), err
	}
	if note := olderVersion(ctx, client, &run); note != "" {
		fmt.Fprintln(notes, note)
	}
	return run, "resumed", nil
}

// retryTasks retries a run, and prints what a person should know about the results that it keeps. If the retry is refused
// until a question has been answered, it prints that question.
func (o *retryOptions) retryTasks(ctx context.Context, client *api.Client, notes io.Writer, id string) (api.Run, error) {
	failed, _, _ := client.Run(ctx, id, api.Read{Brief: true}) // the retry itself reports any error
	plan, _ := client.PlanRetry(ctx, id, o.RetryRun)
	run, err := client.RetryRunWith(ctx, id, o.RetryRun)
	if reason, _ := api.ErrorReason(err); reason == api.ReasonNeedsAnswer && plan.Question != nil {
		writeQuestions(notes, plan.Question)
		return run, errors.New("the run was not retried: choose one of the commands above")
	}
	if err != nil {
		return run, err
	}
	if plan.NewWorkspace != "" {
		fmt.Fprintf(notes, "Warning: the run continues with an empty workspace, because %s. Tasks that are kept do not write their files again.\n",
			render.Clean(plan.NewWorkspace))
	}
	printNotes(notes, &plan)
	printUnstarted(notes, &plan, "has passed")
	for _, note := range renewalNotes(&run) {
		fmt.Fprintln(notes, note)
	}
	for _, called := range failed.ChangedJobs {
		if !o.Update && !plan.NewRun && called.Job != run.Job {
			fmt.Fprintf(notes, "The called job %s continues with version %d, but its current version is %d. If the run fails again, add --update.\n",
				render.Clean(called.Job), called.Version, called.CurrentVersion)
		}
	}
	return run, nil
}

// printNotes prints the doubts that do not keep a retry from starting.
func printNotes(w io.Writer, plan *model.RetryPlan) {
	for _, note := range plan.Notes {
		fmt.Fprintf(w, "Note: %s.\n", render.Clean(note.Text))
	}
}

// showRetryPlan prints the tasks that a retry would keep and run.
func showRetryPlan(a *app.App, cmd *cobra.Command, client *api.Client, name string, o api.RetryRun) error {
	plan, err := withRun(a, cmd, client, name, runsToRetry(false), func(ctx context.Context, id string) (model.RetryPlan, error) { return client.PlanRetry(ctx, id, o) })
	if err != nil {
		return err
	}
	return a.Show(cmd, plan, func(w *app.Output) {
		if plan.Question != nil {
			defer writeQuestions(w, plan.Question)
		}
		if plan.NewRun && len(plan.Tasks) > 0 {
			writePart(w, &plan)
			return
		}
		if plan.NewRun {
			fmt.Fprintf(w, "A new run of version %d would repeat every task of run %s, as the job's make_up says.\n", plan.ToVersion, plan.RunID)
			return
		}
		if plan.ToVersion == plan.FromVersion {
			fmt.Fprintf(w, "Run %s would continue with its own version, %d.\n", plan.RunID, plan.FromVersion)
		} else {
			fmt.Fprintf(w, "Run %s would continue with version %d instead of %d.\n", plan.RunID, plan.ToVersion, plan.FromVersion)
		}
		writeSteps(w, &plan)
		printNotes(w, &plan)
		printUnstarted(w, &plan, "would pass")
	})
}

// writePart prints the plan of a run of some tasks.
func writePart(w *app.Output, plan *model.RetryPlan) {
	fmt.Fprintf(w, "A part of version %d would run.\n", plan.ToVersion)
	writeSteps(w, plan)
}

// writeSteps prints the workspace and the tasks of a plan.
func writeSteps(w *app.Output, plan *model.RetryPlan) {
	if plan.NewWorkspace != "" {
		fmt.Fprintf(w, "It would get an empty workspace: %s\n", describe.Sentence(render.Clean(plan.NewWorkspace)))
	}
	fmt.Fprintln(w)
	t := &render.Table{Columns: []render.Column{{Title: "TASK", Name: true}, {Title: "ACTION"}, {Title: "WHY", Whole: true}}}
	for _, task := range plan.Tasks {
		why := task.Reason
		if task.Changed && task.Action == model.RetryKeeps {
			why = describe.Joined(why, "it has changed, and --from-task "+task.Name+" would repeat it")
		} else if task.Changed && !strings.HasSuffix(why, "changed") {
			why = describe.Joined(why, "it has changed")
		}
		t.Add(render.Text(task.Name), render.Text(task.Action), render.Text(why))
	}
	w.Table(t)
}

// printUnstarted lists the steps of called runs that the marks of a retry pass although they never ran.
func printUnstarted(w io.Writer, plan *model.RetryPlan, verb string) {
	for _, task := range plan.Tasks {
		if len(plan.Unstarted[task.Name]) > 0 {
			fmt.Fprintf(w, "\nMarking task %s %s these steps, which never ran:\n", render.Clean(task.Name), verb)
		}
		for _, step := range plan.Unstarted[task.Name] {
			fmt.Fprintf(w, "  %s\n", render.Clean(step.String()))
		}
	}
}

// shardChoice is what --task and --shard choose.
type shardChoice struct {
	task   string
	shards []string
}

func (c *shardChoice) retry(ctx context.Context, client *api.Client, notes io.Writer, id string, keep bool) (api.Run, error) {
	run, _, err := client.Run(ctx, id, api.Read{})
	if err != nil {
		return run, err
	}
	task, err := chooseTask(&run, c.task, "failed shards", func(t *api.Task) bool { return t.Failed > 0 && t.MarkedDone == nil })
	if err != nil {
		return run, err
	}
	var indexes []int
	for _, name := range c.shards {
		fmt.Fprint(notes, numericName(&run, task.Name, name))
		before := len(indexes)
		for i := range task.Items {
			if s := &task.Items[i]; isShard(name, s.Index, s.Label) {
				indexes = append(indexes, s.Index)
			}
		}
		if len(indexes) == before {
			return run, fmt.Errorf("task %s has no shard %q that has started; \"rota shards %s %s\" lists them", task.Name, name, run.ID, task.Name)
		}
	}
	if run, err = client.RetryShardsWith(ctx, run.ID, task.Name, api.RetryShards{Shards: indexes, Keep: keep}); err == nil {
		fmt.Fprintf(notes, "Shards of task %s that run again: %d.\n", task.Name, cmp.Or(len(indexes), task.Failed))
	}
	return run, err
}

// olderVersion says that a run is not of its job's current version, if that is so.
func olderVersion(ctx context.Context, client *api.Client, run *api.Run) string {
	job, err := client.Job(ctx, run.JobKey(), 0)
	if err != nil || job.Version == run.Version {
		return ""
	}
	note := fmt.Sprintf("The run continues with version %d of the job, but the current version is %d.", run.Version, job.Version)
	return fmt.Sprintf(`%s If the run fails again or is cancelled, "rota retry %s --update --dry-run" shows whether it can use the current version.`, note, run.ID)
}
