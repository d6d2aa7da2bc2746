package agent

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync/atomic"

	"github.com/rota-scheduler/rota/cmd/rota/agent/clockfile"
	"github.com/rota-scheduler/rota/cmd/rota/agent/config"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/uplink"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/heartbeat"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/dnsname"
	"github.com/rota-scheduler/rota/transport/httpapi"
)

// Worker is a running node that has no replica. It runs the jobs that the leader places on it, and only makes outgoing
// connections. Its exported methods may be called concurrently.
type Worker struct {
	runner
	self   model.Node
	logger *slog.Logger
	clock  *clustertime.Clock
	lease  *executor.Lease

	identity   *uplink.Identity
	uplink     *uplink.Uplink
	heartbeats *heartbeat.Worker
	readers    *httpapi.Processors
	// disconnected is true once the uplink has ended, so that a stop need not wait for the cluster.
	disconnected atomic.Bool
	// triggerCalls has a slot for each report on a trigger. Many triggers must not keep out the reports of attempts.
	triggerCalls chan struct{}
}

// StartWorker starts a worker. It returns before the worker has reached a server; if the cluster refuses the worker,
// that is reported on Fatal. ctx limits only the start. The caller must call Stop.
func StartWorker(ctx context.Context, cfg config.Config, seams Seams) (*Worker, error) {
	cfg.Worker = true
	if err := cfg.Complete(); err != nil {
		return nil, err
	}
	w := &Worker{readers: httpapi.NewProcessors(), triggerCalls: make(chan struct{}, 2)}
	w.init(w, cfg, seams)
	w.logger, w.clock, w.lease = w.log.Slog(), clustertime.NewClock(w.seams.Wall, w.seams.Mono), executor.NewLease(w.seams.Timing.Lease)
	w.nodeErrors = nodeerrors.NewBoard(w.clock.Uncorrected().Now)
	if err := w.open(ctx); err != nil {
		return nil, errors.Join(err, w.Stop(context.WithoutCancel(ctx)))
	}
	w.logger.Info("worker started", "name", cfg.Name, "id", w.self.ID, "incarnation", w.self.Incarnation, "version", seams.Build.Version)
	cfg.Warn(w.logger)
	w.markRunning()
	w.startExecutor()
	run := w.beginLoops()
	run("connection to the cluster", w.connect)
	run("heartbeat", w.heartbeats.Run)
	run("copies of output", w.sendCopies)
	run("triggers", func(ctx context.Context) error { return w.watchTriggers(ctx, w.self.ID, w.lease, w.sendTrigger) })
	if !w.seams.NoDiskWatch {
		run("disk", w.disk.Run)
		run("time zones", w.refreshZones)
		w.startErrorChecks(run, w.errorChecks())
	}
	return w, nil
}

// open opens the parts in order. Stop closes those that were opened before an error.
func (w *Worker) open(ctx context.Context) (err error) {
	if err := w.lockDataDir(ctx); err != nil {
		return err
	}
	if w.identity, err = uplink.StartIncarnation(w.cfg.DataDir); err != nil {
		return err
	}
	w.self = w.cfg.Node(w.identity.Key.ID(), w.identity.Incarnation, w.seams.Build.Version)
	slice := nodestate.NewSlice(w.self.ID)
	w.state = slice
	w.clock.CorrectBy(func() model.Duration { return slice.Read().Settings().ClockOrZero().Correction })
	kept := clockfile.NewKeeper(w.clock, w.cfg.DataDir, w.logger)
	kept.Restore()
	if err := w.openUplink(slice); err != nil {
		return err
	}
	w.newSender(ownOutput{&w.runner}, nil, w.sendToRelay)
	cfg := executor.Config{Clock: w.clock.Uncorrected(), Lease: w.lease, Report: w.sendReports, Claim: w.sendClaims, KeptRuns: w.keptRuns}
	if err := w.openExecutor(ctx, &w.self, cfg); err != nil {
		return err
	}
	w.heartbeats = &heartbeat.Worker{
		Keeper:      heartbeat.Keeper{Lease: w.lease, Processes: w.processes, Logger: w.logger},
		Incarnation: w.self.Incarnation, Uplink: w.uplink, State: slice, Executor: w.executor, Measure: w.measure, KeepsJobs: w.keep.Load,
		Interval: w.seams.Timing.Heartbeat, LeaseLength: w.seams.Timing.Lease,
		Clock: w.clock, WallOffset: w.clock.Uncorrected().WallOffset, SaveClock: kept.Save,
	}
	return nil
}

func (w *Worker) measure() *model.NodeLoad {
	measured := w.seams.Load(w.clock.Mono())
	measured.Weight, measured.Probe = w.executor.Load(), w.executor.Probe()
	w.disk.Report(&measured)
	w.reportCopies(&measured)
	measured.Findings = nodeerrors.OfWorker(w.nodeErrors.Current(w.state.Read().Settings().ClockOrZero().Correction))
	return &measured
}

func (w *Worker) openUplink(slice *nodestate.Slice) error {
	token, err := w.cfg.JoinToken(w.identity.Membership().Pin != "")
	if err != nil {
		return err
	}
	servers, err := w.cfg.Servers()
	if err != nil {
		return err
	}
	boot, _, err := w.seams.Boot()
	if err != nil {
		return fmt.Errorf("reading the ID of this boot, by which the cluster tells a worker from its clones: %w", err)
	}
	host, err := datadir.LockID(w.cfg.DataDir)
	if err != nil {
		return err
	}
	host = model.WorkerHost(w.seams.Hardware, boot, host)
	dial, resolver := new(net.Dialer).DialContext, dnsname.System()
	if w.seams.Dial != nil {
		dial, resolver = w.seams.Dial, dnsname.Over(dnsname.DialFunc(w.seams.Dial))
	}
	w.uplink = uplink.New(uplink.Config{
		Identity: w.identity, Token: token, Dial: dial, Slice: slice, Mono: w.seams.Mono, Interval: w.seams.Timing.Heartbeat, Logger: w.logger,
		ServeStream: w.serveLogs, Activity: w.ownActivity,
		Resolve: func(ctx context.Context) ([]string, error) { return servers.Resolve(ctx, resolver) },
		Worker: model.WorkerDescription{
			Name: w.self.Name, Incarnation: w.self.Incarnation, Host: host, Capacity: w.self.Capacity, OS: w.self.OS, Arch: w.self.Arch,
			Version: w.self.Version, Format: w.seams.Format, Limits: w.seams.Limits, Isolation: w.seams.Isolation, Podman: w.seams.Podman,
			StopAfterGrows: true, JobUser: w.cfg.DefaultUser(), Crashed: datadir.Crashed(w.cfg.DataDir),
		},
	})
	return nil
}

// connect keeps the sessions until ctx ends or the cluster refuses the worker.
func (w *Worker) connect(ctx context.Context) error {
	err := w.uplink.Run(ctx)
	w.disconnected.Store(true)
	if refusal, ok := errors.AsType[*wire.Refusal](err); ok && refusal.KillJobs {
		return errors.Join(err, w.killJobs(context.WithoutCancel(ctx)))
	}
	return err
}

// killJobs has the supervisor kill the jobs of a worker that was removed or replaced. On its own it would let them run
// until stop_after, and some of them forever.
func (w *Worker) killJobs(ctx context.Context) error {
	w.lease.Drop()
	w.endWork()
	_ = w.work.Wait() // no start is in progress after this; the stop reports its error
	ctx, cancel := context.WithTimeout(ctx, killTimeout)
	defer cancel()
	list, err := w.processes.List(ctx)
	for _, process := range list {
		if process.State == proc.Starting || process.State == proc.Running {
			err = errors.Join(err, w.processes.Kill(ctx, process.ID, proc.ReasonLost))
		}
	}
	return err
}

// ID returns the worker's node ID.
func (w *Worker) ID() string { return w.self.ID }

// Servers returns the names of the worker's primary and standby relays. A name is empty if there is no such session.
func (w *Worker) Servers() (primary, standby string) { return w.uplink.Servers() }

func (w *Worker) sendReports(ctx context.Context, reports []fsm.AttemptReport) error {
	err := w.uplink.Call(ctx, wire.OpReport, reports)
	if errors.Is(err, uplink.ErrRequestRefused) {
		w.logger.Warn("a server refused this worker's reports about its attempts; trying again", "error", err)
	}
	return err
}

func (w *Worker) sendTrigger(ctx context.Context, note model.NoteTrigger) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case w.triggerCalls <- struct{}{}:
		defer func() { <-w.triggerCalls }()
	}
	return w.uplink.Call(ctx, wire.OpTrigger, note)
}

func (w *Worker) askToDrain(ctx context.Context) (final bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	err = w.uplink.Call(ctx, wire.OpDrain, nil)
	return errors.Is(err, uplink.ErrRequestRefused), err
}

// shutdown takes the same steps as that of a server (rule 7).
func (w *Worker) shutdown(ctx context.Context) error {
	w.lease.Drop()
	steps := stopSteps{ctx: ctx}
	keep, flush := w.keep.Load(), flushTimeout
	if w.disconnected.Load() {
		flush = 0
	} else if w.endWork != nil {
		steps.run("returning the armed attempts", 2*retractTimeout, func(ctx context.Context) error {
			announce, cancel := context.WithTimeout(ctx, retractTimeout)
			defer cancel()
			w.heartbeats.AnnounceStop(announce)
			w.executor.Retract(ctx)
			return nil
		})
	}
	w.stopWork(&steps, keep, flush)
	if w.endLoops != nil {
		if w.cfg.LeaveOnStop && !keep {
			steps.run("leaving the cluster", leaveTimeout, w.leave)
		}
		w.endLoops()
		_ = w.loops.Wait() // an error of a loop was reported on Fatal
	}
	if w.unlock != nil {
		steps.add(w.unlock())
	}
	return steps.err
}

// leave has the leader remove this worker, and deletes its identity, which the cluster will refuse from then on.
func (w *Worker) leave(ctx context.Context) error {
	if err := w.uplink.Leave(ctx); err != nil {
		return fmt.Errorf(`%w, so the worker may still be enrolled: run "rota node remove %s" to remove it`, err, w.self.Name)
	}
	return w.identity.Forget()
}
