package troubleshoot

import (
	"context"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func readyCommand(a *app.App) *cobra.Command {
	var limit int
	cmd := &cobra.Command{
		Use:   "ready [JOB]",
		Short: "List tasks that have not started, and why they are waiting",
		Long: `List the tasks of active runs that have shards that have not started, and the jobs whose after
condition is partly met. All namespaces are shown unless you set --namespace. The WAITS FOR
column has one of these values:

  nothing    the task can start now, and will start shortly
  place      an eligible node with free capacity, or a pool
  turn       another shard of the task to finish (max_parallel)
  approval   "rota approve" or "rota reject"
  condition  the leader to evaluate the task's "when"
  poll       the task's next poll
  other_job  a run that the task has called or waits for (the job and wait drivers)
  time       a retry backoff, the end of a blackout, or the start of a delayed run
  run        an earlier run of the job, or the start of the task's own run
  task       the tasks in depends_on, or an earlier approval that is asked again
  job        the jobs in after, or "rota resume"

To return a node to service, see "rota node ready".`,
		Example: `  rota ready
  rota ready etl`,
		Args: cobra.MaximumNArgs(1),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if limit < 1 || limit > api.MaxTopRows {
				return app.Usagef(cmd, "--limit %d: must be between 1 and %d", limit, api.MaxTopRows)
			}
			return nil
		},
	}
	jobs := clusterSelectFlags(a, cmd)
	cmd.Flags().IntVarP(&limit, "limit", "n", api.DefaultTopRows, "maximum number of rows")
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		selection := jobs(args)
		ready, err := client.ReadyTasks(cmd.Context(), selection, limit)
		if err != nil {
			return err
		}
		if len(ready.Items) == 0 && selection.Namespace != api.AllNamespaces && !a.JSON() {
			fmt.Fprintf(cmd.ErrOrStderr(), "No waiting tasks match in %s.\n", a.Scope())
			a.NoteElsewhere(cmd, readyElsewhere(client, selection))
		}
		if !a.JSON() {
			defer fmt.Fprintln(cmd.ErrOrStderr(), readyCounts(&ready))
		}
		return a.ShowTable(cmd, ready, func() *render.Table { return readyTable(ready.Items) })
	})
	return a.NamespacedList(cmd)
}

func readyElsewhere(client *api.Client, jobs api.Selection) app.Elsewhere {
	jobs.Namespace = api.AllNamespaces
	return func(ctx context.Context) (namespaces []string, more bool, err error) {
		ready, err := client.ReadyTasks(ctx, jobs, app.ElsewherePage)
		for i := range ready.Items {
			namespaces = append(namespaces, ready.Items[i].Namespace)
		}
		return namespaces, ready.Truncated || len(ready.Items) < ready.Ready+ready.Waiting, err
	}
}

func readyCounts(r *api.Ready) string {
	text := fmt.Sprintf("Could start now: %d. Waiting: %d.", r.Ready, r.Waiting)
	if r.Truncated {
		text += " There are too many tasks to check them all: specify a job or a namespace."
	}
	if len(r.Items) < r.Ready+r.Waiting {
		text += fmt.Sprintf(" Showing the first %d; use --limit to show more.", len(r.Items))
	}
	return text
}

func readyTable(tasks []api.ReadyTask) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "JOB", Name: true}, {Title: "RUN"}, {Title: "TASK", Name: true}, {Title: "SHARDS", Right: true, Optional: 1}, {Title: "WAITS FOR"}, {Title: "WHY", Whole: true},
	}}
	for _, task := range tasks {
		shards := ""
		if task.Shards > 0 {
			shards = strconv.Itoa(task.Shards)
		}
		t.Add(render.Text(model.JobKey{Namespace: task.Namespace, Name: task.Job}.String()), render.RunID(task.RunID), render.Text(task.Task),
			render.Text(shards), render.Text(task.WaitsFor), render.Text(task.Reason))
	}
	return t
}
