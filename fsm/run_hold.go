package fsm

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the hold (rule 21): a run that was accepted, and has not started, waits while its job is paused.

// holdsOnPause reports whether a pause keeps a run for later instead of ending it or letting it start.
func (v *View) holdsOnPause(run *model.Run) bool {
	return v.supports(model.FeatureOriginRules) && run.OnPause() == model.PauseHolds
}

// holdRun keeps a run of a paused job from starting. Attempts that nodes already have are retracted; if one of them
// turns out to have started, the run continues.
func holdRun(c *change, run *model.Run) {
	if run.State != model.RunPending || run.Cancelling || run.Held {
		return
	}
	r := *run
	r.Held, r.Cause = true, c.PauseCause(c.Job(r.JobKey())).Bounded()
	c.putRun(&r)
	retractHeld(c, r.ID)
}

// retractHeld retracts the armed attempts of a held run. The pause responds only when the backlog has finished that.
func retractHeld(c *change, id string) {
	for s := range c.Shards(id) {
		if s.State != model.ShardArmed {
			continue
		}
		if c.yieldID(backlogRun, id) {
			return
		}
		retract(c, s, model.WhyPause)
	}
}

// releaseHold lets a held run start. cause replaces the cause of its delay.
func releaseHold(c *change, run *model.Run, cause *model.Cause, at model.Time) {
	r := *run
	r.Held, r.Cause = false, cause
	if r.LateAt != 0 {
		r.LateAt = max(r.LateAt, at.Add(cmp.Or(c.Spec(run).LateAfter, model.DefaultLateAfter)))
	}
	c.putRun(&r)
	for s := range c.Shards(r.ID) {
		if s.State == model.ShardPending && !s.Deferred {
			c.putShard(new(*s)) // the placement loop watches shards, not runs
			return
		}
	}
}

// releaseHolds lets the held runs of a job start that has just been resumed.
func releaseHolds(c *change, job *model.Job, at model.Time) {
	if !c.supports(model.FeatureOriginRules) {
		return
	}
	cause := c.PauseCause(job).Bounded()
	for run := range c.ActiveRuns(job.Key()) {
		if run.Held {
			releaseHold(c, run, cause, at)
		}
	}
}

// parkedRuns returns the held runs of a job if none of them can start any more. It returns nil while a node may
// still start one, because the order of the queue must not change until then.
func (c *change) parkedRuns(key model.JobKey) (held []*model.Run) {
	if job := c.Job(key); job == nil || !job.Paused {
		return nil
	}
	c.chargeReads(c.activeRunCount(key))
	for run := range c.ActiveRuns(key) {
		if !run.Held {
			continue
		}
		if len(run.WaitsFor) > 0 || c.anyBegun(run.ID) {
			return nil
		}
		held = append(held, run)
	}
	return held
}

// overtakeHeld moves the runs that wait for held runs ahead of them. Otherwise a run that a person has started would
// wait for the resume, too.
func overtakeHeld(c *change, key model.JobKey) {
	held := c.parkedRuns(key)
	if len(held) == 0 {
		return
	}
	isHeld := func(id string) bool {
		other := c.Run(id)
		return other != nil && other.Held
	}
	for run := range c.ActiveRuns(key) {
		if run.Held || !slices.ContainsFunc(run.Condition, isHeld) {
			continue
		}
		r := *run
		r.Condition = slices.DeleteFunc(slices.Clone(r.Condition), isHeld)
		c.putRun(&r)
		for _, other := range held {
			if other.OverlapGroup.Conflicts(r.OverlapGroup) {
				putBehind(c, c.Run(other.ID), r.ID)
			}
		}
	}
}

// putBehind makes a run that no node has wait for another run. A held run was accepted earlier, so from now on it
// simply queues: it is not skipped because of the other run, and it does not replace that run.
func putBehind(c *change, run *model.Run, id string) {
	if run.Held && run.OverlapPolicy().Exclusive {
		run = new(*run)
		run.Overlap = model.OverlapQueue
	}
	addCondition(c, run, id)
}

// holdChanged is called when a node has given up, lost or started an attempt of a run that was held. One command can
// do that to thousands of attempts, so the job's queue is reordered once, by finishHolds.
func holdChanged(c *change, run *model.Run) {
	key := run.JobKey()
	if !run.Held || !run.OverlapPolicy().Exclusive && First(c.unopenedRuns(key)) == nil { // no run has a condition
		return
	}
	if c.changedHolds[key] {
		return
	}
	if c.changedHolds == nil {
		c.changedHolds = map[model.JobKey]bool{}
	}
	c.changedHolds[key] = true
	chargeOvertake(c, run)
}

// chargeOvertake charges in advance for reordering the queue of a held run's job. The reordering cannot wait in the
// backlog: other commands rely on the rule that no run waits for a parked run.
func chargeOvertake(c *change, held *model.Run) {
	active := c.activeRunCount(held.JobKey())
	shards := 0
	for t := range c.Tasks(held.ID) {
		shards += t.Made
	}
	reads := 2*active + shards
	// Each held run is written once for each run that overtakes it, which is most when half of the queue is held.
	queued := min(active, MaxQueuedRuns)
	writes := queued + queued*queued/4
	// The estimate must leave room for the job's other reports, or each of them would take a command of its own.
	c.charged += min(writes+reads/readsPerWrite, c.draft.budget/2)
}

// finishHolds reorders the queues of the jobs that holdChanged has recorded. It is called at the end of each command.
func finishHolds(c *change) {
	if len(c.changedHolds) == 0 {
		return
	}
	byName := func(a, b model.JobKey) int { return cmp.Compare(a.String(), b.String()) }
	for _, key := range slices.SortedFunc(maps.Keys(c.changedHolds), byName) {
		overtakeHeld(c, key)
	}
	c.changedHolds = nil
}
