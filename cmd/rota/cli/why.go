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
		Short: "Explain why a job did not run, is late, waits, is on its node, or failed",
		Long: `Explain in at most ten lines why a job did not run, is late, waits, is on its node, or failed:
what happened, its causes, and what to do. Without --at that is about the job's latest time or run.

--at is "02:30", "2026-03-01 02:30" or RFC 3339. Without an offset it is in the timezone of the
job's schedule or, if that names none, in this machine's.`,
		Args: cobra.ExactArgs(1),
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
	cmd.Flags().StringVar(&at, "at", "", "the `TIME` at which the job was to run")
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
