// Command rota is a job scheduler for a cluster of machines.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/agent"
	"github.com/rota-scheduler/rota/cmd/rota/cli"
	"github.com/rota-scheduler/rota/cmd/rota/doctor"
	"github.com/rota-scheduler/rota/cmd/rota/setup"
)

// version is set by the release build.
var version string

func main() {
	if agent.IsInit(os.Args) { // before anything else: a job waits for it
		os.Exit(agent.Init())
	}
	os.Exit(run())
}

// localNode is the node of this machine's service, for the commands that name no other.
func localNode() (addr, keyFile string) { return agent.Local(setup.DefaultFile) }

func localDataDir() string { return agent.LocalDataDir(setup.DefaultFile) }

func configuredNode(file string) (string, cli.LocalNode) {
	return agent.LocalDataDir(file), func() (addr, keyFile string) { return agent.Local(file) }
}

func run() int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	version := cli.BuildVersion(version)
	version.SupervisorProtocol = agent.SupervisorProtocol
	root := cli.NewWithOptions(cli.Options{
		Agent: agent.Command(version), Version: version, Local: localNode, LocalDataDir: localDataDir, ConfiguredNode: configuredNode,
		IsWorker: func() bool { return agent.IsWorker(setup.DefaultFile) },
	})
	root.AddCommand(agent.RecoverCommand(), setup.Command(), doctor.Command())
	return cli.Main(ctx, root, os.Args[1:], os.Stdin, os.Stdout, os.Stderr, agent.ErrBadConfig, setup.ErrUsage)
}
