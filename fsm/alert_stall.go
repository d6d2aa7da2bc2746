package fsm

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file detects jobs that do no work although none of their runs fails: the runs hang or replace each other, or
// the job follows a job that no longer exists. Apply stores these messages and reads these limits, so changing them
// requires a new log format.

const (
	// A job is stalled if it is due again after stallAfter without a success.
	stallAfter = model.Duration(5 * time.Minute)
	// A job that loses work in the meantime is stalled sooner: once it has been due stallTimes, after minStall.
	stallTimes = 3
	minStall   = model.Duration(5 * time.Second)
	// In any case a job gets stallFactor times the duration of its last success.
	stallFactor = 2
)

// countDue records in a copy of a job's counts that the job was due, and reports whether it has stalled by that.
// losesWork is set if the job's overlap policy skips or cancels runs.
func countDue(c *change, stats *model.JobStats, losesWork bool, at model.Time) (stalled bool) {
	if !c.supports(model.FeatureStalls) {
		return false
	}
	if stats.TimesDue++; stats.DueSince == 0 {
		stats.DueSince = at
	}
	waited := model.Duration(at - stats.DueSince)
	long := waited >= stallAfter || losesWork && stats.TimesDue >= stallTimes && waited > minStall
	if !long || stats.Stall != nil || waited <= stallFactor*stats.LastTook {
		return false
	}
	if spec := c.currentSpec(stats.JobKey()); spec == nil || waited <= spec.ExpectedDuration {
		return false
	}
	if stats.LastTook == 0 { // older log formats did not record it
		if stats.LastTook = c.durationOfLastSuccess(stats.JobKey()); waited <= stallFactor*stats.LastTook {
			return false
		}
	}
	stats.Stall = &model.Cause{
		Kind: model.CauseStalled, From: stats.DueSince,
		Text: fmt.Sprintf("it has been due repeatedly since %s, and no run has succeeded (if its runs take this long, set expected_duration)", stats.DueSince.Seconds()),
	}
	return true
}

func (c *change) durationOfLastSuccess(key model.JobKey) (took model.Duration) {
	runs := 0
	for r := range c.endedRuns(key) {
		if runs++; r.State == model.RunSucceeded && r.Retries == 0 && r.StartedAt != 0 {
			took = model.Duration(r.EndedAt - r.StartedAt)
		}
	}
	c.chargeReads(runs)
	return took
}

// countDueFire is countDue for a fire that has just been given its outcome.
func countDueFire(c *change, stats *model.JobStats, f *model.Fire, at model.Time) {
	if f.Outcome != model.OutcomeRan && f.Reason != model.ReasonOverlap || f.Upstream != nil || !c.supports(model.FeatureStalls) {
		return
	}
	policy := model.OverlapPolicyOf(model.OverlapAllow)
	if version := c.Version(f.JobKey(), f.Version); version != nil && stats.TimesDue > 0 { // the first time needs no spec
		// With overlap_by, a fire that runs may belong to another group than the earlier ones.
		if spec := version.Spec(); len(spec.OverlapBy) == 0 || f.Outcome != model.OutcomeRan {
			policy = model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[f.Schedule]))
		}
	}
	if countDue(c, stats, policy.Skips || policy.Replaces, at) && !policy.Skips { // else notifyBlocked has alerted
		notifyStall(c, f.JobKey(), stats.Stall, policy.Replaces, at)
	}
}

// countQueuedFire counts a fire that queues behind other runs. It gets no outcome for as long as they hang.
func countQueuedFire(c *change, run *model.Run, at model.Time) {
	if run.Overlap != model.OverlapQueue || len(run.Condition) == 0 || run.NotBefore > at.Add(committedAhead) || !c.supports(model.FeatureStalls) {
		return
	}
	stats := c.statsFor(run.JobKey())
	stalled := countDue(c, stats, false, at)
	if c.putStats(stats); stalled {
		notifyStall(c, run.JobKey(), stats.Stall, false, at)
	}
}

// countDueEvent is countDue for an event that asks for a run, such as a call or the success of an upstream job.
func countDueEvent(c *change, key model.JobKey, at model.Time) {
	if job := c.Job(key); job == nil || job.Idle() || job.Deleting || !c.supports(model.FeatureStalls) {
		return
	}
	spec := c.currentSpec(key)
	stats, policy := c.statsFor(key), model.OverlapPolicyOf(spec.OverlapIn(c.Settings().Format))
	// Under forbid, the event waits or its caller is refused. With overlap_by, it may belong to another group.
	stalled := countDue(c, stats, policy.Replaces && len(spec.OverlapBy) == 0, at)
	if c.putStats(stats); stalled {
		notifyStall(c, key, stats.Stall, policy.Replaces || policy.Skips, at)
	}
}

// notifyStall alerts receivers to a stall: with the event missed if work is being lost, and otherwise with slow.
func notifyStall(c *change, key model.JobKey, stall *model.Cause, losesWork bool, at model.Time) {
	job := c.Job(key)
	if job == nil {
		return // the end of its last run has removed it
	}
	e := &model.Event{Name: model.EventSlow, OccurredAt: at, Namespace: key.Namespace, Job: key.Name, Version: job.Version, Reason: stall.Text}
	if losesWork {
		e.Name, e.Reason, e.Cause = model.EventMissed, stall.Kind, stall.Text
	}
	identifyEvent(e, stall.Kind, rowkey.Number(c.index), rowkey.Number(c.notifyStats().Seq))
	notifyReceivers(c, e)
}

// endsStall reports whether a successful run shows that its job works again. A run for a time before the stall does
// not, unless it is a retry.
func endsStall(stats *model.JobStats, r *model.Run) bool {
	return !stats.Stall.Is(model.CauseStalled) || r.For == 0 || r.IsRetry() || r.For >= stats.DueSince
}

// noteProgress updates the detection of stalls with a run that has ended.
func noteProgress(stats *model.JobStats, r *model.Run) {
	switch {
	case r.State == model.RunSucceeded:
		if stats.TimesDue, stats.DueSince = 0, 0; stats.Stall.Is(model.CauseStalled) {
			stats.Stall = nil
		}
		if r.Retries == 0 && r.StartedAt != 0 && !r.Idle {
			stats.LastTook = model.Duration(r.EndedAt - r.StartedAt)
		}
	case r.State == model.RunFailed: // it is reported as a failure
		stats.TimesDue, stats.DueSince = 0, 0
	case r.State == model.RunCancelled && r.Reason == reasonCancelled && stats.TimesDue == 1:
		stats.DueSince = 0 // a person may cancel one run without the next one counting as a stall
	}
}

// missingUpstream returns why a follower can never run again, or nil if the jobs that it needs exist.
func (v *View) missingUpstream(key model.JobKey, at model.Time) *model.Cause {
	spec := v.currentSpec(key)
	gone := slices.DeleteFunc(slices.Clone(spec.After), func(name string) bool {
		return v.UpstreamJob(key.Namespace, name) != nil
	})
	if len(gone) == 0 || spec.AfterWhen == model.AfterAny && len(gone) < len(spec.After) {
		return nil
	}
	cause := model.Cause{
		Kind: model.CauseNoUpstream, From: at,
		Text: "it runs after a job that has been deleted (" + strings.Join(gone, ", ") + "); apply that job again, or remove it from after",
	}
	if slices.ContainsFunc(gone, model.IsForeign) {
		cause.Text = "it runs after a job that has been deleted or is no longer shared (" + strings.Join(gone, ", ") + "); ask that job's owner, or remove it from after"
	} else if len(gone) <= model.MaxCauseItems && v.supports(model.FeatureCauseJobs) {
		cause.Jobs = gone
	}
	return cause.Bounded()
}

// stallIfOrphaned marks a follower as stalled if a job that it needs is gone.
func stallIfOrphaned(c *change, key model.JobKey, at model.Time) {
	job := c.Job(key)
	if job == nil || job.Deleting || !c.supports(model.FeatureStalls) {
		return
	}
	stats, cause := c.statsFor(key), c.missingUpstream(key, at)
	if cause == nil || stats.Stall.Is(model.CauseNoUpstream) {
		return
	}
	stats.Stall = cause
	c.putStats(stats)
	if !job.Idle() {
		notifyStall(c, key, cause, true, at)
	}
}

// clearOrphans ends the stall of an applied job, and of its followers, if the jobs that they need exist again.
// reappears is set if the job is new, or if its shared_with has changed.
func clearOrphans(c *change, applied model.JobKey, reappears bool) {
	if !c.supports(model.FeatureStalls) {
		return
	}
	at := c.Job(applied).UpdatedAt
	keys := []model.JobKey{applied}
	if reappears {
		for f := range c.Followers(applied) {
			keys = append(keys, f.JobKey())
		}
	}
	for _, key := range keys {
		if old := c.Stats(key); old != nil && old.Stall.Is(model.CauseNoUpstream) && c.missingUpstream(key, 0) == nil {
			stats := c.statsFor(key)
			stats.Stall, stats.TimesDue, stats.DueSince = nil, 0, 0
			c.putStats(stats)
			resolveOrphanAlerts(c, key, at)
		}
	}
}

// resolveOrphanAlerts closes the alerts that were only about a missing upstream job.
func resolveOrphanAlerts(c *change, key model.JobKey, at model.Time) {
	isOrphanAlert := func(a *model.Alert) bool { return a.Reason == model.CauseNoUpstream && a.For == 0 }
	resolveAlerts(c, key, "", isOrphanAlert, func(e *model.Event) {
		e.OccurredAt, e.Reason = at, "it no longer follows a deleted job"
		e.Namespace, e.Job, e.Version = key.Namespace, key.Name, c.Job(key).Version
		identifyEvent(e, model.CauseNoUpstream, rowkey.Number(c.index))
	})
}

// resumeStalls is called when a job is resumed. It keeps the length of the pause from counting as time without a
// success, and reports an upstream job that was deleted during the pause.
func resumeStalls(c *change, job *model.Job, at model.Time) {
	key := job.Key()
	switch old := c.Stats(key); {
	case old == nil:
	case old.Stall.Is(model.CauseNoUpstream) && !job.Shadow:
		notifyStall(c, key, old.Stall, true, at)
	case old.TimesDue > 0 && old.Stall == nil:
		stats := c.statsFor(key)
		stats.TimesDue, stats.DueSince = 0, 0
		c.putStats(stats)
	}
}
