package fsm

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Watches yields the Watch of every job that has one.
func (v *View) Watches() iter.Seq[*model.Watch] {
	return func(yield func(*model.Watch) bool) {
		v.watch.Add(primaryOf(tableMarks), nil) // one prefix instead of one for each job
		unwatched := *v
		unwatched.watch = nil
		for w := range v.WatchedJobs() {
			if !yield(unwatched.withMarks(w, rowkey.Job(w.JobKey()))) {
				return
			}
		}
	}
}
