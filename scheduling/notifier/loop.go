package notifier

import (
	"context"
	"errors"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

// What the loops of this package share.

// recordPause is how long a command that could not be committed waits.
const recordPause = 50 * time.Millisecond

// never is a wait without an end.
const never = time.Duration(-1)

// until returns how long it is until a time; never if that is unset.
func (n *Notifier) until(t model.Time) time.Duration {
	if t == 0 {
		return never
	}
	return max(t.Sub(n.cfg.Now()), 0)
}

// await returns when what was read through v has changed, a try has ended, the wait is over or ctx has ended.
// It returns the tries that have ended by then.
func await[T any](ctx context.Context, v *fsm.View, outcomes <-chan T, wait time.Duration) []T {
	if wait != never {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, wait)
		defer cancel()
	}
	changed := make(chan struct{})
	watch, stop := context.WithCancel(ctx)
	defer func() { stop(); <-changed }()
	go func() {
		defer close(changed)
		_ = v.Wait(watch) // its error only says which of them it was
	}()
	var ended []T
	select {
	case <-changed:
	case o := <-outcomes:
		ended = append(ended, o)
	}
	for len(outcomes) > 0 { // the caller is the only receiver
		ended = append(ended, <-outcomes)
	}
	return ended
}

// commit proposes a command until it is in the log or ctx has ended. clockSet corrects its times after it was
// refused because cluster time was set.
func (n *Notifier) commit(ctx context.Context, op model.Opcode, command any, clockSet func()) {
	for ctx.Err() == nil {
		_, _, err := n.cfg.Propose(ctx, op, command)
		switch {
		case err == nil:
			return
		case errors.Is(err, fsm.ErrClockSet):
			clockSet()
			continue
		case ctx.Err() == nil:
			n.cfg.Logger.Warn("cannot record the state of notifications in the Raft log; trying again", "opcode", op, "error", err)
		}
		tick.Sleep(ctx, recordPause)
	}
}

// awaitReceivers returns true once the cluster has a receiver, and false when ctx has ended.
func (n *Notifier) awaitReceivers(ctx context.Context) bool {
	for ctx.Err() == nil {
		v := n.cfg.Store.Watch()
		for range v.Receivers() {
			return true
		}
		_ = v.Wait(ctx) // its error is that of ctx
	}
	return false
}
