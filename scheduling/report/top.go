package report

import (
	"cmp"
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/scheduling/report/internal/waits"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxTopWaiting bounds the shards that have not started and are looked at: each costs a lookup of its run.
const maxTopWaiting = 20_000

// Top asks what runs where now, and what waits.
type Top struct {
	View *fsm.View
	Now  model.Time
	// Waiting returns what a shard waits for.
	Waiting func(*model.Shard) string
	Jobs    model.Selector
	// NodeID is empty for all nodes.
	NodeID string
	// Limit bounds each list.
	Limit int
}

// Shards returns the answer without its nodes.
func (t *Top) Shards() api.Top {
	top := api.Top{Time: t.Now, Running: []api.TopShard{}, Waiting: []api.TopShard{}}
	sources := []iter.Seq[*model.Shard]{t.View.Pending(), t.View.Held(), waits.Shards(t.View)}
	if t.NodeID != "" {
		sources = []iter.Seq[*model.Shard]{t.View.HeldBy(t.NodeID)}
	}
	chosen, running, unstarted := scan.JobChooser(t.View, t.Jobs), scan.Shortlist[*model.Shard]{Size: t.Limit}, 0
	for _, shards := range sources {
		for s := range shards {
			switch {
			case !chosen(s.JobKey()):
			case s.State == model.ShardRunning:
				running.Add(s.Current.StartedAt, s)
			case unstarted == maxTopWaiting:
				top.Truncated = true
			default:
				unstarted++
				t.addWaiting(&top, s)
			}
			if top.Truncated && s.State == model.ShardPending {
				break
			}
		}
	}
	for since, s := range running.All() {
		top.Running = append(top.Running, t.row(s, since, CauseOfWaiting(t.View.Run(s.RunID), t.Waiting(s))))
	}
	top.RunningTotal = running.Total
	return top
}

// addWaiting adds a shard that has not started, if its run is due.
func (t *Top) addWaiting(top *api.Top, s *model.Shard) {
	r := t.View.Run(s.RunID)
	if r.DueAt().Add(model.LateAfter) > t.Now {
		return
	}
	if top.WaitingTotal++; len(top.Waiting) == t.Limit {
		return
	}
	if s.Wait != nil {
		row := t.row(s, cmp.Or(s.Current.StartedAt, s.LastAttempt().EndedAt, t.Now), t.View.WaitCause(s))
		row.Weight = 0
		top.Waiting = append(top.Waiting, row)
		return
	}
	since := waits.QueuedSince(t.View, r, s)
	if s.NotBefore > t.Now { // the backoff of a retry
		since = cmp.Or(s.LastAttempt().EndedAt, t.Now)
	}
	top.Waiting = append(top.Waiting, t.row(s, since, waits.CauseOfShard(t.View, r, s, t.Waiting)))
}

func (t *Top) row(s *model.Shard, since model.Time, cause *model.Cause) api.TopShard {
	row := api.TopShard{AttemptRef: s.Ref(), Namespace: s.Namespace, Job: s.Job, Shards: max(s.Count, 1), Weight: s.Weight, Since: since}
	row.Waiting, row.WaitingCause = cause.String(), cause
	if s.State.Held() && (!s.Opener || s.State == model.ShardRunning) {
		row.Node = t.View.NodeName(s.Current.Node)
	}
	return row
}

// CauseOfWaiting converts the message that explains why a shard of a run is waiting into a cause. It returns nil for an
// empty message. The result has the kind and data of the cause that the leader recorded for the run if both describe
// the same obstacle, and otherwise the kind "waiting".
func CauseOfWaiting(r *model.Run, message string) *model.Cause {
	return waits.CauseOfMessage(r, message)
}
