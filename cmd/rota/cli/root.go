package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/render"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	addrVariable = "ROTA_ADDR"
	defaultAddr  = "http://127.0.0.1:" + api.DefaultPort
)

// Forms of output.
const (
	outputTable = "table"
	outputJSON  = "json"
)

// app is what the commands share.
type app struct {
	addr      string
	context   string // of --context
	used      used
	namespace string
	output    string
	version   api.Version
	local     LocalNode
	now       func() time.Time
	// tz is the value of --tz. chosenZone is the zone that it or $ROTA_TZ names, or nil for the zone of this machine.
	tz         string
	chosenZone *time.Location
	// periods holds the time flags of all commands, which are resolved again once the zone is known.
	periods []*periodTexts
	// localDataDir is Options.LocalDataDir.
	localDataDir func() string
	// configuredNode is Options.ConfiguredNode.
	configuredNode func(file string) (string, LocalNode)
	// isWorker is Options.IsWorker.
	isWorker func() bool
	// noCompletion is Options.NoCompletion.
	noCompletion bool
	// newClient replaces api.NewClient in tests that run in virtual time. It may be nil.
	newClient func(addr string) (*api.Client, error)
}

// LocalNode returns the address of the node that this machine's service runs, and its key file if that
// is not the usual one; both are empty if there is none.
type LocalNode func() (addr, keyFile string)

// New makes the command tree. The agent command comes from outside, so that the
// command line does not link the server. The version is what "rota version"
// prints. The commands call the local node if nothing names another; it may be nil.
func New(agentCommand *cobra.Command, version api.Version, local LocalNode) *cobra.Command {
	return NewWithOptions(Options{Agent: agentCommand, Version: version, Local: local})
}

// Options holds the parts of the command tree that come from the server's packages.
type Options struct {
	// Agent, Version and Local are the arguments of [New].
	Agent   *cobra.Command
	Version api.Version
	Local   LocalNode
	// LocalDataDir returns the data directory of this machine's node, or "" if it is unknown. It may be nil.
	LocalDataDir func() string
	// ConfiguredNode is like LocalDataDir and Local for the agent that uses the given configuration file. It may be nil.
	ConfiguredNode func(file string) (dataDir string, node LocalNode)
	// IsWorker reports whether this machine is set up as a worker, which serves no API. It may be nil.
	IsWorker func() bool
	// NoCompletion leaves out the shell completion of values. Set it in a process that makes many command trees, because
	// cobra keeps the completion of every flag in a global map.
	NoCompletion bool
}

// NewWithOptions is like [New].
func NewWithOptions(o Options) *cobra.Command {
	a := &app{now: time.Now, version: o.Version, local: o.Local, localDataDir: o.LocalDataDir, configuredNode: o.ConfiguredNode, isWorker: o.IsWorker, noCompletion: o.NoCompletion}
	return a.root(o.Agent)
}

// Main runs the command tree, once, with these arguments and streams, and returns the
// exit code. It returns once everything that the command started has ended;
// cancelling ctx makes it end early, and leaves behind only what hangs in a system
// call. An error that is one of usageErrors counts
// as bad usage: they are those of the commands from outside.
func Main(ctx context.Context, root *cobra.Command, args []string,
	stdin io.Reader, stdout, stderr io.Writer, usageErrors ...error,
) int {
	root.SetArgs(append([]string{}, args...)) // nil would mean the process's own
	root.SetIn(stdin)
	root.SetOut(stdout)
	root.SetErr(stderr)
	Organize(root) // after SetOut, because the completion command keeps the stream that it finds
	checkHelp(root)
	markUsageErrors(root)
	err := root.ExecuteContext(ctx)
	if err != nil {
		report(root.ErrOrStderr(), err) // an agent has put something that cannot block in its place
	}
	return exitCode(err, usageErrors)
}

func (a *app) root(agentCommand *cobra.Command) *cobra.Command {
	root := &cobra.Command{
		Use:   "rota",
		Short: "A job scheduler for a cluster of machines",
		Long: `rota schedules and runs jobs on a cluster of machines. Every machine runs "rota agent".
You define jobs in files and submit them to any agent with "rota apply". To try rota on one
machine, run "rota dev".`,
		Example:       "  rota apply backup.hcl\n  rota run backup --follow",
		Args:          cobra.NoArgs,
		SilenceErrors: true,
		SilenceUsage:  true,
	}
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error { return cmp.Or(a.checkFlags(cmd), a.useZone(cmd)) }
	a.addZoneFlag(root)
	a.addVersionFlag(root)
	flags := root.PersistentFlags()
	flags.StringVar(&a.addr, "addr", "", "comma-separated addresses of agents (default $"+addrVariable+", then the context, then this machine's node or "+defaultAddr+")")
	flags.StringVar(&a.context, "context", "", "`NAME` of the context to use; see \"rota context\" (default $"+contextVariable+", then the current context)")
	flags.StringVar(&a.namespace, "namespace", model.DefaultNamespace, "namespace of the jobs")
	flags.StringVarP(&a.output, "output", "o", outputTable, "output format: table or json")

	root.AddCommand(
		a.applyCommand(), a.planCommand(), a.validateCommand(), a.fmtCommand(), a.exportCommand(), a.importCommand(), a.cronCommand(),
		a.shadowCommand(), a.calendarsCommand(), a.executorsCommand(), a.defaultsCommand(),
		a.tokenCommand(), a.auditCommand(),
		a.jobsCommand(), a.jobCommand(), a.runCommand(), a.pauseCommand(), a.resumeCommand(), a.deleteCommand(),
		a.runsCommand(), a.firesCommand(), a.statusCommand(), a.logsCommand(), a.monitorCommand(), a.cancelCommand(), a.retryCommand(),
		a.shardsCommand(), a.updateCommand(), a.readyCommand(), a.approveCommand(), a.rejectCommand(),
		a.historyCommand(), a.diffCommand(), a.rollbackCommand(),
		a.whyCommand(), a.healthCommand(), a.topCommand(), a.nextCommand(), a.accountCommand(), a.healCommand(), a.backfillCommand(),
		a.notificationsCommand(), a.receiversCommand(), a.notifyCommand(), a.silenceCommand(),
		a.nodesCommand(), a.nodeCommand(), a.settingsCommand(), a.clockCommand(), a.autoscaleCommand(), a.poolsCommand(), a.quotasCommand(),
		a.leaderCommand(), a.backupCommand(), a.upgradeCommand(), a.versionCommand(),
		a.keygenCommand(), a.keyCommand(), a.contextCommand(), a.loginCommand(), a.logoutCommand(), a.whoamiCommand(), a.secureCommand(), a.secretCommand(),
	)
	for _, cmd := range root.Commands() {
		interruptible(cmd)
	}
	root.AddCommand(a.devCommand()) // it and the agent have more to end
	if agentCommand != nil {
		root.AddCommand(agentCommand)
	}
	if !a.noCompletion {
		_ = root.RegisterFlagCompletionFunc("context", contextNames) // it fails for a flag that is not there
		a.addCompletions(root, argumentSources(), flagSources())
	}
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { return usage(cmd, flagError(err)) })
	return root
}

func (a *app) checkFlags(cmd *cobra.Command) error {
	if a.output != outputTable && a.output != outputJSON {
		return usage(cmd, fmt.Errorf("--output %q: must be table or json", a.output))
	}
	if a.namespace == api.AllNamespaces {
		return nil
	}
	a.namespace = input.Name(a.namespace)
	if err := model.CheckName(a.namespace); err != nil {
		return usage(cmd, fmt.Errorf("--namespace: %w", err))
	}
	return nil
}

// client makes the client for the address that the user named.
func (a *app) client(cmd *cobra.Command) (*api.Client, error) {
	if err := a.useContext(cmd); err != nil {
		return nil, err
	}
	addr := cmp.Or(a.used.Addr, a.addr, os.Getenv(addrVariable), defaultAddr)
	credential, err := a.credential()
	if err != nil {
		return nil, usage(cmd, err)
	}
	newClient := api.NewClient
	if a.newClient != nil {
		newClient = a.newClient
	}
	c, err := newClient(addr)
	if err != nil {
		return nil, usage(cmd, err)
	}
	if err := c.SetCredential(credential); err != nil {
		return nil, usage(cmd, fmt.Errorf("%s: %w", a.tokenSource(), err))
	}
	return c, nil
}

// withClient makes the body of a command that needs an agent to ask. What can be
// checked without one belongs in PreRunE.
func (a *app) withClient(run func(cmd *cobra.Command, client *api.Client, args []string) error) func(*cobra.Command, []string) error {
	return func(cmd *cobra.Command, args []string) error {
		if err := a.splitJobName(cmd, args); err != nil {
			return err
		}
		client, err := a.client(cmd)
		if err != nil {
			return err
		}
		defer client.Close()
		client.OnNoLeader(a.warnNoLeader(cmd.ErrOrStderr()))
		client.OnAdvice(a.advise(cmd))
		return a.inContext(a.withSuggestion(cmd, client, args, func() error { return run(cmd, client, args) }))
	}
}

// advise returns what warns a person, once, that the cluster needs an operator. A program that reads
// stderr is spared: to it, every line may be an error.
func (a *app) advise(cmd *cobra.Command) func(string) {
	w := cmd.ErrOrStderr()
	if !render.ScreenOf(w).Terminal() || cmd.Name() == "secure" {
		return func(string) {}
	}
	var once sync.Once
	return func(advice string) { once.Do(func() { warn(w, []string{render.Clean(advice)}) }) }
}

// warnNoLeader returns what warns, once, that what a command shows is old.
func (a *app) warnNoLeader(w io.Writer) func(since time.Time) {
	var once sync.Once
	return func(since time.Time) {
		once.Do(func() {
			warn(w, []string{fmt.Sprintf("the cluster has had no leader since %s: no new runs are scheduled, and the following output is from that time. "+
				"If most voting nodes are permanently lost, see \"rota recover --help\"",
				render.TimeWithAge(model.At(since), a.now()))})
		})
	}
}

func (a *app) key(name string) model.JobKey { return model.JobKey{Namespace: a.namespace, Name: name} }

// show prints v as JSON, or what text writes, as the user asked.
func (a *app) show(cmd *cobra.Command, v any, text func(w io.Writer, screen render.Screen) error) error {
	out := cmd.OutOrStdout()
	if a.output != outputJSON {
		return text(out, render.ScreenOf(out))
	}
	enc := json.NewEncoder(out)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	return enc.Encode(v)
}

// showTable is show for a listing.
func (a *app) showTable(cmd *cobra.Command, v any, table func() *render.Table) error {
	return a.show(cmd, v, func(w io.Writer, screen render.Screen) error { return table().Write(w, screen) })
}

// say prints a line about what was done, or v as JSON.
func (a *app) say(cmd *cobra.Command, v any, format string, args ...any) error {
	return a.show(cmd, v, func(w io.Writer, _ render.Screen) error {
		_, err := fmt.Fprintf(w, format+"\n", args...)
		return err
	})
}

// sayLines prints some lines, or v as JSON.
func (a *app) sayLines(cmd *cobra.Command, v any, lines []string) error {
	return a.show(cmd, v, func(w io.Writer, _ render.Screen) error {
		for _, line := range lines {
			if _, err := fmt.Fprintln(w, render.Clean(line)); err != nil {
				return err
			}
		}
		return nil
	})
}
