package jobs

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// deleted is the JSON of a deletion.
type deleted struct {
	Job     model.JobKey `json:"job"`
	Deleted bool         `json:"deleted"`
}

func deleteCommand(a *app.App) *cobra.Command {
	var wait time.Duration
	cmd := &cobra.Command{
		Use:   "delete JOB",
		Short: "Delete a job and cancel its runs",
		Long: `Delete a job and cancel its runs. The command returns when it is certain that the job will start
nothing more. When the last run has ended, rota removes the job's runs and its queue of backfill
and heal requests. The job's versions and the outcomes of its scheduled times are kept for as
long as its history settings specify.`,
		Example: `  rota delete backup
  rota delete web/backup --wait 2m`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := a.JobKey(args[0])
			job, _ := client.JobWithUsers(cmd.Context(), key) // only for the note; the deletion reports any error
			if err := client.DeleteJob(cmd.Context(), key, wait); err != nil {
				return withReceiverAdvice(cmd.Context(), client, key, err)
			}
			if len(job.FollowedBy) > 0 {
				fmt.Fprintf(cmd.ErrOrStderr(), "These jobs run after the deleted job, which will no longer trigger them: %s.\n", render.Clean(strings.Join(job.FollowedBy, ", ")))
			}
			if len(job.UsedBy) > 0 {
				fmt.Fprintf(cmd.ErrOrStderr(), "These jobs have tasks that call it or wait for it, and those tasks will fail: %s.\n", render.Clean(strings.Join(job.UsedBy, ", ")))
			}
			return a.Say(cmd, deleted{key, true}, "Deleted %s: it will start no more runs. Any active runs are cancelled, and its past runs and queued times are removed.", key)
		}),
	}
	waitFlag(cmd, &wait)
	return cmd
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
