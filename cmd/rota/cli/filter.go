package cli

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// timeHelp ends the help of commands that take times.
const timeHelp = `

A TIME is "02:30", "2026-03-01" or "2026-03-01 02:30" in this machine's zone, RFC 3339, "now",
or a duration from now such as "2h".`

// selectFlags adds the flags that choose jobs, and returns what makes a selection of them and of the
// argument JOB, if there is one.
func (a *app) selectFlags(cmd *cobra.Command) func(args []string) api.Selection {
	var s api.Selection
	cmd.Flags().StringArrayVarP(&s.Labels, "label", "l", nil, "only jobs with this label: `KEY=VALUE`, or KEY; may be repeated")
	cmd.Flags().StringVar(&s.Text, "match", "", "only jobs with this `TEXT` in their name")
	return func(args []string) api.Selection {
		s.Namespace = a.namespace
		if len(args) > 0 {
			s.Job = args[0]
		}
		return s
	}
}

// timeFlag is the value of a flag that is a time, as the API takes it. A duration is passed on: it counts
// from cluster time.
type timeFlag struct {
	value *string
	now   func() time.Time
	dir   input.Direction
}

func (f timeFlag) Set(s string) error {
	t, err := input.Time(s, f.now(), f.dir)
	if _, wall := input.WallTime(s, f.now(), f.dir); wall {
		s = t.Format(time.RFC3339Nano)
	}
	*f.value = s
	return err
}

func (f timeFlag) String() string { return *f.value }
func (timeFlag) Type() string     { return "TIME" }

// periodFlags adds --from and --to, and for the past --since.
func (a *app) periodFlags(cmd *cobra.Command, p *api.Period, dir input.Direction) {
	cmd.Flags().Var(timeFlag{&p.From, a.now, dir}, "from", "from this time on")
	cmd.Flags().Var(timeFlag{&p.To, a.now, dir}, "to", "before this time")
	if dir == input.Past {
		cmd.Flags().Var(timeFlag{&p.From, a.now, dir}, "since", "the same as --from")
	}
	cmd.Long += timeHelp
}

// needsLedger refuses an agent that is too old for a question: it would ignore the filters that it does not know.
func needsLedger(ctx context.Context, client *api.Client) error {
	version, err := client.Version(ctx)
	if err == nil && version.LogFormat < model.LedgerFormat {
		return fmt.Errorf("the agent runs version %s, which cannot answer this: upgrade it, or ask another", version.Version)
	}
	return err
}

// hasFlagBesides reports whether one of the command's own flags is given, other than these.
func hasFlagBesides(cmd *cobra.Command, names ...string) (has bool) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) { has = has || f.Changed && !slices.Contains(names, f.Name) })
	return has
}

// checkFilters is needsLedger for a listing that is given other flags than those that every agent knows.
func checkFilters(cmd *cobra.Command, client *api.Client, known ...string) error {
	if !hasFlagBesides(cmd, known...) {
		return nil
	}
	return needsLedger(cmd.Context(), client)
}
