package cliflag

import (
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/transport/api"
)

// timeHelp ends the help of commands that take times.
const timeHelp = `

A TIME is "02:30", "2026-03-01", "2026-03-01 02:30", an RFC 3339 time, "now", or a duration from
now such as "2h". A time without an offset is in the zone of --tz.`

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

func (periodFlag) Type() string { return "TIME" }

// Period adds --from and --to, whose times lie in a direction, and --since, whose time is past.
func Period(a *app.App, cmd *cobra.Command, p *api.Period, dir input.Direction) {
	texts := newPeriodTexts(a, p, dir)
	cmd.Flags().Var(periodFlag{texts, &texts.from, dir}, "from", "start of the time range")
	cmd.Flags().Var(periodFlag{texts, &texts.to, dir}, "to", "end of the time range (exclusive)")
	cmd.Flags().Var(periodFlag{texts, &texts.from, input.Past}, "since", "start of the time range, always in the past")
	cmd.Long += timeHelp
}

// Since returns the value of a flag that sets only the start of a period, to a time in the past.
func Since(a *app.App, p *api.Period) pflag.Value {
	texts := newPeriodTexts(a, p, input.Past)
	return periodFlag{texts, &texts.from, input.Past}
}
