package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/api/jobdiff"
)

func (a *app) diffCommand() *cobra.Command {
	var source bool
	var from, to uint64
	cmd := &cobra.Command{
		Use:   "diff JOB [FROM [TO]]",
		Short: "Show what differs between two versions of a job",
		Long: `Show what differs between two versions of a job, attribute by attribute, secrets masked.
Unless they are given, TO is the newest version and FROM the one before it. To compare a
file with the cluster, use "rota plan".`,
		Example: `  rota diff backup
  rota diff backup 3 5 --source`,
		Args: jobAndVersions(&from, &to),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			diff, err := client.JobDiff(cmd.Context(), a.key(args[0]), from, to)
			if err != nil {
				return err
			}
			return a.show(cmd, diff, func(w io.Writer, _ render.Screen) error {
				if source && diff.Unified != "" {
					return writeSource(cmd, w, diff.Unified, diff.Verified)
				}
				return writeChanges(w, diffTitle(a.key(args[0]), &diff), diff.Changes)
			})
		}),
	}
	cmd.Flags().BoolVar(&source, "source", false, "compare the blocks as they were applied, line by line")
	return cmd
}

func diffTitle(job model.JobKey, d *api.JobDiff) string {
	title := fmt.Sprintf("%s: version %d -> %d, which was applied%s at %s", job, d.From.Version, d.To.Version, model.By(d.To.By.String()), d.To.CreatedAt.Seconds())
	if from := appliedFrom(d.To); from != "" {
		title += " from " + from
	}
	if len(d.Changes) == 0 {
		title += ": no difference"
	}
	return title
}

func writeChanges(w io.Writer, title string, changes []api.SpecChange) error {
	lines := []string{render.Clean(title)}
	for _, c := range changes {
		lines = append(lines, render.Clean(jobdiff.Line(c)))
	}
	_, err := fmt.Fprintln(w, strings.Join(lines, "\n    "))
	return err
}
