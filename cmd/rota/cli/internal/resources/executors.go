package resources

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func executorsCommand(a *app.App) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "executors [APP]",
		Short: "List the registered XXL-JOB executors",
		Long: `List the XXL-JOB executors that have registered in the namespace, or those of one app, with the
number of attempts that each is running. An executor is removed when it stops, or 90 seconds
after its last renewal. Apps without an executor are named on standard error.`,
		Example: `  rota executors
  rota executors billing
  rota executors -A`,
		Args: cobra.MaximumNArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := appKey(a, strings.Join(args, ""))
			a.Namespace = key.Namespace // APP may name another one
			apps, err := app.Collect(0, app.PagesOf(cmd.Context(), client.ExecutorApps, key.Namespace, api.Read{}))
			if err != nil {
				return err
			}
			notes, declared := appNotes(apps.Items, key.Name)
			if !declared && key.Name != "" {
				return &api.StatusError{Code: api.CodeNotFound, Message: fmt.Sprintf(`there is no executor app %s; "rota executors apps" lists them`, key)}
			}
			empty := "No executor is registered in " + a.Scope() + "."
			if !declared {
				empty = noApps(a)
			}
			defer app.Warn(cmd.ErrOrStderr(), notes)
			list := func(ctx context.Context, namespace string, page api.Page, read api.Read) (api.List[api.ListedExecutor], error) {
				return client.Executors(ctx, namespace, key.Name, page, read)
			}
			return app.Listing[api.ListedExecutor]{
				Table: executorsTable, Empty: empty, Fetch: app.PagesOf(cmd.Context(), list, key.Namespace, api.Read{}),
				Elsewhere: app.ElsewhereOf(list, api.AllNamespaces, func(e *api.ListedExecutor) string { return e.Key().Namespace }),
			}.Show(a, cmd)
		}),
	}
	cmd.AddCommand(a.NamespacedList(executorAppsCommand(a)), deleteAppCommand(a))
	return a.NamespacedList(cmd)
}

func noApps(a *app.App) string {
	return "There are no executor apps in " + a.Scope() + `. Declare one in a job file: executor_app "NAME" { token = … }`
}

// appKey reads NAME or NAMESPACE/NAME.
func appKey(a *app.App, arg string) model.JobKey {
	if namespace, name, found := strings.Cut(arg, "/"); found {
		return model.JobKey{Namespace: namespace, Name: name}
	}
	return model.JobKey{Namespace: a.Namespace, Name: arg}
}

// appNotes explains the apps that have no executor. An empty name selects all apps. declared is false if none is selected.
func appNotes(apps []api.ListedApp, name string) (notes []string, declared bool) {
	for i := range apps {
		app := &apps[i]
		if app.Name != cmp.Or(name, app.Name) {
			continue
		}
		if declared = true; app.TokenMissing {
			notes = append(notes, fmt.Sprintf("the executors of app %s cannot register: %s", app.Key(), model.NoSecret(app.Namespace, app.TokenSecret)))
		} else if app.Executors == 0 {
			notes = append(notes, fmt.Sprintf("app %s has no executor: its admin address must be that of a server with xxl_job_listen, whose log explains refused requests", app.Key()))
		}
	}
	return notes, declared
}

func executorsTable(list []api.ListedExecutor, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "APP", Name: true}, {Title: "ADDRESS"}, {Title: "RUNNING", Right: true}, {Title: "REGISTERED"}}}
	for i := range list {
		e := &list[i]
		t.Add(render.Text(e.Key().String()), render.Text(e.Address), render.Text(strconv.Itoa(e.Running)), render.TimeCell(e.RegisteredAt, now))
	}
	return t
}

func executorAppsCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:     "apps",
		Short:   "List the apps whose executors may register",
		Long:    `List the executor apps of the namespace. They are declared in job files, with executor_app blocks.`,
		Example: `  rota executors apps`,
		Args:    cobra.NoArgs,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
			return app.Listing[api.ListedApp]{
				Table: executorAppsTable, Empty: noApps(a), Fetch: app.PagesOf(cmd.Context(), client.ExecutorApps, a.Namespace, api.Read{}),
				Elsewhere: app.ElsewhereOf(client.ExecutorApps, api.AllNamespaces, func(app *api.ListedApp) string { return app.Namespace }),
			}.Show(a, cmd)
		}),
	}
}

func executorAppsTable(list []api.ListedApp, _ time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "APP", Name: true}, {Title: "EXECUTORS", Right: true}, {Title: "RUNNING", Right: true}, {Title: "TOKEN SECRET", Name: true}, {Title: "NETWORKS", Flexible: true},
	}}
	for i := range list {
		app := &list[i]
		token := render.Text(app.TokenSecret)
		if app.TokenMissing {
			token = render.Cell{Text: token.Text + " (missing)", Style: render.Bad}
		}
		t.Add(render.Text(app.Key().String()), render.Text(strconv.Itoa(app.Executors)), render.Text(strconv.Itoa(app.Running)), token,
			render.Text(strings.Join(app.Networks, ", ")))
	}
	return t
}

// deletedApp is the JSON of an app's deletion.
type deletedApp struct {
	Namespace string `json:"namespace"`
	App       string `json:"app"`
	Deleted   bool   `json:"deleted"`
}

func deleteAppCommand(a *app.App) *cobra.Command {
	return &cobra.Command{
		Use:   "delete APP",
		Short: "Delete an executor app that no job calls",
		Long: `Delete an executor app. Its executors are removed, and can no longer register. The command
requires an admin, and is refused if a job or an active run calls the app.`,
		Example: `  rota executors delete billing`,
		Args:    cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := appKey(a, args[0])
			if key.Name == "" || key.Namespace == "" {
				return app.Usagef(cmd, "%q: must be the name of an executor app, or NAMESPACE/NAME", args[0])
			}
			if err := client.DeleteExecutorApp(cmd.Context(), key); err != nil {
				return err
			}
			return a.Say(cmd, deletedApp{key.Namespace, key.Name, true}, "Deleted executor app %s.", key)
		}),
	}
}
