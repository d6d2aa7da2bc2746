package cli

import (
	"cmp"
	"context"
	"errors"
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
		Short: "Retry a failed or cancelled run",
		Long: `Retry a run that failed or was cancelled. RUN is its ID, or at least the first six
characters of the ID. The shards that did not succeed run again, followed by every task
that depends on them. Work that succeeded is not repeated. The run keeps its version of
the job, and its attempt numbers continue.

--task retries only the failed shards of one task, even while the run is active, and
--shard selects some of them. The tasks that depend on that task follow.

--latest starts a new run of the job's current version from the beginning. The new run
has the same trigger, scheduled time, day and given parameters, and its result counts
for that time.

A retry is refused while another run of the job is active, unless the overlap policy
allows both.`,
		Args: cobra.ExactArgs(1),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if only.task != "" || len(only.shards) > 0 {
				if latest {
					return errors.New("--latest repeats the whole run, so it cannot be combined with --task or --shard")
				}
				run, err := only.retry(cmd.Context(), client, cmd.ErrOrStderr(), args[0])
				if err != nil {
					return a.explainNoRetry(cmd.Context(), client, args[0], err)
				}
				return a.sayStarted(cmd, client, &run, o, "retried")
			}
			if latest {
				run, err := runLatest(cmd.Context(), client, cmd.ErrOrStderr(), args[0])
				if err != nil {
					return a.explainNoRetry(cmd.Context(), client, args[0], err)
				}
				return a.sayStarted(cmd, client, &run, o, "started as a retry")
			}
			run, err := client.RetryRun(cmd.Context(), args[0])
			if err != nil {
				return a.explainNoRetry(cmd.Context(), client, args[0], err)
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

// runLatest repeats a run with the current version of its job. A cluster with an older log format cannot keep the
// run's origin, so it gets a plain new run.
func runLatest(ctx context.Context, client *api.Client, notes io.Writer, id string) (api.Run, error) {
	run, err := client.RetryLatest(ctx, id)
	if code := api.ErrorCode(err); code != api.CodeUpgrading && code != api.CodeBadRequest {
		return run, err
	}
	failed, _, err := client.Run(ctx, id, api.Read{Brief: true})
	switch {
	case err != nil:
		return failed, err
	case failed.State != model.RunFailed && failed.State != model.RunCancelled:
		return failed, fmt.Errorf("run %s is %s, and only a failed or cancelled run can be retried; \"rota run %s\" starts a new run", failed.ID, failed.State, failed.JobKey())
	case failed.FireTime() != 0 || failed.UpstreamDay != "":
		fmt.Fprintf(notes, "Warning: until the cluster is upgraded, the new run does not keep the time or day of run %s. \"rota backfill --again\" runs a job for a past time.\n", failed.ID)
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
