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
		versions[i].InheritsZone = cmd.Jobs[i].InheritsZone && c.supports(model.FeatureInheritedZones)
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

// checkPut checks one job of a PutJobs command against the current state. Apply cannot evaluate schedules, so the
// command supplies the first time of each schedule. checkPut requires each such time to be zero or in the future.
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
	if err := checkNotAdHoc(job); err != nil {
		return err
	}
	if p.MustBeNew && job != nil && c.supports(model.FeatureNewJobsOnly) {
		return model.JobExists(key)
	}
	if p.Version != 0 && (job == nil || job.Version != p.Version) {
		return model.Reason("job_changed").Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, key, p.Version)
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

// pinsAreStale reports whether the pins of a new job version must be computed again. A job update can make a calendar
// move a scheduled time to another day, and a pin ensures that this time still runs exactly once. The pins become stale
// if the job changes, or the leader decides one of the moved times, after the pins were computed.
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

// putJob stores a new version of a job, unless the spec is unchanged. The new version applies to every scheduled time
// that is later than the parameter at.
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
	noteGapsSinceDeletion(c, deleted, at)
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
	recordPassedTimes(c, p, at)
	if c.supports(model.FeatureBackfillsResume) {
		// A queued backfill may be blocked because a parameter has no default. The new version may add the default.
		startBackfills(c, key, at)
	}
	syncRepeat(c, key, at)
	return result
}

// recordPassedTimes gives an outcome to the times that an update has moved into the past, so that they can be healed. It
// removes that outcome if a later update moves the time back before anyone has asked for a run.
func recordPassedTimes(c *change, p *model.PutJob, at model.Time) {
	if !c.supports(model.FeaturePassedTimes) {
		return
	}
	key := p.Spec.Key()
	job := c.Job(key)
	for _, t := range p.Passed {
		old := c.Fire(key, t.Time)
		switch {
		case c.Backfill(key, t.Time) != nil:
		case t.Undo && old.MovedIntoPast():
			stats := c.statsFor(key)
			stats.Fires--
			c.putStats(stats)
			c.deleteFire(old)
		case !t.Undo && old == nil && t.Time > 0 && t.Time <= at && t.Schedule >= 0 && t.Schedule < len(p.Spec.Schedules):
			f := &model.Fire{
				Namespace: key.Namespace, Job: key.Name, ScheduledAt: t.Time, Version: job.Version, Schedule: t.Schedule,
				Outcome: model.OutcomeSkipped, Reason: model.ReasonMissed,
			}
			text := fmt.Sprintf("version %d moved the job's run to this time, which had passed when it was applied at %s", job.Version, at.Seconds())
			f.Cause = (&model.Cause{Kind: model.CauseChanged, By: c.actor.String(), From: at, Text: text}).Bounded()
			if job.Paused {
				f.Reason = model.ReasonPaused
			}
			settleFire(c, f, nil, at)
		}
	}
}

// precursorOf returns the rollback target of a new version that changes only calendars. The target is the latest
// version that differs in more than calendars. For any other new version, precursorOf returns 0.
func (v *View) precursorOf(version, before *model.JobVersion, spec *model.JobSpec) uint64 {
	hasCalendar := slices.ContainsFunc(spec.Schedules, func(s model.Schedule) bool { return s.OnlyOn != "" })
	if !hasCalendar || !v.supports(model.FeatureRollbackTargets) || !version.SameButForCalendars(before) {
		return 0
	}
	return cmp.Or(before.Precursor, before.Version-1)
}

// pauseAsBefore restores the pause of a job that was deleted while paused and is now created again. If one pause
// covered this job and others, and is still active, the job rejoins that pause. If not, the job gets its own pause.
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

// resetCursors replaces a job's cursors with the cursors of its new version, which are in the parameter first.
// Scheduled times that were overdue under the previous version are recorded as skipped.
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
	if c.supports(model.FeatureResumingHeals) {
		for r := range c.endedRuns(job.Key()) {
			needed[r.Version] = needed[r.Version] || c.awaitsMakeUp(r)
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

// supersede records a schedule's overdue times as skipped when its job is updated or deleted. One fire row covers the
// range from the cursor's next time until now. Apply cannot evaluate schedules, so the row does not count the times.
func supersede(c *change, cur *model.Cursor, at model.Time) {
	key := cur.JobKey()
	if cur.Next == 0 || cur.Next > at || cur.Rewound {
		return
	}
	f := &model.Fire{
		Namespace: cur.Namespace, Job: cur.Job, ScheduledAt: cur.Next, Until: at,
		Version: cur.Version, Schedule: cur.Schedule, Outcome: model.OutcomeSkipped, Reason: model.ReasonSuperseded,
	}
	// Fire rows are keyed by job and time, and a row for this time may exist already. It can belong to another
	// schedule, or to an older version's fire that is still being retracted.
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

// withdrawFires removes the future fires that were committed for an older version of a job, so that the leader can
// decide those times again from the new version. If a fire's gate is armed, the gate is retracted first, because only
// its node knows whether it has started. Fires that are already due are kept.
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

// withdrawRun deletes an unstarted run and its fire, so that the leader can decide the scheduled time again from the
// job's current version. The time cannot be decided again if the run may have started, or was due before the job's last
// update. In those two cases the fire is kept, and dropUnstarted records its outcome.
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

// dropUnstarted ends a run that no node has reported as started, and whose gate no longer has a node. Normally the run
// is skipped for the given reason. If the gate may have started on a lost node, the run fails instead, and its fire is
// recorded as "ran" with the reason "lost" (rule 20).
func dropUnstarted(c *change, run *model.Run, gate *model.Shard, reason string, at model.Time) {
	if !gate.Maybe {
		skipRun(c, run, reason, at)
		return
	}
	decideOutcome(c, run, model.OutcomeRan, model.ReasonLost, at)
	failGate(c, run, gate, "may have started on a node that was lost", at)
}

// failGate fails a run whose gate is not known to have started. It first cancels the run's waiting tasks, because the
// gate's failure would otherwise start the tasks that handle failures.
func failGate(c *change, run *model.Run, gate *model.Shard, reason string, at model.Time) {
	r := *run
	cancelWaiting(c, &r, at)
	c.putRun(&r)
	finishShard(c, gate, model.ShardFailed, reason, at)
}
