package fsm

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// upgradeState adds what FeatureOriginRules, FeatureNewerSuccess and FeatureStalls need to a state that was written
// without them. It runs once, when the log format is raised or an older backup is restored. It reads the runs only of
// jobs that are failing, or that have not run since log format 3.
func upgradeState(c *change) {
	for _, old := range slices.Collect(c.AllStats()) {
		if old.Runs == 0 || old.FailedInRow == 0 && old.LastEndedAt != 0 || c.Job(old.JobKey()) == nil {
			continue
		}
		if r := recountFailures(c, old.JobKey()); r != nil && !c.Job(r.JobKey()).Idle() {
			e := c.outcomeEvent(r, model.EventFailure, r.EndedAt)
			e.FailedInRow = c.Stats(r.JobKey()).FailedInRow
			notifyReceivers(c, e)
		}
	}
	for f := range scan[Follow](&c.View, tableFollows, indexID, nil) {
		upstream := f.upstreamKey()
		if c.Job(upstream) != nil {
			continue
		}
		since := c.Job(f.JobKey()).UpdatedAt
		if deleted := c.DeletedJob(upstream); deleted != nil {
			since = deleted.DeletedAt
		}
		stallIfOrphaned(c, f.JobKey(), since)
	}
	var paused []model.JobKey // the runs of one job come together
	for run := range c.AllActiveRuns() {
		if c.Job(run.JobKey()).Paused && c.holdsOnPause(run) {
			holdRun(c, run)
			paused = append(paused, run.JobKey())
		}
	}
	for _, key := range slices.Compact(paused) {
		overtakeHeld(c, key)
	}
}
