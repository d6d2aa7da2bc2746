package runs

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// defaultFailures is the number of failures that "rota logs --failed" prints.
const defaultFailures = 20

func (o *logOptions) checkFailed(cmd *cobra.Command) error {
	switch given := cmd.Flags().Changed; {
	case !o.failed && given("limit"):
		return app.Usagef(cmd, "--limit requires --failed; to limit the output of each attempt, use --lines")
	case o.failed && o.follow:
		return app.Usagef(cmd, "--failed prints attempts that have ended, so it cannot be combined with --follow")
	case o.failed && given("grep"):
		return app.Usagef(cmd, `--failed cannot be combined with --grep; use "rota logs --failed RUN | grep PATTERN"`)
	}
	return cliflag.CheckLimit(cmd, o.limit)
}

// findFailedRun is like findRun, but chooses the newest failed run of a job.
func findFailedRun(ctx context.Context, a *app.App, client *api.Client, notes io.Writer, name string) (api.Run, error) {
	run, _, err := client.Run(ctx, name, api.Read{})
	if !app.IsNoRun(name, err) {
		return run, err
	}
	list, err := client.Runs(ctx, api.RunFilter{Namespace: a.Namespace, Job: name, State: model.RunFailed}, api.Page{PerPage: 1}, api.Read{})
	if err != nil || len(list.Items) == 0 {
		newest, notFound := findRun(ctx, a, client, io.Discard, name, false, api.RunPart{Limit: 1}) // it explains an unknown name
		return run, cmp.Or(notFound, err, fmt.Errorf("job %s has no failed run in its retained history; its newest run is %s, %s", newest.JobKey(), newest.ID, newest.State))
	}
	found := &list.Items[0]
	fmt.Fprintf(notes, "The newest failed run of job %s is %s, due at %s.\n", render.Clean(found.JobKey().String()), render.Clean(found.ID), a.FormatTime(found.DueAt()))
	run, _, err = client.Run(ctx, found.ID, api.Read{})
	return run, err
}

// failure is a failed shard, or a task that has failed without one. It has either an attempt with output, or a note.
type failure struct {
	attempt attempt
	note    string
}

// printFailed prints the output of the failed shards of a run, each under its title.
func (o *logOptions) printFailed(ctx context.Context, f *follower, run *api.Run) error {
	if err := checkTask(run, o.task); err != nil {
		return err
	}
	fmt.Fprint(f.notes, numericName(run, o.task, o.shard))
	failures := o.failures(f, run)
	if len(failures) == 0 {
		state := string(run.State)
		if cause := cmp.Or(run.Failure.String(), run.Reason); cause != "" {
			state += ": " + cause
		}
		return fmt.Errorf(`no matching task or shard has failed in run %s (%s); "rota logs %[1]s" prints all of its output`, run.ID, state)
	}
	if err := o.printFailures(ctx, f, failures); err != nil {
		return err
	}
	if !run.State.Ended() {
		fmt.Fprintln(f.notes, "The run has not ended, so more may fail.")
	}
	return nil
}

// printFailedCall prints the failures of a called run. The options that select failures apply only to its caller.
func (o *logOptions) printFailedCall(ctx context.Context, f *follower, run *api.Run) error {
	return o.printFailures(ctx, f, new(logOptions).failures(f, run))
}

// printFailures prints up to --limit failures.
func (o *logOptions) printFailures(ctx context.Context, f *follower, failures []failure) error {
	shown := failures[:min(len(failures), cmp.Or(o.limit, len(failures)))]
	attempts := make([]attempt, len(shown))
	for i := range shown {
		attempts[i] = shown[i].attempt
	}
	for i, a := range f.withOutput(ctx, attempts, func(a attempt) bool { return a.ref.RunID != "" }) {
		if note := shown[i].note; note != "" {
			fmt.Fprintln(f.notes, render.Clean(note))
		} else if err := f.print(ctx, a, true, f.query); err != nil {
			return err
		}
	}
	if len(shown) < len(failures) {
		fmt.Fprintf(f.notes, "Showing the first %d of %d failures; use a higher --limit, or select some with TASK or --shard.\n", len(shown), len(failures))
	}
	return nil
}

// failures returns the failures that the options select, in the order of the run's tasks.
func (o *logOptions) failures(f *follower, run *api.Run) (all []failure) {
	type shardKey struct {
		task  string
		index int
	}
	attempts := map[shardKey]attempt{}
	for _, a := range o.choose(f.attemptsOf(run)) {
		attempts[shardKey{a.ref.Task, a.ref.Shard}] = a
	}
	for i := range run.Tasks {
		task := &run.Tasks[i]
		failed := slices.DeleteFunc(slices.Clone(task.Items), func(s api.Shard) bool { return s.State != model.ShardFailed })
		for j := range failed {
			shard := &failed[j]
			if a, ok := attempts[shardKey{task.Name, shard.Index}]; ok {
				all = append(all, failure{attempt: a})
			} else if o.wants(attempt{ref: shard.Ref(), label: shard.Label}) {
				all = append(all, failure{note: withoutOutput(task, shard)})
			}
		}
		if cmp.Or(o.task, task.Name) != task.Name {
			continue
		}
		if unlisted := task.Failed - len(failed); unlisted > 0 {
			all = append(all, failure{note: fmt.Sprintf("Task %s has failed shards whose records are no longer kept: %d.", task.Name, unlisted)})
		} else if task.State == model.TaskFailed && len(failed) == 0 {
			all = append(all, failure{note: fmt.Sprintf("Task %s failed without a failed shard: %s", task.Name, describe.Sentence(task.Reason))})
		}
	}
	return all
}

// withoutOutput describes a failed shard that has no output of its own.
func withoutOutput(task *api.Task, shard *api.Shard) string {
	subject := "Task " + task.Name
	if task.Shards > 1 {
		subject += ", shard " + shardTitle(shard.Index, shard.Label) + ","
	}
	return fmt.Sprintf("%s failed without output: %s", subject, describe.Sentence(cmp.Or(shard.Reason, task.Reason)))
}
