package alerts

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// NotificationStatuses holds the values of "rota notifications --status".
var NotificationStatuses = []string{
	string(model.NotificationPending), string(model.NotificationFailed), string(model.NotificationDropped),
}

func notificationsCommand(a *app.App) *cobra.Command {
	var limit int
	var status string
	cmd := &cobra.Command{
		Use:   "notifications [JOB]",
		Short: "List undelivered notifications, newest first",
		Long: `List the notifications that are waiting for delivery, and the last 500 that failed permanently
or were dropped. Delivered notifications are not kept. A notification that is "held" is waiting
for its receiver's quiet hours to end, or for earlier notifications.`,
		Example: `  rota notifications
  rota notifications backup --status failed`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			return cmp.Or(cliflag.CheckLimit(cmd, limit), cliflag.CheckChoice(cmd, "status", NotificationStatuses))
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			filter := api.NotificationFilter{Namespace: a.Namespace, Status: model.NotificationStatus(status)}
			if len(args) == 1 {
				filter.Job = args[0]
			}
			everywhere := filter
			everywhere.Namespace = api.AllNamespaces
			defer noteSilences(a, cmd, client)
			return app.Listing[model.Notification]{
				Limit: limit, Table: notificationsTable, Empty: "No notifications match in " + a.Scope() + ". Delivered notifications are not kept.", Records: "notifications",
				Fetch:     app.PagesOf(cmd.Context(), client.Notifications, filter, api.Read{}),
				Elsewhere: app.ElsewhereOf(client.Notifications, everywhere, func(n *model.Notification) string { return n.Namespace }),
			}.Show(a, cmd)
		}),
	}
	cliflag.Limit(cmd, &limit, cliflag.HistoryLimit)
	cmd.Flags().StringVar(&status, "status", "", "only notifications with this status: "+strings.Join(NotificationStatuses, ", "))
	return a.NamespacedList(cmd)
}

func notificationsTable(list []model.Notification, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "EVENT"}, {Title: "JOB", Name: true}, {Title: "RUN", Optional: 2}, {Title: "WHEN"}, {Title: "TO", Flexible: true},
		{Title: "STATUS"}, {Title: "TRIES", Right: true, Optional: 1}, {Title: "NEXT", Optional: 3}, {Title: "ERROR", Whole: true},
	}}
	for i := range list {
		n := &list[i]
		next := render.TimeCell(n.NextAt, now)
		if n.Receiver != "" && n.Status == model.NotificationPending && n.NextAt.Time().Before(now) {
			next = render.Text("held") // by quiet hours, or behind others
		}
		to := n.Kind + " " + n.To
		if n.Receiver != "" {
			to = n.Receiver + " (" + to + ")"
		}
		t.Add(render.Text(n.Name), render.Text(aboutOf(n)), render.RunID(n.RunID), render.TimeCell(n.OccurredAt, now),
			render.Text(to), render.State(n.Status), render.Text(fmt.Sprint(n.Tries)), next, render.Text(n.LastError))
	}
	return t
}

// aboutOf names the job of a notification, or in brackets what else it is about.
func aboutOf(n *model.Notification) string {
	if n.Job == "" {
		return "(" + cmp.Or(n.Subject, "cluster") + ")"
	}
	return n.JobKey().String()
}
