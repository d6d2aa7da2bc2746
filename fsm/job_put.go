package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// applyPutJobs creates or updates several jobs. If any of them is refused, none is changed.
func applyPutJobs(c *change, cmd *model.PutJobs) (any, error) {
	seen := make(map[model.JobKey]*model.JobSpec, len(cmd.Jobs))
	versions := make([]*model.JobVersion, len(cmd.Jobs))
	for i := range cmd.Jobs {
		var err error
		if versions[i], err = newVersion(c, &cmd.Jobs[i].Spec, cmd.At); err != nil {
			return nil, err
		}
		if err := cmp.Or(checkPut(c, &cmd.Jobs[i], cmd.At), c.checkStaysBound(versions[i])); err != nil {
			return nil, err
		}
		key := cmd.Jobs[i].Spec.Key()
		if c.pinsAreStale(cmd.Jobs[i].Basis, versions[i]) {
			return nil, fmt.Errorf("job %s: %w", key, model.ErrPinsStale)
		}
		if seen[key] != nil {
			return nil, fmt.Errorf("%w: job %s appears twice in one request", model.ErrInvalid, key)
		}
		seen[key] = &cmd.Jobs[i].Spec
	}
	after := newAfterGraph(&c.View, seen)
	for i := range cmd.Jobs {
		if spec := &cmd.Jobs[i].Spec; len(spec.After) > 0 {
			if err := after.check(spec); err != nil {
				return nil, fmt.Errorf("job %s: %w", spec.Key(), err)
			}
		}
	}
	results := make([]model.PutResult, len(cmd.Jobs))
	for i := range cmd.Jobs {
		results[i] = putJob(c, &cmd.Jobs[i], versions[i], cmd.At)
		job := c.Job(results[i].Job)
		results[i].Paused, results[i].Shadow = job.Paused, job.Shadow
	}
	if err := cmp.Or(checkWatches(c, cmd.Jobs), c.checkStarts(cmd.Jobs), c.checkJobQuotas(results)); err != nil {
		return nil, err
	}
	return results, nil
}

// newVersion validates spec and returns a new job version that contains it. The caller assigns the version number.
func newVersion(c *change, spec *model.JobSpec, at model.Time) (*model.JobVersion, error) {
	version := &model.JobVersion{Namespace: spec.Namespace, Name: spec.Name, CreatedAt: at}
	if errs := version.Content.PackLogged(spec, !c.supports(model.FeatureNoParsersInApply), c.checkName); len(errs) > 0 {
		return nil, fmt.Errorf("job %s: %w", spec.Key(), errs[0])
	}
	version.Reads = model.ReadsOf(spec)
	return version, nil
}

// checkPut checks one job of a PutJobs command against the current state. Apply cannot evaluate schedules, so it only
// checks that the proposer has supplied a future first time, or none, for each schedule.
func checkPut(c *change, p *model.PutJob, at model.Time) error {
	key := p.Spec.Key()
	if len(p.Next) != len(p.Spec.Schedules) {
		return fmt.Errorf("%w: job %s: %d first instants for %d schedules", model.ErrInvalid, key, len(p.Next), len(p.Spec.Schedules))
	}
	for i, next := range p.Next {
		if next != 0 && next <= at {
			return fmt.Errorf("%w: job %s: first instant %s of schedule %d is not after %s", model.ErrInvalid, key, next, i, at)
		}
	}
	if err := cmp.Or(p.Spec.CheckPools(c.PoolLimit), c.checkReceivers(&p.Spec), c.checkCalendars(&p.Spec)); err != nil {
		return fmt.Errorf("job %s: %w", key, err)
	}
	job := c.Job(key)
	if job != nil && job.Deleting {
		return fmt.Errorf("job %s: %w", key, model.ErrDeleting)
	}
	if p.MustBeNew && job != nil && c.supports(model.FeatureNewJobsOnly) {
		return model.JobExists(key)
	}
	if p.Version != 0 && (job == nil || job.Version != p.Version) {
		return fmt.Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, key, p.Version)
	}
	return nil
}

// LatestVersion returns the current version of a job, or the last version of a deleted job; nil if there is none.
func (v *View) LatestVersion(key model.JobKey) *model.JobVersion {
	if job := v.Job(key); job != nil {
		return v.Version(key, job.Version)
	}
	if deleted := v.DeletedJob(key); deleted != nil {
		return v.Version(key, deleted.Version)
	}
	return nil
}

// pinsAreStale reports whether the proposer must compute the pins of a new version again. Pins keep a scheduled time
// from running twice, or not at all, when an update changes the day to which a calendar moves it. They are stale if the
// job has changed since they were computed, or if a time that they move has been decided.
func (v *View) pinsAreStale(basis *model.PinBasis, version *model.JobVersion) bool {
	if basis == nil || !v.supports(model.FeaturePinnedTimes) {
		return false
	}
	key := version.JobKey()
	latest := v.LatestVersion(key)
	switch {
	case latest == nil || latest.SameSpec(version):
		return false
	case latest.Version != basis.Version:
		return true
	case basis.Vacated == 0:
		return false
	}
	for cur := range v.Cursors(key) {
		if cur.Decided >= basis.Vacated {
			return true
		}
	}
	return false
}

// putJob stores a new version of a job, unless its spec equals the current one. The new version takes over all
// scheduled times after at.
func putJob(c *change, p *model.PutJob, version *model.JobVersion, at model.Time) model.PutResult {
	key := p.Spec.Key()
	result := model.PutResult{Job: key, Created: true, Changed: true}
	job := &model.Job{Namespace: key.Namespace, Name: key.Name, CreatedAt: at, CreateIndex: c.index, Shadow: p.Shadow}
	var replaced *model.JobSpec
	var before *model.JobVersion
	deleted := c.DeletedJob(key)
	if old := c.Job(key); old != nil {
		result.Created = false
		before = c.Version(key, old.Version)
		if before.SameSpec(version) {
			result.Changed, result.Version = false, old.Version
			return result
		}
		replaced, version.Precursor = before.Spec(), c.precursorOf(version, before, &p.Spec)
		copied := *old
		job = &copied
	} else {
		job.Version = reviveJob(c, key, at)
	}
	if c.supports(model.FeatureVersionSources) {
		version.By, version.Source = c.actor, p.Source
	}
	job.Version++
	job.UpdatedAt = at
	result.Version = job.Version
	c.putJob(job)
	version.Version = job.Version
	c.putVersion(version)
	putFollows(c, key, replaced, &p.Spec)
	putWatch(c, key, p.Spec.WatchRules(), at)
	recountPools(c, replaced, &p.Spec)
	countReceivers(c, replaced, -1)
	countReceivers(c, &p.Spec, +1)
	dropOldVersions(c, job)
	withdrawFires(c, key, at)
	resetCursors(c, job, c.firstCursors(job, p, replaced, at), at)
	pauseAsDeclared(c, version, replaced != nil && replaced.Paused, p.Spec.Paused, at)
	joinPause(c, version, before, at)
	if p.KeepPause && deleted != nil && c.supports(model.FeatureRevivePaused) {
		pauseAsBefore(c, &deleted.Job, at)
	}
	if c.supports(model.FeatureBackfillsResume) {
		// Queued backfills may be able to start now, if the previous version had a parameter without a default.
		startBackfills(c, key, at)
	}
	syncRepeat(c, key, at)
	return result
}

// precursorOf returns the value of [model.JobVersion.Precursor] for a new version with the given spec. If the version
// differs from the previous one only in its calendars, that is the version to which a rollback should return. Otherwise
// it is 0.
func (v *View) precursorOf(version, before *model.JobVersion, spec *model.JobSpec) uint64 {
	hasCalendar := slices.ContainsFunc(spec.Schedules, func(s model.Schedule) bool { return s.OnlyOn != "" })
	if !hasCalendar || !v.supports(model.FeatureRollbackTargets) || !version.SameButForCalendars(before) {
		return 0
	}
	return cmp.Or(before.Precursor, before.Version-1)
}

// pauseAsBefore pauses a job that is being created again, if it was paused when it was deleted. If the job belonged to
// a bulk pause that is still active, it stays in that pause and resumes with it. Otherwise it gets a pause of its own.
func pauseAsBefore(c *change, deleted *model.Job, at model.Time) {
	by := cmp.Or(deleted.NamedPauseBy, deleted.PausedBy)
	switch job := c.Job(deleted.Key()); {
	case !deleted.Paused:
	case !job.Paused:
		pauseJob(c, job, &model.Pause{By: by, Until: deleted.PausedUntil, Reason: deleted.PauseReason}, at)
	case deleted.PauseID == 0 && job.PauseID != 0:
		byName := *job
		byName.PauseID, byName.PausedBy = 0, by
		byName.PausedUntil, byName.PauseReason = deleted.PausedUntil, deleted.PauseReason
		c.putJob(&byName)
	}
}

// resetCursors replaces the cursors of a job's previous version with first, the cursors of its new version. Times that
// were overdue under the previous version are recorded as skipped.
func resetCursors(c *change, job *model.Job, first []*model.Cursor, at model.Time) {
	key := job.Key()
	for cur := range c.Cursors(key) {
		supersede(c, cur, at)
		c.deleteCursor(cur)
	}
	for _, cur := range first {
		c.putCursor(cur)
	}
}

// dropOldVersions deletes the versions of a job that are no longer needed. It keeps the newest model.KeptVersions
// versions, the target of a rollback, and every version that is used by an active run, a delayed run or one of the most
// recently ended runs.
func dropOldVersions(c *change, job *model.Job) {
	if job.Version <= model.KeptVersions {
		return
	}
	needed := map[uint64]bool{c.Version(job.Key(), job.Version).Precursor: true}
	for r := range c.ActiveRuns(job.Key()) {
		needed[r.Version] = true
	}
	c.chargeReads(c.activeRunCount(job.Key()))
	delayed := 0
	for r := range c.DelayedRuns(job.Key()) {
		needed[r.Version] = true
		delayed++
	}
	c.chargeReads(delayed)
	if newest := c.newestRuns(job.Key()); len(newest) > 0 {
		for _, r := range newest {
			needed[r.Version] = true
		}
		c.chargeReads(c.statsFor(job.Key()).Runs)
	}
	for v := range c.Versions(job.Key()) {
		if v.Version+model.KeptVersions > job.Version {
			break
		}
		if !needed[v.Version] {
			c.deleteVersion(v)
		}
	}
}

// supersede records the overdue times of a schedule as skipped, because its job is being updated or deleted. It writes
// one fire row for the whole range from the cursor's next time to at. The row has no count, because Apply cannot
// evaluate a schedule.
func supersede(c *change, cur *model.Cursor, at model.Time) {
	key := cur.JobKey()
	if cur.Next == 0 || cur.Next > at || cur.Rewound {
		return
	}
	f := &model.Fire{
		Namespace: cur.Namespace, Job: cur.Job, ScheduledAt: cur.Next, Until: at,
		Version: cur.Version, Schedule: cur.Schedule, Outcome: model.OutcomeSkipped, Reason: model.ReasonSuperseded,
	}
	// Fire rows are keyed by time, and the key of the first time may be taken: by another schedule, or by a fire of an
	// older version that is still being retracted.
	if c.Fire(key, f.ScheduledAt) != nil && !c.moveToFreeKey(f) {
		return
	}
	if c.Job(key).SkippedByPause(f.ScheduledAt) {
		f.Reason = model.ReasonPaused
	} else if c.Job(key).SkippedByShadow(f.ScheduledAt) {
		f.Reason = model.ReasonShadow
	}
	settleFire(c, f, nil, at)
}

// withdrawFires withdraws the future fires that an older version of a job has committed in advance, so that the new
// version can decide those times. If a fire is already armed on a node, it is retracted first, because only that node
// knows whether it has started. Fires that are already due stay with the old version.
func withdrawFires(c *change, key model.JobKey, at model.Time) {
	for run := range c.unopenedRuns(key) {
		if run.Opened || run.ScheduledAt <= at {
			// This also skips manual runs, whose ScheduledAt is zero.
			continue
		}
		gate := c.Shard(run.ID, run.Gate, 0)
		switch {
		case gate.State == model.ShardArmed, gate.State == model.ShardRetracting && (gate.Why == model.WhyManual || gate.Why == model.WhyDrain):
			retract(c, gate, model.WhyVersion)
		case gate.State == model.ShardPending:
			withdrawRun(c, run, gate, at)
		}
	}
}

// withdrawRun deletes an unstarted run and its fire, so that the job's current version can decide the scheduled time
// again. That is impossible if the run may have started, or if the current version was applied after the scheduled
// time. In those cases the fire is kept, and dropUnstarted gives it an outcome.
func withdrawRun(c *change, run *model.Run, gate *model.Shard, at model.Time) {
	if job := c.Job(run.JobKey()); gate.Maybe || run.ScheduledAt <= job.UpdatedAt {
		dropUnstarted(c, run, gate, model.ReasonSuperseded, at)
		return
	}
	if f := c.Fire(run.JobKey(), run.ScheduledAt); f != nil && f.Outcome == "" {
		c.deleteFire(f)
	}
	freeManual(c, run.JobKey(), run.ID, at)
	dropRun(c, run, at)
}

// dropUnstarted ends a run that is not known to have started, and whose gate is no longer assigned to a node. Normally
// the run is skipped for the given reason. Work that may have started is never recorded as skipped (rule 20), so in
// that case the fire's outcome is "ran" with the reason "lost", and the run fails.
func dropUnstarted(c *change, run *model.Run, gate *model.Shard, reason string, at model.Time) {
	if !gate.Maybe {
		skipRun(c, run, reason, at)
		return
	}
	decideOutcome(c, run, model.OutcomeRan, model.ReasonLost, at)
	failGate(c, run, gate, "may have started on a node that was lost", at)
}

// failGate fails a run whose gate is not known to have started. It cancels all waiting tasks first, so that the failure
// of the gate starts none of them.
func failGate(c *change, run *model.Run, gate *model.Shard, reason string, at model.Time) {
	r := *run
	cancelWaiting(c, &r, at)
	c.putRun(&r)
	finishShard(c, gate, model.ShardFailed, reason, at)
}
