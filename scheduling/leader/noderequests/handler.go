// Package noderequests is the leader's side of the requests that nodes send: reports, claims, trigger notes and drains
// from all nodes, and the registrations and heartbeats of workers, which their relays forward.
//
// Every request is safe to repeat. A node that is not the leader returns transport.ErrNoLeader and changes nothing.
package noderequests

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/leader/registrar"
	"github.com/rota-scheduler/rota/transport"
)

// Handler handles the requests of nodes. All its exported fields are required. It is safe for concurrent use.
type Handler struct {
	Store     *fsm.Store
	Proposer  leader.Proposer
	Clock     *clustertime.Clock
	Leases    *leader.Leases
	Timing    leader.Timing
	Registrar *registrar.Registrar
	// IsLeader reports whether this node serves a term, and Term returns the loops of that term, or nil.
	IsLeader func() bool
	Term     func() *leader.Leader
	// NoteLoad and NoteProgress record what a worker's heartbeat says about its machine and its attempts.
	NoteLoad     func(node string, load model.NodeLoad, mono int64)
	NoteProgress func(v *fsm.View, node string, progress []model.AttemptProgress)
	// BeforeReport is called just before reports are proposed. Tests kill the leader there.
	BeforeReport func()
	Logger       *slog.Logger

	enrollments registrar.EnrollmentLimiter
}

// Grant records the heartbeat of a server or a worker, and returns its lease. registered is as for Leases.Heartbeat.
func (h *Handler) Grant(node string, incarnation, registered uint64, hb *wire.Heartbeat) model.Grant {
	h.Leases.ObserveClock(node, hb.Offset)
	h.Leases.ObserveApplied(node, hb.Applied)
	if hb.Exiting {
		h.Leases.ObserveExit(node, incarnation)
	}
	if hb.Stopping {
		h.Leases.Retire(node, incarnation)
		return model.Grant{}
	}
	return h.Leases.Heartbeat(node, incarnation, registered)
}

// HasLease reports whether a node may still have a lease. It is true outside a term.
func (h *Handler) HasLease(node string) bool {
	answered, ok := h.Leases.Contact(node)
	return !ok || time.Duration(h.Clock.Mono()-answered) < h.Timing.Lease+h.Timing.Margin
}

// Report commits a node's reports about its attempts.
func (h *Handler) Report(ctx context.Context, batch fsm.ReportAttempts) error {
	if !h.IsLeader() {
		return transport.ErrNoLeader
	}
	h.Leases.ObserveReport(batch.Node, batch.Incarnation)
	batch.At = h.Clock.Now()
	v := h.Store.Read()
	placement.FindAlternatives(v, h.Leases.Ready, &batch)
	batch.Reports = slices.Clone(batch.Reports) // the caller may send its reports again
	for i := range batch.Reports {
		if err := v.SealReport(&batch.Reports[i]); err != nil {
			return err
		}
	}
	h.BeforeReport()
	for {
		value, err := h.commitReports(ctx, batch)
		// The node would send the reports that did not fit into the entry again, but only after a pause.
		batch.Reports = batch.Reports[fsm.ItemsApplied(value, len(batch.Reports)):]
		if len(batch.Reports) == 0 {
			return err
		}
	}
}

func (h *Handler) commitReports(ctx context.Context, batch fsm.ReportAttempts) (any, error) {
	if term := h.Term(); term != nil {
		return term.CommitReports(ctx, batch)
	}
	value, _, err := h.Proposer.Propose(ctx, model.OpReportAttempts, batch)
	return value, err
}

// Drain keeps new work off an incarnation of a node that is about to stop. It does not change a node that an operator
// has already taken out of service.
func (h *Handler) Drain(ctx context.Context, node string, incarnation uint64) error {
	if !h.IsLeader() {
		return transport.ErrNoLeader
	}
	n := h.Store.Read().Node(node)
	if n == nil {
		return fmt.Errorf("node %s: %w", node, model.ErrNotFound)
	}
	if n.Incarnation > incarnation {
		return fmt.Errorf("%w: node %s has restarted since it asked to be drained", model.ErrStale, n.Name)
	}
	if n.Status != model.NodeReady {
		return nil
	}
	_, _, err := h.Proposer.Propose(ctx, model.OpDrainNode, fsm.DrainNode{
		At: h.Clock.Now(), ID: n.ID, Status: model.NodeDraining, By: n.Name + " itself", Life: incarnation,
	})
	return err
}

// Claim commits the claims that still match an unclaimed attempt.
func (h *Handler) Claim(ctx context.Context, claims []fsm.Claim) error {
	if !h.IsLeader() {
		return transport.ErrNoLeader
	}
	// A node whose replica lags repeats claims that the log already has.
	v := h.Store.Read()
	claims = slices.DeleteFunc(slices.Clone(claims), func(c fsm.Claim) bool { return !c.Matches(v.Shard(c.RunID, c.Task, c.Shard)) })
	for len(claims) > 0 {
		value, _, err := h.Proposer.Propose(ctx, model.OpClaimAttempts, fsm.ClaimAttempts{Claims: claims})
		if err != nil {
			return err
		}
		claims = claims[fsm.ItemsApplied(value, len(claims)):]
	}
	return nil
}

// NoteTrigger commits a node's report on a trigger.
func (h *Handler) NoteTrigger(ctx context.Context, note model.NoteTrigger) error {
	if !h.IsLeader() {
		return transport.ErrNoLeader
	}
	note.At = h.Clock.Now()
	_, _, err := h.Proposer.Propose(ctx, model.OpNoteTrigger, note)
	return err
}
