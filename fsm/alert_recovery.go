package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// This file decides whether a job counts as failing, and which success ends that.

// isStale reports whether a run that has just ended says nothing about the current state of its job. That is true of
// the success of a side run, of a success that is older than the job's problem, and of a failure that a lost node reported
// after later runs ended.
func (v *View) isStale(r *model.Run) bool {
	stats := v.Stats(r.JobKey())
	switch {
	case r.Side && r.State == model.RunSucceeded:
		return true
	case stats == nil || !v.supports(model.FeatureNewerSuccess):
		return false
	case r.State != model.RunSucceeded:
		return r.LateResult != nil && v.overtaken(r) && v.overtakenInGroup(r)
	}
	isNewer := func(t *model.Trouble) bool { return r.Recency() < t.FailedFor && t.Group.Includes(r.Params) }
	if len(stats.Troubled) > 0 {
		return slices.ContainsFunc(stats.Troubled, isNewer) || !endsStall(stats, r)
	}
	return r.Recency() < stats.FailedFor || !endsStall(stats, r)
}

// overtakenInGroup reports whether one of the runs that have overtaken a late result did the same work.
func (v *View) overtakenInGroup(r *model.Run) bool {
	if !v.supports(model.FeatureTroubles) {
		return true
	}
	group := v.Spec(r).GroupOfRun(r)
	if group.ID == "" {
		return true
	}
	for other := range v.endedRuns(r.JobKey()) {
		if other.EndedAt > max(r.EndedAt, r.EndedBefore) && group.Includes(other.Params) {
			return true
		}
	}
	return false
}

// recencyAt returns the recency of a run, limited to the present: cluster time may have been set back since the run
// was created, and no new run could then be as new.
func recencyAt(r *model.Run, at model.Time) model.Time { return min(r.Recency(), at) }

// countEnd records the end of a run in a copy of its job's counts.
func countEnd(c *change, stats *model.JobStats, r *model.Run) {
	noteLastSuccess(c, stats, r)
	stale := c.isStale(r)
	if c.supports(model.FeatureLastRunTimes) && (r.LateResult == nil || !c.overtaken(r)) {
		stats.LastEndedAt = r.EndedAt
	}
	if c.supports(model.FeatureTroubles) {
		countTroubles(c, stats, r, stale)
	} else if !stale {
		countFailuresOfJob(c, stats, r)
	}
	if stale || r.Part != nil {
		return
	}
	if c.supports(model.FeatureLastRunTimes) {
		noteSuccessTime(stats, r)
	}
	if c.supports(model.FeatureNewerSuccess) {
		noteProgress(stats, r)
	}
	if c.supports(model.FeatureUsualDuration) && r.DidRegularWork() && r.Retries == 0 && r.StartedAt != 0 {
		noteDuration(stats, model.Duration(max(r.EndedAt-r.StartedAt, 0)))
	}
}

// noteDuration adds a run to the job's average duration. After the first few runs, each run counts as at most twice that
// duration, so a job that has become much slower still stands out dozens of runs later.
func noteDuration(stats *model.JobStats, took model.Duration) {
	const firstRuns, maxAveraged = 3, 32
	if stats.Averaged = min(stats.Averaged+1, maxAveraged); stats.Averaged > firstRuns {
		took = min(took, 2*stats.UsualTook+model.LateAfter)
	}
	stats.UsualTook += (took - stats.UsualTook) / model.Duration(stats.Averaged)
}

// noteSuccessTime records when a job last succeeded.
func noteSuccessTime(stats *model.JobStats, r *model.Run) {
	switch {
	case r.State != model.RunSucceeded:
	case r.LateResult != nil:
		stats.LastSuccessAt = max(stats.LastSuccessAt, r.EndedAt)
	default:
		stats.LastSuccessAt = r.EndedAt
	}
}

// failedInRow returns how many runs have failed in a row once a run has ended.
func failedInRow(before int, ended *model.Run) int {
	switch {
	case ended.State == model.RunSucceeded:
		return 0
	case ended.State == model.RunFailed && (!ended.FailedBefore || before == 0): // a retry is no other run
		return before + 1
	}
	return before
}

// recencyOfProblem returns how new a success must be to resolve the problem that an event reports.
func (v *View) recencyOfProblem(e *model.Event) model.Time {
	if !v.supports(model.FeatureNewerSuccess) {
		return 0
	}
	id := e.RunID
	if !v.supports(model.FeatureTroubles) { // the success of the blocking run used to resolve the times that it had blocked
		id = cmp.Or(id, e.BlockedBy)
	}
	if run := v.Run(id); run != nil {
		return recencyAt(run, e.OccurredAt)
	}
	return min(max(e.ScheduledAt, e.Until), e.OccurredAt)
}
