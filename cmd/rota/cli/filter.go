package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// timeHelp ends the help of commands that take times.
const timeHelp = `

A TIME is "02:30", "2026-03-01", "2026-03-01 02:30", an RFC 3339 time, "now", or a duration from
now such as "2h". A time without an offset is in the zone of --tz.`

// selectFlags adds the flags that choose jobs, and returns what makes a selection of them and of the
// argument JOB, if there is one.
func (a *app) selectFlags(cmd *cobra.Command) func(args []string) api.Selection {
	var s api.Selection
	cmd.Flags().StringArrayVarP(&s.Labels, "label", "l", nil, "only jobs with this label: `KEY=VALUE`, or KEY; may be repeated")
	cmd.Flags().StringVar(&s.Text, "match", "", "only jobs whose name contains `TEXT`")
	return func(args []string) api.Selection {
		s.Namespace = a.namespace
		if len(args) > 0 {
			s.Job = args[0]
		}
		return s
	}
}

// periodFlag is the value of --from or --to. Together they fill a period, as the API takes it.
type periodFlag struct {
	*periodTexts
	text *string
	dir  input.Direction
}

// periodTexts is what the flags were given.
type periodTexts struct {
	period   *api.Period
	now      func() time.Time
	from, to string
	dir      input.Direction
}

// newPeriodTexts returns the shared state of the flags that fill a period.
func (a *app) newPeriodTexts(p *api.Period, dir input.Direction) *periodTexts {
	texts := &periodTexts{period: p, now: a.now, dir: dir}
	a.periods = append(a.periods, texts)
	return texts
}

func (f periodFlag) Set(s string) error {
	if _, err := input.Time(s, f.now(), f.dir); err != nil {
		return err
	}
	if *f.text = s; f.text == &f.from {
		f.periodTexts.dir = f.dir
	}
	f.resolve()
	return nil
}

// resolve gives times of the chosen zone their offset. Durations are passed on: they count from cluster time. A
// time of day in --to is the first one after such a --from.
func (p *periodTexts) resolve() {
	base, dir := p.now(), p.dir
	withOffset := func(text string) string {
		wall, ok := input.WallTime(text, base, dir)
		if !ok {
			return text
		}
		base, dir = input.SameClock(wall, base.Location()), input.Future
		return base.Format(time.RFC3339Nano)
	}
	p.period.From = withOffset(p.from)
	p.period.To = withOffset(p.to)
}

func (f periodFlag) String() string { return *f.text }
func (periodFlag) Type() string     { return "TIME" }

// periodFlags adds --from and --to, whose times lie in a direction, and --since, whose time is past.
func (a *app) periodFlags(cmd *cobra.Command, p *api.Period, dir input.Direction) {
	texts := a.newPeriodTexts(p, dir)
	cmd.Flags().Var(periodFlag{texts, &texts.from, dir}, "from", "start of the time range")
	cmd.Flags().Var(periodFlag{texts, &texts.to, dir}, "to", "end of the time range (exclusive)")
	cmd.Flags().Var(periodFlag{texts, &texts.from, input.Past}, "since", "start of the time range, always in the past")
	cmd.Long += timeHelp
}

// needsLedger refuses an agent that is too old for a question: it would ignore the filters that it does not know.
func needsLedger(ctx context.Context, client *api.Client) error {
	version, err := client.Version(ctx)
	if err == nil && !model.FeatureHistoryQueries.InFormat(version.LogFormat) {
		return fmt.Errorf("the agent runs version %s, which does not support this query: upgrade it, or choose another agent with --addr", version.Version)
	}
	return err
}

// needsPipelines refuses an agent that is too old for a flag or a command of the pipeline features. Such an agent would
// refuse the request too, but with an error that does not explain the cause.
func needsPipelines(ctx context.Context, client *api.Client, what string) error {
	version, err := client.Version(ctx)
	if err == nil && !model.FeaturePipelines.InFormat(version.LogFormat) {
		return fmt.Errorf("the agent runs version %s, which does not support %s: upgrade the cluster; nothing was done", version.Version, what)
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

// splitJobName lets the argument JOB be "namespace/name", as jobs are printed. It leaves the name in args.
func (a *app) splitJobName(cmd *cobra.Command, args []string) error {
	if len(args) == 0 || !strings.Contains(cmd.Use, "JOB") {
		return nil
	}
	namespace, name, _ := strings.Cut(input.Name(args[0]), "/")
	flags := cmd.Root().PersistentFlags()
	switch valid := model.CheckName(namespace) == nil && model.CheckName(name) == nil; {
	case !valid:
		return nil
	case flags.Changed("namespace") && a.namespace != namespace && a.namespace != api.AllNamespaces:
		return usagef(cmd, "job %s is not in --namespace %s", args[0], a.namespace)
	}
	args[0] = name
	return flags.Set("namespace", namespace)
}
