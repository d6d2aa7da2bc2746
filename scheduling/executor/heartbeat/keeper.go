// Package heartbeat keeps a node's lease alive. A [Keeper] passes the leader's grants to the executor and to the process
// manager, on servers and workers alike. A [Worker] sends a worker's heartbeats through its uplink.
//
// A node sends no heartbeat while its process manager does not respond. It then loses its lease, and the leader moves
// its work.
package heartbeat

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
)

// supervisorTimeout is how long the process manager may take to respond.
const supervisorTimeout = time.Second

// Keeper has the steps of a heartbeat that are the same on a server and on a worker. It is safe for concurrent use.
type Keeper struct {
	Lease     *executor.Lease
	Processes proc.Processes
	Logger    *slog.Logger

	// silent is true while the process manager does not respond. Each change is logged.
	silent atomic.Bool
	// declined is the monotonic send time of the last heartbeat for which the leader granted no lease.
	declined atomic.Int64
}

// Renew passes a grant on to the executor, and returns the base of the node's contact, or 0 if the grant gives none.
// sent is the monotonic time at which the heartbeat was sent, from which both count (rule 3).
func (k *Keeper) Renew(sent int64, grant model.Grant) (base int64) {
	if !grant.OK {
		k.declined.Store(sent)
	}
	base = k.Lease.Renew(sent, grant)
	if grant.Contact {
		return sent - int64(grant.Age)
	}
	return base
}

// PassContact passes a result of Renew on to the process manager.
func (k *Keeper) PassContact(ctx context.Context, base int64) error {
	if base == 0 {
		return nil
	}
	if err := k.Processes.Contact(ctx, base); err != nil {
		return fmt.Errorf("passing contact on: %w", err)
	}
	return nil
}

// AskProcesses returns an error unless the process manager responds. A frozen
// manager cannot stop processes when contact is lost, so its node must not appear alive.
// The request renews the contact from the given base; a base of 0 does not renew it.
func (k *Keeper) AskProcesses(ctx context.Context, base int64) error {
	limited, cancel := context.WithTimeout(ctx, supervisorTimeout)
	defer cancel()
	err := k.Processes.Contact(limited, base)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if silent := err != nil; k.silent.Swap(silent) != silent {
		if silent {
			k.Logger.Error("the supervisor does not answer; until it does, this node stops reporting to the leader, and may count as lost", "error", err)
		} else {
			k.Logger.Info("the supervisor is responding again")
		}
	}
	return err
}

// ConfirmedDead returns an error if the node's row, which may be nil, says that the machine of this incarnation was
// shut down. All work is then taken from the incarnation at once, so the supervisor has to start the agent again.
func ConfirmedDead(row *model.Node, incarnation uint64) error {
	if row != nil && row.DeadLife >= incarnation {
		return fmt.Errorf("this node was confirmed as dead by %s while it was running: its work was started elsewhere, and the agent restarts", row.DeadBy)
	}
	return nil
}
