package jobfiles

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/scheduling/timetable/cronspec"
)

// maxInstants bounds what one command prints.
const maxInstants = 100_000

func cronCommand(a *app.App) *cobra.Command {
	var zone, after, job string
	count := 10
	cmd := &cobra.Command{
		Use:   "cron EXPR",
		Short: "Print the next times of a cron expression",
		Long: `Print the next times of a cron expression, one per line, in the time zone of --tz. The scheduler
uses the same code. In a terminal, the command also describes the expression in words.`,
		Example: `  rota cron '*/15 9-17 * * MON-FRI' --tz Europe/Berlin -n 5
  rota cron '30 2 * * *' --tz America/New_York --after 2026-03-06T00:00:00Z
  rota cron 'H 2 LW * ?' --job backup`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if count < 1 || count > maxInstants {
				return app.Usagef(cmd, "-n %d: must be between 1 and %d", count, maxInstants)
			}
			from, err := parseAfter(after, a.Now())
			if err != nil {
				return app.Usage(cmd, err)
			}
			seed := cronspec.Seed(a.JobKey(job))
			schedule, location, err := compileCron(args[0], zone, seed)
			if err != nil {
				return app.Usage(cmd, err)
			}
			instants, err := nextInstants(schedule, location, from, count)
			if err != nil {
				return err
			}
			if expr, err := cron.ParseFor(args[0], seed); err == nil && !a.JSON() && render.IsTerminal(cmd.OutOrStdout()) {
				fmt.Fprintln(cmd.ErrOrStderr(), expr.Words(cron.English))
			}
			if len(instants) == 0 {
				fmt.Fprintln(cmd.ErrOrStderr(), "The expression has no future times.")
			}
			if schedule.Hashed() && job == "" {
				fmt.Fprintln(cmd.ErrOrStderr(), "H and ~ depend on the job's name: use --job to see the times of a specific job.")
			}
			return a.Show(cmd, instants, func(w *app.Output) {
				for _, t := range instants {
					fmt.Fprintln(w, t.Format(time.RFC3339))
				}
			})
		},
	}
	cmd.Flags().StringVar(&zone, "tz", "", "time zone of the expression, as an IANA name such as Asia/Shanghai (default UTC)")
	cmd.Flags().StringVar(&after, "after", "", "print the times after this RFC 3339 time (default now)")
	cmd.Flags().StringVar(&job, "job", "", "name of the job, which together with its namespace determines the values of H and ~")
	cmd.Flags().IntVarP(&count, "count", "n", count, "number of times to print")
	return cmd
}

func parseAfter(text string, now time.Time) (time.Time, error) {
	if text == "" {
		return now, nil
	}
	t, err := time.Parse(time.RFC3339, text)
	if err != nil {
		return t, fmt.Errorf("--after %q: must be an RFC 3339 time such as 2026-03-01T02:00:00Z", text)
	}
	return t, nil
}

func compileCron(expr, zone, seed string) (*cron.Schedule, *time.Location, error) {
	location, err := cron.LoadZone(zone)
	if err != nil {
		return nil, nil, fmt.Errorf("--tz: %w", err)
	}
	schedule, err := cron.Compile(cron.Spec{Cron: expr, Timezone: zone, JitterSeed: seed})
	var syntax *cron.SyntaxError
	if errors.As(err, &syntax) {
		err = syntax // without the job file's words around it
	}
	return schedule, location, err
}

// nextInstants returns up to count instants, fewer if there are no more.
func nextInstants(schedule *cron.Schedule, location *time.Location, after time.Time, count int) ([]time.Time, error) {
	instants := make([]time.Time, 0, min(count, 64))
	for len(instants) < count {
		next, ok, err := schedule.Next(after)
		if err != nil {
			return nil, err
		}
		if !ok {
			break
		}
		instants, after = append(instants, next.In(location)), next
	}
	return instants, nil
}
