package operations

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func clockCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "clock",
		Short:   "Compare cluster time with the clocks of the nodes",
		Long:    `Show cluster time, which determines when jobs start, and compare it with the clock of each node.`,
		Example: `  rota clock`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			c, err := client.Clock(cmd.Context())
			if err != nil {
				return err
			}
			return a.Show(cmd, c, func(w *app.Output) { writeClock(a, w, &c) })
		}),
	}
	cmd.AddCommand(setClockCommand(a), releaseTimesCommand(a))
	return cmd
}

const previewOnly = "Nothing was changed. Repeat the command with --yes to make the change."

const setClockHelp = `Set cluster time to the time of most nodes' clocks, or to a TIME such as 2026-03-01T02:00:00Z.
Without --yes, the command changes nothing and shows which scheduled times would be jumped over
or would occur again.

When the clock moves forward, each job's misfire policy decides the outcome of the scheduled
times that are jumped over, as after an outage. With --skip-missed, none of them runs.

When the clock moves back, scheduled times that occur again keep their outcomes and do not run,
even if they were skipped or their outcomes are no longer kept. A schedule that is newly added
to a job is not due in that period either. With --repeat, all scheduled times between the new
time and the old time run, and replace their first outcomes; later times keep their outcomes.
One change can replace at most 200,000 outcomes. To go back further, pause the jobs and make
several changes; without the pause, jobs run between the changes. Times that pass during the
pause are skipped, so go back far enough to leave time for resuming the jobs. If you are correcting
a clock that was ahead, you can instead use "rota clock release" afterwards.

The change takes about 4 seconds, and can delay starts. These seconds are added to TIME, so that
the clock is accurate. When you go back with --repeat or forward with --skip-missed, cluster
time continues exactly at TIME instead, so the change is that much longer or shorter than its
preview.

Running work continues, and the time remaining until its deadlines does not change. Runs that
are due within 5 seconds of the change are already committed, and start as planned. History is
kept for its full retention period again, counted from the change.`

func setClockCommand(a *app.App) *cobra.Command {
	var body api.SetClock
	var yes bool
	cmd := &cobra.Command{
		Use:   "set [TIME]",
		Short: "Set cluster time from the nodes' clocks, or to a given time",
		Long:  setClockHelp,
		Example: `  # Preview the change, then make it.
  rota clock set
  rota clock set --yes`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			t, err := time.Parse(time.RFC3339Nano, args[0])
			if err != nil {
				return app.Usagef(cmd, "%q: must be a time such as 2026-03-01T02:00:00Z; omit it to use the nodes' clocks", args[0])
			}
			body.Time = model.At(t)
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			body.By, body.DryRun = app.LocalUser(), !yes
			change, err := client.SetClock(cmd.Context(), body)
			if err != nil {
				return err
			}
			return a.Show(cmd, change, func(w *app.Output) {
				writeClockChange(a, w, &change)
			})
		}),
	}
	f := cmd.Flags()
	f.BoolVar(&yes, "yes", false, "make the change instead of previewing it")
	f.BoolVar(&body.Skip, "skip-missed", false, "skip all scheduled times that are jumped over, regardless of the jobs' misfire policies")
	f.BoolVar(&body.Repeat, "repeat", false, "run the scheduled times that occur again")
	return cmd
}

func writeClock(a *app.App, w *app.Output, c *api.Clock) {
	text := "Cluster time is " + a.FormatTime(c.Time)
	switch {
	case len(c.Nodes) == 0:
		text += `. The clocks of the nodes are unknown, because the leader has no readings or is unreachable; see "rota health".`
	case c.Offset == nil:
		text += "."
	case c.Wrong:
		text += ", " + ahead(-*c.Offset) + " the clocks of most nodes. Jobs start by cluster time: correct it with rota clock set."
	default:
		text += ", which matches the clocks of most nodes."
	}
	if c.LastSet != nil {
		text += fmt.Sprintf("\nIt was last set by %s, from %s to %s.", cmp.Or(c.LastSet.SetBy, "an unknown user"),
			a.FormatTime(c.LastSet.From), a.FormatTime(c.LastSet.To))
	}
	fmt.Fprintln(w, text+"\n")
	t := &render.Table{Columns: []render.Column{{Title: "NODE", Name: true}, {Title: "CLOCK"}, {Title: "CLUSTER TIME"}}}
	for _, n := range c.Nodes {
		t.Add(render.Text(n.Node), render.TimeCell(n.Time, a.Now()), render.Text(cmp.Or(clockOffset(n.Offset), "the same")))
	}
	for _, name := range c.Unknown {
		t.Add(render.Text(name), render.Text("unknown"), render.Text("no recent reading"))
	}
	w.Table(t)
	if c.MoreWorkers > 0 {
		fmt.Fprintf(w, "Workers that are not listed, because their clocks are closer to cluster time: %d\n", c.MoreWorkers)
	}
	if c.MoreUnknown > 0 {
		fmt.Fprintf(w, "Further workers whose clocks are unknown: %d\n", c.MoreUnknown)
	}
}

// ahead says in words where one clock is from another.
func ahead(d model.Duration) string {
	if d < 0 {
		return render.Span(time.Duration(-d)) + " behind"
	}
	return render.Span(time.Duration(d)) + " ahead of"
}

// worthShowing is the least difference of a node's clock that is: below it, jobs notice none.
const worthShowing = model.Duration(100 * time.Millisecond)

// clockOffset is how far a node's clock is ahead of cluster time, or "" if that is next to
// nothing.
func clockOffset(d model.Duration) string {
	switch {
	case max(d, -d) < worthShowing:
		return ""
	case d > 0:
		return "+" + render.Span(time.Duration(d))
	}
	return render.Span(time.Duration(d))
}

func writeClockChange(a *app.App, w *app.Output, c *api.ClockChange) {
	verb := "was set"
	if c.DryRun {
		verb = "would be set"
	}
	fmt.Fprintf(w, "Cluster time %s from %s to %s.\n%s\n", verb, a.FormatTime(c.From), a.FormatTime(c.To), affected(c))
	if len(c.Jobs) > 0 {
		fmt.Fprintln(w)
		w.Table(clockJobs(a, c))
	}
	if c.MoreJobs > 0 {
		fmt.Fprintf(w, "and %d more jobs\n", c.MoreJobs)
	}
	if c.Unchecked > 0 {
		fmt.Fprintf(w, "%d more jobs were not checked, because there are too many.\n", c.Unchecked)
	}
	if c.DryRun {
		fmt.Fprintln(w, "\n"+previewOnly)
	}
}

// affected says what a change does to the due times.
func affected(c *api.ClockChange) string {
	switch {
	case c.DueTimes == 0:
		return "No scheduled times are affected."
	case c.To > c.From:
		return fmt.Sprintf("Scheduled times that are jumped over: %d. Of these, %d run right after the change, and the others are recorded as skipped.", c.DueTimes, c.Runs)
	case c.Runs == 0 && c.DryRun:
		return fmt.Sprintf("Scheduled times that occur again: %d. They keep their outcomes and do not run, unless you add --repeat.", c.DueTimes)
	case c.Runs == 0:
		return fmt.Sprintf("Scheduled times that occur again: %d. They keep their outcomes and do not run, unless you release them with rota clock release.", c.DueTimes)
	}
	return fmt.Sprintf("Scheduled times that occur again: %d. Of these, %d run again.", c.DueTimes, c.Runs)
}

func clockJobs(a *app.App, c *api.ClockChange) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "JOB", Name: true}, {Title: "DUE", Right: true}, {Title: "RUNS", Right: true}, {Title: "DUE TIMES", Flexible: true}}}
	for i := range c.Jobs {
		j := &c.Jobs[i]
		t.Add(render.Text(model.JobKey{Namespace: j.Namespace, Name: j.Job}.String()), render.Text(fmt.Sprint(j.DueTimes)),
			render.Text(fmt.Sprint(j.Runs)), render.Text(firstTimes(a, j.First, j.DueTimes)))
	}
	return t
}

// firstTimes lists the first of count times.
func firstTimes(a *app.App, first []model.Time, count int) string {
	var times []string
	for _, at := range first {
		times = append(times, a.FormatTime(at))
	}
	if more := count - len(first); more > 0 {
		times = append(times, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(times, ", ")
}

// warnOfTime says what to do if cluster time is not that of most nodes.
func warnOfTime(w io.Writer, nodes []api.Node) {
	var offsets []model.Duration
	for i := range nodes {
		if m := nodes[i].Measured; m != nil && !nodes[i].Worker {
			offsets = append(offsets, m.ClockOffset)
		}
	}
	if offset, agreed := model.MostClocks(offsets, len(offsets)); agreed && max(offset, -offset) > model.ClockWrong {
		app.Warn(w, []string{fmt.Sprintf("cluster time, which determines when jobs start, is %s the clocks of most nodes: see rota clock, and correct it with rota clock set", ahead(-offset))})
	}
}
