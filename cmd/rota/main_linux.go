package main

import (
	"os"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/recovery"
	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/cmd/rota/doctor"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
)

// runIfJobInit does not return if this process was started as the init process of an isolated job.
func runIfJobInit() {
	if agent.IsInit(os.Args) {
		os.Exit(agent.Init())
	}
}

// localNode is the node of this machine's service, for the commands that name no other.
func localNode() (addr, keyFile string) { return config.Local(setup.DefaultFile) }

func localDataDir() string { return config.LocalDataDir(setup.DefaultFile) }

func configuredNode(file string) (string, cli.LocalNode) {
	return config.LocalDataDir(file), func() (addr, keyFile string) { return config.Local(file) }
}

// commands returns the command tree, and the errors of its commands that count as bad usage. A command
// that is added here needs a placeholder in main_other.go.
func commands(release string) (root *cobra.Command, usageErrors []error) {
	version := cli.BuildVersion(release)
	version.SupervisorProtocol = supervisor.Version
	root = cli.New(cli.Options{
		Agent: agent.Command(version), Version: version, Local: localNode, LocalDataDir: localDataDir, ConfiguredNode: configuredNode,
		IsWorker: func() bool { return config.IsWorker(setup.DefaultFile) },
	})
	root.AddCommand(recovery.Command(), setup.Command(), doctor.Command())
	return root, []error{config.ErrBadConfig, setup.ErrUsage}
}
