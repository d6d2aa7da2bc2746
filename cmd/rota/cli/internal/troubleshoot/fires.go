package troubleshoot

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func firesCommand(a *app.App) *cobra.Command {
	var limit int
	var filter api.FireFilter
	cmd := &cobra.Command{
		Use:   "fires [JOB]",
		Short: "List the outcome of each scheduled time, newest first",
		Long: `List the outcome of each scheduled time, newest first. The outcome is "ran", with the run and
its result, or "skipped", with the reason and its cause. Times in the next few seconds are
committed in advance and shown as "undecided".

Without JOB, the list covers all jobs of the namespace, including deleted jobs. Use -A for
all namespaces.`,
		Example: `  rota fires backup
  rota fires --since 24h --outcome skipped`,
		Args:    cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return cliflag.CheckLimit(cmd, limit) },
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		filter.Selection = selection(args)
		one := len(args) == 1 && a.Namespace != api.AllNamespaces
		everywhere := filter
		everywhere.Namespace = api.AllNamespaces
		l := app.Listing[model.Fire]{
			Limit: limit, Empty: "No scheduled times match in " + a.Scope() + ".", Records: "outcomes",
			Table:     func(fires []model.Fire, now time.Time) *render.Table { return firesTable(fires, now, one) },
			Fetch:     app.PagesOf(cmd.Context(), client.FindFires, filter, api.Read{}),
			Elsewhere: app.ElsewhereOf(client.FindFires, everywhere, func(f *model.Fire) string { return f.Namespace }),
		}
		if one && !cliflag.AnyBesides(cmd, "limit") {
			l.Empty = "The job has not been due yet."
			l.Fetch = app.PagesOf(cmd.Context(), client.Fires, a.JobKey(args[0]), api.Read{})
		}
		return l.Show(a, cmd)
	})
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	cliflag.Period(a, cmd, &filter.Period, input.Past)
	cmd.Flags().StringSliceVar(&filter.Outcomes, "outcome", nil, "only these outcomes: "+strings.Join(api.FireOutcomes(), ", "))
	cmd.Flags().StringSliceVar(&filter.Reasons, "reason", nil, "only these reasons: "+strings.Join(model.Reasons(), ", "))
	return a.NamespacedList(cmd)
}

// firesTable lists the fires of one job with version and run, and those of several with their jobs. -o wide shows all.
func firesTable(fires []model.Fire, now time.Time, one bool) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "DUE"}, {Title: "JOB", Name: true, Wide: one}, {Title: "OUTCOME"}, {Title: "VERSION", Right: true, Wide: !one}, {Title: "RUN", Wide: !one},
		{Title: "REASON", Flexible: true}, {Title: "RESULT"}, {Title: "CAUSE", Whole: true},
	}}
	for i := range fires {
		f := &fires[i]
		row := []render.Cell{render.TimeCell(f.ScheduledAt, now), render.Text(f.JobKey().String()), render.State(cmp.Or(f.Outcome, api.OutcomeUndecided)),
			render.Text(fmt.Sprint(f.Version)), render.RunID(cmp.Or(f.RunID, f.HealedBy))}
		reason := f.Reason
		if f.Count > 1 {
			reason += fmt.Sprintf(", %d times up to %s", f.Count, render.Time(f.Until, now.Location()))
		} else if f.Until > f.ScheduledAt {
			reason += ", up to " + render.Time(f.Until, now.Location())
		}
		t.Add(append(row, render.Text(reason), fireResult(f), render.Text(describe.Cause(f.Failure, f.Cause, f.StartedAt)))...)
	}
	return t
}

// fireResult shows how the run of a fire ended, or the one that has healed it.
func fireResult(f *model.Fire) render.Cell {
	switch {
	case f.HealedBy == "" && f.MayHaveRun():
		return render.Cell{Text: "may have run", Style: render.Warn}
	case f.Result == model.RunSucceeded && f.NoWork:
		return render.State(model.OutcomeSkipped)
	case f.HealedBy == "" || f.Result == model.RunSucceeded:
		return render.State(f.Result)
	case f.Until > f.ScheduledAt:
		return render.Text(fmt.Sprintf("%d healed", f.Healed))
	case f.HealResult == "":
		return render.Cell{Text: "healing", Style: render.Busy}
	}
	return render.Cell{Text: strings.TrimPrefix(string(f.Result)+", heal ", ", ") + string(f.HealResult), Style: render.StateStyle(f.HealResult)}
}
