package doctor

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
)

// ErrFailed: a check has failed.
var ErrFailed = errors.New("this machine is not ready")

// Bounds of all of it.
const (
	prepareLimit = 6 * time.Second
	checkLimit   = 7 * time.Second
)

// Command returns "rota doctor".
func Command() *cobra.Command {
	var file string
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "Diagnose this machine's setup, before or after it joins a cluster",
		Long: `Check this machine before or after it joins a cluster: its settings, name, key, ports,
connections to and from the other nodes, clock, time zones, disk, OIDC provider, and support for
job limits. The command works whether or not the agent is running, takes up to 15 seconds, and
changes nothing. If the agent is running, it is asked to start a trial process as it would start a
task.

On a worker, it checks the join token, the worker's identity and the connection to each server
instead of the key and the ports.

Each result is ok, warn, fail or skip, and a problem is followed by a suggested fix. Run the
command as root; otherwise some checks are skipped. -o json prints a list of objects with the
fields check, result, text and cure.

The exit code is 0 if no check fails, 1 if a check fails, and 2 for invalid usage.`,
		Example: `  sudo rota doctor
  rota doctor --config agent.hcl -o json`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			form, _ := cmd.Flags().GetString("output") // the root command has it
			return run(cmd.Context(), cmd.OutOrStdout(), form == "json", file, thisSystem())
		},
	}
	cmd.Flags().StringVar(&file, "config", setup.DefaultFile, "`FILE` with the agent's settings")
	return cmd
}

func run(ctx context.Context, out io.Writer, asJSON bool, file string, sys system) error {
	p := printer{out: out, screen: render.ScreenOf(out)}
	all := []Finding{}
	err := examine(ctx, file, sys, func(found []Finding) error {
		all = append(all, found...)
		if asJSON {
			return nil
		}
		return p.print(found)
	})
	if err == nil && asJSON {
		enc := json.NewEncoder(out)
		enc.SetIndent("", "  ")
		enc.SetEscapeHTML(false)
		err = enc.Encode(all)
	}
	if err != nil {
		return err
	}
	fails, warnings := count(all, Fail), count(all, Warn)
	if fails > 0 {
		return fmt.Errorf("%w: %s, %s", ErrFailed, render.Count(fails, "failure"), render.Count(warnings, "warning"))
	}
	if asJSON {
		return nil
	}
	_, err = fmt.Fprintf(out, "\nNo check failed; %s.\n", render.Count(warnings, "warning"))
	return err
}
