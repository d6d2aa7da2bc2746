package agent

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/rota-scheduler/rota/cmd/rota/agent/bootstrapclock"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/cmd/rota/agent/disk"
	"github.com/rota-scheduler/rota/cmd/rota/agent/gctuner"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logging"
	"github.com/rota-scheduler/rota/cmd/rota/agent/supervision"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/supervisor"
	"github.com/rota-scheduler/rota/transport/api"
)

// orderTimeout is how long an agent that gets a signal to end waits for
// its supervisor's word: often both have got the signal.
const orderTimeout = 250 * time.Millisecond

// runSupervised is the agent proper, the supervisor's child.
func runSupervised(cmd *cobra.Command, cfg config.Config, version api.Version, stderr *logging.Writer) error {
	noteBulkWork, stopTuning := gctuner.Start()
	defer stopTuning()
	signal.Ignore(syscall.SIGHUP) // it is for the supervisor
	logger, err := cfg.Logger(stderr)
	if err != nil {
		return err
	}
	client, err := supervisor.Connect(cmd.Context(), supervisor.Options{
		Logger: logger, StopLimit: supervisor.DefaultStopLimit + cfg.Drain,
		OnLost: func(err error) {
			logger.Error("lost the connection to the supervisor; the agent exits immediately", "error", err)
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
	if err := errors.Join(cfg.Complete(), supervision.CheckHost(client.Host(), &cfg, version.Version)); err != nil {
		return withStatus(err)
	}
	version.SupervisorProtocol = client.Host().Version
	seams := Seams{
		Build: version, Logger: logger.With("node", cfg.Name), KeepProcesses: true, AuditOutput: stderr, ReloadError: client.ReloadError,
		Limits: client.Host().Limits, Isolation: client.Host().Isolation, Podman: client.Host().Podman, NoteBulkWork: noteBulkWork,
		Processes: func(onEnd func(proc.Result)) (Processes, error) {
			client.Deliver(onEnd)
			return client, nil
		},
	}
	if alarm, err := executor.NewKernelAlarm(); err != nil {
		logger.Warn("cannot create a precise timer; jobs may start a millisecond later", "error", err)
	} else {
		defer alarm.Close()
		seams.Alarm = alarm
	}
	if err := loadMachine(&cfg, &seams); err != nil {
		return err
	}
	return withStatus(serve(cmd.Context(), cfg, client, seams))
}

// loadMachine adds this machine's keys, identity and clock status to seams.
func loadMachine(cfg *config.Config, seams *Seams) (err error) {
	if cfg.Worker {
		seams.Hardware = datadir.Hardware(os.DirFS("/sys"))
	} else {
		if seams.Keys, seams.Certificate, err = cfg.Keys(); err != nil {
			return err
		}
		if seams.DevKeys, err = cfg.DevKeys(); err != nil {
			return err
		}
	}
	if err := cfg.CheckAccess(seams.Keys != nil, os.Geteuid() == 0); err != nil {
		return err
	}
	if !cfg.Dev {
		if err := cfg.SyncFiles(); err != nil {
			seams.Logger.Warn("cannot flush the configuration and key files to disk, so a power failure may lose recent changes to them; run sync", "error", err)
		}
		seams.Synchronised = bootstrapclock.KernelSynchronised
		seams.Machine, _ = proc.BootID() // an empty ID matches no other machine
	}
	return nil
}

// startNode starts a server or a worker, as the configuration says.
func startNode(ctx context.Context, cfg config.Config, seams Seams) (*runner, error) {
	if cfg.Worker {
		w, err := StartWorker(ctx, cfg, seams)
		if err != nil {
			return nil, err
		}
		return &w.runner, nil
	}
	a, err := Start(ctx, cfg, seams)
	if err != nil {
		return nil, err
	}
	return &a.runner, nil
}

// serve runs a node until its supervisor, a signal or a fault ends it. Only a
// stop by the supervisor ends the processes: they outlive every other end.
func serve(ctx context.Context, cfg config.Config, client *supervisor.Client, seams Seams) error {
	if order := disk.AwaitRoom(ctx, cfg.DataDir, client, seams.Logger); order != 0 {
		return nil // the supervisor ends the processes itself if it stops
	}
	r, err := startNode(ctx, cfg, seams)
	if err != nil {
		return err
	}
	stopStartChecks := r.serveStartChecks(ctx)
	defer stopStartChecks()
	final := context.WithoutCancel(ctx)
	if err := client.Ready(ctx); err != nil && ctx.Err() == nil {
		return errors.Join(err, r.Stop(final))
	}
	order := supervisor.Handover
	select {
	case cause := <-r.fatal:
		return r.stopFailed(final, cause)
	case order = <-client.Orders():
	case <-ctx.Done():
		select {
		case order = <-client.Orders():
		case <-time.After(orderTimeout):
		}
	}
	r.markStopped()
	stopStartChecks() // a trial that a stop interrupts would look like a fault
	if order == supervisor.Stop {
		r.log.Slog().Info("stopping the agent at the request of the supervisor")
		if fault := r.Drain(final, cfg.Drain); fault != nil {
			return r.stopFailed(final, fault)
		}
		return r.StopAll(final)
	}
	r.log.Slog().Info("stopping the agent; the supervisor keeps the job processes running for the next agent")
	return r.Stop(final)
}
