package scan

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// FailedShard returns the first shard of a running run that has failed and will not be tried again, and its task. Both
// are nil if there is none, or if the run is being stopped. visited is the number of rows that were read.
func FailedShard(v *fsm.View, r *model.Run) (shard *model.Shard, task *model.RunTask, visited int) {
	if r.State != model.RunRunning || r.Stopping() {
		return nil, nil, 0
	}
	for t := range v.Tasks(r.ID) {
		visited++
		// A task that was marked as done, or that waits to be repeated, keeps the counts of its earlier shards.
		if t.Failed == 0 || t.State != model.TaskRunning && t.State != model.TaskFailed {
			continue
		}
		for s := range v.ShardsOfTask(r.ID, t.Name) {
			visited++
			if s.State == model.ShardFailed {
				return s, t, visited
			}
		}
	}
	return nil, nil, visited
}
