package runs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const healHelp = `Run the jobs of the namespace once for each scheduled time that was skipped. Use --namespace '*'
for all namespaces. Without --reason, this includes pauses, blackouts and every other reason
except "calendar", "shadow" and "restored". A time with the reason "shadow" or "restored" may
already have run. The ledger links each time to its run, so repeating the command starts
nothing twice.

After an incident, use --undone. It selects the times that have failed, were cancelled or were
missed, and leaves out intended skips such as pauses. It only lists them until you add --yes.
If a part of a time's run has succeeded, that run is resumed with the job's current version, so
that nothing is done twice. If rota cannot tell whether that is right, it leaves the time out and
prints one question for the job. --keep, --from-task or --again answers it for all selected times,
and the job's make_up answers it permanently.

--mark-done marks the selected times as done, and runs nothing. Use it if a later run, a person, or
a run that a restore has hidden has done their work. It starts no follower. Times that a follower
lacks count as missed, so that a further heal lists them.

For a run without a time in the ledger, use "rota retry". For times before the job existed, or
to repeat times that have succeeded, use "rota backfill".`

// maxListedTimes is the number of undone times that a preview prints.
const maxListedTimes = 50

// healFlags holds the flags of "rota heal".
type healFlags struct {
	api.HealRequest
	yes bool
}

func healCommand(a *app.App) *cobra.Command {
	var flags healFlags
	cmd := &cobra.Command{
		Use:   "heal [JOB] --from TIME",
		Short: "Run the scheduled times that were skipped or left undone",
		Long:  healHelp + queueHelp,
		Example: `  rota heal --undone --since 12h
  rota heal --undone --since 12h --node n3 --yes
  rota heal --since 6h --dry-run
  rota heal backup --from 2026-03-01 --reason missed`,
		Args: cobra.MaximumNArgs(1),
	}
	selection := cliflag.Selection(a, cmd)
	cmd.RunE = a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
		if err := flags.check(cmd, args); err != nil {
			return err
		}
		if flags.Undone {
			return healUndone(a, cmd, client, selection(args), &flags)
		}
		return healSkipped(a, cmd, client, selection(args), &flags)
	})
	backfillFlags(a, cmd, &flags.BackfillOptions)
	cmd.Flags().StringSliceVar(&flags.Reasons, "reason", nil, "only times that were skipped for these reasons: "+strings.Join(model.SkipReasons(), ", "))
	cmd.Flags().BoolVar(&flags.Undone, "undone", false, "select the failed, cancelled and missed times, and list them")
	cmd.Flags().StringVar(&flags.Node, "node", "", "with --undone, only times that failed on `NODE`, were stopped there, or were waiting for it")
	cmd.Flags().BoolVar(&flags.Again, "again", false, "give each time a new run, even if that repeats work that has succeeded")
	answerFlags(cmd, &flags.Answer)
	cmd.Flags().BoolVar(&flags.yes, "yes", false, "with --undone, run the times instead of listing them")
	return cmd
}

func (f *healFlags) check(cmd *cobra.Command, args []string) error {
	given := cmd.Flags().Changed
	switch {
	case f.From == "":
		return app.Usagef(cmd, "specify the start of the period with --from or --since")
	case slices.Contains(args, ""):
		return app.Usagef(cmd, "JOB must not be empty")
	case given("reason") && strings.Join(f.Reasons, "") == "":
		return app.Usagef(cmd, "--reason must not be empty")
	case given("node") && f.Node == "":
		return app.Usagef(cmd, "--node must not be empty")
	case f.Undone && given("reason"):
		return app.Usagef(cmd, "--undone selects the failed, cancelled and missed times, and --reason selects skipped times: use only one of them")
	case !f.Undone && (given("node") || f.yes):
		return app.Usagef(cmd, "--node and --yes require --undone")
	case f.Undone && given("wait") && !f.yes && !f.DryRun:
		return app.Usagef(cmd, "without --yes, --undone only lists the times, so there is nothing to wait for")
	case len(f.Answer.FromTasks) > 0 && len(args) == 0:
		return app.Usagef(cmd, "--from-task names a task of one job: add JOB")
	}
	return checkAnswer(cmd, f.Answer, f.Again, false)
}

func healSkipped(a *app.App, cmd *cobra.Command, client *api.Client, s api.Selection, flags *healFlags) error {
	_, stop := app.StartProgress(cmd, "Queueing the skipped times")
	done, err := client.HealWith(cmd.Context(), s, flags.HealRequest)
	stop()
	if err != nil {
		return err
	}
	err = finishBackfill(a, cmd, client, &done, "they are done or already requested, or the reason is given below", healPreview(cmd, client, s, flags))
	if err == nil && done.Queued+done.LeftOut == 0 && len(flags.Reasons) == 0 && !a.JSON() {
		fmt.Fprintln(cmd.ErrOrStderr(), `Times that were skipped as "calendar", "shadow" or "restored" are included only with --reason. "rota fires" shows the reasons.`)
	}
	adviseUndone(a, cmd, s, done.NotIncluded)
	return err
}

func healUndone(a *app.App, cmd *cobra.Command, client *api.Client, s api.Selection, flags *healFlags) error {
	options := flags.HealRequest
	options.DryRun = options.DryRun || !flags.yes
	_, stop := app.StartProgress(cmd, "Finding the undone times")
	done, err := client.HealWith(cmd.Context(), s, options)
	stop()
	if err != nil {
		return err
	}
	err = finishBackfill(a, cmd, client, &done, "they are already being made up, unless a reason is given below", healPreview(cmd, client, s, flags))
	if a.JSON() {
		return err
	}
	if done.Unscheduled > 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "Not included: %s without a scheduled time. \"rota runs --failed\" lists such runs, and \"rota retry RUN\" repeats one.\n",
			render.Count(done.Unscheduled, "failed run"))
	}
	if done.DryRun && done.Queued > 0 {
		next := "Nothing was started. To run these times, add --yes."
		if flags.Answer.Done {
			next = "Nothing was changed. To mark these times as done, add --yes."
		}
		fmt.Fprintln(cmd.ErrOrStderr(), next)
	}
	return err
}

// healPreview returns a function that repeats a heal as a dry run.
func healPreview(cmd *cobra.Command, client *api.Client, s api.Selection, flags *healFlags) previewFunc {
	return func(period api.Period) (api.Backfilled, error) {
		request := flags.HealRequest
		request.Period, request.DryRun = period, true
		return client.HealWith(cmd.Context(), s, request)
	}
}

// adviseUndone names the failed and cancelled times that a request has not included, if any, and the command for them.
func adviseUndone(a *app.App, cmd *cobra.Command, s api.Selection, u *model.Undone) {
	if u == nil || a.JSON() {
		return
	}
	period := a.FormatTime(u.From)
	if u.Until != u.From {
		period += " to " + a.FormatTime(u.Until)
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "Not included, and still not done: %s (%s), %s. To make up the work: %s\n",
		render.Count(u.Count(), "time"), strings.Join(u.Describe(fmt.Sprintf), ", "), period, u.Command(selectionFlags(s)))
}

// selectionFlags returns the arguments that select the same jobs again.
func selectionFlags(s api.Selection) string {
	var words []string
	if s.Job != "" {
		words = append(words, s.Job)
	}
	if s.Namespace != model.DefaultNamespace {
		words = append(words, "--namespace", s.Namespace)
	}
	for _, label := range s.Labels {
		words = append(words, "--label", label)
	}
	if s.Text != "" {
		words = append(words, "--match", s.Text)
	}
	return input.ShellWords(words...)
}

// writeUndoneTimes lists the first times of a preview, and the times that are left out until a person decides about them.
func writeUndoneTimes(a *app.App, w *app.Output, done *api.Backfilled) {
	undecided := done.Times[:min(len(done.Times), done.Undecided)]
	if taken := done.Times[len(undecided):]; len(taken) > 0 && done.DryRun {
		writeTakenTimes(a, w, taken, done.Queued)
	}
	if len(undecided) == 0 {
		return
	}
	fmt.Fprintf(w, "\nNot done, and left out until you decide what may run again: %s.\n", render.Count(done.Undecided, "time"))
	for _, u := range undecided[:min(len(undecided), maxListedTimes)] {
		fmt.Fprintf(w, "  %s for %s: %s\n", u.JobKey, a.FormatTime(u.Time), render.Clean(u.LeftOut))
		if u.Fix != "" && u.NeedsParams && len(undecided) > 1 { // a question names the first such command
			fmt.Fprintf(w, "    To settle only this time: %s\n", render.Clean(u.Fix))
		}
	}
	writeUnlisted(w, done.Undecided-min(len(undecided), maxListedTimes))
	writeQuestions(w, done.Questions...)
}

func writeTakenTimes(a *app.App, w *app.Output, times []api.UndoneTime, total int) {
	t := &render.Table{Columns: []render.Column{{Title: "JOB", Name: true}, {Title: "TIME"}, {Title: "STATE"}, {Title: "ACTION"}, {Title: "CAUSE", Flexible: true}}}
	listed := times[:min(len(times), maxListedTimes)]
	for _, u := range listed {
		action := "new run"
		if u.Resumes {
			action = "resume"
		} else if u.MarksDone {
			action = "mark as done"
		}
		t.Add(render.Text(u.String()), render.TimeCell(u.Time, a.Now()), render.State(u.State), render.Text(action), render.Text(u.Cause.String()))
	}
	fmt.Fprintln(w)
	w.Table(t)
	writeUnlisted(w, total-len(listed))
	if i := slices.IndexFunc(times, func(u api.UndoneTime) bool { return u.MayHaveRun }); i >= 0 {
		fmt.Fprintf(w, "\nRuns that were lost with their node, such as %s, may have done their work. Check that, or wait until the node has returned.\n", times[i].RunID)
	}
}

func writeUnlisted(w *app.Output, count int) {
	if count > 0 {
		fmt.Fprintf(w, "%d more are not listed; -o json lists up to %d.\n", count, api.MaxUndoneTimes)
	}
}
