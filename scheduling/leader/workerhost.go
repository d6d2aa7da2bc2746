package leader

import (
	"context"
	"errors"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements rule W8: only one machine at a time acts as a worker.

// Errors of RegisterWorker.
var (
	// ErrHostInUse means that the registered host has sent heartbeats while the new one was running. The new host is a
	// copy, not the same machine after a reboot.
	ErrHostInUse = errors.New("the registered host is still running")
	// ErrHostMayRun means that the registered host may still hold a lease or run attempts. That ends by itself, unless a
	// task waits for its node.
	ErrHostMayRun = errors.New("the registered host may still be running")
)

// RegisterWorker commits the registration of a worker, and returns its log index. waited is how long the worker's agent
// has been running.
func (l *Leader) RegisterWorker(ctx context.Context, cmd fsm.RegisterWorker, waited time.Duration) (index uint64, err error) {
	if row := l.Store.Read().Node(cmd.ID); row != nil && row.Enrollment != nil && row.Enrollment.Host != cmd.Worker.Host {
		rebooted := model.Rebooted(row.Enrollment.Host, cmd.Worker.Host)
		// Check before the hold too: a clone that keeps trying must not cost the original its heartbeats.
		if err := l.checkHostGone(cmd.ID, waited, rebooted); err != nil {
			return 0, err
		}
		l.Leases.Hold(cmd.ID)
		defer func() { l.Leases.Settle(cmd.ID, index, !errors.Is(err, model.ErrUnknownFate)) }()
		if err := l.checkHostGone(cmd.ID, waited, rebooted); err != nil {
			return 0, err
		}
		cmd.Replaces = row.Enrollment.Host
	}
	cmd.At = l.Clock.Now()
	_, index, err = l.Proposer.Propose(ctx, model.OpRegisterWorker, cmd)
	if err == nil {
		l.Leases.noteRegistered(cmd.ID)
	}
	return index, err
}

// checkHostGone returns nil if the registered host of a worker has no lease, and no attempts that may still run.
func (l *Leader) checkHostGone(node string, waited time.Duration, rebooted bool) error {
	heard, _ := l.Leases.LastHeartbeat(node)
	switch {
	case heard != 0 && waited > time.Duration(l.Clock.Mono()-heard)+l.Timing.leaseExpiry():
		return ErrHostInUse
	case !l.isSilent(node) || !rebooted && l.Store.Read().HoldsAny(node):
		return ErrHostMayRun
	}
	return nil
}
