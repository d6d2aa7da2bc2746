package runs

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func dismissCommand(a *app.App) *cobra.Command {
	var yes bool
	var pairs []string
	cmd := &cobra.Command{
		Use:   "dismiss JOB",
		Short: "List a job's open failures, or stop reporting them",
		Long: `A failure or a missed time stays reported until a later run of the job succeeds. If the job has
overlap_by, or params in a schedule, that run must have the same values. Dismiss a failure whose
work will never be done, such as that of a customer who has left. Its alerts are closed, and the
history does not change.

Without --yes, the command only lists the open failures and missed times.`,
		Example: `  rota dismiss provision
  rota dismiss provision --param customer=acme --yes`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			params, err := paramsOf(pairs)
			if err != nil {
				return app.Usage(cmd, err)
			}
			key := a.JobKey(args[0])
			done, err := client.Dismiss(cmd.Context(), key, api.Dismiss{Params: params, DryRun: !yes})
			if err != nil {
				return err
			}
			return a.Show(cmd, done, func(w *app.Output) { writeDismissed(a, w, key, &done, len(params) > 0) })
		}),
	}
	cmd.Flags().StringArrayVar(&pairs, "param", nil, "only the runs that had this parameter, as NAME=VALUE; may be repeated")
	cmd.Flags().BoolVar(&yes, "yes", false, "dismiss the failures instead of listing them")
	return cmd
}

func writeDismissed(a *app.App, w *app.Output, key model.JobKey, done *api.Dismissed, filtered bool) {
	switch {
	case len(done.Groups) == 0 && filtered:
		fmt.Fprintf(w, "Job %s has no open failure or missed time for these params. Leave out --param to list all.\n", key)
		return
	case len(done.Groups) == 0:
		fmt.Fprintf(w, "Job %s has no open failure or missed time.\n", key)
		return
	}
	t := &render.Table{Columns: []render.Column{{Title: "PARAMS", Whole: true}, {Title: "FAILED", Right: true}, {Title: "SINCE"}, {Title: "RUN"}, {Title: "MISSED"}}}
	for _, g := range done.Groups {
		params := "(any)"
		if g.Group != nil {
			params = g.Group.String()
		}
		t.Add(render.Text(params), render.Text(fmt.Sprint(g.FailedInRow)), render.TimeCell(g.FailingSince, a.Now()), render.RunID(g.RunID), render.TimeCell(g.MissedAt, a.Now()))
	}
	w.Table(t)
	if done.DryRun {
		fmt.Fprintln(w, "Nothing was changed. To stop reporting these, add --yes.")
	} else {
		fmt.Fprintln(w, "These are no longer reported. Their work has not been done.")
	}
}
