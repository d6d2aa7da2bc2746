package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// LogStreams holds the values of "rota logs --stream".
var LogStreams = []string{"both", "stdout", "stderr"}

// anyShard is a value of --shard that means each.
const anyShard = "-1"

// logOptions are the flags of rota logs.
type logOptions struct {
	task, shard string
	attempt     int
	stream      string
	tail        int64
	follow, raw bool
	lines       int64
	// period has the value of --since as its start.
	period     api.Period
	grep       string
	ignoreCase bool
	runs       int
	failed     bool
	limit      int
}

// query returns the parts of a request that are the same for all attempts.
func (o *logOptions) query() api.LogQuery {
	return api.LogQuery{Stream: o.stream, Tail: o.tail, Lines: o.lines, Since: o.period.From}
}

// sinceTime returns the time of --since, or 0.
func (o *logOptions) sinceTime(now time.Time) model.Time {
	if t, err := input.Time(o.period.From, now, input.Past); o.period.From != "" && err == nil {
		return model.At(t)
	}
	return 0
}

const logsHelp = `Print the output of a run. If you name a job, the command uses its newest run that has started,
or else its newest run that is due.

Without TASK, it prints the output of each task in turn. For a shard with several attempts, it
prints the newest attempt, unless --attempt selects another; -f follows all attempts. --lines,
--since and --tail apply separately to stdout and stderr of each attempt. --lines and --tail count
back from the moment when the attempt's node responds. With -f, they do not apply to a running
attempt that has to wait for its turn: it shows everything that it has printed while waiting.

The output of a called run stands in place of the task that called it. The lines of a per_node
task begin with the name of their host, unless --shard selects one host. With -f, up to 16 hosts
are printed as they write, and the others at the latest when they end.

For a task that waits for approval or for another run, the question or that run is printed to
standard error, after the output so far.

--failed prints only the tasks and shards that failed, each under its name. If you name a job,
it uses the job's newest failed run. A note on standard error says if --limit left some out.

--grep prints only the lines that match a regular expression (RE2 syntax, similar to grep -E).
It searches all attempts of a run, or of a job's newest runs, including the runs that they have
called. It prefixes each line with the attempt that printed it. With -o json, it prints one object
for each line.

The output comes from the node that ran the attempt. If that node is gone or does not respond
within five seconds, the command reads the copy on another server or in the output store.
Without a copy, it prints the last 4 KiB of each attempt that has ended. With -f, it waits up to
a minute for the node of a running attempt, and continues at the same byte when a connection
breaks or an agent is replaced. If the server fails, it continues through another one in --addr.

The exit code is 1 if some of the output is missing, or if no line matches. The reason is
printed to standard error. Output that the task's output_limit cut off is also noted there, but
does not change the exit code.

A terminal receives only text and colors. Other control characters and escape sequences, which
could move the cursor, set the title or fill the clipboard, are removed unless you set --raw.
Files and pipes receive every byte, except that --grep replaces bytes that are not valid UTF-8.`

func logsCommand(a *app.App) *cobra.Command {
	var o logOptions
	cmd := &cobra.Command{
		Use:   "logs RUN|JOB [TASK]",
		Short: "Print or search the output of a run",
		Long:  logsHelp,
		Example: `  rota logs backup -f
  rota logs backup --lines 50
  rota logs etl --failed
  rota logs 01JB2K7Q load --since 10m
  rota logs backup --grep 'error|timed out' -i --runs 100`,
		Args:    cobra.RangeArgs(1, 2),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return o.check(cmd) },
		RunE: a.WithClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) == 2 {
				o.task = input.Name(args[1])
			}
			if o.grep != "" {
				return searchLogs(a, cmd, client, &o, args[0])
			}
			return printLogs(a, cmd, client, &o, args[0])
		}),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.shard, "shard", "", "only this `SHARD`, by number or name (default all)")
	flags.IntVar(&o.attempt, "attempt", 0, "only this attempt (default the newest)")
	flags.StringVar(&o.stream, "stream", "both", "stream to print: "+strings.Join(LogStreams, ", "))
	flags.Int64Var(&o.tail, "tail", 0, "start this many bytes before the end; for lines, use --lines (default all)")
	flags.Int64Var(&o.lines, "lines", 0, "start this many lines before the end (default all)")
	flags.Var(cliflag.Since(a, &o.period), "since", "start at the lines printed at this time, such as 10m, 09:30 or 2026-03-01")
	flags.StringVar(&o.grep, "grep", "", "print only the lines that match this `REGEXP`")
	flags.BoolVarP(&o.ignoreCase, "ignore-case", "i", false, "make --grep case-insensitive")
	flags.IntVar(&o.runs, "runs", defaultSearchRuns, "number of the job's newest runs that --grep searches")
	flags.BoolVarP(&o.follow, "follow", "f", false, "keep printing output until the run ends")
	flags.BoolVar(&o.failed, "failed", false, "only the tasks and shards that failed")
	flags.IntVar(&o.limit, "limit", defaultFailures, "maximum number of failures that --failed prints; 0 prints all")
	addRawFlag(flags, &o.raw)
	return cmd
}

// printLogs prints the output of the run or the job with this name.
func printLogs(a *app.App, cmd *cobra.Command, client *api.Client, o *logOptions, name string) (err error) {
	ctx := cmd.Context()
	f := &follower{
		client: client, out: cmd.OutOrStdout(), notes: cmd.ErrOrStderr(),
		query: o.query(), want: o.wants, task: o.task, raw: o.raw, now: a.Now,
		oneShard: o.shard != "" && o.shard != anyShard, printCalled: printCalledRun,
	}
	f.reset()
	var run api.Run
	printRun := o.print
	if o.failed {
		printRun, f.printCalled = o.printFailed, o.printFailedCall
		run, err = findFailedRun(ctx, a, client, f.notes, name)
	} else {
		run, err = findRun(ctx, a, client, f.notes, name, true, api.RunPart{Task: o.task})
	}
	if err != nil {
		return err
	}
	if err := printRun(ctx, f, &run); err != nil || !f.incomplete {
		return err
	}
	return errIncomplete
}

// addRawFlag is for every command that prints what jobs have written.
func addRawFlag(flags *pflag.FlagSet, raw *bool) {
	flags.BoolVar(raw, "raw", false, "keep control characters and escape sequences when printing to a terminal")
}

func (o *logOptions) check(cmd *cobra.Command) error {
	switch n, _ := strconv.Atoi(o.shard); {
	case n < 0 && o.shard != anyShard:
		return app.Usagef(cmd, "--shard %d is negative", n)
	case o.attempt < 0:
		return app.Usagef(cmd, "--attempt %d is negative; attempts count from 1", o.attempt)
	case o.tail < 0:
		return app.Usagef(cmd, "--tail %d is negative", o.tail)
	case cmd.Flags().Changed("lines") && o.lines < 1:
		return app.Usagef(cmd, "--lines %d: must be at least 1", o.lines)
	default:
		return cmp.Or(cliflag.CheckChoice(cmd, "stream", LogStreams), o.checkFailed(cmd), o.checkSearch(cmd))
	}
}

func (o *logOptions) checkSearch(cmd *cobra.Command) error {
	given := cmd.Flags().Changed
	switch {
	case !given("grep") && (given("runs") || given("ignore-case")):
		return app.Usagef(cmd, "--runs and --ignore-case require --grep")
	case !given("grep"):
		return nil
	case o.grep == "":
		return app.Usagef(cmd, "--grep is empty: give a regular expression")
	case o.follow:
		return app.Usagef(cmd, `--grep cannot be combined with --follow; use "rota logs -f RUN | grep PATTERN"`)
	case o.runs < 1 || o.runs > maxSearchRuns:
		return app.Usagef(cmd, "--runs %d: must be between 1 and %d", o.runs, maxSearchRuns)
	}
	return nil
}

func (o *logOptions) wants(a attempt) bool {
	return (o.task == "" || a.ref.Task == o.task) &&
		(o.shard == "" || o.shard == anyShard || isShard(o.shard, a.ref.Shard, a.label)) &&
		(o.attempt == 0 || a.ref.Attempt == o.attempt)
}

func (o *logOptions) print(ctx context.Context, f *follower, run *api.Run) error {
	if err := checkTask(run, o.task); err != nil {
		return err
	}
	fmt.Fprint(f.notes, numericName(run, o.task, o.shard))
	if err := checkHasOutput(run, o.task); err != nil {
		return err
	}
	if o.follow {
		ended, err := f.follow(ctx, run.ID)
		if err == nil && len(f.shown)+len(f.announced) == 0 { // which is no error of who waits for it
			fmt.Fprintf(f.notes, "There is no output: %s\n", describe.Sentence(o.noOutput(&ended).Error()))
		}
		return err
	}
	defer f.noteWaits(run)
	attempts := o.choose(f.attemptsOf(run))
	if len(attempts) == 0 && o.task == "" && slices.ContainsFunc(run.Tasks, func(t api.Task) bool { return hasNote(&t) }) {
		return nil
	}
	if len(attempts) == 0 {
		return o.noOutput(run)
	}
	return f.printAll(ctx, run, attempts, len(attempts) > 1)
}

// printCalledRun prints the newest attempts of a called run. The options that select attempts apply only to its caller.
func printCalledRun(ctx context.Context, f *follower, run *api.Run) error {
	defer f.noteWaits(run)
	attempts := new(logOptions).choose(f.attemptsOf(run))
	return f.printAll(ctx, run, attempts, len(attempts) > 1)
}

// checkHasOutput refuses a named task that runs on no node and calls no job, and says where to look instead.
func checkHasOutput(run *api.Run, name string) error {
	for i := range run.Tasks {
		if t := &run.Tasks[i]; t.Name == name && t.WaitDriver != "" && !(&model.Task{Driver: t.WaitDriver}).CallsJob() {
			return fmt.Errorf(`task %s has the driver %s, which writes no output; "rota status %s" shows its state`, name, t.WaitDriver, run.ID)
		}
	}
	return nil
}

// hasNote reports whether a task has a note in place of output: its question, or the run that it waits for.
func hasNote(t *api.Task) bool {
	return waitsForApproval(t) || len(t.Items) > 0 && t.Items[0].Wait.Is(model.WaitRun)
}

// noOutput returns the error for a run in which no selected attempt has output.
func (o *logOptions) noOutput(run *api.Run) error {
	hasWaited := slices.ContainsFunc(run.Tasks, func(t api.Task) bool { return t.WaitDriver != "" && t.StartedAt != 0 })
	if o.task == "" && hasWaited && len(startedAttempts(run)) == 0 {
		return fmt.Errorf(`run %s (%s) has started only tasks that wait, and these write no output; "rota status %[1]s" shows their results`, run.ID, run.State)
	}
	text := fmt.Sprintf("no matching attempt has started in run %s, which is %s: \"rota status %s\" shows why", run.ID, run.State, run.ID)
	if !run.State.Ended() {
		text += ", and -f waits for it"
	}
	return errors.New(text)
}

// choose returns what is wanted: the newest attempt of each shard, unless one
// is named.
func (o *logOptions) choose(attempts []attempt) []attempt {
	var chosen []attempt
	for _, a := range attempts {
		if !o.wants(a) {
			continue
		}
		if n := len(chosen); n > 0 && chosen[n-1].ref.Task == a.ref.Task && chosen[n-1].ref.Shard == a.ref.Shard {
			chosen[n-1] = a
			continue
		}
		chosen = append(chosen, a)
	}
	return chosen
}
