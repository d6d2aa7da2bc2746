package cli

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

func (a *app) whyCommand() *cobra.Command {
	var at string
	cmd := &cobra.Command{
		Use:   "why JOB|RUN",
		Short: "Explain why a job did not run, is late, is waiting, or failed",
		Long: `Explain why a job did not run, is late, is waiting, or failed, and how its node was chosen.
The explanation has at most ten lines: what happened, the causes, and what to do next.
Without --at, it covers the job's latest scheduled time or run.

--at accepts "02:30", "2026-03-01 02:30" or RFC 3339. A time without an offset is in the time
zone of the job's schedule, or in the zone of --tz if the schedule has none.`,
		Example: "  rota why backup\n  rota why backup --at 02:30",
		Args:    cobra.ExactArgs(1),
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			when, err := input.Time(cmp.Or(at, "now"), a.now(), input.Past)
			if err != nil {
				return usagef(cmd, "--at: %w", err)
			}
			why, err := a.askWhy(cmd.Context(), client, args[0], at, when.In(a.now().Location()).Format("-07:00"))
			if err != nil {
				return err
			}
			return a.sayLines(cmd, why, why.Lines)
		}),
	}
	cmd.Flags().StringVar(&at, "at", "", "the `TIME` at which the job should have run")
	return cmd
}

// askWhy asks about the job of that name, or else about the run.
func (a *app) askWhy(ctx context.Context, client *api.Client, name, at, zone string) (api.Why, error) {
	why, err := client.WhyJob(ctx, a.key(name), at, zone)
	if api.ErrorCode(err) != api.CodeNotFound || at != "" {
		return why, err
	}
	if why, err = client.WhyRun(ctx, name, zone); isNoRun(name, err) {
		return why, cmp.Or(needsLedger(ctx, client), a.noSuchRun(name, err))
	}
	return why, err
}
