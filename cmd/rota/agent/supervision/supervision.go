package supervision

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/systemd"
	"github.com/rota-scheduler/rota/fsm/disk/dirtree"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// Run is the process that a person starts: the parent of the jobs, which
// keeps an agent proper alive beside them.
func Run(ctx context.Context, cfg config.Config, stderr *logging.Writer) error {
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT)
	defer signal.Stop(signals)
	ignoredDir := ""
	if cfg.Dev {
		ignoredDir = cfg.DataDir
		dir, err := os.MkdirTemp("", "rota-dev-")
		if err != nil {
			return fmt.Errorf("creating a temporary data directory: %w", err)
		}
		defer removeTemporary(stderr, dir)
		cfg.DataDir = dir
		defer removeTemporary(stderr, config.DefaultWorkspaceDir(dir))
		var stop context.CancelFunc // a terminal that closes ends it
		ctx, stop = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
	} else {
		signal.Notify(signals, syscall.SIGHUP)
	}
	if err := cfg.Complete(); err != nil {
		return err
	}
	logger, err := cfg.Logger(stderr)
	if err != nil {
		return err
	}
	if ignoredDir != "" {
		logger.Warn("a node with --dev stores nothing and ignores the data directory: to keep its data, start it with --bootstrap-expect 1 instead", "data_dir", ignoredDir)
	}
	if err := os.MkdirAll(cfg.DataDir, 0o700); err != nil {
		return fmt.Errorf("creating the data directory: %w", err)
	}
	manager := systemd.NewNotifier(logger)
	defer manager.Close()
	err = supervisor.Run(ctx, supervisor.Config{
		DataDir: cfg.DataDir, StopAfter: leader.DefaultTiming().StopAfter,
		Args: os.Args[1:], Env: systemd.AgentEnviron(), Stdout: os.Stdout, Stderr: os.Stderr,
		StopLimit: supervisor.DefaultStopLimit + cfg.Drain,
		Signals:   signals, HasInit: true, Preflight: true, OnState: manager.Report, Logger: logger.With("component", "supervisor"),
	})
	if errors.Is(err, proc.ErrLocked) {
		err = datadir.InUse(cfg.DataDir)
	}
	return err
}

// removeTemporary removes a directory of a node that was started with --dev, and reports any part that remains.
func removeTemporary(stderr *logging.Writer, dir string) {
	if err := dirtree.Remove(dir); err != nil {
		fmt.Fprintf(stderr, "the temporary directory %s must be removed by hand: %v\n", dir, err)
	}
}
