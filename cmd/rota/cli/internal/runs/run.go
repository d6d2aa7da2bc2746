package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// errRunFailed: the run that was waited for did not succeed.
var errRunFailed = errors.New("the run did not succeed")

// runOptions are the flags of rota run.
type runOptions struct {
	wait, follow, quiet, raw bool
	key                      string
	params, asked            []string
	tasks, fromTasks         []string
	again, keep              bool
	times                    runTimes
	nodes                    nodeFlags
}

const runHelp = `Start a run of a job. Use --param to set the job's parameters, or --ask-param for a sensitive one. With
--wait, the command returns when the run ends, and fails if the run fails. --follow also prints the
run's output. With --idempotency-key, repeating the command returns the same run.

--node and --node-label limit the run to some of the nodes that the job may use. --dry-run lists
those nodes.

--from-task runs only a task and its dependents, and --task only the named tasks, as a side run. The
outputs of other tasks come from the job's last success. Their files may be gone, so leaving out an
earlier task needs --keep, or make_up = "keep" in the job. --dry-run lists what would run.

--time sets run.time, the time whose data the run processes. A date or a time without an offset
is in the job's time zone. If the job was due then, or once on that date, the run gets the params
of that time and counts for it. It runs every task, so it needs --again if any work of that time has
succeeded. To make up failed times without repeating what has succeeded,
"rota heal --undone --since TIME"; for a range of times, use "rota backfill".

If you change the params or the nodes of a job that starts by itself, the run is a side run: it
starts no follower, satisfies no wait, and does not count for the job's regular work.

--at and --in delay the run by up to 366 days. For --at, a time without an offset is in the zone
of --tz. Until it starts, the run is pending and affects no other run. "rota runs" lists it, and
"rota cancel" cancels it. The run uses the version of the job that is current when you request
it.

With --follow -q, the output is the result, so the exit code is also 1 if some of it is missing.
A task can outrun its reader once it has printed more than its output_limit.

With a command after --, run that command once on each selected node, without a job. This requires
the right to apply jobs. A single argument is a script for bash, and several arguments are a program
with its arguments. The output is printed with the name of its node, unless you pass --wait. The
exit code is 0 only if the command has succeeded on every selected node that is in service, and
no output is missing. If standard input is a pipe or a file, pass it on with --stdin, or add
</dev/null.`

func runCommand(a *app.App) *cobra.Command {
	var o runOptions
	var adHoc adHocFlags
	cmd := &cobra.Command{
		Use:   "run JOB | -- COMMAND",
		Short: "Start a run of a job, or run a command on many nodes",
		Long:  runHelp,
		Example: `  rota run nightly-report --param day=2026-03-01 --follow
  rota run export --time 2026-03-01
  rota run cleanup --in 2h
  rota run restart --node web1 --node web2
  rota run --node-label role=web -- uptime`,
		Args: func(cmd *cobra.Command, args []string) error {
			if isAdHoc(cmd) {
				return nil
			}
			return cobra.ExactArgs(1)(cmd, args)
		},
		PreRunE: func(cmd *cobra.Command, args []string) error {
			if err := adHoc.checkRunArguments(cmd, args); err != nil {
				return app.Usage(cmd, err)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if isAdHoc(cmd) { // its words must not be taken for the name of a job
				return a.WithClient(func(cmd *cobra.Command, client *api.Client, _ []string) error {
					return adHoc.run(a, cmd, client, args, o)
				})(cmd, nil)
			}
			return a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
				return runJob(a, cmd, client, a.JobKey(args[0]), o)
			})(cmd, args)
		},
	}
	flags := cmd.Flags()
	flags.StringArrayVar(&o.params, "param", nil, "set a parameter of the job, as NAME=VALUE; may be repeated")
	flags.StringArrayVar(&o.asked, "ask-param", nil, "prompt for the value of the sensitive parameter `NAME` without showing it, or read it from standard input; may be repeated")
	flags.StringVar(&o.key, "idempotency-key", "", "key that makes the command safe to repeat: the same key returns the same run")
	flags.StringVar(&o.times.runTime, "time", "", "set run.time to this `TIME`, such as 2026-03-01 (default: the start of the run)")
	flags.StringArrayVar(&o.fromTasks, "from-task", nil, "run only this `TASK` and the tasks that follow it; may be repeated")
	flags.StringArrayVar(&o.tasks, "task", nil, "run only this `TASK`; may be repeated")
	flags.BoolVar(&o.keep, "keep", false, "with --from-task or --task, run even if the results of earlier tasks may be gone or replaced")
	flags.BoolVar(&o.again, "again", false, "with --time, run even if that repeats work that has succeeded, or loads data again")
	flags.StringVar(&o.times.at, "at", "", "start the run at this `TIME`, such as 18:30 or \"2026-03-01 02:30\"")
	flags.Var((*input.DurationFlag)(&o.times.in), "in", "start the run after this duration, such as 90m")
	o.nodes.add(cmd)
	adHoc.add(cmd)
	o.watchFlags(cmd)
	return cmd
}

func runJob(a *app.App, cmd *cobra.Command, client *api.Client, key model.JobKey, o runOptions) error {
	params, badParams := paramsOf(o.params)
	nodes, badNodes := o.nodes.selection()
	if err := cmp.Or(badParams, badNodes); err != nil {
		return app.Usage(cmd, err)
	}
	isPart := len(o.tasks)+len(o.fromTasks) > 0
	if len(o.tasks) > 0 && len(o.fromTasks) > 0 {
		return app.Usagef(cmd, "--task runs only the named tasks, and --from-task also their dependents: use one of them")
	}
	if o.keep && !isPart {
		return app.Usagef(cmd, "--keep requires --from-task or --task")
	}
	if o.nodes.dryRun && !isPart {
		found, err := client.JobNodes(cmd.Context(), key, nodes)
		if err != nil {
			return err
		}
		return showRunNodes(a, cmd, found)
	}
	request := api.RunOptions{Params: params, IdempotencyKey: o.key, Again: o.again, Nodes: nodes, Tasks: o.tasks, FromTasks: o.fromTasks, Keep: o.keep}
	if err := o.times.addTo(&request, cmd, client, a.Now()); err != nil {
		return err
	}
	if err := askParams(cmd, client, key, o.asked, params); err != nil {
		return err
	}
	if o.nodes.dryRun {
		plan, err := client.PlanRun(cmd.Context(), key, request)
		if err != nil {
			return withParamAdvice(cmd, client, key, err)
		}
		return a.Show(cmd, plan, func(w *app.Output) { writePart(w, &plan) })
	}
	run, err := startRun(a, cmd, client, key, request, &o.times)
	if err != nil {
		return withParamAdvice(cmd, client, key, err)
	}
	if !o.quiet && !a.JSON() {
		noteWhatCounts(a, cmd, &run.Run)
	}
	return sayStarted(a, cmd, client, &run, o, "started")
}

// startRun sends a request for a run. A time of day such as --at 18:30 moves to the next day once it has passed, so a repeated
// command that is refused asks again with the time that it meant a day ago. Its key is known by then, so that starts nothing.
func startRun(a *app.App, cmd *cobra.Command, client *api.Client, key model.JobKey, request api.RunOptions, times *runTimes) (api.Run, error) {
	run, err := client.StartRun(cmd.Context(), key, request)
	if reason, _ := api.ErrorReason(err); reason != api.ReasonKeyReused {
		return run, err
	}
	earlier := request
	if times.addTo(&earlier, cmd, client, a.Now().AddDate(0, 0, -1)) != nil || earlier.At == request.At && earlier.Time == request.Time {
		return run, err
	}
	return client.StartRun(cmd.Context(), key, earlier)
}

// noteWhatCounts says if a new run is a side run, or counts for a past time.
func noteWhatCounts(a *app.App, cmd *cobra.Command, run *model.Run) {
	if run.Selection != nil {
		noteElsewhere(cmd, run.Selection.Elsewhere)
	}
	if run.Side && run.Part != nil {
		fmt.Fprintln(cmd.ErrOrStderr(), "This is a side run, because it has only some tasks. It starts no follower, and does not count for the job's regular work.")
	} else if run.Side {
		fmt.Fprintln(cmd.ErrOrStderr(), "This is a side run, because its params or nodes differ from the regular ones. It starts no follower, and does not count for the job's regular work.")
	} else if run.For != 0 {
		fmt.Fprintf(cmd.ErrOrStderr(), "This run counts for the job's time %s.\n", a.FormatTime(run.For))
	}
}

// runTimes are the flags --time, --at and --in.
type runTimes struct {
	runTime, at string
	in          time.Duration
}

// addTo checks the flags and puts them into a request. Durations are passed on, so that they count from cluster time.
func (t *runTimes) addTo(request *api.RunOptions, cmd *cobra.Command, client *api.Client, now time.Time) error {
	given := cmd.Flags().Changed
	if _, err := input.Time(t.runTime, now, input.Past); given("time") && err != nil {
		return app.Usagef(cmd, "--time: %w", err)
	}
	switch _, err := input.Time(t.at, now, input.Future); {
	case given("at") && given("in"):
		return app.Usagef(cmd, "--at cannot be combined with --in")
	case given("at") && err != nil:
		return app.Usagef(cmd, "--at: %w", err)
	case given("in") && t.in <= 0:
		return app.Usagef(cmd, "--in %s: must be a positive duration", t.in)
	}
	request.Time, request.At = t.runTime, t.at
	if wall, isLocal := input.WallTime(t.runTime, now, input.Past); isLocal && given("tz") {
		request.Time = input.LocalTime(wall, now.Location()).Format(time.RFC3339Nano)
	}
	if wall, isLocal := input.WallTime(t.at, now, input.Future); isLocal {
		request.At = input.LocalTime(wall, now.Location()).Format(time.RFC3339Nano)
	} else if given("in") {
		request.At = t.in.String()
	}
	return nil
}

// delaySentence says when a delayed run starts.
func delaySentence(run *api.Run, now time.Time) string {
	return fmt.Sprintf("Run %s of %s will start at %s.", run.ID, run.JobKey(), render.TimeWithAge(run.WakeAt, now))
}

// watchFlags are the flags of every command that starts something.
func (o *runOptions) watchFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&o.wait, "wait", false, "wait until the run ends, and exit with 1 if it fails")
	flags.BoolVar(&o.follow, "follow", false, "print the run's output until it ends")
	addRawFlag(flags, &o.raw)
	flags.BoolVarP(&o.quiet, "quiet", "q", false, "print only the run's ID, or with --follow only its output")
}

func sayRun(a *app.App, cmd *cobra.Command, run *api.Run, quiet bool, format string, args ...any) error {
	if quiet && !a.JSON() {
		format, args = "%s", []any{run.ID}
	}
	return a.Say(cmd, run, format, args...)
}

const repeatSentence = "Nothing was started: the key belongs to an earlier run."

// sayStarted says what was done with a run, or waits for its end.
func sayStarted(a *app.App, cmd *cobra.Command, client *api.Client, run *api.Run, o runOptions, done string) error {
	if o.wait || o.follow {
		return watchRun(a, cmd, client, run, o, done)
	}
	if run.Repeated {
		return sayRun(a, cmd, run, o.quiet, "%s %s", repeatSentence, endSentence(&run.Run))
	}
	if run.Delayed() {
		return sayRun(a, cmd, run, o.quiet, `%s "rota cancel %s" cancels it.`, delaySentence(run, a.Now()), run.ID)
	}
	if o.quiet || a.JSON() {
		return a.Say(cmd, run, "%s", run.ID)
	}
	return a.Say(cmd, run, "%s", startSentence(cmd.Context(), a, client, run, o, done))
}

// startSentence returns the message that confirms a request. If the run has to wait, the message calls it accepted.
func startSentence(ctx context.Context, a *app.App, client *api.Client, run *api.Run, o runOptions, done string) string {
	switch why := whyNotStarted(ctx, a, client, run); {
	case why == "":
	case o.follow: // the follower explains the wait
		done = "accepted"
	default:
		done = "accepted and waits" + render.Clean(why)
	}
	return fmt.Sprintf("Run %s of %s has been %s.", run.ID, run.JobKey(), done)
}

// startsWithin is how long a run may take to start before the command reports that it waits.
const startsWithin = time.Second

// whyNotStarted returns why a run does not start at once, as text that follows the word "waits". It returns "" if the run
// has started or the reason is unknown.
func whyNotStarted(ctx context.Context, a *app.App, client *api.Client, requested *api.Run) string {
	ctx, cancel := context.WithTimeout(ctx, startsWithin)
	defer cancel()
	why, after := "", uint64(0)
	if requested.StartedAt == 0 {
		why = reasonToWait(requested, a.Zone())
	}
	for {
		run, index, err := client.Run(ctx, requested.ID, api.Read{After: after, Wait: startsWithin})
		switch {
		case err != nil:
			return why
		case run.StartedAt != 0 || run.State.Ended():
			return ""
		}
		why = reasonToWait(&run, a.Zone())
		if index <= after {
			return why // nothing has changed for that long
		}
		after = index
	}
}

func reasonToWait(run *api.Run, zone *time.Location) string {
	if why := waitsFor(run, zone); why != "" {
		return " " + why
	}
	for _, shard := range shardsOf(run) {
		if why := shard.Waiting; why != "" {
			return ": " + why
		}
	}
	return ""
}

// watchRun waits for the end of a run. done says what has just happened to the run, such as "started" or "resumed".
// With --follow, only the run's output goes to stdout.
func watchRun(a *app.App, cmd *cobra.Command, client *api.Client, started *api.Run, o runOptions, done string) error {
	notes := cmd.ErrOrStderr()
	switch {
	case o.quiet:
	case started.Repeated:
		fmt.Fprintln(notes, repeatSentence)
	case started.Delayed():
		fmt.Fprintln(notes, delaySentence(started, a.Now()))
	default:
		fmt.Fprintln(notes, startSentence(cmd.Context(), a, client, started, o, done))
	}
	run, whole, err := untilEnd(a, cmd, client, started.ID, o)
	if api.ErrorCode(err) == api.CodeNotFound {
		return runIsGone(started.ID)
	}
	if err != nil {
		if errors.Is(err, context.Canceled) {
			fmt.Fprintf(notes, "The run continues; \"rota cancel %s\" stops it.\n", started.ID)
		}
		return err
	}
	if o.follow {
		if !o.quiet {
			fmt.Fprintln(notes, endSentence(&run.Run))
		}
	} else if err := sayRun(a, cmd, &run, o.quiet, "%s", endSentence(&run.Run)); err != nil {
		return err
	}
	if run.State != model.RunSucceeded {
		return fmt.Errorf("%w: \"rota status %s\" shows why", errRunFailed, run.ID)
	}
	if o.quiet && !whole { // the output is the result
		return succeededIncomplete(&run)
	}
	return nil
}

// succeededIncomplete is the error for a run that has succeeded, but whose output was not all printed.
func succeededIncomplete(run *api.Run) error {
	return fmt.Errorf("%w, although run %s has succeeded: \"rota logs %[2]s\" prints what is stored", errIncomplete, run.ID)
}

// untilEnd returns a run once it has ended. whole is false if the command follows the run and has missed some output.
func untilEnd(a *app.App, cmd *cobra.Command, client *api.Client, id string, o runOptions) (run api.Run, whole bool, err error) {
	if !o.follow {
		run, err = waitRun(cmd.Context(), client, id)
		return run, true, err
	}
	f := &follower{client: client, out: cmd.OutOrStdout(), notes: cmd.ErrOrStderr(), raw: o.raw, quiet: o.quiet, now: a.Now}
	run, err = f.follow(cmd.Context(), id)
	return run, !f.incomplete && !f.truncated, err
}

// endSentence reports how a run has ended. It omits the duration of a retried run, which would include the wait for
// the retry.
func endSentence(run *model.Run) string {
	text := fmt.Sprintf("Run %s of %s: %s", run.ID, run.JobKey(), run.ShownState())
	if run.StartedAt != 0 && run.EndedAt != 0 && run.Retries == 0 {
		text += " in " + render.Took(run.ActiveFrom(), run.EndedAt, time.Time{})
	}
	if why := describe.Failure(run); why != "" {
		text += ": " + render.Clean(why)
	}
	return text + "."
}
