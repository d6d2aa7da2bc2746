package agent

import (
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport"
)

// This file carries the claims of rule 40 from executors to the leader.

const pathClaims = "/v1/internal/claims"

// sendClaims claims attempts for this server's executor.
func (s *nodeService) sendClaims(ctx context.Context, attempts []model.AttemptRef) error {
	claims := make([]fsm.Claim, len(attempts))
	for i, ref := range attempts {
		claims[i] = fsm.Claim{AttemptRef: ref, Node: s.self.ID, Incarnation: s.self.Incarnation}
	}
	return s.forwardClaims(ctx, s.caller, claims)
}

// sendClaims claims attempts for this worker's executor.
func (w *Worker) sendClaims(ctx context.Context, attempts []model.AttemptRef) error {
	return w.uplink.Call(ctx, wire.OpClaim, attempts)
}

// Claim uses the connections for heartbeats, because those for requests may be busy with reports.
func (c *relayCalls) Claim(ctx context.Context, claims []fsm.Claim) error {
	return c.forwardClaims(ctx, c.heartbeats, claims)
}

func (s *nodeService) forwardClaims(ctx context.Context, caller *transport.Caller, claims []fsm.Claim) error {
	return s.callLeader(ctx, leaderRequest{caller: caller, path: pathClaims, in: claims, local: func(ctx context.Context) error {
		return s.asLeader.Claim(ctx, claims)
	}})
}
