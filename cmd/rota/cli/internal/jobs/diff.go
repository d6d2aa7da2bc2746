package jobs

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

func diffCommand(a *app.App) *cobra.Command {
	var source bool
	var from, to uint64
	cmd := &cobra.Command{
		Use:   "diff JOB [FROM [TO]]",
		Short: "Compare two versions of a job",
		Long: `Compare two versions of a job, attribute by attribute. Scripts are compared line by line, and secrets
are masked. By default, TO is the newest version and FROM is the version before it. To compare a file
with the cluster, use "rota plan".`,
		Example: `  rota diff backup
  rota diff backup 3 5 --source`,
		Args: jobAndVersions(&from, &to),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			diff, err := client.JobDiff(cmd.Context(), a.JobKey(args[0]), from, to)
			if err != nil {
				return err
			}
			return a.Show(cmd, diff, func(w *app.Output) {
				if source && diff.Unified != "" {
					w.WriteString(describe.Source(cmd, diff.Unified, diff.Verified))
					return
				}
				writeChanges(w, diffTitle(a, a.JobKey(args[0]), &diff), diff.Changes)
			})
		}),
	}
	cmd.Flags().BoolVar(&source, "source", false, "compare the blocks as they were applied, line by line")
	return cmd
}

func diffTitle(a *app.App, job model.JobKey, d *api.JobDiff) string {
	title := fmt.Sprintf("%s: version %d -> %d, which was applied%s at %s", job, d.From.Version, d.To.Version, model.By(d.To.By.String()), a.FormatTime(d.To.CreatedAt))
	if from := appliedFrom(d.To); from != "" {
		title += " from " + from
	}
	if d.To.Commit != "" {
		title += " (commit " + shortCommit(d.To.Commit) + ")"
	}
	if len(d.Changes) == 0 {
		title += ": no difference"
	}
	return title
}

func writeChanges(w *app.Output, title string, changes []api.SpecChange) {
	fmt.Fprintln(w, render.Clean(title))
	for _, c := range changes {
		describe.WriteDiff(&w.Builder, w.Screen, jobdiff.Details(c))
	}
}
