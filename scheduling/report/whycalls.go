package report

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
)

// calls describes the oldest running attempts of a run that call handlers.
func (e *explanation) calls(r *model.Run) {
	chosen := scan.Shortlist[*model.Shard]{Size: maxObserved}
	for s := range e.state.Shards(r.ID) {
		if s.State == model.ShardRunning && s.Current.Call.WasSent() {
			chosen.Add(s.Current.StartedAt, s)
		}
	}
	for _, s := range chosen.All() {
		call := s.Current.Call
		switch name := e.shardName(s); {
		case call.HasResult():
			e.line("%s has ended on executor %s, and %s is copying the rest of its log", name, call.Executor, e.state.NodeName(s.Current.Node))
		case e.state.Executor(model.JobKey{Namespace: s.Namespace, Name: call.App}, call.Executor) == nil:
			e.line("%s was sent to executor %s, which is no longer registered; without a result, the attempt will count as lost", name, call.Executor)
		case s.Why == model.WhyCancel:
			e.line("%s is being stopped on executor %s", name, call.Executor)
		default:
			e.line("%s is running on executor %s of app %s, with the logId %d", name, call.Executor, call.App, call.LogID)
		}
	}
	if chosen.Total > maxObserved && e.depth == 0 {
		e.detail("%d attempts are running in all. To see them: rota status %s", chosen.Total, r.ID)
	}
}
