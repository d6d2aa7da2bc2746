package troubleshoot

import (
	"cmp"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func eventsCommand(a *app.App) *cobra.Command {
	var limit int
	var filter api.ClusterEventFilter
	cmd := &cobra.Command{
		Use:   "events [JOB]",
		Short: "Show the history of elections, restarts and problems",
		Long: `List what has happened to the cluster, newest first: changes of the leader, nodes that were lost
and came back, restarts and crashes of agents, upgrades, and the start and end of each problem.
With JOB or --namespace, list only the problems of that job or namespace.

Workers to which the same happens within a minute share one line. For the changes that users have
made, see "rota audit".`,
		Example: `  rota events --since 24h
  rota events --node n2 --kind agent_crashed,node_lost
  rota events backup`,
		Args:    cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return cliflag.CheckLimit(cmd, limit) },
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) > 0 {
				job := a.JobKey(args[0])
				filter.Namespace, filter.Job = job.Namespace, job.Name
			} else if cmd.Flags().Changed("namespace") {
				filter.Namespace = a.Namespace
			}
			fetch := app.PagesOf(cmd.Context(), client.ClusterEvents, filter, api.Read{})
			l := app.Listing[model.ClusterEvent]{Limit: limit, Table: eventsTable, Empty: "No events match.", Records: "events", Fetch: fetch}
			if filter.Namespace != "" {
				everywhere := filter
				everywhere.Namespace = api.AllNamespaces
				l.Empty = "No events match in " + a.Scope() + "."
				l.Elsewhere = app.ElsewhereOf(client.ClusterEvents, everywhere, func(e *model.ClusterEvent) string { return e.Namespace })
			}
			return l.Show(a, cmd)
		}),
	}
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	cmd.Flags().StringVar(&filter.Since, "since", "", "only events since this `TIME`, as RFC 3339 or a duration such as 2h")
	cmd.Flags().StringSliceVar(&filter.Kinds, "kind", nil, "only events of these `KINDS`, such as leader_elected or problem_started")
	cmd.Flags().StringVar(&filter.Node, "node", "", "only events that name this `NODE`")
	return a.NamespacedList(cmd)
}

func eventsTable(events []model.ClusterEvent, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "WHEN"}, {Title: "EVENT"}, {Title: "SUBJECT", Name: true}, {Title: "DETAILS", Whole: true}}}
	for i := range events {
		e := &events[i]
		subject := cmp.Or(e.Node, e.Subject, e.Namespace)
		if e.Job != "" {
			subject = model.JobKey{Namespace: e.Namespace, Name: e.Job}.String()
		}
		t.Add(render.TimeCell(e.At, now), render.Text(e.Kind), render.Text(subject), render.Text(e.Text))
	}
	return t
}
