package operations

import (
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func releaseTimesCommand(a *app.App) *cobra.Command {
	var yes bool
	cmd := &cobra.Command{
		Use:   "release",
		Short: "Let jobs run for times that were spent while cluster time was ahead",
		Long: `If cluster time was ahead and has gone back, some scheduled times in the future already have an
outcome. These times are spent, and jobs do not run for them. This command discards their
outcomes for all jobs, so that the jobs run when the times arrive. Without --yes, it changes
nothing and lists the times.

A time that has already run will run a second time, unless its first run is still active. Times
in the past keep their outcomes. Check with "rota clock" that cluster time is correct; the command
is refused while the clock of a server is more than 5 seconds ahead of it.`,
		Example: `  # Preview the change, then make it.
  rota clock release
  rota clock release --yes`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			released, err := client.ReleaseTimes(cmd.Context(), api.ReleaseTimes{DryRun: !yes})
			if err != nil {
				return err
			}
			return a.Show(cmd, released, func(w *app.Output) { writeReleasedTimes(a, w, &released) })
		}),
	}
	cmd.Flags().BoolVar(&yes, "yes", false, "make the change instead of previewing it")
	return cmd
}

func writeReleasedTimes(a *app.App, w *app.Output, r *api.ReleasedTimes) {
	if r.DueTimes == 0 {
		fmt.Fprintln(w, "No scheduled times are spent.")
		return
	}
	verb, end := "were", ""
	if r.MoreJobs > 0 {
		end = fmt.Sprintf("and %d more jobs\n", r.MoreJobs)
	}
	if r.DryRun {
		verb = "would be"
		end += "\n" + previewOnly + "\n"
	}
	fmt.Fprintf(w, "Scheduled times that %s released: %d. Of these, %d already ran once.\n\n", verb, r.DueTimes, r.Ran)
	t := &render.Table{Columns: []render.Column{{Title: "JOB", Name: true}, {Title: "DUE", Right: true}, {Title: "RAN", Right: true}, {Title: "DUE TIMES", Flexible: true}}}
	for _, j := range r.Jobs {
		t.Add(render.Text(model.JobKey{Namespace: j.Namespace, Name: j.Job}.String()), render.Text(strconv.Itoa(j.DueTimes)),
			render.Text(strconv.Itoa(j.Ran)), render.Text(firstTimes(a, j.First, j.DueTimes)))
	}
	w.Table(t)
	w.WriteString(end)
}
