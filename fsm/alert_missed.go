package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides which scheduled times count as missed, and reports them.

// IsMissed reports whether a decided row of the ledger stands for times that had no run, although nobody asked to skip
// them. These rows cause the event missed. The times of a restore or of a lost node may have run.
func IsMissed(v *View, f *model.Fire) bool {
	switch f.Reason {
	case model.ReasonMissed, model.ReasonLost:
		return true
	case model.ReasonOverlap: // under replace, a later run takes the place of an earlier one, as the owner wants it
		if f.Upstream != nil { // under forbid, a follower's owner wants only the latest time to wait
			return f.Cause.Is(model.CauseQueueFull)
		}
		version := v.Version(f.JobKey(), f.Version)
		if version == nil {
			return !f.Cause.Is(model.CauseReplaced)
		}
		spec := version.Spec()
		return !model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[f.Schedule])).Replaces
	case model.ReasonSuperseded:
		return !f.Cause.Is(model.CauseRepeated) && !f.Cause.Is(model.CauseChanged)
	case model.ReasonRestored: // nobody expects a run of a paused job
		job := v.Job(f.JobKey())
		return job == nil || !job.Paused || !v.supports(model.FeatureRestoredMayHaveRun)
	}
	return false
}

// reportMissed records and reports a row that has just been decided, if its times were missed. run is the run that it had,
// or nil, and due is as for settleFireOf.
func reportMissed(c *change, f *model.Fire, run *model.Run, due model.ScheduleSet, at model.Time) {
	olderEvent := f.Reason != model.ReasonOverlap && f.Reason != model.ReasonLost
	if !IsMissed(&c.View, f) || c.Job(f.JobKey()) == nil || !olderEvent && !c.supports(model.FeatureSkippedFireEvents) {
		return
	}
	version := c.Version(f.JobKey(), f.Version)
	var group model.ParamGroup
	switch {
	case version == nil:
	case run != nil:
		group = version.Spec().GroupOfRun(run)
	case due != 0 || f.Upstream != nil:
		group = version.Spec().GroupOfSchedules(due)
	default:
		group = version.Spec().GroupOfSchedule(f.Schedule)
	}
	trouble := noteMissed(c, f.JobKey(), group, f.ScheduledAt, f.Last(), f.Reason)
	event := func() *model.Event {
		e := c.missedEvent(f, at)
		e.SetTrouble(trouble)
		return e
	}
	switch {
	case f.Reason == model.ReasonSuperseded || f.Reason == model.ReasonRestored: // notify blocks do not get these
		if c.subscribed(f.JobKey(), model.EventMissed) {
			notifyReceivers(c, event())
		}
	case version == nil || !c.wanted(version.Spec(), model.EventMissed):
	case f.Reason == model.ReasonOverlap:
		notifyBlocked(c, version.Spec(), event(), blockerOf(c, f, run))
	default:
		enqueue(c, version.Spec(), event())
	}
}

// notifyBlocked sends the event for a time that was skipped because of another run, which may be nil. Each such run
// causes one event, however many times it blocks. A further event is sent if no alert is open, for example because it
// blocks another group.
func notifyBlocked(c *change, spec *model.JobSpec, e *model.Event, blocker *model.Run) {
	if blocker == nil {
		enqueue(c, spec, e)
		return
	}
	e.BlockedBy = blocker.ID
	if !blocker.Blocked {
		r := *blocker
		r.Blocked = true
		c.putRun(&r)
		enqueue(c, spec, e)
	} else if c.supports(model.FeatureTroubles) && e.UndoneFrom == e.ScheduledAt { // this time has begun the trouble
		notifyReceivers(c, e)
	}
}

// blockerOf returns the run that kept a fire from running; nil if it is forgotten.
func blockerOf(c *change, f *model.Fire, skipped *model.Run) *model.Run {
	if skipped != nil {
		for _, id := range skipped.Condition {
			if r := c.Run(id); r != nil && r.Opened && (r.EndedAt == 0 || r.EndedAt >= f.ScheduledAt) {
				return r
			}
		}
	}
	for r := range c.ActiveRuns(f.JobKey()) {
		if skipped == nil || r.ID != skipped.ID && r.OverlapGroup.Conflicts(skipped.OverlapGroup) {
			return r
		}
	}
	return nil
}

func (v *View) missedEvent(f *model.Fire, at model.Time) *model.Event {
	e := &model.Event{
		Name: model.EventMissed, OccurredAt: at, Namespace: f.Namespace, Job: f.Job, Version: f.Version,
		ScheduledAt: f.ScheduledAt, Until: f.Until, Count: f.Count, Reason: f.Reason, Cause: f.Cause.String(),
	}
	if f.Reason == model.ReasonRestored && f.Outcome == model.OutcomeRan && v.supports(model.FeatureOriginRules) {
		e.Cause = "" // the fire's cause says why its run had waited
	}
	identifyEvent(e, "fire", rowkey.Number(v.Job(f.JobKey()).CreateIndex), rowkey.Time(f.ScheduledAt))
	return e
}

// reportCancelled counts the time of a cancelled run as missed if the run had hung. The problems that the run has caused
// end with it, and nothing else would show that its work is undone. Other cancellations are intended.
func reportCancelled(c *change, r *model.Run, at model.Time) {
	t := r.FireTime()
	if t == 0 || t > at || r.Reason != reasonCancelled || !c.supports(model.FeatureTroubles) || !c.hasHung(r) {
		return
	}
	if UndoneAs(&c.View, c.Fire(r.JobKey(), t), c.Backfill(r.JobKey(), t)) != model.UndoneCancelled {
		return // another run has done the work of this time, or is about to
	}
	e := &model.Event{Name: model.EventMissed, OccurredAt: at}
	e.SetTrouble(noteMissed(c, r.JobKey(), c.Spec(r).GroupOfRun(r), t, t, model.UndoneCancelled))
	describeRun(e, r)
	e.Reason, e.Cause = model.UndoneCancelled, "its run was "+r.Failure.String()
	notifyReceivers(c, e)
}

// hasHung reports whether a run was reported as slow, idle or late, or has kept later times of its job from running.
func (v *View) hasHung(r *model.Run) bool {
	stats := cmp.Or(v.Stats(r.JobKey()), &model.JobStats{})
	late := r.StartedAt == 0 && r.EndedAt >= r.DueAt().Add(cmp.Or(v.Spec(r).LateAfter, model.DefaultLateAfter))
	if r.Slow || late || stats.Stall.Is(model.CauseStalled) || stats.MissedAt > r.DueAt() {
		return true
	}
	for t := range v.Tasks(r.ID) {
		if t.IdleAlerted {
			return true
		}
	}
	kinds := []string{model.ProblemLongTask, model.ProblemRunBlocked, model.ProblemPoll, model.ProblemAwaitedRun}
	return slices.ContainsFunc(kinds, func(kind string) bool {
		return v.Problem(model.ProblemKey{Kind: kind, Namespace: r.Namespace, Subject: r.Job}) != nil
	})
}
