package cliflag

import (
	"cmp"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/timetable/cron"
	"github.com/rota-scheduler/rota/transport/api"
)

// timeHelp ends the help of commands that take times.
const timeHelp = `

A TIME is "02:30", "2026-03-01", "2026-03-01 02:30", an RFC 3339 time, "now", or a duration from
now such as "2h". A time without an offset is in the zone of --tz if that flag is given, and
otherwise in the time zone of JOB. Without JOB, it is in the zone in which times are shown.`

// periodFlag is the value of --from or --to. Together they fill a period, as the API takes it.
type periodFlag struct {
	*periodTexts
	text *string
	dir  input.Direction
}

// periodTexts holds the unparsed values of the flags.
type periodTexts struct {
	period   *api.Period
	now      func() time.Time
	from, to string
	dir      input.Direction
	// jobZone is the zone of the job that the command names, and dateZone the zone of its dates. Either may be nil.
	jobZone, dateZone *time.Location
}

// newPeriodTexts returns the shared state of the flags that fill a period.
func newPeriodTexts(a *app.App, p *api.Period, dir input.Direction) *periodTexts {
	texts := &periodTexts{period: p, now: a.Now, dir: dir}
	a.OnZone(texts.resolve) // --from may be parsed before --tz
	return texts
}

func (f periodFlag) Set(s string) error {
	if _, err := input.Time(s, f.now(), f.dir); err != nil {
		return err
	}
	*f.text = s
	if f.text == &f.from {
		f.periodTexts.dir = f.dir
	}
	f.resolve()
	return nil
}

// resolve gives times of the chosen zone their offset. Durations are passed on: they count from cluster time. A
// time of day in --to is the first one after such a --from.
func (p *periodTexts) resolve() {
	base, dir := p.now(), p.dir
	base = base.In(cmp.Or(p.jobZone, base.Location()))
	withOffset := func(text string) string {
		if input.HasDate(text) {
			base = base.In(cmp.Or(p.dateZone, base.Location()))
		}
		wall, ok := input.WallTime(text, base, dir)
		if !ok {
			return text
		}
		base, dir = input.LocalTime(wall, base.Location()), input.Future
		return base.Format(time.RFC3339Nano)
	}
	p.period.From = withOffset(p.from)
	p.period.To = withOffset(p.to)
}

// useJobZone reads the times without an offset in the zone of the job that the first argument names, unless --tz is given.
// A job that has no zone counts its days in UTC.
func (p *periodTexts) useJobZone(a *app.App, cmd *cobra.Command, client *api.Client, args []string) error {
	_, localFrom := input.WallTime(p.from, p.now(), p.dir)
	_, localTo := input.WallTime(p.to, p.now(), p.dir)
	if len(args) == 0 || args[0] == "" || a.Namespace == model.AllNamespaces || cmd.Flags().Changed("tz") || !localFrom && !localTo {
		return nil
	}
	job, err := client.Job(cmd.Context(), a.JobKey(args[0]), 0)
	if api.ErrorCode(err) == api.CodeNotFound {
		return nil // a deleted job can still have a history
	}
	if err != nil {
		return err
	}
	name, _ := job.Spec.Zone()
	name = cmp.Or(name, job.Timezone)
	if p.dateZone, err = cron.LoadZone(name); err != nil {
		return app.Usagef(cmd, "the time zone of job %s: %w; give the times with an offset", job.Key(), err)
	}
	if name != "" {
		p.jobZone = p.dateZone
	}
	p.resolve()
	return nil
}

func (f periodFlag) String() string { return *f.text }

func (periodFlag) Type() string { return "TIME" }

// Period adds --from and --to, whose times lie in a direction, and --since, whose time is past. The command's first
// argument, if it has one, must be a job.
func Period(a *app.App, cmd *cobra.Command, p *api.Period, dir input.Direction) {
	texts := newPeriodTexts(a, p, dir)
	cmd.Flags().Var(periodFlag{texts, &texts.from, dir}, "from", "start of the time range")
	cmd.Flags().Var(periodFlag{texts, &texts.to, dir}, "to", "end of the time range (exclusive)")
	cmd.Flags().Var(periodFlag{texts, &texts.from, input.Past}, "since", "start of the time range, always in the past")
	cmd.Long += timeHelp
	a.BeforeRun(cmd, func(client *api.Client, args []string) error { return texts.useJobZone(a, cmd, client, args) })
}

// Since returns the value of a flag that sets only the start of a period, to a time in the past.
func Since(a *app.App, p *api.Period) pflag.Value {
	texts := newPeriodTexts(a, p, input.Past)
	return periodFlag{texts, &texts.from, input.Past}
}
