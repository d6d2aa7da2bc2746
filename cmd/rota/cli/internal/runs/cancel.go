package runs

import (
	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func cancelCommand(a *app.App) *cobra.Command {
	var force bool
	cmd := &cobra.Command{
		Use:   "cancel RUN|JOB",
		Short: "Stop a run",
		Long: `Stop a run. RUN is its ID, or at least the first six characters of the ID. JOB stands for
its only active run.

Tasks with run_if_stopped still run after the other tasks have been stopped. Use --force
to stop or skip those tasks as well.`,
		Example: `  rota cancel 01MATG4P
  rota cancel 01MATG4P --force`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			cancel := client.CancelRun
			if force {
				cancel = client.ForceCancelRun
			}
			run, err := withRun(a, cmd, client, args[0], activeRuns(a.Now()), cancel)
			switch {
			case err != nil:
				return err
			case run.State.Ended():
				return a.Say(cmd, run, "Run %s of %s: %s.", run.ID, run.JobKey(), run.State)
			case run.Cleanup == model.CleanupRunning && !run.Cancelling:
				return a.Say(cmd, run, "Run %s of %s ends when its tasks with run_if_stopped have ended. Use --force to stop those tasks too.", run.ID, run.JobKey())
			}
			return a.Say(cmd, run, "Run %s of %s is being stopped.", run.ID, run.JobKey())
		}),
	}
	cmd.Flags().BoolVar(&force, "force", false, "also stop or skip the tasks with run_if_stopped")
	return cmd
}
