package runs

import (
	"cmp"
	"fmt"
	"slices"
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

// States holds the values of "rota runs --state".
var States = []string{
	string(model.RunPending), string(model.RunRunning), string(model.RunSucceeded),
	string(model.RunFailed), string(model.RunCancelled),
}

func runsCommand(a *app.App) *cobra.Command {
	var limit int
	var state string
	var failed, asCSV bool
	var query api.RunQuery
	cmd := &cobra.Command{
		Use:   "runs [JOB]",
		Short: "List runs, newest first",
		Long: `List runs, newest first, with the reason why a run failed, is waiting or was late. Use -A
for all namespaces. -o wide adds who started each run, its nodes and its job's version.

A run's nodes include those of the runs that it has called. After 256 nodes, the list ends with "...".

The list includes the archive of past runs. Only "--limit 0" without a time range omits it.

TASKS shows how many of the run's tasks have ended, whether or not they succeeded. TOOK
excludes the time between a failure and "rota retry".`,
		Example: `  rota runs backup
  rota runs -A --failed --since 24h
  rota runs --node n2 --state running
  rota runs billing --started-by ann --param customer=acme
  rota runs --from 2026-01-01 --to 2026-04-01 --csv`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if asCSV && a.JSON() {
				return app.Usagef(cmd, "--csv cannot be combined with --output json")
			}
			if asCSV && a.Watching() {
				return app.Usagef(cmd, "--csv cannot be combined with --watch")
			}
			if _, err := paramsOf(query.Params); err != nil {
				return app.Usagef(cmd, "%w", err)
			}
			return cmp.Or(cliflag.CheckLimit(cmd, limit), cliflag.CheckChoice(cmd, "state", States))
		},
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		if query.Selection, query.States = selection(args), strings.Fields(state); failed {
			query.States = append(query.States, string(model.RunFailed))
		}
		return listRuns(a, cmd, client, query, limit, asCSV)
	})
	addRunFilters(a, cmd, &query)
	cmd.Flags().BoolVar(&failed, "failed", false, "same as --state failed")
	cmd.Flags().StringVar(&state, "state", "", "only runs in this state: "+strings.Join(States, ", "))
	cmd.Flags().BoolVar(&asCSV, "csv", false, "print the runs as CSV; all of them, unless --limit is given")
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	return a.NamespacedList(cmd)
}

func listRuns(a *app.App, cmd *cobra.Command, client *api.Client, query api.RunQuery, limit int, asCSV bool) error {
	everywhere := query
	everywhere.Namespace = api.AllNamespaces
	list := app.Listing[model.Run]{
		Limit: limit, Table: runsTable, Empty: "No runs match in " + a.Scope() + ".", Records: "runs",
		Fetch:     app.PagesOf(cmd.Context(), client.FindRuns, query, api.Read{}),
		Elsewhere: app.ElsewhereOf(client.FindRuns, everywhere, func(r *model.Run) string { return r.Namespace }),
		// Someone who looks for failures must not take those of one namespace for all.
		AlwaysElsewhere: slices.Contains(query.States, string(model.RunFailed)),
	}
	if !asCSV {
		return list.Show(a, cmd)
	}
	err := exportRuns(a, cmd, limit, list.Fetch)
	if err == nil && list.AlwaysElsewhere {
		a.NoteElsewhere(cmd, list.Elsewhere)
	}
	return err
}

func addRunFilters(a *app.App, cmd *cobra.Command, query *api.RunQuery) {
	cliflag.Period(a, cmd, &query.Period, input.Past)
	cmd.Flags().StringVar(&query.By, "by", "", "time to which --from and --to apply: scheduled (default), started or ended")
	cmd.Flags().StringVar(&query.StartedBy, "started-by", "", `only runs that were started by this `+"`NAME`"+`: a person, a token, "job JOB" or "node NODE"`)
	cmd.Flags().StringArrayVar(&query.Params, "param", nil, "only runs whose parameter has this value, as `NAME=VALUE`; may be repeated")
	cmd.Flags().StringVar(&query.Node, "node", "", "only runs that started an attempt on this `NODE`")
	cmd.Flags().StringVar(&query.Reason, "reason", "", "only runs whose reason contains `TEXT`, or whose cause is of this kind")
	cmd.Flags().StringSliceVar(&query.Triggers, "trigger", nil, "only runs with these triggers: "+strings.Join(model.Triggers(), ", "))
}

func runsTable(runs []model.Run, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "RUN"}, {Title: "JOB", Name: true}, {Title: "STATE"}, {Title: "TRIGGER", Optional: 4}, {Title: "WHEN"},
		{Title: "LATE", Right: true, Optional: 2}, {Title: "TOOK", Right: true, Optional: 3}, {Title: "TASKS", Right: true, Optional: 1},
		{Title: "VERSION", Right: true, Wide: true}, {Title: "STARTED BY", Wide: true}, {Title: "NODES", Wide: true}, {Title: "REASON", Whole: true},
	}}
	for i := range runs {
		r := &runs[i]
		t.Add(render.RunID(r.ID), render.Text(r.JobKey().String()), render.State(r.ShownState()), render.Text(r.Trigger),
			render.TimeCell(r.DueAt(), now), render.Text(render.Late(r.ScheduledAt, r.StartedAt)),
			render.Text(render.Took(r.ActiveFrom(), r.EndedAt, now)),
			render.Text(fmt.Sprintf("%d/%d", r.TasksDone, r.TasksTotal)), render.Text(fmt.Sprint(r.Version)), render.Text(r.StartedBy),
			render.Text(nodesOf(r, ",")), render.Text(runReason(r, now.Location())))
	}
	return t
}

// nodesOf lists the nodes of a run. The list ends with "..." if it is full, so that the run may have used more.
func nodesOf(r *model.Run, separator string) string {
	if len(r.Nodes) < model.MaxRunNodes {
		return strings.Join(r.Nodes, separator)
	}
	return strings.Join(r.Nodes, separator) + separator + "..."
}

// runReason explains why a run failed, is waiting or was late. If the run does the work of a past scheduled time, as
// the runs of a backfill do, the explanation begins with that time.
func runReason(r *model.Run, zone *time.Location) string {
	reason := describe.Failure(r)
	if r.Failure == nil {
		reason = cmp.Or(describe.Cause(nil, r.Cause, r.StartedAt), reason)
	}
	if r.MarksDone() && r.State == model.RunSucceeded {
		reason = "marked as done"
	}
	if r.Command != "" {
		reason = strings.TrimSuffix(r.Command+"; "+reason, "; ")
	}
	if r.Side {
		reason = strings.TrimSuffix("side run; "+reason, "; ")
	}
	if r.For == 0 {
		return reason
	}
	return strings.TrimSuffix("for "+render.Time(r.For, zone)+"; "+reason, "; ")
}
