package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// waitForMakeUp changes the overlap policy in a copy of a run for a time that is due, so that the run waits for a make-up or a
// side run instead of being skipped. Otherwise each of them would leave a time to heal. schedule is the index of the time's schedule.
func (v *View) waitForMakeUp(run *model.Run, schedule int) {
	if !run.OverlapPolicy().Skips || run.FireTime() == 0 || run.ByHand() || !v.supports(model.FeatureResumingHeals) {
		return
	}
	if v.supports(model.FeatureSideWork) && v.mayWaitForMakeUp(run, schedule) || !v.supports(model.FeatureSideWork) && v.waitsInFormat11(run) {
		run.Overlap, run.WaitsForMakeUp = model.OverlapQueue, true
	}
}

// mayWaitForMakeUp reports whether a time waits for a make-up, a side run, or a time that one of them has delayed. It does
// not if the job is slower than its period, because the job would never catch up. A delayed run that is slow now counts
// like a slow last success, so each lets at most one further time wait, even if no run succeeds.
func (v *View) mayWaitForMakeUp(run *model.Run, schedule int) bool {
	blocked, delayed, took := false, 0, cmp.Or(v.Stats(run.JobKey()), &model.JobStats{}).LastTook
	for other := range v.rivalsOf(run) {
		blocked = blocked || other.MakesUp() || other.Side || other.WaitsForMakeUp
		if other.WaitsForMakeUp {
			delayed++
			if other.StartedAt != 0 && !other.IsRetry() {
				took = max(took, model.Duration(run.CreatedAt-other.StartedAt))
			}
		}
	}
	if !blocked || delayed >= MaxQueuedRuns {
		return false
	}
	for f := range v.firesBetween(run.JobKey(), run.DueAt().Add(-took), run.DueAt()-1) {
		if f.Schedule == schedule && f.Upstream == nil {
			return false
		}
	}
	return true
}

// waitsInFormat11 is mayWaitForMakeUp without FeatureSideWork.
func (v *View) waitsInFormat11(run *model.Run) bool {
	var latestDelayed model.Time
	for other := range v.rivalsOf(run) {
		if other.MakesUp() {
			return true
		}
		if other.WaitsForMakeUp {
			latestDelayed = max(latestDelayed, other.DueAt())
		}
	}
	return latestDelayed != 0 && latestDelayed.Add(cmp.Or(v.Stats(run.JobKey()), &model.JobStats{}).LastTook) < run.DueAt()
}

// letOvertakenTimesWait applies waitForMakeUp to the fires that a stored run has gone ahead of.
func letOvertakenTimesWait(c *change, r *model.Run) {
	delays := r.MakesUp() || r.Side && c.supports(model.FeatureSideWork)
	if !delays || !r.OverlapPolicy().Exclusive || !c.supports(model.FeatureResumingHeals) {
		return
	}
	for _, other := range slices.Collect(c.rivalsOf(r)) {
		if slices.Contains(other.Condition, r.ID) || slices.Contains(r.WaitsFor, other.ID) {
			waiting := *other
			c.waitForMakeUp(&waiting, cmp.Or(c.Fire(r.JobKey(), other.ScheduledAt), &model.Fire{}).Schedule)
			c.putRun(&waiting)
		}
	}
}
