package agent

import (
	"context"

	"github.com/rota-scheduler/rota/cmd/rota/agent/auditlog"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

const pathTokenUse = "/v1/internal/token-use"

// streamAudit writes the audit to the agent's log until ctx ends.
func (a *Agent) streamAudit(ctx context.Context) error {
	stream := auditlog.Stream{Store: a.store, DataDir: a.cfg.DataDir, Out: a.seams.AuditOutput, Logger: a.logger}
	return stream.Run(ctx)
}

func (s *nodeService) sendTokenUse(ctx context.Context, ids []string) error {
	return s.callLeader(ctx, leaderRequest{path: pathTokenUse, in: ids, local: func(ctx context.Context) error {
		return s.takeTokenUse(ctx, ids)
	}})
}

// takeTokenUse is the leader's side of a report that tokens were used.
func (s *nodeService) takeTokenUse(ctx context.Context, ids []string) error {
	if !s.IsLeader() {
		return transport.ErrNoLeader
	}
	_, _, err := s.proposer.Propose(ctx, model.OpNoteTokenUse, fsm.NoteTokenUse{At: s.clock.Now(), IDs: ids})
	return err
}
