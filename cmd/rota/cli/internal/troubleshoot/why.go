package troubleshoot

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

func whyCommand(a *app.App) *cobra.Command {
	var at string
	cmd := &cobra.Command{
		Use:   "why JOB|RUN",
		Short: "Explain why a job did not run, is late, is waiting, or failed",
		Long: `Explain why a job did not run, is late, is waiting, or failed. -o wide adds how its node was chosen.
The explanation has at most ten lines: what happened, the causes, and what to do next.
Without --at, it covers the job's latest scheduled time or run.

--at accepts "02:30", "2026-03-01 02:30" or RFC 3339. A time without an offset is in the zone of
--tz if that flag is given, and otherwise in the job's time zone. If the job has none, a date is
in UTC, and a time of day is in the zone in which times are shown.`,
		Example: "  rota why backup\n  rota why backup --at 02:30",
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			when, err := input.Time(cmp.Or(at, "now"), a.Now(), input.Past)
			if err != nil {
				return app.Usagef(cmd, "--at: %w", err)
			}
			if _, isLocal := input.WallTime(at, a.Now(), input.Past); isLocal && cmd.Flags().Changed("tz") {
				at = when.Format(time.RFC3339Nano)
			}
			why, err := askWhy(cmd.Context(), a, client, args[0], at, when.In(a.Now().Location()).Format("-07:00"))
			if err != nil {
				return err
			}
			var lines []string
			for i, line := range why.Lines {
				if a.Wide() || !slices.Contains(why.PlacementLines, i) {
					lines = append(lines, line)
				}
			}
			return a.SayLines(cmd, why, lines)
		}),
	}
	cmd.Flags().StringVar(&at, "at", "", "the `TIME` at which the job should have run")
	return cmd
}

// askWhy asks about the job of that name, or else about the run.
func askWhy(ctx context.Context, a *app.App, client *api.Client, name, at, zone string) (api.Why, error) {
	why, err := client.WhyJob(ctx, a.JobKey(name), at, zone)
	if api.ErrorCode(err) != api.CodeNotFound || at != "" {
		return why, err
	}
	why, err = client.WhyRun(ctx, name, zone)
	if app.IsNoRun(name, err) {
		return why, a.NoSuchRun(name, err)
	}
	return why, err
}
