package alerts

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func receiversCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "receivers",
		Short: "List alert receivers and their delivery status",
		Long: `List the receivers of the namespace: the events that each receiver gets, its number of pending
notifications, its last successful delivery, and any error. The cluster's heartbeat is listed in
the default namespace. Secrets are not shown. Receivers are declared in job files.`,
		Example: `  rota receivers
  rota receivers -A`,
		Args: cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			defer noteSilences(a, cmd, client)
			return app.Listing[api.Receiver]{
				Table:     receiversTable,
				Fetch:     app.PagesOf(cmd.Context(), client.Receivers, a.Namespace, api.Read{}),
				Empty:     "There are no receivers in " + a.Scope() + `. Declare a receiver in a job file: receiver "slack" "ops" { url = … }`,
				Elsewhere: app.ElsewhereOf(client.Receivers, api.AllNamespaces, func(r *api.Receiver) string { return r.Spec.Key().Namespace }),
			}.Show(a, cmd)
		}),
	}
	cmd.AddCommand(deleteReceiverCommand(a))
	return a.NamespacedList(cmd)
}

func receiversTable(list []api.Receiver, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "RECEIVER", Name: true}, {Title: "KIND"}, {Title: "TO", Flexible: true, Optional: 3}, {Title: "ON", Flexible: true, Optional: 1},
		{Title: "WAITING", Right: true}, {Title: "OPEN", Right: true, Optional: 2}, {Title: "LAST SENT"}, {Title: "STATE", Flexible: true},
	}}
	for i := range list {
		r := &list[i]
		t.Add(render.Text(r.Spec.Key().String()), render.Text(r.Spec.Kind), render.Text(r.To), render.Text(eventsOf(&r.Spec)),
			render.Text(fmt.Sprint(r.Pending)), render.Text(fmt.Sprint(r.Open)), render.TimeCell(r.SentAt, now), receiverState(r))
	}
	return t
}

func eventsOf(spec *model.ReceiverSpec) string {
	switch {
	case spec.IsHeartbeat():
		return "every " + spec.Every.String()
	case spec.AllNamespaces && len(spec.On) > 0:
		own := *spec
		own.AllNamespaces = false
		return "all namespaces: " + eventsOf(&own)
	case spec.HasDefaultEvents():
		return "default"
	case len(spec.On) == 0:
		return "set by jobs"
	}
	return strings.Join(spec.Events(), ",")
}

func receiverState(r *api.Receiver) render.Cell {
	switch {
	case r.Withheld != "":
		return render.Cell{Text: render.Clean("withheld: " + r.Withheld), Style: render.Bad}
	case r.Failures > 0:
		return render.Cell{Text: render.Clean("failing: " + r.LastError), Style: render.Bad}
	case r.Messages == 0:
		return render.Cell{Text: "nothing sent", Style: render.Dim}
	}
	return render.Cell{Text: "ok", Style: render.Good}
}

// withReceiver makes the body of a command whose argument is a receiver, as NAME or NAMESPACE/NAME.
func withReceiver(a *app.App, run func(*cobra.Command, *api.Client, model.JobKey) error) func(*cobra.Command, []string) error {
	return a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		key := model.JobKey{Namespace: a.Namespace, Name: args[0]}
		if namespace, name, found := strings.Cut(args[0], "/"); found {
			key = model.JobKey{Namespace: namespace, Name: name}
		} else if key.Name == model.HeartbeatName {
			key.Namespace = model.DefaultNamespace
		}
		if key.Name == "" || key.Namespace == "" {
			return app.Usagef(cmd, "%q: must be the name of a receiver, or NAMESPACE/NAME", args[0])
		}
		return run(cmd, client, key)
	})
}

// deletedReceiver is the JSON of a receiver's deletion.
type deletedReceiver struct {
	Namespace string `json:"namespace"`
	Receiver  string `json:"receiver"`
	Deleted   bool   `json:"deleted"`
}

func deleteReceiverCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "delete NAME",
		Short: "Delete an unused receiver, or the heartbeat",
		Long: `Delete a receiver. The name "heartbeat" deletes the cluster's heartbeat. Pending notifications
for the receiver are dropped, and incidents that it opened are not resolved. The command is
refused if a job refers to the receiver.`,
		Example: `  rota receivers delete ops
  rota receivers delete heartbeat`,
		Args: cobra.ExactArgs(1),
		RunE: withReceiver(a, func(cmd *cobra.Command, client *api.Client, key model.JobKey) error {
			if err := client.DeleteReceiver(cmd.Context(), key.Namespace, key.Name); err != nil {
				return err
			}
			return a.Say(cmd, deletedReceiver{key.Namespace, key.Name, true}, "Deleted receiver %s.", key)
		}),
	}
}

func notifyCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "notify",
		Short:   "Test an alert receiver",
		Example: `  rota notify test ops`,
	}
	cmd.AddCommand(notifyTestCommand(a))
	return cmd
}

func notifyTestCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "test NAME",
		Short: "Send a test message to a receiver",
		Long: `Send a test message from the leader to a receiver, even during its quiet hours, and print the
result. The exit code is 1 if the receiver does not accept the message. If it does,
notifications that failed earlier are retried immediately.`,
		Example: `  rota notify test ops
  rota notify test web/oncall`,
		Args: cobra.ExactArgs(1),
		RunE: withReceiver(a, func(cmd *cobra.Command, client *api.Client, key model.JobKey) error {
			got, err := client.TestReceiver(cmd.Context(), key.Namespace, key.Name)
			if err != nil {
				return err
			}
			if got.Delivered || a.JSON() {
				if err := a.Say(cmd, got, "Receiver %s (%s, %s) accepted a test message from %s.", key, got.Kind, got.To, got.Node); err != nil || got.Delivered {
					return err
				}
			}
			return fmt.Errorf("receiver %s (%s, %s) did not accept the test message from %s: %s", key, got.Kind, got.To, got.Node, got.Error)
		}),
	}
}
