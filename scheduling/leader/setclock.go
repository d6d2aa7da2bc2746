package leader

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// errBusy: cluster time cannot be set in this moment.
var errBusy = fmt.Errorf("%w: try again in some seconds", model.ErrConflict)

// SetClock changes the correction of cluster time as cmd says; the leader fills in At. No node
// may start anything by the old time once the change is in the log, or by the new one before:
// so all leases have lapsed when it is proposed, and the next ones count from its index on.
// That takes some seconds, in which nothing starts and everything that runs goes on.
//
// SetClock chooses the correction after the wait for the leases, so that cluster time
// continues exactly at to. It uses the correction in cmd if to is zero, or if a change forward would otherwise
// become a change back because to has passed during the wait.
func (l *Leader) SetClock(ctx context.Context, cmd fsm.SetClock, to model.Time) (model.Clock, uint64, error) {
	term, err := l.Leases.Freeze()
	if err != nil {
		return model.Clock{}, 0, err
	}
	select {
	case <-ctx.Done():
		l.Leases.Thaw(term, 0)
		return model.Clock{}, 0, fmt.Errorf("waiting for the nodes' leases to lapse; cluster time was not changed: %w", ctx.Err())
	case <-time.After(l.Timing.leaseExpiry()):
	}
	if !l.Leases.isFrozen(term) { // the leader's loops have begun anew, and granted leases
		return model.Clock{}, 0, fmt.Errorf("%w: the leadership has changed meanwhile; cluster time was not changed", errBusy)
	}
	cmd.At = l.Clock.Now()
	if passed := cmd.Correction > cmd.Was && to <= cmd.At; to != 0 && !passed {
		cmd.Correction = cmd.Was + model.Duration(to-cmd.At)
	}
	value, index, err := l.Proposer.Propose(ctx, model.OpSetClock, cmd)
	if errors.Is(err, model.ErrUnknownFate) {
		l.giveUpTerm(ctx) // no lease may count that does not know which time holds
		return model.Clock{}, 0, err
	}
	l.Leases.Thaw(term, index)
	if err != nil {
		return model.Clock{}, 0, err
	}
	clock, _ := value.(model.Clock)
	l.Logger.Warn("cluster time was set by an operator", "from", clock.From, "to", clock.To, "by", clock.SetBy)
	return clock, index, nil
}

// giveUpTerm hands the leadership on, whose next holder knows what is in the log. Until then
// no node has a lease.
func (l *Leader) giveUpTerm(ctx context.Context) {
	final, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.Timing.StopAfter)
	defer cancel()
	for final.Err() == nil {
		err := l.StepDown(final)
		if _, open := l.Leases.Contact(l.Self); err == nil || !open {
			return
		}
		l.Logger.Error(`cannot tell whether "rota clock set" took effect, and cannot transfer the leadership; no work starts until another server leads; trying again`, "error", err)
		tick.Sleep(final, l.Timing.Heartbeat)
	}
}
