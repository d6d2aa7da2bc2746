package fsm

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements run.last_success and, with task_success.go, run.task_last_success (rule 39). A node reads these values
// from the run, so Apply must have fixed them before it arms the run's first attempt. If the exact value is no longer known,
// an earlier one is used: an incremental load then repeats data instead of missing it.

// maxLedgerSearch bounds the rows that the search for one run's last success visits.
const maxLedgerSearch = 5000

// countsAsLastSuccess reports whether a run has done the work up to its run.time.
func countsAsLastSuccess(r *model.Run) bool {
	return r.State == model.RunSucceeded && !leavesLastSuccess(r) && isDueBy(r, r.EndedAt)
}

// leavesLastSuccess reports whether a run must not advance run.last_success although it has succeeded. An idle run advances it
// only if its conditions skip the load while the value is empty, because such a job would otherwise never begin.
func leavesLastSuccess(r *model.Run) bool {
	return r.Side || r.Part != nil || r.SkippedLoad || r.OtherParams || r.Idle && !r.ReadsLastSuccess
}

// isDueBy reports whether run.time had come when some work of the run ended. Otherwise that work cannot have covered it.
func isDueBy(r *model.Run, endedAt model.Time) bool {
	return !r.Premature && r.RunTime() <= endedAt.Add(model.LateAfter)
}

// readsSuccesses reports whether the results of earlier runs decide a value that the run reads.
func readsSuccesses(r *model.Run) bool { return r.ReadsLastSuccess || len(r.TaskLastSuccess) > 0 }

// addSuccessTime updates the two latest times of successes.
func addSuccessTime(latest, before *model.Time, t model.Time) {
	if t > *latest {
		*latest, *before = t, *latest
	} else if t < *latest {
		*before = max(*before, t)
	}
}

// rewindSuccessTimes forgets those of the two latest times of successes that are after to.
func rewindSuccessTimes(latest, before *model.Time, to model.Time) {
	for *latest > to {
		*latest, *before = *before, 0
	}
}

// noteLastSuccess records an ended run in a copy of its job's counts.
func noteLastSuccess(c *change, stats *model.JobStats, r *model.Run) {
	noteTaskSuccesses(c, stats, r)
	if r.State == model.RunSucceeded && leavesLastSuccess(r) && c.supports(model.FeatureWholeLoads) {
		stats.UncountedSince = model.Earliest(stats.UncountedSince, r.RunTime())
		stats.SucceededFor = cmp.Or(stats.SucceededFor, r.LastSuccess) // it may come from a ledger that is older than the counts
	}
	if !countsAsLastSuccess(r) || !c.supports(model.FeatureLastSuccess) {
		return
	}
	addSuccessTime(&stats.SucceededFor, &stats.SucceededBefore, r.RunTime())
	if r.ReadsLastSuccess {
		rearmFires(c, r.JobKey(), r.EndedAt)
	}
}

// rearmFires retracts the fires that were armed ahead of their time while an overlapping run was still active.
func rearmFires(c *change, job model.JobKey, at model.Time) {
	for f := range c.firesBetween(job, at, at.Add(committedAhead)) {
		if run := c.Run(f.RunID); run != nil && !run.Opened {
			if gate := c.Shard(run.ID, run.Gate, 0); gate != nil && gate.State == model.ShardArmed {
				retract(c, gate, model.WhyDrain)
			}
		}
	}
}

// rewindLastSuccess forgets the successes for times after a cluster time that was set back.
func rewindLastSuccess(c *change, key model.JobKey, to model.Time) {
	rewindTaskSuccesses(c, key, to)
	stats := c.statsFor(key)
	if stats.SucceededFor <= to {
		return
	}
	rewindSuccessTimes(&stats.SucceededFor, &stats.SucceededBefore, to)
	c.putStats(stats)
}

// setLastSuccess gives a copy of a run the values that its version is the first of the run to read.
func setLastSuccess(c *change, r *model.Run) {
	setTaskLastSuccess(c, r)
	if !r.ReadsLastSuccess && c.Version(r.JobKey(), r.Version).Outline().ReadsLastSuccess {
		r.ReadsLastSuccess, r.LastSuccess = true, lastSuccessFor(c, r)
	}
}

// setFirstLastSuccess is setLastSuccess for a new run. A run that another run has started accepts an empty value if that
// run does.
func setFirstLastSuccess(c *change, r *model.Run) {
	setLastSuccess(c, r)
	c.noteOtherParams(r)
	if !c.supports(model.FeatureWholeLoads) {
		return
	}
	if r.UpstreamRunID != "" && !r.Again {
		upstream := c.Run(r.UpstreamRunID)
		r.Again = upstream != nil && upstream.Again && upstream.Namespace == r.Namespace
	}
	r.SuccessUnknown = readsSuccesses(r) && !r.Again && lacksSuccess(&c.View, r)
}

// refreshLastSuccess updates the values in a run before the given shard is armed, unless a part of the run may have started.
// Conditions that were evaluated with an old value are evaluated again. In that case the shard is gone, and the result
// is false.
func refreshLastSuccess(c *change, run *model.Run, s *model.Shard, at model.Time) (stays bool) {
	if !readsSuccesses(run) || run.State != model.RunPending || s.Maybe || c.anyBegun(run.ID) {
		return true
	}
	r, spec := *run, c.Spec(run)
	if run.ReadsLastSuccess {
		r.LastSuccess = lastSuccessFor(c, run)
	}
	r.TaskLastSuccess = taskSuccessesFor(c, run, slices.Sorted(maps.Keys(run.TaskLastSuccess)))
	if c.supports(model.FeatureWholeLoads) { // the run that a value came from may have left the history
		r.LastSuccess = cmp.Or(r.LastSuccess, run.LastSuccess)
		// order does not matter: each task has its own entry
		for task, value := range run.TaskLastSuccess {
			r.TaskLastSuccess[task] = cmp.Or(r.TaskLastSuccess[task], value)
		}
	}
	if c.supports(model.FeatureWholeLoads) { // a later time may have succeeded while the run was waiting
		r.SuccessUnknown = !r.Again && lacksSuccess(&c.View, &r)
	}
	if r.LastSuccess == run.LastSuccess && maps.Equal(r.TaskLastSuccess, run.TaskLastSuccess) && r.SuccessUnknown == run.SuccessUnknown {
		return true
	}
	c.putRun(&r)
	depends := func(t model.Task) bool { return slices.ContainsFunc(t.ReferencesIn(t.When), model.IsSuccessReference) }
	if !slices.ContainsFunc(spec.Tasks, depends) {
		return true
	}
	decideTasksAgain(c, r, c.progressOf(&r, spec), at)
	return false
}

// latestSuccessTime returns the latest run.time that a success may have to precede a run. A run for the present may follow
// another one within the same second. For any other run, a success with the same time did the same work, and is ignored.
func latestSuccessTime(r *model.Run) model.Time {
	if r.For != 0 || r.UpstreamAt != 0 {
		return r.RunTime() - 1
	}
	return r.RunTime()
}

// lastSuccessFor returns run.last_success for a run.
func lastSuccessFor(c *change, r *model.Run) model.Time { return withinLimit(r, findLastSuccess(c, r)) }

// withinLimit applies a run's LoadsFrom to one of its last successes.
func withinLimit(r *model.Run, success model.Time) model.Time {
	return min(success, cmp.Or(r.LoadsFrom, success))
}

// findLastSuccess returns the latest run.time of a success that precedes a run, or 0.
func findLastSuccess(c *change, r *model.Run) model.Time {
	stats, limit := c.Stats(r.JobKey()), latestSuccessTime(r)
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
	if t := lastSuccessInLedger(c, r, found, limit); stats.UncountedSince == 0 || t < stats.UncountedSince {
		return t
	}
	return found // the ledger does not say which successes count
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
			if b.Time > end || !note(b.Time.Add(-b.Jitter), b.Counted().Result) {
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
	case f.Upstream != nil:
		return f.ScheduledAt.Add(f.Upstream.TimeOffset)
	case sched == nil:
	case sched.Jitter == 0:
		return f.ScheduledAt
	case peer.FireTime() != 0 && len(own) == 1 && own[0].Jitter == sched.Jitter:
		return f.ScheduledAt.Add(-peer.Jitter)
	}
	return 0
}
