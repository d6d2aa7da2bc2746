package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file has the rules by which a later load covered a time before FeaturePlannedRedo.

// coversTime implements Covers for the times of a row up to t. It reads no runs, because they leave the history.
func (v *View) coversTime(key model.JobKey, t model.Time, row *model.Fire) bool {
	version := v.incrementalVersion(key, row)
	if version == nil {
		return false
	}
	spec := version.Spec()
	done, loads := succeededBeforeFailure(version, row), model.LoadsOf(spec, model.IsSuccessReference)
	var behind, ahead []*model.Task
	for _, reader := range loads.Readers {
		if v.hasLoadedPast(version, reader, t) {
			ahead = append(ahead, reader)
		} else {
			behind = append(behind, reader)
		}
	}
	if slices.ContainsFunc(loads.Steps(behind, nil), func(step *model.Task) bool { return !done[step.Name] }) {
		return false
	}
	for _, step := range loads.Steps(ahead, nil) {
		done[step.Name] = true
		for _, name := range step.DependsOn {
			done[name] = done[name] || isCheck(version.Task(name))
		}
	}
	remains := func(task model.Task) bool { return !done[task.Name] && task.RunIf != model.RunIfAnyFailed }
	return !slices.ContainsFunc(spec.Tasks, remains) && !v.IsAwaited(spec)
}

// isCheck reports whether a task decides if the tasks after it can run. Before a load, it has no work of its own for a time.
func isCheck(t *model.Task) bool {
	return t.Poll != nil || t.ExitCodes != nil && len(t.ExitCodes.Skip) > 0
}

// settleCovered gives a request to the latest successful run of an incremental job, if that has loaded the time's data. It
// reports whether it has. Otherwise a time that was covered while it waited would load its data a second time.
func settleCovered(c *change, b *model.Backfill, at model.Time) bool {
	key := b.JobKey()
	repairs := b.UnlessDone || b.Trigger == model.TriggerHeal
	if !repairs || b.Again || !c.isCovered(cmp.Or(c.Fire(key, b.Time), c.Fire(key, b.Row)), b) {
		return false
	}
	var load *model.Run
	for r := range c.endedRuns(key) {
		if r.State == model.RunSucceeded && !r.Side && r.RunTime() > b.Time {
			load = r
		}
	}
	c.chargeReads(c.statsFor(key).Runs)
	if load == nil {
		return false
	}
	forTime := *load
	forTime.ScheduledAt, forTime.For, forTime.EndedAt = 0, b.Time, at
	linkBackfill(c, b, &forTime)
	keepBackfillResult(c, &forTime, load.State)
	withdrawRepeat(c, b.RunID, load, at)
	return true
}

// withdrawCovered applies settleCovered to the times whose runs have been waiting for a load that has just succeeded.
func withdrawCovered(c *change, load *model.Run, at model.Time) {
	key := load.JobKey()
	if !c.supports(model.FeatureWholeLoads) || c.supports(model.FeaturePlannedRedo) || !load.DidRegularWork() || !readsSuccesses(load) || c.activeRequests(key) == 0 {
		return
	}
	for _, r := range slices.Collect(c.ActiveRuns(key)) {
		if b := c.Backfill(key, r.For); b != nil && b.RunID == r.ID && r.State == model.RunPending && !c.anyBegun(r.ID) {
			settleCovered(c, b, at)
		}
	}
}
