package report

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/suspects"
)

// failingNode adds a line if a run has failed on a node on which every job fails. It names no other job, because those may
// belong to other namespaces.
func (e *explanation) failingNode(r *model.Run) {
	if r.Failure == nil || r.Failure.Node == "" {
		return
	}
	for _, s := range suspects.Find(e.state.View, e.state.Now) {
		if s.Node == r.Failure.Node && r.EndedAt >= s.Since {
			e.line("Node %s may be the cause: several jobs have failed there, and nothing has succeeded there since %s. To stop using it: rota node drain %[1]s",
				s.Node, s.Since.Seconds())
		}
	}
}
