package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/describe"
	"github.com/rota-scheduler/rota/cmd/rota/internal/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// This file implements "rota run -- COMMAND".

// namedNodes is how many nodes each line of the summary names.
const namedNodes = 20

// adHocFlags are the flags that only an ad hoc command takes.
type adHocFlags struct {
	request     api.RunCommand
	maxFailures int
	stdin       bool
}

var (
	flagsOfCommands = []string{"all-nodes", "user", "timeout", "parallel", "max-failures", "stdin"}
	flagsOfJobs     = []string{"task", "from-task", "keep", "param", "ask-param", "idempotency-key", "time", "again", "at", "in"}
)

func (f *adHocFlags) add(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.BoolVar(&f.request.AllNodes, "all-nodes", false, "run the command on every node that accepts the namespace")
	flags.StringVar(&f.request.User, "user", "", "run the command as this `USER` (default: that of the namespace's defaults, of the token, or of the node)")
	flags.Var((*input.DurationFlag)(&f.request.Timeout), "timeout", "stop the command on a node after this duration, such as 30s")
	flags.IntVar(&f.request.MaxParallel, "parallel", 0, "run the command on at most `N` nodes at once (default: all)")
	flags.IntVar(&f.maxFailures, "max-failures", 0, "with --parallel, start the command on no further node after more than `N` have failed (default: no limit)")
	flags.BoolVar(&f.stdin, "stdin", false, "pass standard input to the command on each node; at most "+input.RoundedSize(api.MaxCommandInput)+" of text")
}

// isAdHoc reports whether the arguments of rota run are a command instead of a job.
func isAdHoc(cmd *cobra.Command) bool { return cmd.ArgsLenAtDash() >= 0 }

// checkRunArguments refuses arguments and flags that belong to the other form of rota run.
func (f *adHocFlags) checkRunArguments(cmd *cobra.Command, args []string) error {
	given := func(names []string) int { return slices.IndexFunc(names, cmd.Flags().Changed) }
	if !isAdHoc(cmd) {
		if i := given(flagsOfCommands); i >= 0 {
			return fmt.Errorf("--%s is only for a command, which follows --, as in: rota run --node web1 -- uptime", flagsOfCommands[i])
		}
		return nil
	}
	hasSelection := given([]string{"node", "node-label"}) >= 0
	switch i := given(flagsOfJobs); {
	case cmd.ArgsLenAtDash() > 0:
		return errors.New("give either a job or a command after --; a job takes its values from --param")
	case len(args) == 0 || strings.TrimSpace(args[0]) == "":
		return errors.New("the command after -- is missing")
	case !utf8.ValidString(strings.Join(args, " ")):
		return errors.New("the command is not UTF-8: write other bytes as $'\\xe9' in a script")
	case cmd.Flags().Changed("timeout") && f.request.Timeout <= 0:
		return errors.New("--timeout must be a positive duration, such as 30s")
	case i >= 0:
		return fmt.Errorf("--%s is only for a job, not for a command", flagsOfJobs[i])
	case hasSelection == f.request.AllNodes:
		return errors.New("choose the nodes of the command, either with --node or --node-label, or with --all-nodes")
	}
	return nil
}

// run starts an ad hoc command, and prints its output and a summary. A single argument is a script, as it is for ssh. Several
// arguments keep their quoting, because no shell reads them.
func (f *adHocFlags) run(a *app.App, cmd *cobra.Command, client *api.Client, words []string, o runOptions) (err error) {
	request := f.request
	if request.Nodes, err = o.nodes.selection(); err != nil {
		return app.Usage(cmd, err)
	}
	if len(words) == 1 {
		request.Script = words[0]
	} else {
		request.Args = words
	}
	if cmd.Flags().Changed("max-failures") {
		request.MaxFailures = &f.maxFailures
	}
	if request.Stdin, err = inputOfCommand(cmd, f.stdin); err != nil {
		return err
	}
	notes := cmd.ErrOrStderr()
	if o.nodes.dryRun {
		nodes, err := client.PlanCommand(cmd.Context(), a.Namespace, request)
		if err != nil {
			return err
		}
		app.Warn(notes, nodes.Warnings)
		return showRunNodes(a, cmd, nodes)
	}
	started, err := client.RunCommand(cmd.Context(), a.Namespace, request)
	if err != nil {
		return err
	}
	app.Warn(notes, started.Warnings)
	if !o.quiet {
		fmt.Fprintf(notes, "Run %s has been started.\n", started.ID)
	}
	o.follow = !a.JSON() && !o.wait
	run, whole, err := untilEnd(a, cmd, client, started.ID, o)
	if errors.Is(err, context.Canceled) {
		fmt.Fprintf(notes, "The command continues; \"rota cancel %s\" stops it.\n", started.ID)
	}
	if err != nil {
		return err
	}
	if err := a.Show(cmd, run, func(*app.Output) {}); err != nil {
		return err
	}
	if err := summarizeCommand(notes, &run, o.quiet); err != nil || whole {
		return err
	}
	return succeededIncomplete(&run)
}

// summarizeCommand reports the result on each node. It returns an error unless the command has succeeded on all of them.
func summarizeCommand(notes io.Writer, run *api.Run, quiet bool) error {
	task := &run.Tasks[0]
	var results []string
	nodes := map[string][]string{}
	add := func(result, node string) {
		if nodes[result] == nil {
			results = append(results, result)
		}
		nodes[result] = append(nodes[result], node)
	}
	succeeded := 0
	for i := range task.Items {
		if s := &task.Items[i]; s.State == model.ShardSucceeded {
			succeeded++
		} else {
			add(resultOnNode(s), cmp.Or(s.Label, s.NodeName, "a node"))
		}
	}
	for _, node := range task.NotReached {
		add(notStarted, node)
	}
	for _, node := range task.LeftOut {
		add("left out", node)
	}
	total := max(task.Shards, len(task.Items)) + len(task.LeftOut)
	if !quiet {
		fmt.Fprintf(notes, "\nSucceeded on %d of %s.\n", succeeded, render.Count(total, "node"))
	}
	for _, result := range results {
		slices.Sort(nodes[result])
		fmt.Fprintln(notes, render.Clean(fmt.Sprintf("  %s: %s", result, model.Few(nodes[result], namedNodes))))
	}
	if len(results) == 0 && run.State == model.RunFailed && task.Reason != "" {
		fmt.Fprintln(notes, "  "+render.Clean(task.Reason))
	}
	for _, group := range task.Omitted {
		fmt.Fprintln(notes, render.Clean(fmt.Sprintf("Not included (%s): %s", group.Reason, model.Few(group.Names, namedNodes))))
	}
	if run.State != model.RunSucceeded || succeeded < total {
		return fmt.Errorf("the command did not succeed on all nodes: \"rota status %s\" shows the details", run.ID)
	}
	return nil
}

const notStarted = "not started"

func resultOnNode(s *api.Shard) string {
	if s.State == model.ShardCancelled && !s.Known && !s.Maybe {
		return notStarted
	}
	return strings.TrimSuffix(fmt.Sprintf("%s (%s)", s.State, describe.WithErrorLine(s.Reason, s.LastAttempt())), " ()")
}
