package runs

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const queueHelp = `

The times are queued in the cluster, oldest first. Each run uses the job's current version and
receives its scheduled time in ROTA_SCHEDULED_AT. Unless the job allows overlap, such a run
waits for the job's active runs. A time that falls due meanwhile waits for it, and goes before
the rest of the queue. Pausing the job also pauses its queue.`

func backfillFlags(a *app.App, cmd *cobra.Command, options *api.BackfillOptions) {
	cliflag.Period(a, cmd, &options.Period, input.Past)
	cmd.Flags().IntVar(&options.Parallel, "parallel", 1, "number of times of one job to run at once; more than 1 requires overlap = \"allow\"")
	cmd.Flags().BoolVar(&options.DryRun, "dry-run", false, "show the times that would run, and change nothing")
	cmd.Flags().Bool("wait", false, "wait until all times have run, including those already queued; exit with 1 if any is not done")
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error {
		if options.Parallel < 1 || options.Parallel > model.MaxParallel {
			return app.Usagef(cmd, "--parallel %d: must be between 1 and %d", options.Parallel, model.MaxParallel)
		}
		return nil
	}
}

func backfillCommand(a *app.App) *cobra.Command {
	var options api.BackfillOptions
	var again, failed, cancel bool
	var params []string
	var answer model.Answer
	cmd := &cobra.Command{
		Use:   "backfill JOB [--from TIME]",
		Short: "Run a job for past scheduled times",
		Long: `Run a job once for each past scheduled time that has no run: times that were skipped, and times
before the job or its schedule existed. Times that not_before, not_after, a blackout or only_on
excludes are counted but not run. If such times were recorded as skipped, "rota heal" runs them.

--again also repeats the times that have had a run, and an incremental load then covers the whole
period. With --from-task and --keep, it repeats only that task and its dependents.

--failed makes up only the times whose latest run failed, as heal does with --undone, and does
not require --from. With --again, each of them gets a new run that repeats every task. For one
run, use "rota retry"; for a time at which the job was not due, use "rota run --time".

--param sets a parameter for each run of this request. Other parameters keep their defaults.
With other values than the regular ones, the runs are side runs and do not count for their times.

Without flags, the command lists the times that heal and backfill have requested, with their
states.` + queueHelp,
		Example: `  rota backfill report --from 2026-09-01 --to 2026-10-01
  rota backfill report --failed`,
		Args: cobra.ExactArgs(1),
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			key := a.JobKey(args[0])
			switch {
			case !cliflag.AnyBesides(cmd):
				return app.Listing[api.BackfillState]{Table: backfillsTable, Records: "requests", Empty: "No past times have been requested. Use --from to request some.",
					Fetch: func(page api.Page) (api.List[api.BackfillState], error) {
						return client.BackfillStates(cmd.Context(), key, page)
					},
				}.Show(a, cmd)
			case a.Watching():
				return app.Usagef(cmd, "--watch applies to the list of requested times: use it without other flags, or use --wait")
			case cancel && !cliflag.AnyBesides(cmd, "cancel"):
				return cancelBackfills(a, cmd, client, key)
			case cancel || options.From == "" && !failed:
				return app.Usagef(cmd, "specify --from or --failed, or use --cancel without other flags")
			}
			if err := checkAnswer(cmd, answer, again, !failed); err != nil {
				return err
			}
			return backfill(a, cmd, client, key, api.BackfillRequest{BackfillOptions: options, Again: again, Failed: failed, Answer: answer}, params)
		}),
	}
	backfillFlags(a, cmd, &options)
	cmd.Flags().BoolVar(&again, "again", false, "also run times that already have a run; with --failed, start new runs instead of resuming")
	answerFlags(cmd, &answer)
	cmd.Flags().BoolVar(&failed, "failed", false, "run only the times whose latest run failed")
	cmd.Flags().StringArrayVar(&params, "param", nil, "set a parameter of the job, as NAME=VALUE; may be repeated")
	cmd.Flags().BoolVar(&cancel, "cancel", false, "remove the job's queued times, including the times that heal queued")
	return a.WithWatch(cmd)
}

// backfill queues past times of a job. pairs are the values of --param.
func backfill(a *app.App, cmd *cobra.Command, client *api.Client, key model.JobKey, request api.BackfillRequest, pairs []string) (err error) {
	if request.Params, err = paramsOf(pairs); err != nil {
		return app.Usage(cmd, err)
	}
	_, stop := app.StartProgress(cmd, "Queueing the times")
	done, err := client.BackfillWith(cmd.Context(), key, request)
	stop()
	if err != nil {
		return withParamAdvice(cmd, client, key, err)
	}
	preview := func(period api.Period) (api.Backfilled, error) {
		request.Period, request.DryRun = period, true
		return client.BackfillWith(cmd.Context(), key, request)
	}
	if request.Failed {
		err = finishBackfill(a, cmd, client, &done, "they are already being made up, unless a reason is given below", preview)
		adviseUndone(a, cmd, api.Selection{Namespace: key.Namespace, Job: key.Name}, done.NotIncluded)
		return err
	}
	if request.Again {
		return finishBackfill(a, cmd, client, &done, "they are queued or running, unless a reason is given below", preview)
	}
	return finishBackfill(a, cmd, client, &done, "they are running, have run, or may have run; --failed repeats the failed times, and --again repeats all finished and cancelled times", preview)
}

func cancelBackfills(a *app.App, cmd *cobra.Command, client *api.Client, key model.JobKey) error {
	done, err := client.CancelBackfills(cmd.Context(), key)
	if err != nil {
		return err
	}
	return a.Say(cmd, done, `Removed %s from the queue of %s. Runs that were already created continue; use "rota cancel" to stop them.`, render.Count(done.Times, "time"), key)
}

// previewFunc repeats a heal or a backfill for a period as a dry run.
type previewFunc func(api.Period) (api.Backfilled, error)

// finishBackfill prints the result of a backfill or a heal, and waits for its runs if --wait is given.
func finishBackfill(a *app.App, cmd *cobra.Command, client *api.Client, done *api.Backfilled, leftOut string, preview previewFunc) error {
	err := showBackfilled(a, cmd, done, leftOut)
	if wait, _ := cmd.Flags().GetBool("wait"); err != nil || !wait || done.DryRun {
		return err
	}
	failed, dropped, err := waitForQueue(cmd, client, done)
	if err == nil && dropped > 0 {
		err = explainDropped(cmd, done, dropped, preview)
	}
	switch {
	case err != nil:
		return err
	case failed > 0:
		return fmt.Errorf(`%s failed or ended as cancelled; "rota backfill JOB" lists the results, and "rota why JOB" the next step`, render.Count(failed, "run"))
	case done.Undecided > 0:
		return fmt.Errorf("%s left out and still not done", render.Count(done.Undecided, "time"))
	case marksDone(cmd) && done.Queued > 0:
		fmt.Fprintf(cmd.ErrOrStderr(), "Finished: %s marked as done.\n", render.Count(done.Queued, "time"))
	case dropped > 0:
		fmt.Fprintf(cmd.ErrOrStderr(), "Finished: %s succeeded, and later runs have covered %s.\n", render.Count(max(done.Queued-dropped, 0), "run"), render.Count(dropped, "time"))
	case done.Queued > 0:
		fmt.Fprintf(cmd.ErrOrStderr(), "Finished: %s succeeded.\n", render.Count(done.Queued, "run"))
	}
	return nil
}

// explainDropped returns the error for the times that have left the queue without a run, or nil if later runs have covered
// them. It prints the questions that have arisen since the request.
func explainDropped(cmd *cobra.Command, done *api.Backfilled, dropped int, preview previewFunc) error {
	period := api.Period{To: done.To.String()}
	if done.From != 0 {
		period.From = done.From.String()
	}
	switch now, err := preview(period); {
	case err == nil && now.Undecided > done.Undecided:
		writeQuestions(cmd.ErrOrStderr(), now.Questions...)
		return fmt.Errorf("%s did not run, because a doubt has arisen since the request", render.Count(now.Undecided-done.Undecided, "time"))
	case err == nil && now.Covered-done.Covered >= dropped:
		return nil
	case api.ErrorCode(err) == api.CodeConflict:
		return fmt.Errorf("%s did not run, and the request would now be refused: %w", render.Count(dropped, "time"), err)
	}
	return fmt.Errorf(`%s did not run, because the queue was cancelled or the job was changed or deleted; "rota backfill JOB" lists the results`, render.Count(dropped, "time"))
}

func showBackfilled(a *app.App, cmd *cobra.Command, done *api.Backfilled, leftOut string) error {
	return a.Show(cmd, done, func(w *app.Output) {
		verb := "Queued"
		if done.DryRun {
			verb = "Would queue"
		}
		period := "up to " + a.FormatTime(done.To)
		if done.From != 0 {
			period = "from " + a.FormatTime(done.From) + " to " + a.FormatTime(done.To)
		}
		if marksDone(cmd) {
			period += ", to be marked as done without running"
		}
		fmt.Fprintf(w, "%s %s %s.\n", verb, render.Count(done.Queued, "time"), period)
		if other := done.LeftOut - done.Undecided; other > 0 {
			fmt.Fprintf(w, "Left out %d: %s.\n", other, leftOut)
		}
		if done.Covered > 0 {
			fmt.Fprintf(w, "Not needed: later runs have done the work of %s.\n", render.Count(done.Covered, "time"))
		}
		for _, j := range done.Jobs {
			writeExcluded(w, j.Excluded)
		}
		if len(done.Jobs) == 0 {
			return
		}
		t := &render.Table{Columns: []render.Column{
			{Title: "JOB", Name: true}, {Title: "QUEUED", Right: true}, {Title: "LEFT OUT", Right: true}, {Title: "FIRST"}, {Title: "LAST"}, {Title: "NOTE", Whole: true},
		}}
		for _, j := range done.Jobs {
			t.Add(render.Text(j.String()), render.Text(fmt.Sprint(j.Queued)), render.Text(fmt.Sprint(j.LeftOut)),
				render.TimeCell(j.First, a.Now()), render.TimeCell(j.Last, a.Now()), render.Text(j.Note))
		}
		w.Table(t)
		if part := done.Jobs[0].Part; part != nil && done.DryRun {
			fmt.Fprintln(w)
			writePart(w, part)
		}
		writeUndoneTimes(a, w, done)
	})
}

// writeExcluded reports the times that a backfill left out because the job's schedules exclude them.
func writeExcluded(w io.Writer, e api.ExcludedTimes) {
	if e.Bounds > 0 {
		fmt.Fprintf(w, "Left out %d before not_before or after not_after; change the schedule to include them.\n", e.Bounds)
	}
	if e.Blackout > 0 {
		fmt.Fprintf(w, "Left out %d in a blackout; \"rota heal --reason blackout --since TIME\" runs the times that were skipped.\n", e.Blackout)
	}
	if e.Calendar > 0 {
		fmt.Fprintf(w, "Left out %d on days that only_on excludes; \"rota heal --reason calendar --since TIME\" runs the times that were skipped.\n", e.Calendar)
	}
}

func backfillsTable(times []api.BackfillState, now time.Time) *render.Table {
	t := &render.Table{Columns: []render.Column{{Title: "FOR"}, {Title: "STATE"}, {Title: "RUN"}, {Title: "TRIGGER"}, {Title: "REQUESTED"}, {Title: "BY", Flexible: true}}}
	blocked := slices.IndexFunc(times, func(b api.BackfillState) bool { return b.Blocked != "" })
	if blocked >= 0 {
		t.Columns = append(t.Columns, render.Column{Title: "BLOCKED BECAUSE", Whole: true})
	}
	for i := range times {
		b := &times[i]
		state := cmp.Or(string(b.Result), "active")
		if b.Queued {
			state = "queued"
		} else if b.Covered {
			state = "covered"
		}
		cells := []render.Cell{render.TimeCell(b.Time, now), render.State(state), render.RunID(b.RunID), render.Text(b.Trigger), render.TimeCell(b.RequestedAt, now), render.Text(b.By)}
		if i == blocked { // the reason is the same for all queued times
			cells = append(cells, render.Text(b.Blocked))
		} else if blocked >= 0 {
			cells = append(cells, render.Text(""))
		}
		t.Add(cells...)
	}
	return t
}
