package jobs

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// scopeFlags adds the flags by which pause and resume name many jobs, and has the command want those or a job.
func scopeFlags(a *app.App, cmd *cobra.Command) func() model.PauseScope {
	all := cmd.Flags().Bool("all", false, "select all jobs, in every namespace unless --namespace is set")
	labels := cmd.Flags().StringArrayP("label", "l", nil, "select the jobs with this label: `KEY=VALUE`, or KEY; may be repeated")
	named := func() bool { return cmd.Root().PersistentFlags().Changed("namespace") }
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		many := *all || len(*labels) > 0
		if len(args) == 1 && !many || len(args) == 0 && (many || named()) {
			return nil
		}
		return errors.New("specify one JOB, or select jobs with --all, --namespace or --label")
	}
	return func() model.PauseScope {
		if *all && !named() || a.Namespace == api.AllNamespaces {
			return model.PauseScope{Labels: *labels}
		}
		return model.PauseScope{Namespace: a.Namespace, Labels: *labels}
	}
}

func pauseMany(a *app.App, cmd *cobra.Command, client *api.Client, scope model.PauseScope, opt api.BulkPauseOptions) error {
	change, err := client.PauseManyWith(cmd.Context(), scope, opt)
	if err != nil {
		return err
	}
	lines := []string{fmt.Sprintf("Paused %s (%s): they will start no more runs automatically.", render.Count(change.Changed, "job"), scope)}
	if change.Changed == 0 && change.Unchanged > 0 {
		lines[0] = fmt.Sprintf("The pause %s is already active, and has paused %s.", scope, render.Count(change.Unchanged, "job"))
	} else if change.Changed+change.Held == 0 && scope.Namespace == "" && len(scope.Labels) == 0 {
		lines[0] = fmt.Sprintf("There are no jobs to pause. The pause %s is active, and affects jobs that are applied or restored later.", scope)
	} else if change.Changed+change.Held == 0 {
		lines[0] = fmt.Sprintf("No jobs were paused (%s): check the flags. The pause is active, and also affects jobs that are applied later.", scope)
	}
	advice := "To resume: rota resume "
	labels := slices.Compact(slices.Sorted(slices.Values(scope.Labels)))
	var pause model.Pause
	for _, p := range change.Pauses {
		if p.Namespace == scope.Namespace && slices.Equal(p.Labels, labels) {
			pause = p
		}
	}
	lines[0] += describeTerms(a, &pause)
	if pause.Binding {
		lines = append(lines, "The pause is binding: its jobs cannot be resumed, run or retried until an admin ends it.")
		advice = "An admin can end the pause: rota resume "
	}
	if change.Skipped > 0 {
		lines = append(lines, fmt.Sprintf(`Skipped, because they had not started: %s, due since %s; see "rota heal --reason paused --since TIME".`,
			render.Count(change.Skipped, "run"), a.FormatTime(change.SkippedFrom)))
	}
	if change.Held > 0 {
		lines = append(lines, fmt.Sprintf("Already paused, and not changed: %s.", render.Count(change.Held, "job")))
	}
	if change.Waiting > 0 {
		lines = append(lines, fmt.Sprintf("Waiting for the resume: %s.", render.Count(change.Waiting, "run")))
	}
	if change.Active > 0 {
		lines = append(lines, fmt.Sprintf(`Continuing, because they have started or were started by hand: %s, see "rota top".`, render.Count(change.Active, "run")))
	}
	return a.SayLines(cmd, change, append(lines, advice+scope.String()))
}

func resumeMany(a *app.App, cmd *cobra.Command, client *api.Client, scope model.PauseScope) error {
	change, err := client.ResumeMany(cmd.Context(), scope)
	if err != nil {
		return err
	}
	lines := []string{fmt.Sprintf("Resumed %s.", render.Count(change.Changed, "job"))}
	lines = append(lines, describeReleased(a, change.ReleasedCalls, change.MoreReleasedCalls)...)
	if change.Held > 0 {
		lines = append(lines, fmt.Sprintf(`Still paused, by name or by another pause: %s, see "rota jobs -A --state paused".`, render.Count(change.Held, "job")))
	}
	for _, p := range change.Pauses {
		lines = append(lines, fmt.Sprintf("The pause %s is still active; it was created%s at %s.%s", p.PauseScope, model.By(p.By), a.FormatTime(p.At), describeTerms(a, &p)))
	}
	return a.SayLines(cmd, change, lines)
}

// describeTerms returns sentences about the end and the reason of a bulk pause, each with a leading space.
func describeTerms(a *app.App, p *model.Pause) (text string) {
	if p.Until != 0 {
		text = " The pause ends automatically at " + a.FormatTime(p.Until) + "."
	}
	if p.Reason != "" {
		text += fmt.Sprintf(" Its reason is %q.", p.Reason)
	}
	return text
}
