package fsm

import (
	"cmp"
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

// recountFailures fills in what older log formats did not record about a job, from the runs that are kept. Formats 1
// and 2 did not count failures at all. It returns the latest failed run if the job's failure was unknown until now.
func recountFailures(c *change, key model.JobKey) (unnoticed *model.Run) {
	var success *model.Run
	var failed []*model.Run
	for r := range c.Runs(key) {
		if r.State == model.RunSucceeded && (success == nil || r.EndedAt >= success.EndedAt) {
			success = r
		} else if r.State == model.RunFailed {
			failed = append(failed, r)
		}
	}
	stats := c.statsFor(key)
	uncounted := stats.LastEndedAt == 0 && stats.FailedInRow == 0
	for _, r := range failed {
		if success != nil && r.EndedAt <= success.EndedAt || !uncounted && stats.FailedInRow == 0 {
			continue
		}
		if uncounted {
			stats.FailedInRow, unnoticed = stats.FailedInRow+1, r
		}
		noteFailingSince(stats, r)
		noteRecency(stats, r)
	}
	if success != nil {
		stats.LastSuccessAt = cmp.Or(stats.LastSuccessAt, success.EndedAt)
	}
	c.putStats(stats)
	return unnoticed
}

// moveMarksToRows converts the older layout when the format is raised.
func moveMarksToRows(c *change) {
	for _, old := range slices.Collect(c.WatchedJobs()) {
		if len(old.Marks) == 0 {
			continue
		}
		for _, m := range old.Marks {
			if c.Node(m.Node) != nil {
				putMark(c, old.JobKey(), m)
			}
		}
		w := *old
		w.Marks = nil
		c.put(tableWatches, &w)
	}
}
