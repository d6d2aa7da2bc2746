package jobs

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func jobsCommand(a *app.App) *cobra.Command {
	var limit int
	var filter api.JobFilter
	cmd := &cobra.Command{
		Use:   "jobs",
		Short: "List jobs with their next run and last result",
		Long: `List the jobs of the namespace, with the next scheduled time and the last result of each. Use
-A for all namespaces. -o wide adds the labels, the last run that ended, and the jobs that follow.`,
		Example: `  rota jobs
  rota jobs -A --state failing
  rota jobs --label team=data --sort next`,
		Args:    cobra.NoArgs,
		PreRunE: func(cmd *cobra.Command, _ []string) error { return cliflag.CheckLimit(cmd, limit) },
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
		filter.Selection = selection(nil)
		empty := "There are no jobs in " + a.Scope() + `. Add jobs with "rota apply FILE".`
		if cliflag.AnyBesides(cmd, "limit", "sort") {
			empty = "No jobs match in " + a.Scope() + "."
		}
		find := func(ctx context.Context, filter api.JobFilter, page api.Page, read api.Read) (api.List[api.Job], error) {
			list, err := client.FindJobs(ctx, filter, page, read)
			return list.List, err
		}
		everywhere := filter
		everywhere.Namespace = api.AllNamespaces
		return app.Listing[api.Job]{
			Limit: limit, Table: jobsTable, Empty: empty, Fetch: app.PagesOf(cmd.Context(), find, filter, api.Read{}),
			Elsewhere: app.ElsewhereOf(find, everywhere, func(job *api.Job) string { return job.Namespace }),
		}.Show(a, cmd)
	})
	cmd.Flags().StringSliceVar(&filter.States, "state", nil, "only jobs in these states: "+strings.Join(api.JobFilterStates(), ", "))
	cmd.Flags().StringVar(&filter.Sort, "sort", "", "sort order: "+strings.Join(api.JobOrders(), ", "))
	cliflag.Limit(cmd, &limit, 0)
	return a.NamespacedList(cmd)
}

func jobsTable(jobs []api.Job, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{
		{Title: "JOB", Name: true}, {Title: "VERSION", Right: true, Optional: 2}, {Title: "SCHEDULE", Flexible: true},
		{Title: "NEXT", Fixed: true}, {Title: "NOW"}, {Title: "LAST END"}, {Title: "WHEN", Optional: 3}, {Title: "DESCRIPTION", Flexible: true, Optional: 1},
		{Title: "LABELS", Wide: true}, {Title: "LAST RUN", Wide: true}, {Title: "FOLLOWED BY", Wide: true},
	}}
	if slices.ContainsFunc(jobs, func(job api.Job) bool { return job.Paused }) {
		t.Columns = append(t.Columns, render.Column{Title: "PAUSE", Whole: true})
	}
	for i := range jobs {
		job := &jobs[i]
		end, last := endCell(job), cmp.Or(lastEnded(job), &model.Run{})
		if job.Silence != nil {
			end.Text = strings.TrimPrefix(end.Text+", silenced", ", ")
			if end.Short != "" {
				end.Short += ", silenced"
			}
		}
		t.Add(render.Text(job.Key().String()), render.Text(fmt.Sprint(job.Version)),
			render.Text(startsBy(job)), nextCell(job, now), activeCell(job, now), end,
			render.TimeCell(last.EndedAt, now), render.Text(job.Description),
			render.Text(describe.Pairs(job.Labels)), render.RunID(last.ID), render.Text(strings.Join(job.FollowedBy, ", ")), pauseCell(job, now))
	}
	return t
}

func pauseCell(job *api.Job, now time.Time) render.Cell {
	if !job.Paused {
		return render.Text("")
	}
	text := describePause(job, now.Location())
	if reason := pauseOf(job).Reason; reason != "" {
		text += ": " + reason
	}
	return render.Text(text)
}

// startsBy says what starts a job: its schedules, the jobs that it follows, and its triggers.
func startsBy(job *api.Job) string {
	all := slices.Clone(job.Schedules)
	if len(job.After) > 0 {
		all = append(all, "after "+model.DescribeAfter(job.After, job.AfterWhen, ""))
	}
	return strings.Join(append(all, job.Triggers...), "; ")
}

// activeCell says what is going on: runs that have started, or one whose time has come and
// that waits.
func activeCell(job *api.Job, now time.Time) render.Cell {
	last := job.LastRun
	switch {
	case job.Running > 1:
		return render.Cell{Text: fmt.Sprintf("%d running", job.Running), Style: render.Busy}
	case job.Running == 1:
		return render.State(model.RunRunning)
	case last == nil || last.State.Ended() || last.ScheduledAt.Time().After(now):
		return render.Text("")
	}
	return render.State(last.State)
}

// endCell says how the last run that has ended did, and of failures how many there have
// been since the last success.
func endCell(job *api.Job) render.Cell {
	if job.Stats != nil && job.Stats.Stall != nil && job.Stats.FailedInRow == 0 {
		return render.Cell{Text: model.CauseStalled, Style: render.StateStyle(model.RunFailed)}
	}
	run := lastEnded(job)
	if run == nil {
		return render.Text("")
	}
	cell := render.State(run.ShownState())
	if failedInRow(job) > 0 && run.State == model.RunSucceeded { // the failed run of another group has left memory
		return render.Cell{Text: "failing", Style: render.StateStyle(model.RunFailed)}
	}
	if n := failedInRow(job); n > 1 && run.State == model.RunFailed {
		cell.Text, cell.Short = fmt.Sprintf("%s (%d in a row)", cell.Text, n), cell.Text
	}
	return cell
}

// lastEnded returns the run that ended last; nil if none is kept. An agent of the first
// release names only the newest run.
func lastEnded(job *api.Job) *model.Run {
	if job.LastEnded == nil && job.LastRun != nil && job.LastRun.State.Ended() {
		return job.LastRun
	}
	return job.LastEnded
}

func failedInRow(job *api.Job) int {
	if job.Stats == nil {
		return 0
	}
	return job.Stats.FailedInRow
}

// nextCell says when a job is due, or why it is not.
func nextCell(job *api.Job, now time.Time) render.Cell {
	switch {
	case job.Deleted:
		return render.Text(api.JobStateDeleted)
	case job.Deleting:
		return render.Cell{Text: "deleting", Style: render.Bad}
	case job.Paused:
		return render.Cell{Text: "paused", Style: render.Warn}
	case job.Shadow:
		return render.Cell{Text: strings.TrimSuffix("shadow, "+render.Time(job.Next, now.Location()), ", "), Short: "shadow", Style: render.Warn}
	default:
		return render.TimeCell(job.Next, now)
	}
}
