package agent

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// Bounds of the steps of a stop, and of the bootstrap of a cluster.
const (
	bootstrapTimeout = 10 * time.Second
	killTimeout      = 15 * time.Second
	retractTimeout   = time.Second
	flushTimeout     = 2 * time.Second
	serverTimeout    = 3 * time.Second
	raftStopTimeout  = 5 * time.Second
	archiveTimeout   = 2 * time.Second
	leaveTimeout     = 5 * time.Second
	// failedTimeout bounds the whole stop of a node that cannot go on.
	failedTimeout = 2 * time.Second
)

// ErrStopHangs: a step of a stop waits for something that does not answer, a disk
// most likely. Only the end of the process ends that.
var ErrStopHangs = errors.New("the stop hangs")

// StopAll is Stop, and ends the processes that Seams.KeepProcesses would keep.
func (r *runner) StopAll(ctx context.Context) error {
	r.keep.Store(false)
	return r.Stop(ctx)
}

// Stop stops the node. It may be called more than once, and on a node whose
// start failed half way.
func (r *runner) Stop(ctx context.Context) error {
	r.markStopped()
	r.stop.Do(func() { r.stopErr = r.node.shutdown(ctx) })
	return r.stopErr
}

// within returns what stop does, or ErrStopHangs when that takes too long; stop
// then goes on until the process ends, which should be now.
func within(limit time.Duration, stop func() error) error {
	stopped := make(chan error, 1)
	go func() { stopped <- stop() }()
	select {
	case err := <-stopped:
		return err
	case <-time.After(limit):
		return fmt.Errorf("%w for more than %s: exiting immediately", ErrStopHangs, limit)
	}
}

// shutdown gives up what others wait for first: the right to start work, then
// the leadership (rule 7). Each step is bounded, and none keeps the next from
// being taken.
func (a *Agent) shutdown(ctx context.Context) error {
	a.lease.Drop()
	if a.relay != nil {
		a.relay.Close() // its workers change to their standby at once
	}
	steps := stopSteps{ctx: ctx}
	if a.executor != nil && a.endWork != nil {
		a.retract(ctx)
	}
	if a.reconciler != nil && a.raft.IsLeader() && a.hasPeers() {
		if err := a.handover.StepDown(ctx); err != nil {
			a.logger.Warn("cannot transfer the leadership before stopping; the other servers will elect a leader", "error", err)
		}
	}
	keep := a.keep.Load()
	flush := flushTimeout
	if a.raft != nil {
		flush = a.raft.Extend(flush)
	}
	a.stopWork(&steps, keep, flush)
	if a.gossip != nil && a.cfg.LeaveOnStop && !keep {
		steps.run("leaving the cluster", leaveTimeout, a.gossip.Leave)
	}
	if a.web.server != nil {
		steps.run("closing the HTTP server", serverTimeout, a.web.server.Shutdown)
	}
	if a.endLoops != nil {
		a.endLoops()
		steps.add(ignoreCancel(a.loops.Wait()))
	}
	if a.gossip != nil {
		steps.add(a.gossip.Shutdown())
	}
	if a.raft != nil {
		steps.run("stopping Raft", raftStopTimeout, a.raft.Shutdown)
	}
	if a.history != nil {
		a.closeArchive(ctx)
	}
	steps.add(a.release())
	return steps.err
}

// closeArchive writes the queue of the archive. That may fail, because the next agent gets the same records from the log.
func (a *Agent) closeArchive(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, archiveTimeout)
	defer cancel()
	if err := a.history.close(ctx); err != nil {
		a.logger.Debug("stopping without writing the queue of the archive", "error", err)
	}
}

// stopSteps collects the errors of the steps of a stop. No step keeps the next from being taken.
type stopSteps struct {
	ctx context.Context
	err error
}

// run takes a step with a time limit.
func (s *stopSteps) run(what string, limit time.Duration, step func(context.Context) error) {
	ctx, cancel := context.WithTimeout(s.ctx, limit)
	defer cancel()
	if err := step(ctx); err != nil {
		s.add(fmt.Errorf("%s: %w", what, err))
	}
}

func (s *stopSteps) add(err error) { s.err = errors.Join(s.err, err) }

// stopWork ends the processes unless keep is true, waits up to flush for their reports, and stops the executor.
func (r *runner) stopWork(steps *stopSteps, keep bool, flush time.Duration) {
	if r.processes != nil && !keep {
		steps.run("ending the processes", killTimeout, r.processes.Close)
	}
	if r.endWork == nil {
		return
	}
	ctx, cancel := context.WithTimeout(steps.ctx, flush)
	defer cancel()
	if r.executor.Flush(ctx); !keep && flush > 0 && ctx.Err() != nil {
		r.log.Slog().Warn("stopping before the cluster has confirmed all results; start this node again soon, or those attempts count as lost and their tasks may run again")
	}
	if !keep && flush > 0 {
		r.flushCopies(ctx)
	}
	r.endWork()
	steps.add(ignoreCancel(r.work.Wait()))
}

// release lets go of connections to other nodes and, last, of the data dir.
func (a *Agent) release() error {
	for _, f := range a.web.forwarders {
		f.Close()
	}
	if a.executorSocket != nil {
		_ = a.executorSocket.Close() // it is closed already unless the start has failed
	}
	if a.caller != nil {
		a.caller.Close()
	}
	if a.relayCalls != nil {
		a.relayCalls.close()
	}
	if a.copies != nil {
		a.copies.close()
	}
	if a.unlock == nil {
		return nil
	}
	return a.unlock()
}

// retract has the leader arm nothing more here, and gives back what is
// armed: otherwise it would wait for as long as the processes take to end, and
// what comes due meanwhile might have started for all that anyone knows.
func (a *Agent) retract(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, a.raft.Extend(retractTimeout))
	defer cancel()
	if err := a.heartbeats.send(ctx); err != nil {
		a.logger.Debug("cannot notify the leader that this agent is stopping; stopping anyway", "error", err)
	}
	a.executor.Retract(ctx)
}

func ignoreCancel(err error) error {
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}
