package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// createRun puts a new run, its tasks, and the shards that may be placed now. last is the
// attempt that a run of the same ID had before, if there was one: numbers count on from it.
func createRun(c *change, run *model.Run, spec *model.JobSpec, last model.AttemptRef) {
	run.State = model.RunPending
	run.TasksTotal, run.Gate = len(spec.Tasks), spec.Gate().Name
	for i := range spec.Tasks {
		t := &spec.Tasks[i]
		rt := &model.RunTask{RunID: run.ID, Name: t.Name, State: model.TaskWaiting, Unmet: len(t.DependsOn), Shards: 1}
		if t.Name == last.Task {
			rt.Base = last.Attempt
		}
		c.putTask(rt)
	}
	if run.UpstreamRunID != "" && run.RetryOf == "" {
		inheritTimes(c, run)
	}
	run.HasSensitive = spec.HasSensitive() || run.Masked != nil && c.hasSensitive(cmp.Or(run.RetryOf, run.UpstreamRunID))
	reserveShards(run, spec)
	setLastSuccess(c, run)
	expectStart(c, run, spec)
	c.putRun(run)
	if len(run.WaitsFor) == 0 {
		admitRun(c, run, run.CreatedAt)
	}
}

func (v *View) hasSensitive(id string) bool {
	run := v.Run(id)
	return run != nil && run.HasSensitive
}

// inheritTimes gives a new run the run.time and the run.original_time of the run that it follows, where they differ
// from the inherited WorkTime.
func inheritTimes(c *change, run *model.Run) {
	upstream := c.Run(run.UpstreamRunID)
	if upstream == nil {
		return
	}
	if upstream.TimeOffset != 0 {
		run.TimeOffset = model.Duration(upstream.RunTime() - run.WorkTime())
	}
	run.Moved = upstream.Moved
}

// admitRun releases what of a run may be placed: everything that waits for no
// task once the run is opened, its gate before.
func admitRun(c *change, run *model.Run, at model.Time) {
	if run.Delayed() {
		return
	}
	if run.Opened {
		releaseReady(c, run, at)
		return
	}
	releaseTask(c, run, c.taskOf(run, run.Gate), at) // a root, so that it does not end by that
}

// openRun notes that the gate has started, and frees the other roots.
func openRun(c *change, run *model.Run, at model.Time) {
	if run.Opened && run.State == model.RunRunning {
		decideOutcome(c, run, model.OutcomeRan, "", at)
		return
	}
	r := *run
	if r.State == model.RunPending && c.supports(model.FeatureDelayCauses) {
		noteStart(c, &r, run, at)
	}
	decideOutcome(c, &r, model.OutcomeRan, "", at)
	opened := r.Opened
	r.Opened = true
	if r.State == model.RunPending {
		r.State, r.StartedAt = model.RunRunning, at
		setDeadline(&r, c.Spec(&r), at)
		notifyStart(c, &r, run.MayBeLate())
	}
	c.putRun(&r)
	if opened {
		return
	}
	bindGate(c, &r)
	if r.Cancelling {
		return
	}
	if gate := c.Task(r.ID, r.Gate); gate.Made < gate.Shards {
		rt := *gate
		makeShards(c, &r, c.taskOf(&r, r.Gate), &rt, at)
		c.putTask(&rt)
	}
	releaseReady(c, &r, at)
}

// noteStart records the start time in r, and the cause if the start is late. run is the stored row, and r its copy. In
// older log formats, the job no longer counts as having missed its time.
func noteStart(c *change, r, run *model.Run, at model.Time) {
	r.StartedAt, r.Cause = at, nil
	if at > r.DueAt().Add(model.LateAfter) {
		r.Cause = c.causeOfDelay(run, at)
	}
	if c.supports(model.FeatureTroubles) {
		return
	}
	if old := c.Stats(r.JobKey()); old != nil && old.MissedAt != 0 && !c.startsBefore(run, old.MissedAt, at) {
		stats := c.statsFor(r.JobKey())
		stats.MissedAt = 0
		c.putStats(stats)
	}
}

// startsBefore reports whether a run is for an earlier time than a missed one, and so does not make up for it. A
// missed time in the future is from before cluster time was set back.
func (v *View) startsBefore(run *model.Run, missed, now model.Time) bool {
	return v.supports(model.FeatureNewerSuccess) && run.Recency() < missed && missed <= now
}

// addNode notes in a run that something of it has started on a node.
func addNode(c *change, run *model.Run, id string) {
	if !c.supports(model.FeatureRunNodes) || len(run.Nodes) >= model.MaxRunNodes {
		return
	}
	if name := c.NodeName(id); !slices.Contains(run.Nodes, name) {
		r := *run
		r.Nodes = append(slices.Clip(r.Nodes), name)
		c.putRun(&r)
	}
}

// setDeadline bounds the run from the given instant, and says from when on it is
// slow, if its job says so.
func setDeadline(r *model.Run, spec *model.JobSpec, from model.Time) {
	r.Deadline, r.SlowAt, r.Slow = 0, 0, false
	if spec.Timeout > 0 && from > 0 {
		r.Deadline = from.Add(spec.Timeout)
	}
	if spec.ExpectedDuration > 0 && from > 0 {
		r.SlowAt = from.Add(spec.ExpectedDuration)
	}
}

// endRun gives a run its final state and lets go of what waited for it.
func endRun(c *change, run *model.Run, at model.Time) {
	r := *run
	r.EndedAt, r.Held = at, false
	r.Cancelling = r.Stopping()
	if r.TimedOut && c.endedInTime(&r) {
		r.TimedOut, r.Cancelling, r.Reason, r.Cleanup = false, false, "", ""
	}
	noteFailedCleanup(c, &r)
	if r.Cancelling && c.wantsCleanup(&r) && startCleanup(c, &r, at) {
		return
	}
	if r.Cancelling && c.supports(model.FeatureLateResults) {
		r.EndedAt = endOfStopped(&r)
	}
	if c.supports(model.FeatureHistorySizes) {
		r.Bytes = c.bytesOf(&r)
	}
	if size, long := model.ParamBytes(r.ExactParams()); long {
		r.Bytes += size
	}
	switch {
	case r.TimedOut, r.Cleanup == model.CleanupFailed:
		r.State = model.RunFailed
	case r.Cancelling:
		r.State = model.RunCancelled
	case r.TasksFailed > 0:
		r.State = model.RunFailed
	default:
		r.State = model.RunSucceeded
	}
	if c.supports(model.FeatureCauses) {
		explainFailure(c, &r)
	}
	c.putRun(&r)
	if r.State == model.RunSucceeded {
		dropItems(c, &r)
	}
	keepResult(c, &r)
	repeat := settleRequest(c, &r, at)
	decideOutcome(c, &r, model.OutcomeRan, "", at)
	notifyEnd(c, &r, at)
	afterRun(c, r.JobKey(), &r, at)
	if r.State == model.RunSucceeded {
		startFollowers(c, &r, at)
		withdrawRepeat(c, repeat, &r, at)
	}
}

// endOfStopped returns when a run that was cancelled or timed out has ended. A node that was cut off may report an end
// from before the run was stopped.
func endOfStopped(r *model.Run) model.Time {
	if r.TimedOut {
		return max(r.EndedAt, r.Deadline)
	}
	return max(r.EndedAt, r.StoppedAt)
}

// endedInTime reports whether all of a run that the leader has timed out had ended by
// its deadline, and only the words of its nodes came later.
func (v *View) endedInTime(r *model.Run) bool {
	if !v.supports(model.FeatureLateReports) {
		return false
	}
	for t := range v.Tasks(r.ID) {
		if t.State == model.TaskCancelled {
			return false
		}
	}
	for s := range v.Shards(r.ID) {
		if s.Current.EndedAt > r.Deadline {
			return false
		}
	}
	return true
}

// dropRun removes a run that never was: its fire was skipped, and keeps outcome and
// reason. Kept, the run would push real ones out of the history, and be listed among them.
// A client that saw its ID finds the reason in the fire.
func dropRun(c *change, run *model.Run, at model.Time) {
	for s := range c.Shards(run.ID) { // its gate, which must not be placed any more
		c.removeShard(s)
	}
	dropEndedRun(c, run)
	afterRun(c, run.JobKey(), nil, at)
}

// afterRun bounds the job's history and starts what waited for the end of a run. When
// the job is being deleted, it removes it with its last active run. ended is the run
// that has ended; nil if it never was.
func afterRun(c *change, key model.JobKey, ended *model.Run, at model.Time) {
	job := c.Job(key)
	if job == nil {
		return
	}
	if job.Deleting {
		if !c.hasActiveRuns(key) {
			removeJob(c, job)
		}
		return
	}
	if ended != nil {
		boundRuns(c, key, ended)
	}
	follows := ended == nil || ended.Version != job.Version || len(c.Spec(ended).After) > 0
	if follows && c.supports(model.FeatureDeferredFollowers) {
		startIfDue(c, key, "", at)
	}
	startTriggered(c, job, at)
	startBackfills(c, key, at)
	syncRepeat(c, key, at)
}

// boundRuns counts a run that has ended, and forgets the oldest ones that are too many
// or take too much room.
func boundRuns(c *change, key model.JobKey, ended *model.Run) {
	stats := c.statsFor(key)
	stats.Runs++
	stats.Bytes += ended.Bytes
	countEnd(c, stats, ended)
	trimRuns(c, stats, ended.ID)
	c.putStats(stats)
}

// manySpared is the number of runs that are kept for their callers from which trimRuns no longer visits them after every run.
const manySpared = 200

// trimRuns removes a job's oldest ended runs until the rest is within its limits, and counts that in stats, which the
// caller puts. It keeps the run that has ended last, which is an old run after a retry. Runs that their
// callers still need are kept in addition to the limit, as far as dropSpared allows.
func trimRuns(c *change, stats *model.JobStats, keep string) {
	key := stats.JobKey()
	limit, spared := c.historyOf(key).KeepRuns(), 0
	withinLimits := func() bool { return stats.Runs <= limit+spared && stats.Bytes <= model.MaxHistoryBytes }
	tooLarge := stats.Bytes > model.MaxHistoryBytes+model.MaxHistoryBytes/8 && c.supports(model.FeatureShardBudget)
	if stats.Spared > 0 && stats.Runs > limit && stats.Runs <= limit+stats.Spared+stats.Spared/8 && !tooLarge {
		return
	}
	stats.Spared = 0
	if withinLimits() {
		return
	}
	for old := range c.endedRuns(key) {
		if withinLimits() {
			break
		}
		if old.ID != keep && c.yieldJob(backlogTrim, key) {
			return
		}
		if c.neededByCaller(old) {
			spared++
			if spared < manySpared || !c.supports(model.FeatureShardedCalls) { // or the backlog might never get past them
				c.chargeReads(readsPerWrite)
			}
		} else if old.ID != keep {
			removeFromHistory(c, stats, old, 0)
		}
	}
	if c.supports(model.FeatureShardBudget) {
		spared = dropSpared(c, stats, spared, keep)
	}
	if spared >= manySpared && c.supports(model.FeatureShardedCalls) {
		stats.Spared = spared
	}
}

// maxSpared is the number of ended runs that a job keeps for their callers. It suffices for all calls of one task.
const maxSpared = model.MaxShards

// dropSpared removes the oldest of the runs that trimRuns has spared while they are too many or too large, and returns
// how many are left. Nested calls that fail could otherwise keep millions of runs. If the caller of a removed run is
// retried, it starts a new run. A run that has succeeded therefore stays until its caller has taken the result.
func dropSpared(c *change, stats *model.JobStats, spared int, keep string) int {
	withinLimits := func() bool { return spared == 0 || spared <= maxSpared && stats.Bytes <= model.MaxHistoryBytes }
	if withinLimits() {
		return spared
	}
	for old := range c.endedRuns(stats.JobKey()) {
		if withinLimits() {
			break
		}
		if c.yieldJob(backlogTrim, stats.JobKey()) {
			return 0 // so that the backlog does not skip its turn
		}
		if old.ID != keep && old.State != model.RunSucceeded && c.neededByCaller(old) {
			removeFromHistory(c, stats, old, 0)
			spared--
		}
	}
	return spared
}

// continueTrim is trimRuns for the backlog.
func continueTrim(c *change, key model.JobKey) {
	if job := c.Job(key); job == nil || job.Deleting {
		return
	}
	stats, last := c.statsFor(key), &model.Run{}
	for r := range c.endedRuns(key) {
		if r.ModifyIndex >= last.ModifyIndex {
			last = r
		}
	}
	trimRuns(c, stats, last.ID)
	c.putStats(stats)
	c.chargeReads(stats.Runs)
}

// bytesOf returns about how much memory a run that has ended takes.
func (v *View) bytesOf(r *model.Run) int {
	if r.TasksTotal == 1 { // as most have: a scan costs more than a look
		return v.Task(r.ID, r.Gate).Bytes
	}
	sum := 0
	for t := range v.Tasks(r.ID) {
		sum += t.Bytes + len(t.Output)
		if t.Masked != nil {
			sum += len(t.Masked.Output) + model.TotalBytes(t.Masked.OutputSecrets)
		}
	}
	return sum
}
