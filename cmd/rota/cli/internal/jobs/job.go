package jobs

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func jobCommand(a *app.App) *cobra.Command {
	var version uint64
	cmd := &cobra.Command{
		Use:   "job JOB",
		Short: "Show a job's schedules, parameters, tasks and recent results",
		Example: `  rota job backup
  rota job web/backup --version 3`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			return showJob(a, cmd, client, args[0], version)
		}),
	}
	cmd.Flags().Uint64Var(&version, "version", 0, "show an earlier version (default: the current version)")
	cmd.AddCommand(jobListCommand(a))
	return cmd
}

func showJob(a *app.App, cmd *cobra.Command, client *api.Client, name string, version uint64) error {
	job, err := client.Job(api.RequireKnownFields(cmd.Context()), a.JobKey(name), version)
	if errors.Is(err, api.ErrUnknownFields) { // a script may apply the printed spec
		app.Warn(cmd.ErrOrStderr(), []string{err.Error()})
		job, err = client.Job(cmd.Context(), a.JobKey(name), version)
	}
	if err != nil {
		return err
	}
	return a.Show(cmd, job, func(w *app.Output) { writeJob(w, &job, a.Now()) })
}

func writeJob(w *app.Output, job *api.Job, now time.Time) {
	line := w.Facts("%-12s %s\n")
	line("Job", job.Key().String())
	line("Description", job.Description)
	line("Labels", describe.Pairs(job.Labels))
	version := fmt.Sprintf("%d, applied %s", job.Version, render.TimeWithAge(job.UpdatedAt, now))
	if job.CurrentVersion > 0 {
		version += fmt.Sprintf("; the current version is %d", job.CurrentVersion)
	}
	line("Version", version)
	line("State", jobState(job, now.Location()))
	line("Pause reason", pauseOf(job).Reason)
	line("Silenced", describe.Silence(job.Silence, now))
	for _, s := range job.Schedules {
		line("Schedule", s)
	}
	for _, t := range job.Triggers {
		line("Trigger", t)
	}
	line("After", model.DescribeAfter(job.After, job.AfterWhen, ""))
	line("Followed by", strings.Join(job.FollowedBy, ", "))
	if job.Spec != nil {
		line("Shared with", strings.Join(job.Spec.SharedWith, ", "))
	}
	line("Next", render.TimeWithAge(job.Next, now))
	if run := job.NextDelayed; run != nil {
		text := fmt.Sprintf("%s, at %s", run.ID, render.TimeWithAge(run.NotBefore, now))
		if job.Delayed > 1 {
			text += fmt.Sprintf(", and %d more", job.Delayed-1)
		}
		line("Delayed run", text)
	}
	if run := job.LastRun; run != nil {
		line("Last run", fmt.Sprintf("%s, %s, due %s", run.ID, run.State, render.TimeWithAge(run.DueAt(), now)))
	}
	if run := lastEnded(job); run != nil {
		text := fmt.Sprintf("%s, %s at %s", run.ID, run.State, render.TimeWithAge(run.EndedAt, now))
		if n := failedInRow(job); n > 0 {
			text += fmt.Sprintf("; failed since the last success: %d", n)
		}
		line("Last ended", text)
		if run.State == model.RunFailed {
			line("Cause", describe.Failure(run))
		}
	}
	line("Fires", statsText(job.Stats))
	if job.Spec != nil {
		writeSpec(w, job.Spec, line)
	}
}

func jobState(job *api.Job, zone *time.Location) string {
	switch {
	case job.Deleting:
		return "being deleted; it is removed when its last run ends"
	case job.Shadow && job.Paused:
		return "in shadow mode, and " + describePause(job, zone)
	case job.Shadow:
		return "in shadow mode: its times are recorded, and nothing starts"
	case job.Paused:
		return describePause(job, zone)
	default:
		return "active"
	}
}

func statsText(stats *model.JobStats) string {
	if stats == nil {
		return ""
	}
	parts := []string{fmt.Sprintf("%d ran", stats.Ran)}
	for _, reason := range slices.Sorted(maps.Keys(stats.Skipped)) {
		parts = append(parts, fmt.Sprintf("%d skipped (%s)", stats.Skipped[reason], reason))
	}
	return strings.Join(parts, ", ")
}
