package agent

import (
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/preflight"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/supervision"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/api"
)

// SupervisorProtocol is the newest protocol between agent and supervisor that this program knows.
const SupervisorProtocol = supervisor.Version

// Command returns `rota agent`. It runs until its context ends.
func Command(version api.Version) *cobra.Command {
	var cfg config.Config
	var file string
	cmd := &cobra.Command{
		Use:   "agent",
		Short: "Run a node of the cluster",
		Long: `Run a node of the cluster until SIGTERM or Ctrl-C; a second one stops at once. The
process is a supervisor. It starts the agent as its child, and starts it again after a
crash. SIGHUP replaces the agent by the program on disk, with the settings on disk: that
is an upgrade. Jobs go on in both cases.

Three machines form a cluster by starting, on each, with its own address:

  rota agent --data-dir /var/lib/rota --bind 192.0.2.11 \
    --bootstrap-expect 3 --join 192.0.2.11 --join 192.0.2.12 --join 192.0.2.13

A node that joins later leaves --bootstrap-expect out.

A worker only runs jobs. It holds no copy of the cluster's state and no key file, and it
listens on no port. It enrolls once, with a token from "rota token create --role worker":

  rota agent --worker --data-dir /var/lib/rota --token-file /etc/rota/token \
    --join 192.0.2.11 --join 192.0.2.12 --join 192.0.2.13

Exit codes: 0 stopped by a signal; 1 the first start failed, or the stop was not clean; 2
settings; 3 the data dir cannot be used, or the cluster refuses the worker. A service
manager should not retry 2 and 3.`,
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
				return withUsageStatus(preflight.Check(cfg, dataDir, stderr))
			}
			if supervisor.Supervised() {
				return runSupervised(cmd, cfg, version, stderr)
			}
			return withStatus(supervision.Run(cmd.Context(), cfg, stderr))
		},
	}
	cmd.Flags().StringVar(&file, "config", "", "read settings from this HCL `FILE`; flags win over it")
	cfg.AddFlags(cmd.Flags())
	return cmd
}
