package runs

import (
	"cmp"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func eraseCommand(a *app.App) *cobra.Command {
	var yes bool
	var job string
	var all bool
	cmd := &cobra.Command{
		Use:   "erase [RUN]",
		Short: "Erase past runs from memory and from the archive",
		Long: `Erase one ended run, or all ended runs of a job or a namespace, with their parameters and their
stored last output. For a job or a namespace, the archived outcomes are erased too. Only an admin
can do this, and it cannot be undone. Without --yes, the command only shows what it would erase.

Related runs are erased too, because they can have received the parameters: those that an erased
run has called or notified, and those that "rota retry --latest" has started for it.

No server shows the runs afterwards, and each server removes them from its archive within minutes.
The audit log and the counts of "rota account" remain. Output files remain on the nodes until
they expire, but rota no longer shows them. Backups are not changed.`,
		Example: `  rota erase 01JA2B3C4D --yes
  rota erase --job customer-export --yes
  rota erase --all --namespace old-team`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 == (job != "" || all) {
				return app.Usagef(cmd, "give either a RUN, or --job, or --all")
			}
			if len(args) == 0 && a.Namespace == api.AllNamespaces {
				return app.Usagef(cmd, "only one namespace can be erased at a time")
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			body := api.Erase{Namespace: a.Namespace, Job: job, DryRun: !yes}
			if len(args) > 0 {
				body = api.Erase{Run: args[0], DryRun: !yes}
			}
			erased, err := client.Erase(cmd.Context(), body)
			if err != nil {
				return err
			}
			return a.SayLines(cmd, erased, erasedLines(&erased))
		}),
	}
	cmd.Flags().StringVar(&job, "job", "", "erase the runs of this `JOB`, which may have been deleted")
	cmd.Flags().BoolVar(&all, "all", false, "erase the runs of all jobs in the namespace")
	cmd.Flags().BoolVar(&yes, "yes", false, "erase the runs instead of previewing that")
	cmd.MarkFlagsMutuallyExclusive("job", "all")
	return cmd
}

func erasedLines(e *api.Erased) []string {
	job := model.JobKey{Namespace: e.Namespace, Name: e.Job}
	what := fmt.Sprintf("%s of job %s", render.Count(e.Runs, "run"), job)
	switch {
	case e.Run != "":
		what = fmt.Sprintf("run %s of job %s", e.Run, job)
	case e.Job == "":
		what = fmt.Sprintf("%s in namespace %s", render.Count(e.Runs, "run"), e.Namespace)
	}
	verb, end := "Erased ", "."
	if e.DryRun {
		verb = "This would erase "
	}
	related := cmp.Or(e.Related, &api.RelatedRuns{})
	if related.Total > 0 {
		end = ", and " + render.Count(related.Total, "related run") + ":"
	}
	lines := []string{verb + what + end}
	for _, run := range related.Runs {
		lines = append(lines, fmt.Sprintf("  run %s of job %s", run.ID, model.JobKey{Namespace: e.Namespace, Name: run.Job}))
	}
	if more := related.Total - len(related.Runs); more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more", more))
	}
	if e.GapUntil != 0 {
		lines = append(lines, "The leader's archive is incomplete before "+e.GapUntil.Seconds()+", so related runs from that time may be missing.")
	}
	if e.DryRun {
		return append(lines, "Nothing was changed; to erase, add --yes.")
	}
	if e.Kept > 0 {
		lines = append(lines, "Active runs, and the runs that they have called, were not erased: repeat the command after they have ended.")
	}
	return lines
}
