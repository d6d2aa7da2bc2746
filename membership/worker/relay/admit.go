package relay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
)

// admitIntervals is how many heartbeat intervals the admission of a worker may take.
const admitIntervals = 20

// Registration asks the leader to register a worker whose key the relay has checked.
type Registration struct {
	ID     string                  `json:"id"`
	Worker model.WorkerDescription `json:"worker"`
	// TokenID, TokenSecret and Waited are those of the worker's Hello.
	TokenID     string        `json:"token_id,omitempty"`
	TokenSecret string        `json:"token_secret,omitempty"`
	Waited      time.Duration `json:"waited,omitempty"`
}

// Registered is the leader's response to a Registration.
type Registered struct {
	// Index is a log index at which the worker is registered, unless Refusal is set.
	Index   uint64        `json:"index"`
	Refusal *wire.Refusal `json:"refusal,omitempty"`
}

func final(format string, args ...any) *wire.Refusal {
	return &wire.Refusal{Reason: fmt.Sprintf(format, args...), Final: true}
}

// admit returns nil once this replica shows the worker as registered, with the host and the incarnation of its Hello.
// No other process gets a session under that incarnation, so none can receive its slice or report for it (rule W8).
func (r *Relay) admit(node string, hello *wire.Hello) *wire.Refusal {
	ctx, cancel := context.WithTimeout(r.ctx, admitIntervals*r.cfg.Interval)
	defer cancel()
	if refusal := r.checkVersion(hello); refusal != nil {
		return refusal
	}
	if err := cmp.Or(hello.Worker.Validate(), model.CheckName(hello.Worker.Name)); err != nil {
		return RefusalOf(err)
	}
	if err := r.cfg.Ready(ctx); err != nil {
		return &wire.Refusal{Reason: "server " + r.cfg.Self.Name + " has not caught up with the cluster yet"}
	}
	v := r.cfg.Store.Read()
	if refusal := checkCluster(v.Settings(), hello); refusal != nil {
		return refusal
	}
	if isRegistered(v.Node(node), &hello.Worker) {
		return nil // the leader is not needed, so workers can change their relays during an election
	}
	if v.Node(node) != nil && r.budgets.spend(ctx, node, registrationCost) != nil {
		return &wire.Refusal{Reason: errOverBudget.Error()}
	}
	result, err := r.cfg.Leader.Register(ctx, Registration{node, hello.Worker, hello.TokenID, hello.TokenSecret, hello.Waited})
	if err != nil {
		return &wire.Refusal{Reason: fmt.Sprintf("server %s could not register the worker: %v", r.cfg.Self.Name, err)}
	}
	if result.Refusal != nil {
		return result.Refusal
	}
	for advanced := r.cfg.Store.Advanced(); r.cfg.Store.Index() < result.Index; advanced = r.cfg.Store.Advanced() {
		select {
		case <-ctx.Done():
			return &wire.Refusal{Reason: "server " + r.cfg.Self.Name + " is behind the leader"}
		case <-advanced:
		}
	}
	return nil
}

func (r *Relay) checkVersion(hello *wire.Hello) *wire.Refusal {
	switch {
	case hello.Version < wire.MinVersion || hello.Worker.Format < model.MinFormat:
		return &wire.Refusal{Lasting: true, Reason: fmt.Sprintf(
			"the worker runs version %.64s, but server %s runs version %s, which needs workers of version %s or later: stop rota on the worker, and start the server's version there",
			hello.Worker.Version, r.cfg.Self.Name, r.cfg.Self.Version, model.MinVersion)}
	case hello.MinVersion > wire.Version:
		return &wire.Refusal{Reason: "the worker's version of rota is too new for this server: upgrade the servers first", Lasting: true}
	}
	return nil
}

func checkCluster(settings *model.Settings, hello *wire.Hello) *wire.Refusal {
	switch {
	case !settings.Secured:
		return &wire.Refusal{Reason: `workers require a secured cluster: run "rota secure"`}
	case hello.Cluster != "" && hello.Cluster != settings.Cluster && hello.Cluster != settings.RecoveredFrom:
		return &wire.Refusal{Reason: "the worker has enrolled in another cluster: correct its --join, or empty its data directory so that it enrolls in this cluster", Lasting: true}
	}
	return nil
}

// isRegistered reports whether a row, which may be nil, shows exactly this process of a worker.
func isRegistered(row *model.Node, d *model.WorkerDescription) bool {
	return row != nil && row.Incarnation == d.Incarnation && fsm.CheckReturningWorker(row, d) == nil
}

// checkAccess returns nil while the session's process is the registered one. row is nil if the node was forgotten.
func (s *session) checkAccess(row *model.Node) *wire.Refusal {
	if row == nil {
		return &wire.Refusal{Reason: "the cluster no longer knows this worker"}
	}
	if row.Incarnation > s.worker.Incarnation && !row.Removed() {
		// Usually nobody reads this, because the machine has rebooted and the session is left over.
		refusal := final("a newer agent has registered as worker %s: if the earlier agent is still running, one of the two has a copy of the other's data directory", row.Name)
		refusal.KillJobs = true
		return refusal
	}
	return CheckReturning(row, &s.worker)
}

// CheckReturning returns a refusal if a worker can never register under the identity of the given row.
func CheckReturning(row *model.Node, d *model.WorkerDescription) *wire.Refusal {
	err := fsm.CheckReturningWorker(row, d)
	if err == nil {
		return nil
	}
	refusal := RefusalOf(err)
	refusal.KillJobs = true
	return refusal
}

// RefusalOf returns the refusal for an error of the worker's registration. It is final unless the cluster is full.
func RefusalOf(err error) *wire.Refusal {
	return &wire.Refusal{Reason: trimKind(err), Final: !errors.Is(err, model.ErrTooManyWorkers), Lasting: true}
}
