package jobs

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// deleted is the JSON of a deletion.
type deleted struct {
	Job      model.JobKey `json:"job"`
	Deleted  bool         `json:"deleted"`
	Warnings []string     `json:"warnings,omitempty"`
}

func deleteCommand(a *app.App) *cobra.Command {
	var wait time.Duration
	var dryRun bool
	cmd := &cobra.Command{
		Use:   "delete JOB",
		Short: "Delete a job and cancel its runs",
		Long: `Delete a job and cancel its runs. The command returns when it is certain that the job will start
nothing more, except for the tasks with run_if_stopped of the cancelled runs. When the last run
has ended, rota moves the job's runs to the archive, where they can still be read, and removes its
queue of backfill and heal requests. The job's versions are kept for as long as its history
settings specify. To remove its runs too, use "rota erase".

Warnings list the runs and the pause that the deletion ends, and the jobs that refer to this job.`,
		Example: `  rota delete backup
  rota delete backup --dry-run
  rota delete web/backup --wait 2m`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := a.JobKey(args[0])
			if dryRun {
				return previewDeletion(a, cmd, client, key)
			}
			ctx, cancel := context.WithTimeout(cmd.Context(), previewTimeout)
			defer cancel()
			preview, unchecked := client.DryRun(ctx, api.PutJobs{Deleting: []model.JobKey{key}})
			app.Warn(cmd.ErrOrStderr(), preview.Warnings) // a deletion continues even if the wait for it fails
			if err := client.DeleteJob(cmd.Context(), key, wait); err != nil {
				return withReceiverAdvice(cmd.Context(), client, key, err)
			}
			if unchecked != nil {
				preview.Warnings = []string{"the effects on runs and on other jobs were not checked: " + unchecked.Error()}
				app.Warn(cmd.ErrOrStderr(), preview.Warnings)
			}
			return a.Say(cmd, deleted{key, true, preview.Warnings},
				"Deleted %s: it will start no more runs. Any active runs are cancelled, and its queued times are removed. Archived runs stay until they expire or are erased.", key)
		}),
	}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "show the warnings without deleting the job")
	waitFlag(cmd, &wait)
	return cmd
}

// previewTimeout bounds the time by which the search for warnings delays a deletion.
const previewTimeout = 3 * time.Second

func previewDeletion(a *app.App, cmd *cobra.Command, client *api.Client, key model.JobKey) error {
	if _, err := client.Job(cmd.Context(), key, 0); err != nil {
		return err
	}
	preview, err := client.DryRun(cmd.Context(), api.PutJobs{Deleting: []model.JobKey{key}})
	if err != nil {
		return err
	}
	app.Warn(cmd.ErrOrStderr(), preview.Warnings)
	return a.Say(cmd, deleted{key, false, preview.Warnings}, "Nothing was changed. Without --dry-run, %s would be deleted.", key)
}

// withReceiverAdvice names the command that deletes a receiver, if a job was not found and a receiver has its name.
func withReceiverAdvice(ctx context.Context, client *api.Client, key model.JobKey, err error) error {
	if api.ErrorCode(err) != api.CodeNotFound {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, app.SuggestTimeout)
	defer cancel()
	list, _ := client.Receivers(ctx, key.Namespace, api.Page{PerPage: app.SuggestPage}, api.Read{}) // the advice is optional
	if !slices.ContainsFunc(list.Items, func(r api.Receiver) bool { return r.Spec.Name == key.Name }) {
		return err
	}
	command := "rota receivers delete " + key.Name
	if key.Namespace != model.DefaultNamespace {
		command += " --namespace " + key.Namespace
	}
	return fmt.Errorf("%w; to delete the receiver with that name, run %q", err, command)
}
