package fsm

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm/model"
)

// countFailuresOfJob is countTroubles for the log formats that know only the job as a whole.
func countFailuresOfJob(c *change, stats *model.JobStats, r *model.Run) {
	if c.supports(model.FeatureConsecutiveFailures) {
		stats.FailedInRow = failedInRow(stats.FailedInRow, r)
	}
	if c.supports(model.FeatureLastRunTimes) {
		noteFailingSince(stats, r)
	}
	if c.supports(model.FeatureNewerSuccess) {
		noteRecency(stats, r)
	}
}

// noteFailingSince records since when a job has been failing.
func noteFailingSince(stats *model.JobStats, r *model.Run) {
	if r.State == model.RunFailed {
		stats.FailingSince = cmp.Or(stats.FailingSince, r.EndedAt)
	} else if r.State == model.RunSucceeded {
		stats.FailingSince = 0
	}
}

// noteRecency records how new a success must be to end the job's failures.
func noteRecency(stats *model.JobStats, r *model.Run) {
	if r.State == model.RunFailed {
		stats.FailedFor = max(stats.FailedFor, recencyAt(r, r.EndedAt))
	} else if r.State == model.RunSucceeded {
		stats.FailedFor = 0
	}
}

// startsBefore reports whether a run is for a time before missed, a scheduled time that the run's job has missed. It
// returns false if missed lies in the future, which happens after cluster time has been set back.
func (v *View) startsBefore(run *model.Run, missed, now model.Time) bool {
	return v.supports(model.FeatureNewerSuccess) && run.Recency() < missed && missed <= now
}
