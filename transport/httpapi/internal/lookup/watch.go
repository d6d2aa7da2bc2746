package lookup

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Watch makes a view wake up when any of the rows changes. Reading the first row is enough for that.
func Watch[T any](rows iter.Seq[T]) {
	for range rows {
		return
	}
}

// WatchRuns watches the active and the delayed runs of a job, or of all jobs for the empty key. A run changes only
// in these states, or when it leaves them.
func WatchRuns(v *fsm.View, job model.JobKey) {
	runs, delayed := v.AllActiveRuns(), v.AllDelayedRuns()
	if job != (model.JobKey{}) {
		runs, delayed = v.ActiveRuns(job), v.DelayedRuns(job)
	}
	Watch(runs)
	Watch(delayed)
}
