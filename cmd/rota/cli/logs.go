package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

var logStreams = []string{"both", "stdout", "stderr"}

// anyShard is a value of --shard that means each.
const anyShard = "-1"

// logOptions are the flags of rota logs.
type logOptions struct {
	task, shard string
	attempt     int
	stream      string
	tail        int64
	follow, raw bool
}

func (a *app) logsCommand() *cobra.Command {
	var o logOptions
	cmd := &cobra.Command{
		Use:   "logs RUN|JOB [TASK]",
		Short: "Print what a run wrote",
		Long: `Print the output of a run, or of the newest run of a job that has started: of one task,
or of each in turn. Of a shard with several attempts it prints the newest one, unless
--attempt names another. -f follows them all.

The output comes from the node that holds it. If that node does not respond within five
seconds, the command prints the last 4 KiB of each attempt that has ended, which the
cluster replicates. With -f it waits up to a minute for the node of a running attempt.
It continues at the same byte when a connection breaks or an agent is replaced.

The exit code is 1 if some of the output is missing. Standard error has the reason, such
as a full disk, or an agent of an older version that stopped while it sent. Output that
the task's output_limit cut off is noted there, and does not change the exit code.

A terminal gets text and colors alone: control characters and escape sequences, which
could move the cursor, set the title or fill the clipboard, are left out unless --raw
asks for them. Files and pipes get every byte.`,
		Args:    cobra.RangeArgs(1, 2),
		PreRunE: func(cmd *cobra.Command, _ []string) error { return o.check(cmd) },
		RunE: a.withClient(func(cmd *cobra.Command, client *api.Client, args []string) error {
			if len(args) == 2 {
				o.task = input.Name(args[1])
			}
			f := &follower{
				client: client, out: cmd.OutOrStdout(), notes: cmd.ErrOrStderr(),
				query: api.LogQuery{Stream: o.stream, Tail: o.tail}, want: o.wants, raw: o.raw, now: a.now,
			}
			run, err := a.findRun(cmd.Context(), client, cmd.ErrOrStderr(), args[0], hasStarted)
			if err != nil {
				return err
			}
			if err := o.print(cmd.Context(), f, &run); err != nil || !f.incomplete {
				return err
			}
			return errIncomplete
		}),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.shard, "shard", "", "only the shard of this `int|name` (default each)")
	flags.IntVar(&o.attempt, "attempt", 0, "only this attempt (default the newest)")
	flags.StringVar(&o.stream, "stream", "both", "which stream: "+strings.Join(logStreams, ", "))
	flags.Int64Var(&o.tail, "tail", 0, "begin this many bytes before the end (default all)")
	flags.BoolVarP(&o.follow, "follow", "f", false, "go on until the run has ended")
	addRawFlag(flags, &o.raw)
	return cmd
}

// addRawFlag is for every command that prints what jobs have written.
func addRawFlag(flags *pflag.FlagSet, raw *bool) {
	flags.BoolVar(raw, "raw", false, "leave control characters and escape sequences in what goes to a terminal")
}

func (o *logOptions) check(cmd *cobra.Command) error {
	switch n, _ := strconv.Atoi(o.shard); {
	case n < 0 && o.shard != anyShard:
		return usagef(cmd, "--shard %d is negative", n)
	case o.attempt < 0:
		return usagef(cmd, "--attempt %d is negative; attempts count from 1", o.attempt)
	case o.tail < 0:
		return usagef(cmd, "--tail %d is negative", o.tail)
	default:
		return checkChoice(cmd, "stream", logStreams)
	}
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
			fmt.Fprintf(f.notes, "There is no output: %s\n", sentence(nothingStarted(&ended.Run).Error()))
		}
		return err
	}
	f.announced = map[model.AttemptRef]bool{}
	defer f.noteWaits(run)
	attempts := o.choose(startedAttempts(run))
	if len(attempts) == 0 && slices.ContainsFunc(run.Tasks, func(t api.Task) bool { return o.task == "" && t.Child != "" }) {
		return nil
	}
	if len(attempts) == 0 {
		return nothingStarted(&run.Run)
	}
	for _, a := range attempts {
		if err := f.print(ctx, a, len(attempts) > 1, false); err != nil {
			return err
		}
	}
	return nil
}

// checkHasOutput refuses a named task that runs on no node, and says where to look instead.
func checkHasOutput(run *api.Run, name string) error {
	for i := range run.Tasks {
		switch t := &run.Tasks[i]; {
		case t.Name != name || t.WaitDriver == "":
		case t.Child != "":
			return fmt.Errorf(`task %s calls another job, and has no output of its own; "rota logs %s" prints the output of that run`, name, t.Child)
		default:
			return fmt.Errorf(`task %s has the driver %s, which writes no output; "rota status %s" shows its state`, name, t.WaitDriver, run.ID)
		}
	}
	return nil
}

// nothingStarted is the error for a part of a run that has no output.
func nothingStarted(run *model.Run) error {
	text := fmt.Sprintf("nothing of that has started in run %s, which is %s: \"rota status %s\" says why", run.ID, run.State, run.ID)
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
