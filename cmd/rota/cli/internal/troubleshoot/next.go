package troubleshoot

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// defaultDueJobs is how many jobs "rota next" lists.
const defaultDueJobs = 30

func nextCommand(a *app.App) *cobra.Command {
	var q api.UpcomingQuery
	cmd := &cobra.Command{
		Use:   "next [JOB]",
		Short: "Forecast which jobs will run, wait or be skipped",
		Long: `Show the jobs that are due in the next hour, and predict which of them will wait or be skipped
if nothing changes. There is one row for each job, with problems first and frequent jobs last. A
verdict that ends in "?" is an estimate based on the usual duration of runs. For a range in the
past, the command shows what happened.`,
		Example: `  rota next --within 8h
  rota next -A --without n2 --from 02:00 --to 04:00
  rota next --since 02:00 --within 2h`,
		Args:    cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return checkNext(cmd, &q) },
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		q.Selection = selection(args)
		f, err := client.Upcoming(cmd.Context(), q)
		if err != nil {
			return err
		}
		if jobs, _ := dueJobs(&f); len(jobs) == 0 {
			defer a.NoteElsewhere(cmd, dueElsewhere(client, q))
		}
		return a.Show(cmd, f, func(w *app.Output) {
			w.Lines(forecastLines(a, &f, q.Selection, w.Screen))
		})
	})
	cliflag.Period(a, cmd, &q.Period, input.Future)
	cmd.Flags().StringVar(&q.Within, "within", "", "`DURATION` of the range (default 1h; for one JOB, a day or until its next scheduled time)")
	cmd.Flags().StringSliceVar(&q.Without, "without", nil, "predict as if this `NODE` were down; may be repeated")
	cmd.Flags().IntVarP(&q.Limit, "limit", "n", defaultDueJobs, "show at most this many jobs; 0 shows up to 10,000")
	return a.NamespacedList(cmd)
}

// dueJobs returns the jobs of both parts of a forecast. more is true if the forecast omits some.
func dueJobs(f *model.Forecast) (jobs []model.DueJob, more bool) {
	for _, list := range []*model.DueList{f.Past, f.Future} {
		if list != nil {
			jobs, more = append(jobs, list.Items...), more || list.Jobs > len(list.Items)
		}
	}
	return jobs, more
}

func dueElsewhere(client *api.Client, q api.UpcomingQuery) app.Elsewhere {
	q.Namespace, q.Limit = api.AllNamespaces, app.ElsewherePage
	return func(ctx context.Context) (namespaces []string, more bool, err error) {
		f, err := client.Upcoming(ctx, q)
		jobs, more := dueJobs(&f)
		for i := range jobs {
			namespaces = append(namespaces, jobs[i].Job.Namespace)
		}
		return namespaces, more, err
	}
}

// checkNext checks the flags, and completes the query.
func checkNext(cmd *cobra.Command, q *api.UpcomingQuery) error {
	since := cmd.Flags().Changed("since")
	switch d, err := input.Duration(cmp.Or(q.Within, "1h")); {
	case err != nil || d <= 0:
		return app.Usagef(cmd, "--within %q: must be a duration such as 90m or 2d", q.Within)
	case q.Within != "" && q.To != "":
		return app.Usagef(cmd, "--within and --to both set the end of the range: use only one of them")
	case since && (cmd.Flags().Changed("from") || q.To != ""):
		return app.Usagef(cmd, "--since cannot be combined with --from or --to: use it with --within, or pass past times to --from and --to, with a date or as a duration such as -2h")
	}
	if d, err := input.Duration(q.From); since && err == nil && d > 0 {
		q.From = "-" + d.String()
	}
	if since && q.Within == "" {
		q.To = "now"
	}
	q.Limit = min(cmp.Or(q.Limit, api.MaxUpcoming), api.MaxUpcoming)
	return cliflag.CheckLimit(cmd, q.Limit)
}

func forecastLines(a *app.App, f *model.Forecast, of api.Selection, screen render.Screen) (lines []string) {
	scope := ""
	if of.Namespace != api.AllNamespaces && of.Job == "" {
		scope = ", namespace " + of.Namespace
	}
	if f.NoQuorum != nil {
		lines = append(lines, render.Paint(render.Clean(f.NoQuorum.Text), render.Bad, screen.Color))
	}
	if f.Past != nil {
		lines = append(lines, dueLines(a, f.Past, scope, screen)...)
	}
	if f.Future != nil {
		if len(f.Without) > 0 {
			scope += ", without " + strings.Join(f.Without, ", ")
		}
		if f.Past != nil {
			lines = append(lines, "")
		}
		lines = append(lines, dueLines(a, f.Future, scope, screen)...)
		if items := f.Future.Items; of.Job != "" && len(items) == 1 && items[0].Count > 1 {
			for _, t := range items[0].Times {
				line := "  due " + a.FormatTime(t)
				if slices.Contains(items[0].Skipped, t) {
					line += ", skipped"
				}
				lines = append(lines, line)
			}
		}
	}
	for _, note := range f.Notes {
		lines = append(lines, "note: "+render.Clean(note))
	}
	return lines
}

// dueLines returns a line that sums up a list, and its table.
func dueLines(a *app.App, l *model.DueList, scope string, screen render.Screen) []string {
	period := render.Clean(fmt.Sprintf("%s to %s%s", a.FormatTime(l.From), a.FormatTime(l.To), scope))
	if l.Jobs == 0 {
		return []string{"Nothing due from " + period + "."}
	}
	var verdicts []string
	for _, v := range slices.Sorted(maps.Keys(l.Verdicts)) {
		verdicts = append(verdicts, fmt.Sprintf("%s: %d", render.Clean(v), l.Verdicts[v]))
	}
	t := &render.Table{Columns: []render.Column{{Title: "AT"}, {Title: "JOB", Name: true}, {Title: "VERDICT"}, {Title: "TIMES", Right: true}, {Title: "WHY", Whole: true}}}
	for i := range l.Items {
		j := &l.Items[i]
		times, verdict := fmt.Sprint(j.Count), render.State(j.Verdict)
		if j.Affected != j.Count {
			times = fmt.Sprintf("%d of %d", j.Affected, j.Count)
		}
		if j.Estimated {
			verdict.Text += "?"
		}
		t.Add(render.TimeCell(j.At, a.Now()), render.Text(j.Job.String()), verdict, render.Text(times), render.Text(dueReason(j)))
	}
	title := fmt.Sprintf("%s (%s) due %s from %s", render.Count(l.Jobs, "job"), strings.Join(verdicts, ", "), render.Count(l.Times, "time"), period)
	lines := append([]string{title}, t.Lines(screen)...)
	if more := l.Jobs - len(l.Items); more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more; see --limit, --label and --match", more))
	}
	return lines
}

func dueReason(j *model.DueJob) string {
	switch {
	case j.Verdict == model.VerdictUnrecorded:
		return "not in the ledger: older than the job's history, or not decided yet"
	case j.Fire == nil:
		return j.Cause.String()
	case j.Fire.Healed > 0:
		return cmp.Or(j.Cause.String(), j.Fire.Reason) + "; healed by run " + j.Fire.HealedBy
	}
	return cmp.Or(j.Cause.String(), j.Fire.Reason)
}
