package jobs

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func rollbackCommand(a *app.App) *cobra.Command {
	var dryRun bool
	var to api.Rollback
	cmd := &cobra.Command{
		Use:   "rollback JOB [VERSION]",
		Short: "Return a job to an earlier version, or restore a deleted job",
		Long: `Apply an earlier version of a job as a new version. This requires the same rights as "rota apply".
Without a VERSION, it undoes the last change to the job itself, so a second rollback undoes the first.
Versions that were created only because a calendar changed are ignored, and calendars are never rolled back.

A deleted job is restored with its last version. It is paused or in shadow mode if it was when it was deleted.

The job file is not changed, so applying the file again undoes the rollback.`,
		Example: `  rota rollback backup
  rota rollback backup 3 --dry-run`,
		Args: jobAndVersions(&to.Version),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			done, err := client.RollbackJob(cmd.Context(), a.JobKey(args[0]), to, dryRun)
			if err != nil {
				return err
			}
			app.Warn(cmd.ErrOrStderr(), done.Warnings)
			return a.Show(cmd, done, func(w *app.Output) {
				writeChanges(w, rollbackTitle(&done, dryRun), done.Changes)
			})
		}),
	}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "show what would change, and change nothing")
	return cmd
}

func rollbackTitle(done *api.RolledBack, dryRun bool) string {
	if !done.Changed {
		return fmt.Sprintf("Job %s has the content of version %d already; nothing was changed.", done.Job, done.RollbackOf)
	}
	is, what, paused := "is", "rolled back to", ""
	if dryRun {
		is = "would be"
	}
	if done.Created {
		what = "brought back from"
	}
	if done.Paused {
		paused = " It is paused."
	} else if done.Shadow {
		paused = " It is in shadow mode."
	}
	return fmt.Sprintf("Job %s %s %s version %d, as version %d.%s", done.Job, is, what, done.RollbackOf, done.Version, paused)
}
