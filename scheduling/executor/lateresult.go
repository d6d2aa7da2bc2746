package executor

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// hasResult reports whether the attempt's own work has ended, so that its report is of use even after the attempt
// was marked as lost. The caller holds the executor's lock.
func (a *attempt) hasResult() bool {
	return a != nil && a.state == ended && a.report != nil && a.report.Kind == fsm.ReportEnded && model.IsResult(a.report.Outcome)
}

// owesResult reports whether this node has the result of an earlier attempt of the shard, which the log still shows
// as lost. Starting the shard's current attempt would repeat that work.
func (e *Engine) owesResult(s *model.Shard) bool {
	if len(s.Past) == 0 {
		return false
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	ref := s.Ref()
	for i := range s.Past {
		past := &s.Past[i]
		if ref.Attempt = past.Number; past.Awaited && past.Node == e.cfg.NodeID && e.attempts[ref].hasResult() {
			return true
		}
	}
	return false
}
