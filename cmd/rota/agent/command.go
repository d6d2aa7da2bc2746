package agent

import (
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/preflight"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/api"
)

const agentHelp = `Run a node of the cluster until it receives SIGTERM or Ctrl-C. A second signal stops it
immediately.

The process is a supervisor: it starts the agent as a child process and restarts it after a
crash. To upgrade, send SIGHUP, which replaces the agent with the program and the settings on
disk. Jobs keep running in both cases.

A worker (--worker) only runs jobs. It has no copy of the cluster's state and no key file, and
it listens on no port. It enrolls once, with a token from "rota token create --role worker".

An agent that runs as root needs --job-user if it has a key or is a worker. An agent without a
key listens only on a loopback address, unless you pass --key-file none. "rota init" writes a
configuration file with these settings.

The exit code is 0 after a signal, 1 if the first start failed or the shutdown was not clean, 2
if the settings are invalid, and 3 if the data directory cannot be used or the cluster refuses
the worker. A service manager should not restart the agent after exit code 2 or 3.`

// Command returns `rota agent`. It runs until its context ends.
func Command(version api.Version) *cobra.Command {
	var cfg config.Config
	var file string
	cmd := &cobra.Command{
		Use:   "agent",
		Short: "Run a node of the cluster",
		Long:  agentHelp,
		Example: `  # Form a cluster of three machines. Create its key with "rota keygen", and copy that to each
  # machine. Then run this on each, with its own --bind address.
  rota agent --data-dir /var/lib/rota --job-user rota --bind 192.0.2.11 \
    --bootstrap-expect 3 --join 192.0.2.11 --join 192.0.2.12 --join 192.0.2.13

  # Add a node to an existing cluster: omit --bootstrap-expect.
  rota agent --data-dir /var/lib/rota --job-user rota --bind 192.0.2.14 --join 192.0.2.11

  # Start a worker.
  rota agent --worker --data-dir /var/lib/rota --job-user rota --token-file /etc/rota/token \
    --join 192.0.2.11 --join 192.0.2.12 --join 192.0.2.13`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			// A Go program that panics exits with 2, which is also what bad settings do, and
			// nothing starts it again. With this, supervisor and agent end by a signal.
			debug.SetTraceback("crash")
			stderr := logging.TakeStderr(cmd)
			defer stderr.End()
			if file != "" {
				if err := cfg.LoadFile(file, cmd.Flags()); err != nil {
					return err
				}
			}
			if err := cfg.CheckOutputBounds(); err != nil {
				return err
			}
			if dataDir, ok := supervisor.Preflight(); ok {
				return withUsageStatus(preflight.Check(cmd.Context(), cfg, dataDir, version.Version, stderr))
			}
			if supervisor.Supervised() {
				return runSupervised(cmd, cfg, version, stderr)
			}
			return withStatus(supervision.Run(cmd.Context(), cfg, stderr))
		},
	}
	cmd.Flags().StringVar(&file, "config", "", "read settings from this HCL `FILE`; flags override it")
	cfg.AddFlags(cmd.Flags())
	return cmd
}
