package runs

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func updateCommand(a *app.App) *cobra.Command {
	var latest bool
	var task string
	var parallel int
	cmd := &cobra.Command{
		Use:   "update RUN|JOB",
		Short: "Change an active run's parallelism or job version",
		Long: `Change a run that has not ended. Applying a job does not affect its active runs.

--max-parallel changes how many shards of a task run at once, for this run only. Running shards
continue. 0 restores the job's setting.

--latest continues the run with the current version of its job. Tasks that have not started can
be added, changed or removed. A task that has started must keep its depends_on, run_if and
shards, and a task that is on a node must be unchanged. Otherwise nothing is changed, and the
error names the task. An approval is asked again if its question or a task after it has changed.`,
		Example: `  rota update 01JA2B --max-parallel 50
  rota apply pipeline.hcl && rota update 01JA2B --latest`,
		Args: cobra.ExactArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if limits := cmd.Flags().Changed("max-parallel"); latest == limits || task != "" && !limits {
				return app.Usagef(cmd, "specify either --latest, or --max-parallel with or without --task")
			}
			if parallel < 0 || parallel > model.MaxShards {
				return app.Usagef(cmd, "--max-parallel %d: must be between 1 and %d, or 0 for the job's own setting", parallel, model.MaxShards)
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			run, err := withRun(a, cmd, client, args[0], activeRuns(a.Now()), runReader(client, api.Read{Brief: true}))
			if err != nil {
				return err
			}
			if latest {
				return updateVersion(a, cmd, client, &run)
			}
			return updateParallel(a, cmd, client, &run, task, parallel)
		}),
	}
	cmd.Flags().BoolVar(&latest, "latest", false, "continue with the current version of the job")
	cmd.Flags().IntVar(&parallel, "max-parallel", 0, "run at most `N` shards at once")
	cmd.Flags().StringVar(&task, "task", "", "`TASK` to which --max-parallel applies (default: the only task with active shards)")
	return cmd
}

func updateVersion(a *app.App, cmd *cobra.Command, client *api.Client, before *api.Run) error {
	run, err := client.UpdateRun(cmd.Context(), before.ID)
	if err != nil {
		return err
	}
	if run.Version == before.Version {
		return a.Say(cmd, run, "Run %s already uses the current version of %s (%d).", run.ID, run.JobKey(), run.Version)
	}
	done := fmt.Sprintf("Run %s of %s continues with version %d instead of %d.", run.ID, run.JobKey(), run.Version, before.Version)
	return a.SayLines(cmd, run, append([]string{done}, renewalNotes(&run)...))
}

// renewalNotes returns a line for each approval that has to be given again after an update.
func renewalNotes(run *api.Run) (notes []string) {
	for i := range run.Tasks {
		if t := &run.Tasks[i]; t.AskedAgain && !t.State.Failed() {
			notes = append(notes, fmt.Sprintf("The approval %s is asked again, because its question or a task after it has changed. "+
				"To decide: rota approve %s %[1]s, or rota reject %[2]s %[1]s", t.Name, run.ID))
		}
	}
	return notes
}

func updateParallel(a *app.App, cmd *cobra.Command, client *api.Client, before *api.Run, name string, n int) error {
	task, err := chooseTask(before, name, "active shards", func(t *api.Task) bool { return t.Shards > 1 && !t.State.Ended() })
	if err != nil {
		return err
	}
	run, err := client.SetParallel(cmd.Context(), before.ID, task.Name, n)
	if err != nil {
		return err
	}
	limit := fmt.Sprintf("at most %d of its shards at once", n)
	switch {
	case n == 0:
		limit = "as many of its shards at once as its job allows"
	case n > model.MaxLiveShards && task.PerNode:
		limit += fmt.Sprintf(", or %d if it has max_failures or calls a job", model.MaxLiveShards)
	case n > model.MaxLiveShards:
		limit = fmt.Sprintf("at most %d of its shards at once", model.MaxLiveShards)
	}
	return a.Say(cmd, run, "Task %s of run %s runs %s.", task.Name, run.ID, limit)
}
