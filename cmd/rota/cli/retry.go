package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func (a *app) retryCommand() *cobra.Command {
	var o runOptions
	var latest bool
	var only shardChoice
	cmd := &cobra.Command{
		Use:   "retry RUN",
		Short: "Retry what did not succeed of a run",
		Long: `Retry a run that failed or was cancelled, by its id or the first six or more characters
of it. The shards that did not succeed run again, and every task that depends on them.
What succeeded stays as it is. The run keeps the version of the job that it had, and the
numbers of attempts count on.

--task retries the failed shards of one task alone, also while the run goes on, and
--shard only some of them. What depends on the task follows.

--latest starts a new run of the current version instead, from the beginning and with
the parameters that the failed run was given.

Refused while another run of the job is active and the overlap policy allows only one.`,
		Args: cobra.ExactArgs(1),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if only.task != "" || len(only.shards) > 0 {
				run, err := only.retry(cmd.Context(), client, cmd.ErrOrStderr(), args[0])
				if err != nil {
					return a.explainNoRun(cmd.Context(), client, args[0], err)
				}
				return a.sayStarted(cmd, client, &run, o, "retried")
			}
			if latest {
				run, err := runLatest(cmd.Context(), client, args[0])
				if err != nil {
					return a.explainNoRun(cmd.Context(), client, args[0], err)
				}
				return a.sayStarted(cmd, client, &run, o, "started")
			}
			run, err := client.RetryRun(cmd.Context(), args[0])
			if err != nil {
				return a.explainNoRun(cmd.Context(), client, args[0], err)
			}
			if note := olderVersion(cmd.Context(), client, &run); note != "" {
				fmt.Fprintln(cmd.ErrOrStderr(), note)
			}
			return a.sayStarted(cmd, client, &run, o, "taken up again")
		}),
	}
	cmd.Flags().BoolVar(&latest, "latest", false, "start a new run of the job's current version instead")
	cmd.Flags().StringVar(&only.task, "task", "", "only the failed shards of this `TASK`")
	cmd.Flags().StringArrayVar(&only.shards, "shard", nil, "only this `SHARD`, by its number or name; may be repeated")
	cmd.MarkFlagsMutuallyExclusive("latest", "task")
	cmd.MarkFlagsMutuallyExclusive("latest", "shard")
	o.watchFlags(cmd)
	return cmd
}

// shardChoice is what --task and --shard choose.
type shardChoice struct {
	task   string
	shards []string
}

func (c *shardChoice) retry(ctx context.Context, client *api.Client, notes io.Writer, id string) (api.Run, error) {
	run, _, err := client.Run(ctx, id, api.Read{})
	if err != nil {
		return run, err
	}
	task, err := chooseTask(&run, c.task, "failed shards", func(t *api.Task) bool { return t.Failed > 0 })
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
			return run, fmt.Errorf("task %s has no shard %q that has begun; \"rota shards %s %s\" lists them", task.Name, name, run.ID, task.Name)
		}
	}
	if run, err = client.RetryShards(ctx, run.ID, task.Name, indexes); err == nil {
		fmt.Fprintf(notes, "Shards of task %s that run again: %d.\n", task.Name, cmp.Or(len(indexes), task.Failed))
	}
	return run, err
}

// runLatest starts a run of the current version of a failed run's job.
func runLatest(ctx context.Context, client *api.Client, id string) (api.Run, error) {
	failed, _, err := client.Run(ctx, id, api.Read{Brief: true})
	if err != nil {
		return failed, err
	}
	if failed.State != model.RunFailed && failed.State != model.RunCancelled {
		return failed, fmt.Errorf("run %s is %s: only one that has failed or was cancelled is retried; \"rota run %s\" starts another", failed.ID, failed.State, failed.Job)
	}
	return client.RunJobWith(ctx, failed.JobKey(), failed.GivenParams(), "")
}

// olderVersion says that a run is not of its job's current version, if that is so.
func olderVersion(ctx context.Context, client *api.Client, run *api.Run) string {
	job, err := client.Job(ctx, run.JobKey(), 0)
	if err != nil || job.Version == run.Version {
		return ""
	}
	return fmt.Sprintf("It goes on with version %d of the job, which is at version %d now. To run that one: rota cancel %s, then rota retry --latest %s",
		run.Version, job.Version, run.ID, run.ID)
}
