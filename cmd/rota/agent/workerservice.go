package agent

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport"
)

// Paths on which relays call the leader.
const (
	pathWorkerRegister   = "/v1/internal/worker/register"
	pathWorkerHeartbeats = "/v1/internal/worker/heartbeats"
	pathWorkerLeave      = "/v1/internal/worker/leave"
)

// serveWorkers adds the leader's handlers for the calls of relays.
func (s *nodeService) serveWorkers(mux *http.ServeMux) {
	post(mux, pathWorkerRegister, func(ctx context.Context, r relay.Registration) (any, error) { return s.registerWorker(ctx, r) })
	post(mux, pathWorkerHeartbeats, func(_ context.Context, batch []relay.Heartbeat) (any, error) { return s.grantWorkers(batch) })
	post(mux, pathWorkerLeave, func(ctx context.Context, r drainRequest) (any, error) { return done, s.removeWorker(ctx, r) })
}

// registerWorker enrolls a worker, or registers its new incarnation.
func (s *nodeService) registerWorker(ctx context.Context, r relay.Registration) (relay.Registered, error) {
	term := s.term.Load()
	if term == nil || !s.IsLeader() {
		return relay.Registered{}, transport.ErrNoLeader
	}
	if refusal := s.checkRegistration(&r); refusal != nil {
		return relay.Registered{Refusal: refusal}, nil
	}
	index, err := term.RegisterWorker(ctx, fsm.RegisterWorker{ID: r.ID, Worker: r.Worker, Token: r.TokenID}, r.Waited)
	var refusal *wire.Refusal
	switch name := s.store.Read().NodeName(r.ID); {
	case err == nil:
		s.logger.Info("worker registered", "peer", r.Worker.Name, "id", r.ID, "incarnation", r.Worker.Incarnation)
		return relay.Registered{Index: index}, nil
	case errors.Is(err, leader.ErrHostInUse):
		refusal = &wire.Refusal{Final: true, Reason: "the data directory of this worker is a copy of the directory of worker " + name +
			", which is running: empty the directory, so that this worker joins with an identity of its own"}
	case errors.Is(err, leader.ErrHostMayRun):
		refusal = &wire.Refusal{Reason: "worker " + name + " was rebooted or its data directory was copied: waiting until its earlier work has certainly stopped. " +
			`If that takes more than a few minutes and the earlier machine is off, run "rota node confirm-dead ` + name + `"`}
	case errors.Is(err, model.ErrConflict), errors.Is(err, model.ErrInvalid):
		refusal = relay.RefusalOf(err)
	default:
		return relay.Registered{}, err
	}
	return relay.Registered{Refusal: refusal}, nil
}

// checkRegistration makes the checks that Apply cannot make, and those that spare the log an entry.
func (s *nodeService) checkRegistration(r *relay.Registration) *wire.Refusal {
	v := s.store.Read()
	if row := v.Node(r.ID); row != nil {
		r.TokenID = "" // its secret is not checked
		if refusal := relay.CheckReturning(row, &r.Worker); refusal != nil {
			return refusal
		}
		return checkWorkerName(v, r, "")
	}
	token := v.Token(r.TokenID)
	if token != nil && !token.HasSecret(r.TokenSecret) {
		token = nil
	}
	if err := fsm.CheckJoinToken(token, s.clock.Now()); err != nil {
		return relay.RefusalOf(err)
	}
	// The name passes to a reinstalled machine only after its predecessor has lost its lease and its work.
	holder := v.NodeByName(r.Worker.Name)
	if holder != nil && holder.Worker && !holder.Removed() && (s.hasLease(holder.ID) || v.HoldsAny(holder.ID)) {
		return &wire.Refusal{
			Reason:  "the name " + holder.Name + " belongs to another worker that may be running: start this one with another --name, unless it replaces that worker",
			Lasting: s.hasLease(holder.ID) && r.Waited > s.timing.Lease+s.timing.Margin, // a predecessor's lease would have expired
		}
	}
	if refusal := checkWorkerName(v, r, token.Name); refusal != nil {
		return refusal
	}
	if v.CountWorkers() >= model.MaxWorkers {
		return relay.RefusalOf(model.ErrTooManyWorkers)
	}
	if !s.enrollments.Allow(token.ID, time.Now()) {
		return &wire.Refusal{Reason: "too many workers have enrolled with join token " + token.Name + " in a short time: wait, or use several tokens"}
	}
	return nil
}

// checkWorkerName refuses a name that Apply would refuse.
func checkWorkerName(v *fsm.View, r *relay.Registration, token string) *wire.Refusal {
	if err := v.CheckWorkerName(r.ID, r.Worker.Name, token); err != nil {
		return relay.RefusalOf(err)
	}
	return nil
}

// grantWorkers is the leader's side of a batch of heartbeats.
func (s *nodeService) grantWorkers(batch []relay.Heartbeat) (relay.Grants, error) {
	if !s.IsLeader() {
		return relay.Grants{}, transport.ErrNoLeader
	}
	now, began := readClocks(s.clock)
	v := s.store.Read()
	grants := relay.Grants{Now: now, Index: v.Index(), Leases: make([]model.Grant, len(batch))}
	for i := range batch {
		hb := &batch[i]
		row := v.Node(hb.Node)
		if row == nil || !row.Worker || row.Removed() || row.Incarnation != hb.Incarnation {
			continue // its relay ends the session once it has applied the same entries
		}
		if row.Gone() || row.Revoked != nil || hb.StopAfterGrows && !row.StopAfterGrows {
			described := *row
			described.StopAfterGrows = hb.StopAfterGrows
			s.registrar.See(described, false)
		}
		if hb.Load != nil {
			hb.Load.ClockOffset = model.Duration(hb.Offset)
			hb.Load.Findings = nodeerrors.Accepted(v, row, hb.Load.Errors())
			s.loads.Note(row.ID, *hb.Load, began)
		}
		s.noteProgress(v, row.ID, hb.Progress)
		s.leases.ObserveWorker(row.ID)
		grants.Leases[i] = s.grant(row.ID, hb.Incarnation, row.RegisteredAt(hb.Incarnation), &hb.Heartbeat)
	}
	grants.Took = timeSince(s.clock, began)
	return grants, nil
}

// readClocks returns the uncorrected cluster time, and a monotonic time that is not earlier. A worker subtracts the
// time since then from its round trip (rule W5). If the monotonic time came first, any delay between the two readings
// would set the worker's clock ahead, and its jobs would start early.
func readClocks(clock *clustertime.Clock) (now model.Time, mono int64) {
	now = clock.Uncorrected().Now()
	return now, clock.Mono()
}

// removeWorker is the leader's side of a worker's request to leave the cluster.
func (s *nodeService) removeWorker(ctx context.Context, r drainRequest) error {
	if !s.IsLeader() {
		return transport.ErrNoLeader
	}
	n := s.store.Read().Node(r.Node)
	if n == nil || !n.Worker || n.Incarnation != r.Incarnation {
		return fmt.Errorf("%w: node %s is not the worker that asks to leave", model.ErrStale, r.Node)
	}
	_, _, err := s.proposer.Propose(ctx, model.OpSetNodeStatus, fsm.SetNodeStatus{At: s.clock.Now(), ID: n.ID, Status: model.NodeLeft, By: n.Name + " itself"})
	return err
}
