package agent

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/datadir"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/disk"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/gctuner"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/internal/systemd"
	"github.com/rota-scheduler/rota/cmd/rota/agent/raftnode"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/proc/sysmon"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// ErrOtherSupervisor: the supervisor was started for other settings than these.
var ErrOtherSupervisor = errors.New("the supervisor was started with other settings: restart it")

// orderTimeout is how long an agent that gets a signal to end waits for
// its supervisor's word: often both have got the signal.
const orderTimeout = 250 * time.Millisecond

// supervise is the process that a person starts: the parent of the jobs, which
// keeps an agent proper alive beside them.
func supervise(cmd *cobra.Command, cfg config.Config, stderr *logging.Writer) error {
	ctx := cmd.Context()
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT)
	defer signal.Stop(signals)
	ignoredDir := ""
	if cfg.Dev {
		ignoredDir = cfg.DataDir
		dir, err := os.MkdirTemp("", "rota-dev-")
		if err != nil {
			return fmt.Errorf("making a temporary data dir: %w", err)
		}
		defer os.RemoveAll(dir)
		cfg.DataDir = dir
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
		logger.Warn("a node of --dev keeps nothing, and leaves the data dir alone: to keep its data start it with --bootstrap-expect 1 instead", "data_dir", ignoredDir)
	}
	if err := os.MkdirAll(cfg.DataDir, 0o700); err != nil {
		return fmt.Errorf("making the data dir: %w", err)
	}
	throttleMonitor(logger)
	manager := systemd.NewNotifier(logger)
	defer manager.Close()
	err = supervisor.Run(ctx, supervisor.Config{
		DataDir: cfg.DataDir, StopAfter: scheduling.DefaultTiming().StopAfter,
		Args: os.Args[1:], Env: systemd.AgentEnviron(), Stdout: os.Stdout, Stderr: os.Stderr,
		StopLimit: supervisor.DefaultStopLimit + cfg.Drain,
		Signals:   signals, HasInit: true, Preflight: true, OnState: manager.Report, Logger: logger.With("component", "supervisor"),
	})
	if errors.Is(err, proc.ErrLocked) {
		err = dataDirInUse(cfg.DataDir)
	}
	return withStatus(err)
}

// runSupervised is the agent proper, the supervisor's child.
func runSupervised(cmd *cobra.Command, cfg config.Config, version api.Version, stderr *logging.Writer) error {
	defer gctuner.Start()()
	signal.Ignore(syscall.SIGHUP) // it is for the supervisor
	logger, err := cfg.Logger(stderr)
	if err != nil {
		return err
	}
	throttleMonitor(logger)
	client, err := supervisor.Connect(cmd.Context(), supervisor.Options{
		Logger: logger, StopLimit: supervisor.DefaultStopLimit + cfg.Drain,
		OnLost: func(err error) {
			logger.Error("ending at once", "error", err)
			stderr.End()
			os.Exit(1)
		},
	})
	if err != nil {
		return withStatus(err)
	}
	defer client.Disconnect()
	if cfg.Dev {
		cfg.DataDir, cfg.BootstrapExpect = client.Host().DataDir, 1
	}
	if err := errors.Join(cfg.Complete(), checkHost(client.Host(), &cfg)); err != nil {
		return withStatus(err)
	}
	warnOfHost(client.Host(), logger)
	version.SupervisorProtocol = client.Host().Version
	keys, certificate, err := cfg.Keys()
	if err != nil {
		return err
	}
	seams := Seams{
		Keys: keys, Certificate: certificate,
		Build: version, Logger: logger.With("node", cfg.Name), KeepProcesses: true,
		Limits: client.Host().Limits, Isolation: client.Host().Isolation, Podman: client.Host().Podman,
		Processes: func(onEnd func(proc.Result)) (Processes, error) {
			client.Deliver(onEnd)
			return client, nil
		},
	}
	if !cfg.Dev {
		seams.Synchronised = KernelSynchronised
		seams.Machine, _ = proc.BootID() // none is like no other
	}
	return withStatus(serve(cmd.Context(), cfg, client, seams))
}

// throttleMonitor saves processor time where the process may. The agent's heartbeats and the process
// manager's tick then call sysmon.Sweep.
func throttleMonitor(logger *slog.Logger) {
	if err := sysmon.Throttle(); err != nil {
		logger.Debug("the Go runtime's monitor thread is not throttled", "error", err)
	}
}

// serve runs a node until its supervisor, a signal or a fault ends it. Only a
// stop by the supervisor ends the processes: they outlive every other end.
func serve(ctx context.Context, cfg config.Config, client *supervisor.Client, seams Seams) error {
	if order := disk.AwaitRoom(ctx, cfg.DataDir, client, seams.Logger); order != 0 {
		return nil // the supervisor ends the processes itself if it stops
	}
	a, err := start(ctx, cfg, seams)
	if err != nil {
		return err
	}
	final := context.WithoutCancel(ctx)
	if err := client.Ready(ctx); err != nil && ctx.Err() == nil {
		return errors.Join(err, a.Stop(final))
	}
	order := supervisor.Handover
	select {
	case cause := <-a.Fatal():
		return a.stopFailed(final, cause)
	case order = <-client.Orders():
	case <-ctx.Done():
		select {
		case order = <-client.Orders():
		case <-time.After(orderTimeout):
		}
	}
	if order == supervisor.Stop {
		a.logger.Info("stopping")
		if fault := a.Drain(final, cfg.Drain); fault != nil {
			return a.stopFailed(final, fault)
		}
		return a.StopAll(final)
	}
	a.logger.Info("stopping; the processes stay for the next agent")
	return a.Stop(final)
}

// checkHost refuses a supervisor that this agent's promises do not hold under.
func checkHost(h supervisor.Host, cfg *config.Config) error {
	if h.DataDir != cfg.DataDir {
		return fmt.Errorf("%w: its data dir is %s, this agent's %s", ErrOtherSupervisor, h.DataDir, cfg.DataDir)
	}
	if want := scheduling.DefaultTiming().StopAfter; h.StopAfter > want {
		return fmt.Errorf("%w: it ends processes %s after the last contact, the cluster counts on %s", ErrOtherSupervisor, h.StopAfter, want)
	}
	return nil
}

// warnOfHost logs what an older supervisor does not do, and this agent can do without.
func warnOfHost(h supervisor.Host, logger *slog.Logger) {
	switch {
	case h.Version < supervisor.ReserveVersion:
		logger.Warn("the supervisor is older than this agent: output of jobs may fill the disk until the service is restarted", "supervisor_protocol", h.Version)
	case h.Version < supervisor.Version:
		logger.Warn("the supervisor is older than this agent: what is new in it works once the service is restarted, which ends this node's jobs", "supervisor_protocol", h.Version)
	}
}

// statusError is an error with the exit status that it asks for.
type statusError struct {
	error
	status int
}

// ExitStatus is what the process should end with.
func (e *statusError) ExitStatus() int { return e.status }
func (e *statusError) Unwrap() error   { return e.error }

// withStatus marks errors that another try would meet again, so that nothing
// tries in a loop.
func withStatus(err error) error {
	for _, lasting := range []error{
		datadir.ErrInUse, ErrOtherSupervisor, supervisor.ErrTooOld, proc.ErrLocked, proc.ErrUnsupported,
		membership.ErrIdentityLost, membership.ErrIdentityCorrupt, membership.ErrOtherCluster, transport.ErrCopied, ErrOldCopy, datadir.ErrNoKey,
		raftnode.ErrCorrupt, raftnode.ErrLocked, model.ErrUnknownOpcode, ErrStateDiffers,
	} {
		if errors.Is(err, lasting) {
			return &statusError{err, supervisor.StatusRefused}
		}
	}
	return err
}
