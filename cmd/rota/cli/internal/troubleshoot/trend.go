package troubleshoot

import (
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func trendCommand(a *app.App) *cobra.Command {
	var query api.TrendQuery
	var byTask bool
	cmd := &cobra.Command{
		Use:   "trend JOB [TASK]",
		Short: "Show the results and durations of a job or a task by day",
		Long: `Show how many runs of a job or one of its tasks have succeeded and failed on each day, and how
long they took. The range defaults to the last 30 days, and is widened to whole days. Days are
those of the job's time zone, unless you give --tz.

MEDIAN is the median duration of the runs that succeeded, and LONGEST the longest duration of any
run. The duration of a retried run excludes the time between its failure and the retry.`,
		Example: `  rota trend backup
  rota trend etl load --since 365d
  rota trend etl --by-task --since 7d`,
		Args: cobra.RangeArgs(1, 2),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) > 1 {
				query.Task, byTask = args[1], true
			}
			if cmd.Flags().Changed("tz") {
				query.Timezone = zoneName(a.Now())
			}
			trend, err := client.Trend(cmd.Context(), a.JobKey(args[0]), query)
			if err != nil {
				return err
			}
			defer noteTrend(a, cmd, &trend, query.Task, byTask)
			return a.ShowTable(cmd, trend, func() *render.Table { return trendTable(&trend, byTask) })
		}),
	}
	cliflag.Period(a, cmd, &query.Period, input.Past)
	cmd.Flags().BoolVar(&byTask, "by-task", false, "print the days of each task")
	return cmd
}

// zoneName returns the IANA name of a time's zone, or its offset if the name is unknown.
func zoneName(t time.Time) string {
	if t.Location() == time.Local {
		return t.Format("-07:00")
	}
	return t.Location().String()
}

func noteTrend(a *app.App, cmd *cobra.Command, t *api.Trend, task string, byTask bool) {
	notes := cmd.ErrOrStderr()
	switch {
	case a.JSON():
	case len(t.Days) == 0:
		fmt.Fprintf(notes, "Job %s has no ended runs from %s to %s.\n", t.Job, a.FormatTime(t.From), a.FormatTime(t.To))
	case task != "" && len(t.Tasks) == 0:
		fmt.Fprintf(notes, "No task named %q has run in that period; --by-task lists the tasks that have.\n", task)
	default:
		fmt.Fprintf(notes, "Days are counted in the time zone %s.\n", render.Clean(t.Timezone))
	}
	if byTask && t.MoreTasks {
		fmt.Fprintf(notes, "Showing the first %d tasks; to see another one, give its name.\n", len(t.Tasks))
	}
	a.NoteIncomplete(notes, "runs", t.Incomplete)
}

func trendTable(trend *api.Trend, byTask bool) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "DAY"}}}
	for _, title := range []string{"RUNS", "SUCCEEDED", "FAILED", "CANCELLED", "MEDIAN", "LONGEST"} {
		t.Columns = append(t.Columns, render.Column{Title: title, Right: true})
	}
	if !byTask {
		for i := range trend.Days {
			t.Add(trendCells(&trend.Days[i])...)
		}
		return t
	}
	t.Columns = append([]render.Column{{Title: "TASK", Name: true}}, t.Columns...)
	for _, task := range trend.Tasks {
		for i := range task.Days {
			t.Add(append([]render.Cell{render.Text(task.Name)}, trendCells(&task.Days[i])...)...)
		}
	}
	return t
}

func trendCells(d *api.TrendDay) []render.Cell {
	cells := []render.Cell{render.Text(d.Day)}
	for _, n := range []int{d.Runs, d.Succeeded, d.Failed, d.Cancelled} {
		cells = append(cells, render.Text(strconv.Itoa(n)))
	}
	for _, took := range []model.Duration{d.Median, d.Longest} {
		text := ""
		if took != 0 {
			text = render.Span(time.Duration(took))
		}
		cells = append(cells, render.Text(text))
	}
	return cells
}
