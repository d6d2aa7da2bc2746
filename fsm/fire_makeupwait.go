package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// waitForMakeUp changes the overlap policy in a copy of a run for a time that is due, so that the run waits for a make-up
// instead of being skipped. Otherwise each heal would leave another time to heal.
//
// The following times wait for the delayed runs too, but only if the job is fast enough to catch up.
func (v *View) waitForMakeUp(run *model.Run) {
	if !run.OverlapPolicy().Skips || run.FireTime() == 0 || run.ByHand() || !v.supports(model.FeatureResumingHeals) {
		return
	}
	var latestDelayed model.Time
	for other := range v.rivalsOf(run) {
		if other.MakesUp() {
			run.Overlap, run.WaitsForMakeUp = model.OverlapQueue, true
			return
		}
		if other.WaitsForMakeUp {
			latestDelayed = max(latestDelayed, other.DueAt())
		}
	}
	if latestDelayed == 0 {
		return
	}
	if took := cmp.Or(v.Stats(run.JobKey()), &model.JobStats{}).LastTook; latestDelayed.Add(took) < run.DueAt() {
		run.Overlap, run.WaitsForMakeUp = model.OverlapQueue, true
	}
}

// letOvertakenTimesWait applies waitForMakeUp to the fires that a stored run has gone ahead of.
func letOvertakenTimesWait(c *change, r *model.Run) {
	if !r.MakesUp() || !r.OverlapPolicy().Exclusive || !c.supports(model.FeatureResumingHeals) {
		return
	}
	for _, other := range slices.Collect(c.rivalsOf(r)) {
		if slices.Contains(other.Condition, r.ID) || slices.Contains(r.WaitsFor, other.ID) {
			waiting := *other
			c.waitForMakeUp(&waiting)
			c.putRun(&waiting)
		}
	}
}
