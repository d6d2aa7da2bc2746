package agent

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/leader"
)

// supervisorTimeout is how long the process manager may take to answer.
const supervisorTimeout = time.Second

// leaseKeeper has the steps of a heartbeat that are the same on a server and on a worker.
type leaseKeeper struct {
	lease     *executor.Lease
	clock     *clustertime.Clock
	processes Processes
	logger    *slog.Logger
	// silent is true while the process manager does not answer, and clockOff while the wall clock is far from cluster
	// time. Each change is logged.
	silent, clockOff atomic.Bool
	// declined is the monotonic send time of the last heartbeat for which the leader granted no lease.
	declined atomic.Int64
}

// renew passes a grant on to the executor, and returns the base of the node's contact, or 0 if the grant gives none.
// sent is the monotonic time at which the heartbeat was sent (rule 3).
func (k *leaseKeeper) renew(sent int64, grant model.Grant) (base int64) {
	if !grant.OK {
		k.declined.Store(sent)
	}
	if base = k.lease.Renew(sent, grant); grant.Contact {
		return sent - int64(grant.Age)
	}
	return base
}

// passContact passes a result of renew on to the process manager.
func (k *leaseKeeper) passContact(ctx context.Context, base int64) error {
	if base == 0 {
		return nil
	}
	if err := k.processes.Contact(ctx, base); err != nil {
		return fmt.Errorf("passing contact on: %w", err)
	}
	return nil
}

// askProcesses returns an error unless the process manager responds. A frozen
// manager cannot stop processes when contact is lost, so its node must not appear alive.
// The request renews the contact from the given base; a base of 0 does not renew it.
func (k *leaseKeeper) askProcesses(ctx context.Context, base int64) error {
	limited, cancel := context.WithTimeout(ctx, supervisorTimeout)
	defer cancel()
	err := k.processes.Contact(limited, base)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if silent := err != nil; k.silent.Swap(silent) != silent {
		if silent {
			k.logger.Error("the supervisor does not answer; until it does, this node stops reporting to the leader, and may count as lost", "error", err)
		} else {
			k.logger.Info("the supervisor is responding again")
		}
	}
	return err
}

// warnOfClock logs when this machine's wall clock starts or stops differing from cluster time. Call it only once the
// node's state shows the correction of the clock.
func (k *leaseKeeper) warnOfClock() {
	offset := k.clock.WallOffset()
	off := offset.Abs() > leader.ClockWarn
	if k.clockOff.Swap(off) == off {
		return
	}
	if off {
		k.logger.Warn("this machine's wall clock is not cluster time; jobs still follow cluster time; check the machine's time synchronization", "offset", offset)
	} else {
		k.logger.Info("this machine's wall clock agrees with cluster time again", "offset", offset)
	}
}

// confirmedDead returns an error if the node's row, which may be nil, says that the machine of this incarnation was
// shut down. All work is then taken from the incarnation at once, so the supervisor has to start the agent again.
func confirmedDead(row *model.Node, incarnation uint64) error {
	if row != nil && row.DeadLife >= incarnation {
		return fmt.Errorf("this node was confirmed as dead by %s while it was running: its work was started elsewhere, and the agent restarts", row.DeadBy)
	}
	return nil
}
