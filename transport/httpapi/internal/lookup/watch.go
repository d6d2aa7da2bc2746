package lookup

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// WatchJobs makes the view wake up when any job changes.
func WatchJobs(v *fsm.View) {
	for range v.Jobs(model.JobKey{}) {
		return
	}
}

// WatchRuns watches the active runs of a job, or of all for the empty key: a run
// changes only while it is active, and the end of it counts.
func WatchRuns(v *fsm.View, job model.JobKey) {
	runs := v.AllActiveRuns()
	if job != (model.JobKey{}) {
		runs = v.ActiveRuns(job)
	}
	for range runs {
		return
	}
}

// WatchSchedules watches how far the schedules have been decided.
func WatchSchedules(v *fsm.View) {
	for range v.Due() {
		return
	}
}
