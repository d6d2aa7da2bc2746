package noderequests

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/datadir"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/relay"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/transport"
)

// Register enrolls a worker, or registers its new incarnation.
func (h *Handler) Register(ctx context.Context, r relay.Registration) (relay.Registered, error) {
	term := h.Term()
	if term == nil || !h.IsLeader() {
		return relay.Registered{}, transport.ErrNoLeader
	}
	if refusal := h.checkRegistration(&r); refusal != nil {
		return relay.Registered{Refusal: refusal}, nil
	}
	index, err := term.RegisterWorker(ctx, fsm.RegisterWorker{ID: r.ID, Worker: r.Worker, Token: r.TokenID}, r.Waited)
	var refusal *wire.Refusal
	switch name := h.Store.Read().NodeName(r.ID); {
	case err == nil:
		h.Logger.Info("worker registered", "peer", r.Worker.Name, "id", r.ID, "incarnation", r.Worker.Incarnation)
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
func (h *Handler) checkRegistration(r *relay.Registration) *wire.Refusal {
	v := h.Store.Read()
	if row := v.Node(r.ID); row != nil {
		r.TokenID = "" // its secret is not checked
		if refusal := relay.CheckReturning(row, &r.Worker); refusal != nil {
			return refusal
		}
		refusal := checkWorkerName(v, r, "")
		if refusal != nil && row.Name != r.Worker.Name {
			refusal.Reason = fmt.Sprintf("%s identifies this machine as worker %s. If it was copied from there, delete the file, "+
				"so that this worker enrolls again with its token. Otherwise, %s", datadir.WorkerFile, row.Name, refusal.Reason)
		}
		return refusal
	}
	token := v.Token(r.TokenID)
	if token != nil && !token.HasSecret(r.TokenSecret) {
		token = nil
	}
	if err := fsm.CheckJoinToken(token, h.Clock.Now()); err != nil {
		return relay.RefusalOf(err)
	}
	// The name passes to a reinstalled machine only after its predecessor has lost its lease and its work.
	holder := v.NodeByName(r.Worker.Name)
	if holder != nil && holder.Worker && !holder.Removed() && (h.HasLease(holder.ID) || v.HoldsAny(holder.ID)) {
		return &wire.Refusal{
			Reason:  "the name " + holder.Name + " belongs to another worker that may be running: start this one with another --name, unless it replaces that worker",
			Lasting: h.HasLease(holder.ID) && r.Waited > h.Timing.Lease+h.Timing.Margin, // a predecessor's lease would have expired
		}
	}
	if refusal := checkWorkerName(v, r, token.Name); refusal != nil {
		return refusal
	}
	if v.CountWorkers() >= model.MaxWorkers {
		return relay.RefusalOf(model.ErrTooManyWorkers)
	}
	if !h.enrollments.Allow(token.ID, time.Now()) {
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

// Heartbeats returns a grant for each of the workers' heartbeats that a relay has forwarded.
func (h *Handler) Heartbeats(batch []relay.Heartbeat) (relay.Grants, error) {
	if !h.IsLeader() {
		return relay.Grants{}, transport.ErrNoLeader
	}
	now, began := readClocks(h.Clock)
	v := h.Store.Read()
	grants := relay.Grants{Now: now, Index: v.Index(), Leases: make([]model.Grant, len(batch))}
	for i := range batch {
		hb := &batch[i]
		row := v.Node(hb.Node)
		if row == nil || !row.Worker || row.Removed() || row.Incarnation != hb.Incarnation {
			continue // its relay ends the session once it has applied the same entries
		}
		if row.Gone() || row.Revoked != nil {
			h.Registrar.See(*row, false)
		}
		if hb.Load != nil {
			hb.Load.ClockOffset = model.Duration(hb.Offset)
			hb.Load.Findings = nodeerrors.Accepted(v, row, hb.Load.Errors())
			h.NoteLoad(row.ID, *hb.Load, began)
		}
		h.NoteProgress(v, row.ID, hb.Progress)
		h.Leases.ObserveWorker(row.ID)
		grants.Leases[i] = h.Grant(row.ID, hb.Incarnation, row.RegisteredAt(hb.Incarnation), &hb.Heartbeat)
	}
	grants.Took = time.Duration(h.Clock.Mono() - began)
	return grants, nil
}

// readClocks returns the uncorrected cluster time, and a monotonic time that is not earlier. A worker subtracts the
// time since then from its round trip (rule W5). If the monotonic time came first, any delay between the two readings
// would set the worker's clock ahead, and its jobs would start early.
func readClocks(clock *clustertime.Clock) (now model.Time, mono int64) {
	now = clock.Uncorrected().Now()
	return now, clock.Mono()
}

// Leave removes a worker from the cluster at its own request.
func (h *Handler) Leave(ctx context.Context, node string, incarnation uint64) error {
	if !h.IsLeader() {
		return transport.ErrNoLeader
	}
	n := h.Store.Read().Node(node)
	if n == nil || !n.Worker || n.Incarnation != incarnation {
		return fmt.Errorf("%w: node %s is not the worker that asks to leave", model.ErrStale, node)
	}
	_, _, err := h.Proposer.Propose(ctx, model.OpSetNodeStatus, fsm.SetNodeStatus{At: h.Clock.Now(), ID: n.ID, Status: model.NodeLeft, By: n.Name + " itself"})
	return err
}
