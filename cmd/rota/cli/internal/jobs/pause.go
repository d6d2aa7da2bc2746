package jobs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const pauseHelp = `Pause a job, so that it starts no runs automatically. Runs that have started continue, and "rota
run" and "rota retry" still work. Other runs that are already waiting, such as accepted calls,
start after the job is resumed.

With --for, the pause ends automatically. Pausing again replaces that time limit, or removes it if
you omit --for. The reason stays unless you give a new one.

The command returns once it is certain that nothing more will start. That requires a response
from each node that has been given a run of the job.

The scheduled times of a paused job are recorded as skipped. This includes the next 6 seconds,
which were committed in advance, even if you resume the job immediately.

--all pauses the jobs of every namespace, and --namespace pauses the jobs of one namespace.
--label restricts either selection; on its own, it applies to the current namespace. Matching
jobs that are applied during such a bulk pause are paused too.

An admin can make a bulk pause --binding. Nobody can then resume, run or retry its jobs until an
admin ends the pause with "rota resume" and the same --all, --namespace or --label.`

func pauseCommand(a *app.App) *cobra.Command {
	var opt api.BulkPauseOptions
	var scope func() model.PauseScope
	cmd := &cobra.Command{
		Use:   "pause JOB|--all|--namespace NAME|--label KEY=VALUE",
		Short: "Pause a job, or the jobs of a namespace or label",
		Long:  pauseHelp,
		Example: `  rota pause backup
  rota pause backup --for 2h --reason "database upgrade"
  rota pause --label team=data
  rota pause --all --binding`,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("for") && opt.For <= 0 {
				return app.Usagef(cmd, "--for must be positive: omit it for a pause without a time limit")
			}
			if opt.Binding && len(args) > 0 {
				return app.Usagef(cmd, "--binding is for a bulk pause: use it with --all, --namespace or --label instead of a job")
			}
			return nil
		},
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) == 0 {
				return pauseMany(a, cmd, client, scope(), opt)
			}
			job, err := client.PauseJobWith(cmd.Context(), a.JobKey(args[0]), opt.PauseOptions)
			if err != nil {
				return err
			}
			return a.Say(cmd, job, "Paused %s: it will start no more runs automatically.%s", job.Key(), describeResume(a, &job))
		}),
	}
	waitFlag(cmd, &opt.Wait)
	cmd.Flags().Var((*input.DurationFlag)(&opt.For), "for", "end the pause automatically after this time, such as 2h or 3d")
	cmd.Flags().StringVar(&opt.Reason, "reason", "", "why the jobs are paused; shown in lists and in the audit log")
	cmd.Flags().BoolVar(&opt.Binding, "binding", false, "keep the jobs of a bulk pause from being resumed, run or retried until an admin ends it")
	scope = scopeFlags(a, cmd)
	return cmd
}

// describeResume returns a sentence about the end of a job's timed pause, with a leading space, or "".
func describeResume(a *app.App, job *api.Job) string {
	switch {
	case job.PausedUntil == 0:
		return ""
	case job.ResumesAt != job.PausedUntil:
		return " This pause ends at " + a.FormatTime(job.PausedUntil) + ", but a bulk pause keeps the job paused after that."
	}
	return " The pause ends at " + a.FormatTime(job.PausedUntil) + "."
}

// describePause says since when and until when a job is paused, and by whom.
func describePause(job *api.Job, zone *time.Location) string {
	text := "paused since " + render.Time(job.PausedAt, zone)
	if job.ResumesAt != 0 {
		text += " until " + render.Time(job.ResumesAt, zone)
	}
	pause := pauseOf(job)
	text += model.By(pause.By)
	if pause.ID != 0 {
		text += ", with " + pause.String()
	}
	return text
}

// pauseOf returns the pause of a job, which is empty if the job is not paused.
func pauseOf(job *api.Job) *model.Pause { return cmp.Or(job.Pause, &model.Pause{}) }

func waitFlag(cmd *cobra.Command, wait *time.Duration) {
	cmd.Flags().Var((*input.DurationFlag)(wait), "wait", "how long to wait for confirmation that nothing more will start (default 30s)")
}

func resumeCommand(a *app.App) *cobra.Command {
	var scope func() model.PauseScope
	cmd := &cobra.Command{
		Use:   "resume JOB|--all|--namespace NAME|--label KEY=VALUE",
		Short: "Resume a paused job, or end a bulk pause",
		Long: `Resume a paused job, and print its next scheduled time and the calls that the pause has held.

To end a bulk pause, use the same flags as for "rota pause". This resumes only the jobs that the
bulk pause paused. Jobs that were already paused, or that have since been paused by name, stay
paused.`,
		Example: `  rota resume backup
  rota resume --label team=data`,
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) == 0 {
				return resumeMany(a, cmd, client, scope())
			}
			job, err := client.ResumeJob(cmd.Context(), a.JobKey(args[0]))
			if err != nil {
				return err
			}
			resumed := fmt.Sprintf("Resumed %s.%s", job.Key(), describe.NextTime(&job, a.Zone()))
			return a.SayLines(cmd, job, append([]string{resumed}, describeReleased(a, job.ReleasedCalls, 0)...))
		}),
	}
	scope = scopeFlags(a, cmd)
	return cmd
}

// describeReleased returns the lines that list the calls which a pause has held. more is the number of unlisted calls.
func describeReleased(a *app.App, calls []api.HeldCall, more int) []string {
	if len(calls) == 0 {
		return nil
	}
	lines := []string{fmt.Sprintf("Released %s that the pause had held:", render.Count(len(calls)+more, "call"))}
	for _, call := range calls {
		line := fmt.Sprintf("  %s  %s  %s", call.RunID, call.Job, a.FormatTime(call.At))
		for _, name := range slices.Sorted(maps.Keys(call.Params)) {
			line += "  " + render.Clean(name+"="+call.Params[name])
		}
		lines = append(lines, line)
	}
	if more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more", more))
	}
	return lines
}
