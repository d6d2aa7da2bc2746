package resources

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func defaultsCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "defaults",
		Short: "List the default job settings of each namespace",
		Long: `List the default settings of each namespace. A job receives a default when it is applied without
its own value for that setting. To set defaults, put namespace "NAME" { defaults { … } } in a
job file. To remove them, apply namespace "NAME" {}.`,
		Example: `  rota defaults`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[model.NamespaceDefaults]{
				Table: defaultsTable, Empty: "No namespace has defaults.",
				Fetch: app.Pages(cmd.Context(), client.Defaults, api.Read{}),
			}.Show(a, cmd)
		}),
	}
}

func defaultsTable(all []model.NamespaceDefaults, _ time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "NAMESPACE", Name: true}, {Title: "TIMEZONE"}, {Title: "USER"}, {Title: "OVERLAP"}, {Title: "RETRY"}, {Title: "STOP AFTER"},
		{Title: "TIMEOUT"}, {Title: "ENV", Flexible: true}, {Title: "HISTORY"}, {Title: "NOTIFY", Flexible: true},
	}}
	for i := range all {
		d, retry, notify := &all[i], "", []string(nil)
		if d.Retry.Attempts > 0 {
			retry = render.Count(d.Retry.Attempts, "attempt")
		}
		for _, n := range d.Notify {
			notify = append(notify, n.Kind+" on "+strings.Join(n.On, ", "))
		}
		t.Add(render.Text(d.Namespace), render.Text(d.Timezone), render.Text(d.User), render.Text(d.Overlap), render.Text(retry),
			durationCell(d.StopAfter), durationCell(d.Timeout), render.Text(strings.Join(slices.Sorted(maps.Keys(d.Env)), ", ")),
			render.Text(describeHistory(d.History)), render.Text(strings.Join(notify, "; ")))
	}
	return t
}

func durationCell(d model.Duration) render.Cell {
	if d == 0 {
		return render.Text("")
	}
	return render.Text(d.String())
}

func describeHistory(h model.History) string {
	var parts []string
	if h.Runs != 0 {
		parts = append(parts, render.Count(h.Runs, "run"))
	}
	if h.Age != 0 {
		parts = append(parts, "age "+h.Age.String())
	}
	if h.Outcomes != 0 {
		parts = append(parts, "outcomes "+h.Outcomes.String())
	}
	if !h.IsArchived() {
		parts = append(parts, "no archive")
	}
	return strings.Join(parts, ", ")
}
