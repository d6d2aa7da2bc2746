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

// WatchRuns watches the active and the delayed runs of a job, or of all jobs for the empty key. A run changes only
// in these states, or when it leaves them.
func WatchRuns(v *fsm.View, job model.JobKey) {
	runs, delayed := v.AllActiveRuns(), v.AllDelayedRuns()
	if job != (model.JobKey{}) {
		runs, delayed = v.ActiveRuns(job), v.DelayedRuns(job)
	}
	for range runs {
		break
	}
	for range delayed {
		break
	}
}

// WatchSchedules watches how far the schedules have been decided.
func WatchSchedules(v *fsm.View) {
	for range v.Due() {
		return
	}
}
