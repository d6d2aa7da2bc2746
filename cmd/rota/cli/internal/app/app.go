// Package app holds the state and the conventions that all commands share. It imports no command.
//
// A typical command wraps its body in [App.WithClient], which selects the cluster, finds the credential, and adds advice
// to errors. It prints its result with [App.Show], [App.Say] or a [Listing], which honor --output, and formats times with
// [App.FormatTime], which honors --tz.
//
// A command returns its errors instead of printing them. [Usagef] reports a mistake in the arguments, and a
// [SilentError] only sets the exit code.
package app

import (
	"cmp"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// App is the state that the commands of one command tree share. Its flag values are valid once a command runs, so read
// them in RunE and not while building the command. It is not safe for concurrent use.
type App struct {
	// Addr and ContextName are the values of --addr and --context.
	Addr, ContextName string
	// Namespace is the value of --namespace, or the namespace that the context or the argument JOB selects.
	Namespace string
	// Machine describes the node on this machine.
	Machine Machine
	// Clock and NewClient replace time.Now and api.NewClient in tests. Either may be nil.
	Clock     func() time.Time
	NewClient func(addr string) (*api.Client, error)
	// WatchPause, if positive, replaces the pause between the readings of --watch in tests.
	WatchPause time.Duration

	// allNamespaces and watching are the values of -A and --watch.
	allNamespaces, watching bool

	used   used
	output string
	// tz is the value of --tz. chosenZone is the zone that it or $ROTA_TZ names, or nil for the zone of this machine.
	tz         string
	chosenZone *time.Location
	onZone     []func()
	beforeRun  map[*cobra.Command]func(client *api.Client, args []string) error
}

// Machine finds the node on this machine. Its functions come from the server's packages, which the command line does
// not link. Each may be nil.
type Machine struct {
	Node LocalNode
	// DataDir returns the data directory of the node, or "" if it is unknown.
	DataDir func() string
	// ConfiguredNode is like DataDir and Node for the agent that uses the given configuration file.
	ConfiguredNode func(file string) (dataDir string, node LocalNode)
	// IsWorker reports whether this machine is set up as a worker, which serves no API.
	IsWorker func() bool
}

// LocalNode returns the address of this machine's node, and its key file unless that is the default one.
type LocalNode func() (addr, keyFile string)

// AddFlags adds the global flags to the root command, and checks them before any command runs.
func (a *App) AddFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	flags.StringVar(&a.Addr, "addr", "", "comma-separated addresses of agents (default $"+AddrVariable+", then the context, then this machine's node or "+defaultAddr+")")
	flags.StringVar(&a.ContextName, "context", "", "`NAME` of the context to use; see \"rota context\" (default $"+ContextVariable+", then the current context)")
	flags.StringVar(&a.Namespace, "namespace", model.DefaultNamespace, "namespace of the jobs")
	flags.StringVarP(&a.output, "output", "o", OutputTable, "output format: table, wide (a table with more columns, and nothing shortened) or json")
	flags.StringVar(&a.tz, "tz", "", "time `ZONE` in which times are shown and read: an IANA name, UTC or local (default $"+ZoneVariable+", then local)")
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error { return cmp.Or(a.checkFlags(cmd), a.useZone(cmd)) }
}

func (a *App) checkFlags(cmd *cobra.Command) error {
	if a.output != OutputTable && a.output != OutputWide && a.output != OutputJSON {
		return Usage(cmd, fmt.Errorf("--output %q: must be table, wide or json", a.output))
	}
	if err := a.useAllNamespaces(cmd); err != nil || a.Namespace == api.AllNamespaces {
		return err
	}
	a.Namespace = input.Name(a.Namespace)
	if err := model.CheckName(a.Namespace); err != nil {
		return Usage(cmd, fmt.Errorf("--namespace: %w", err))
	}
	return nil
}

// JobKey returns the key of the named job in the selected namespace.
func (a *App) JobKey(name string) model.JobKey {
	return model.JobKey{Namespace: a.Namespace, Name: name}
}
