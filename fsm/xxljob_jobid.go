package fsm

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

func (v *View) jobGenerations(app model.JobKey) *model.JobGenerations {
	return get[model.JobGenerations](v, tableJobGenerations, rowkey.Job(app))
}

// retireJobID gives the later calls of a shard a new jobId on the executor of its current attempt, which has ended
// although its handler may still be running.
func retireJobID(c *change, s *model.Shard) {
	call := s.Current.Call
	if call == nil || call.Executor == "" {
		return
	}
	row, key := &model.JobGenerations{App: model.JobKey{Namespace: s.Namespace, Name: call.App}}, model.GenerationKey(s, call.Executor)
	old := c.jobGenerations(row.App)
	if c.ExecutorApp(row.App) == nil || old.Of(key) > call.Generation {
		return
	}
	if old != nil {
		others := slices.DeleteFunc(slices.Clone(old.Changed), func(g model.JobGeneration) bool { return g.Key == key })
		row.Changed = others[max(len(others)+1-model.MaxJobGenerations, 0):]
	}
	row.Changed = append(row.Changed, model.JobGeneration{Key: key, Generation: call.Generation + 1})
	c.put(tableJobGenerations, row)
}

// timeoutMargin covers a node that kills a handler slightly before the log shows it as overdue.
const timeoutMargin = model.Duration(time.Second)

// NextGeneration returns the generation of the jobId with which a shard calls an executor at the given time. It avoids
// the jobId of another run's attempt that is being stopped there.
func (v *View) NextGeneration(s *model.Shard, address string, now model.Time) int {
	generation := v.jobGenerations(model.JobKey{Namespace: s.Namespace, Name: s.App}).Of(model.GenerationKey(s, address))
	for other := range v.RivalCalls(s) {
		call := other.Current.Call
		if call.Executor != address {
			continue
		}
		generation = max(generation, call.Generation)
		if other.Why == model.WhyCancel || isEvictedCall(other) || isOverdue(other, v.Spec(v.Run(other.RunID)).Task(other.Task), now.Add(timeoutMargin)) {
			generation = max(generation, call.Generation+1)
		}
	}
	return generation
}
