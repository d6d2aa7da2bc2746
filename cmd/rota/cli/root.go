package cli

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/access"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/alerts"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/cliflag"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/clustersetup"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobfiles"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/jobs"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/operations"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/resources"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/runs"
	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/troubleshoot"
	"github.com/rota-scheduler/rota/transport/api"
)

// LocalNode returns the address of the node that this machine's service runs, and its key file if that
// is not the usual one; both are empty if there is none.
type LocalNode = app.LocalNode

// Options holds the parts of the command tree that come from the server's packages.
type Options struct {
	// Agent is the agent command. It comes from outside, so that the command line does not link the server.
	Agent *cobra.Command
	// Version is what "rota version" prints.
	Version api.Version
	// Local is the node that commands call if nothing names another. It may be nil.
	Local LocalNode
	// LocalDataDir returns the data directory of this machine's node, or "" if it is unknown. It may be nil.
	LocalDataDir func() string
	// ConfiguredNode is like LocalDataDir and Local for the agent that uses the given configuration file. It may be nil.
	ConfiguredNode func(file string) (dataDir string, node LocalNode)
	// IsWorker reports whether this machine is set up as a worker, which serves no API. It may be nil.
	IsWorker func() bool
	// NoCompletion leaves out the shell completion of values. Set it in a process that makes many command trees, because
	// cobra keeps the completion of every flag in a global map.
	NoCompletion bool
	// NewClient replaces [api.NewClient], for a simulated network. It may be nil.
	NewClient func(addr string) (*api.Client, error)
}

// New returns the command tree.
func New(o Options) *cobra.Command {
	a := &app.App{Machine: app.Machine{Node: o.Local, DataDir: o.LocalDataDir, ConfiguredNode: o.ConfiguredNode, IsWorker: o.IsWorker}}
	a.NewClient = o.NewClient
	return rootCommand(a, o)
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

func rootCommand(a *app.App, o Options) *cobra.Command {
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
	a.AddFlags(root)
	addVersionFlag(a, root, o.Version)

	root.AddCommand(jobfiles.Commands(a)...)
	root.AddCommand(jobs.Commands(a)...)
	root.AddCommand(runs.Commands(a)...)
	root.AddCommand(troubleshoot.Commands(a)...)
	root.AddCommand(alerts.Commands(a)...)
	root.AddCommand(resources.Commands(a)...)
	root.AddCommand(clustersetup.Commands(a)...)
	root.AddCommand(operations.Commands(a)...)
	root.AddCommand(access.Commands(a)...)
	root.AddCommand(versionCommand(a, o.Version))
	for _, cmd := range root.Commands() {
		interruptible(cmd)
	}
	// Like the agent, these must stop their processes, so they are not made interruptible.
	root.AddCommand(cliflag.WithFiles(clustersetup.DevCommand(a)), cliflag.WithFiles(runs.TryCommand(a)))
	if o.Agent != nil {
		root.AddCommand(o.Agent)
	}
	if !o.NoCompletion {
		_ = root.RegisterFlagCompletionFunc("context", access.CompleteContext) // it fails for a flag that is not there
		addCompletions(a, root, argumentSources(), flagSources())
	}
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error { return app.Usage(cmd, flagError(cmd, err)) })
	return root
}
