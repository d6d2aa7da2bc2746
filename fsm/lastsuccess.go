package fsm

import (
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements run.last_success (rule 39). A node reads the value from the run, so Apply must have fixed it before
// it arms the run's first attempt. If the exact value is no longer known, an earlier one is used: an incremental load then
// repeats data instead of missing it.

// maxLedgerSearch bounds the rows that the search for one run's last success visits.
const maxLedgerSearch = 5000

// countsAsLastSuccess reports whether a run has done the work up to its run.time. A run for a future time has not.
func countsAsLastSuccess(r *model.Run) bool {
	return r.State == model.RunSucceeded && !r.Premature && r.RunTime() <= r.EndedAt.Add(model.LateAfter)
}

// noteLastSuccess records an ended run in a copy of its job's counts.
func noteLastSuccess(c *change, stats *model.JobStats, r *model.Run) {
	if !countsAsLastSuccess(r) || !c.supports(model.FeatureLastSuccess) {
		return
	}
	if t := r.RunTime(); t > stats.SucceededFor {
		stats.SucceededFor, stats.SucceededBefore = t, stats.SucceededFor
	} else if t < stats.SucceededFor {
		stats.SucceededBefore = max(stats.SucceededBefore, t)
	}
	if r.ReadsLastSuccess {
		rearmFires(c, r)
	}
}

// rearmFires retracts the fires that were armed ahead of their time while an overlapping run was still active.
func rearmFires(c *change, ended *model.Run) {
	for f := range c.firesBetween(ended.JobKey(), ended.EndedAt, ended.EndedAt.Add(committedAhead)) {
		if run := c.Run(f.RunID); run != nil && !run.Opened {
			if gate := c.Shard(run.ID, run.Gate, 0); gate != nil && gate.State == model.ShardArmed {
				retract(c, gate, model.WhyDrain)
			}
		}
	}
}

// rewindLastSuccess forgets the successes for times after a cluster time that was set back.
func rewindLastSuccess(c *change, key model.JobKey, to model.Time) {
	stats := c.statsFor(key)
	if stats.SucceededFor <= to {
		return
	}
	for stats.SucceededFor > to {
		stats.SucceededFor, stats.SucceededBefore = stats.SucceededBefore, 0
	}
	c.putStats(stats)
}

// setLastSuccess gives run.last_success to a copy of a run, if the run's version is the first of the run to read it.
func setLastSuccess(c *change, r *model.Run) {
	if !r.ReadsLastSuccess && c.Version(r.JobKey(), r.Version).Outline().ReadsLastSuccess {
		r.ReadsLastSuccess, r.LastSuccess = true, lastSuccessFor(c, r)
	}
}

// refreshLastSuccess updates the value in a run before the given shard is armed, unless a part of the run may have started.
// Conditions that were evaluated with the old value are evaluated again. In that case the shard is gone, and the result
// is false.
func refreshLastSuccess(c *change, run *model.Run, s *model.Shard, at model.Time) (stays bool) {
	if !run.ReadsLastSuccess || run.State != model.RunPending || s.Maybe || c.anyBegun(run.ID) {
		return true
	}
	r, spec := *run, c.Spec(run)
	r.LastSuccess = lastSuccessFor(c, run)
	if r.LastSuccess == run.LastSuccess {
		return true
	}
	c.putRun(&r)
	depends := func(t model.Task) bool { return slices.Contains(t.ReferencesIn(t.When), model.LastSuccessReference) }
	if !slices.ContainsFunc(spec.Tasks, depends) {
		return true
	}
	decideTasksAgain(c, r, c.progressOf(&r, spec), at)
	return false
}

// lastSuccessFor returns the latest run.time of a success that precedes a run, or 0. A run for the present may follow
// another one within the same second. For any other run, a success with the same time did the same work, and is ignored.
func lastSuccessFor(c *change, r *model.Run) model.Time {
	stats, limit := c.Stats(r.JobKey()), r.RunTime()
	if r.For != 0 || r.UpstreamAt != 0 {
		limit--
	}
	if stats == nil {
		return 0
	}
	for _, t := range [...]model.Time{stats.SucceededFor, stats.SucceededBefore} {
		if t != 0 && t <= limit {
			return t
		}
	}
	var found model.Time
	for other := range c.endedRuns(r.JobKey()) {
		if countsAsLastSuccess(other) && other.RunTime() <= limit {
			found = max(found, other.RunTime())
		}
	}
	c.chargeReads(stats.Runs)
	return lastSuccessInLedger(c, r, found, limit)
}

// lastSuccessInLedger returns the latest success in (found, limit] that the ledger or a backfill request has recorded, or
// found. Apply can scan only forward, so it searches periods of growing length.
func lastSuccessInLedger(c *change, r *model.Run, found, limit model.Time) model.Time {
	key, visited := r.JobKey(), 0
	note := func(t model.Time, result model.RunState) (more bool) {
		if result == model.RunSucceeded && t.WholeSeconds() <= limit {
			found = max(found, t.WholeSeconds())
		}
		visited++
		return visited < maxLedgerSearch
	}
	end := limit.Add(r.Jitter)
	for span := model.Duration(time.Minute); end > found && span < 2*model.MaxDuration && visited < maxLedgerSearch; span *= 2 {
		start := max(end.Add(-span), found) + 1
		for f := range c.firesBetween(key, start, end) {
			if !note(c.runTimeOfFire(f, r), f.Result) {
				break
			}
		}
		for b := range c.Backfills(key, start) {
			if b.Time > end || !note(b.Time.Add(-b.Jitter), b.Result) {
				break
			}
		}
		end = start - 1
	}
	c.chargeReads(visited)
	return found
}

// runTimeOfFire returns the run.time of a fire, or 0 if it is unknown. The ledger does not record jitter, but a run of the
// same job has the same jitter if its only schedule has the same setting.
func (v *View) runTimeOfFire(f *model.Fire, peer *model.Run) model.Time {
	switch sched, own := v.ScheduleOf(f), v.Spec(peer).Schedules; {
	case sched == nil:
	case sched.Jitter == 0:
		return f.ScheduledAt
	case peer.FireTime() != 0 && len(own) == 1 && own[0].Jitter == sched.Jitter:
		return f.ScheduledAt.Add(-peer.Jitter)
	}
	return 0
}
