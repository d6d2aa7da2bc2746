package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// createRun stores a new run and its tasks, and creates the shards that can be placed immediately. The parameter last
// is zero unless the run replaces a refused run that had the same ID. In that case last is the refused run's final
// attempt, and the attempt numbers of the task last.Task continue after last.Attempt.
func createRun(c *change, run *model.Run, spec *model.JobSpec, last model.AttemptRef) {
	for i := range spec.Tasks {
		rt := waitingTask(run, &spec.Tasks[i])
		if rt.Name == last.Task {
			rt.Base = last.Attempt
		}
		c.putTask(rt)
	}
	storeRun(c, run, spec)
}

func waitingTask(run *model.Run, t *model.Task) *model.RunTask {
	return &model.RunTask{RunID: run.ID, Name: t.Name, State: model.TaskWaiting, Unmet: len(t.DependsOn), Shards: 1}
}

// storeRun is createRun for a run whose tasks are stored already.
func storeRun(c *change, run *model.Run, spec *model.JobSpec) {
	run.State = model.RunPending
	run.TasksTotal, run.Gate = len(spec.Tasks), spec.Gate().Name
	if run.UpstreamRunID != "" && run.RetryOf == "" {
		inheritTimes(c, run)
	}
	inheritZone(c, run, spec)
	recordFollowerTime(c, run)
	run.HasSensitive = spec.HasSensitive() || run.Masked != nil && c.hasSensitive(cmp.Or(run.RetryOf, run.UpstreamRunID))
	reserveShards(run, spec)
	setFirstLastSuccess(c, run)
	expectStart(c, run, spec)
	c.putRun(run)
	letOvertakenTimesWait(c, run)
	if len(run.WaitsFor) == 0 {
		admitRun(c, run, run.CreatedAt)
	}
}

func (v *View) hasSensitive(id string) bool {
	run := v.Run(id)
	return run != nil && run.HasSensitive
}

// inheritTimes copies the job file's variables run.time and run.original_time, and the limit of the last successes, to a
// new run from its upstream run, which is the run of another job that started it.
func inheritTimes(c *change, run *model.Run) {
	upstream := c.Run(run.UpstreamRunID)
	if upstream == nil {
		return
	}
	if upstream.TimeOffset != 0 {
		run.TimeOffset = model.Duration(upstream.RunTime() - run.WorkTime())
	}
	run.Moved, run.LoadsFrom = upstream.Moved, upstream.LoadsFrom
}

// admitRun creates the shards of a run that the leader can place now. For a run that is not opened yet, it creates only
// the gate. For an opened run, it creates the shards of every task whose dependencies have ended.
func admitRun(c *change, run *model.Run, at model.Time) {
	if run.Delayed() {
		return
	}
	if run.Opened {
		releaseReady(c, run, at)
		return
	}
	// Ignore the result. It is non-nil only for a task that ends immediately, which the gate's task never does.
	releaseTask(c, run, c.taskOf(run, run.Gate), at)
}

// openRun is called whenever a shard of a run has started. The first call opens the run: the run becomes running, its
// fire gets the outcome "ran", and the shards of its other tasks without dependencies are created.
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

// noteStart records a run's start time, and the cause of the delay if the start is late. run is the stored row, and r
// is the copy to modify. In log formats before FeatureTroubles, noteStart also clears JobStats.MissedAt.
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

// addNode adds a node to the list of nodes on which a run has started attempts, unless the list is full. It also adds it
// to the active runs that have called the run.
func addNode(c *change, run *model.Run, id string) {
	if !c.supports(model.FeatureRunNodes) {
		return
	}
	if name := c.NodeName(id); len(run.Nodes) < model.MaxRunNodes && !slices.Contains(run.Nodes, name) {
		r := *run
		r.Nodes = append(slices.Clip(r.Nodes), name)
		c.putRun(&r)
	}
	if run.Caller != nil && c.supports(model.FeatureCalledNodes) && c.RunActive(run.UpstreamRunID) {
		addNode(c, c.Run(run.UpstreamRunID), id)
	}
}

// setDeadline sets the times at which a run times out and at which it counts as slow. Both are measured from the
// parameter from. Each is zero if the job has no such limit.
func setDeadline(r *model.Run, spec *model.JobSpec, from model.Time) {
	r.Deadline, r.SlowAt, r.Slow = 0, 0, false
	if spec.Timeout > 0 && from > 0 {
		r.Deadline = from.Add(spec.Timeout)
	}
	if spec.ExpectedDuration > 0 && from > 0 {
		r.SlowAt = from.Add(spec.ExpectedDuration)
	}
}

// endRun gives a run its final state after its last task has ended. It queues the notifications, and starts the runs
// that were waiting for this run. If the run was cancelled or timed out and has cleanup tasks, endRun only starts the
// cleanup tasks. It is called again when they have ended.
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
	if r.Masked.IsSealed() {
		r.Bytes += len(r.Masked.Sealed)
	}
	switch {
	case r.TimedOut, r.Cleanup == model.CleanupFailed:
		r.State = model.RunFailed
	case r.Cancelling:
		r.State = model.RunCancelled
	case r.TasksFailed > 0, c.SkippedOwed(&r) != nil:
		r.State = model.RunFailed
	default:
		r.State, r.Idle = model.RunSucceeded, c.isIdle(&r)
		r.Owed = nil
	}
	r.SkippedLoad = skippedLoad(c, &r)
	if c.supports(model.FeatureCauses) {
		explainFailure(c, &r)
	}
	c.putRun(&r)
	if r.State == model.RunSucceeded {
		dropItems(c, &r)
	}
	keepResult(c, &r)
	countCalledRun(c, &r)
	repeat := settleRequest(c, &r, at)
	decideOutcome(c, &r, model.OutcomeRan, "", at)
	restoreFollowerTime(c, &r)
	notifyEnd(c, &r, at)
	if r.ScheduledAt != 0 && r.OverlapPolicy().Exclusive && c.supports(model.FeatureResumingHeals) {
		freeManual(c, r.JobKey(), r.ID, at)
	}
	afterRun(c, r.JobKey(), &r, at)
	if r.ReachesFollowers() {
		startFollowers(c, &r, at)
	}
	withdrawRepeat(c, repeat, &r, at)
}

// endOfStopped returns the end time of a run that was cancelled or has timed out. The result is never before the
// cancellation or the deadline, even if a node that was disconnected reports an earlier end.
func endOfStopped(r *model.Run) model.Time {
	if r.TimedOut {
		return max(r.EndedAt, r.Deadline)
	}
	return max(r.EndedAt, r.StoppedAt)
}

// endedInTime reports whether a run that the leader has timed out had in fact finished by its deadline. That happens
// when the nodes' reports arrive late.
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

// dropRun deletes a run that never started. A job's history holds a limited number of runs, so a run that never started
// would take the place of one that did.
func dropRun(c *change, run *model.Run, at model.Time) {
	// The run's only shard is its gate. Remove the gate now, whatever the budget, so that the leader cannot place it.
	for s := range c.Shards(run.ID) {
		c.removeShard(s)
	}
	dropEndedRun(c, run)
	afterRun(c, run.JobKey(), nil, at)
}

// afterRun is called when a run of a job has ended. It trims the job's history, and starts the runs that were waiting.
// If the job is being deleted, afterRun instead removes the job, provided that no run is active. The parameter ended is
// the run that has ended, or nil if that run was deleted without having started.
func afterRun(c *change, key model.JobKey, ended *model.Run, at model.Time) {
	job := c.Job(key)
	if job == nil {
		return
	}
	if job = withEndedCommand(c, job, at); job.Deleting {
		if !c.hasActiveRuns(key) {
			removeJob(c, job)
		}
		return
	}
	if ended != nil {
		boundRuns(c, key, ended)
		withdrawCovered(c, ended, at)
	}
	follows := ended == nil || ended.Version != job.Version || len(c.Spec(ended).After) > 0
	if follows && c.supports(model.FeatureDeferredFollowers) {
		startIfDue(c, key, "", at)
	}
	startTriggered(c, job, at)
	startBackfills(c, key, at)
	syncRepeat(c, key, at)
}

// boundRuns adds an ended run to its job's statistics, and deletes the job's oldest runs if the history exceeds its
// limits in number or size.
func boundRuns(c *change, key model.JobKey, ended *model.Run) {
	stats := c.statsFor(key)
	stats.Runs++
	stats.Bytes += ended.Bytes
	countEnd(c, stats, ended)
	trimRuns(c, stats, ended.ID)
	c.putStats(stats)
}

// isSpared reports whether an ended run must stay in the history: the task that has called it still needs its result or
// would resume it in a retry, or a heal would resume it.
func (v *View) isSpared(r *model.Run) bool { return v.neededByCaller(r) || v.awaitsMakeUp(r) }

// manySpared limits the cost of trimRuns. If a job has at least this many spared runs, its
// history is scanned only occasionally, instead of after every run.
const manySpared = 200

// trimRuns deletes a job's oldest ended runs until its history is within the limits. It updates stats, which the caller
// must store.
//
// trimRuns never deletes the run with the ID keep, which is the run that ended last. It also keeps spared runs, which
// do not count against the limit on the number of runs; see isSpared.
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
		if c.isSpared(old) {
			spared++
			// Charge the budget only for the first manySpared spared runs. If all were charged, every entry could spend
			// its whole budget on spared runs, and never reach a run that it can delete.
			if spared < manySpared || !c.supports(model.FeatureShardedCalls) {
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

// maxSpared is the maximum number of spared runs that a job keeps. It is large enough for every
// shard of one task to start one run of the job.
const maxSpared = model.MaxShards

// dropSpared deletes a job's oldest spared runs while there are too many or the history is too
// large. It returns the number that remain. Without it, jobs that start each other's runs could accumulate millions.
//
// A succeeded run is never deleted here, because a retry of the task that started it would then repeat its work.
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
			// The budget is used up, so a later entry resumes trimRuns. Return 0, because a high count of spared runs
			// could make trimRuns skip its scan.
			return 0
		}
		if old.ID != keep && old.State != model.RunSucceeded && c.isSpared(old) {
			removeFromHistory(c, stats, old, 0)
			spared--
		}
	}
	return spared
}

// continueTrim resumes a call of trimRuns that ran out of budget in an earlier entry.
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

// bytesOf returns the approximate memory size of an ended run in bytes.
func (v *View) bytesOf(r *model.Run) int {
	// Most runs have a single task, and a lookup is cheaper than a scan.
	if r.TasksTotal == 1 {
		return v.Task(r.ID, r.Gate).Bytes
	}
	sum := 0
	for t := range v.Tasks(r.ID) {
		sum += t.Bytes + len(t.Output)
		if t.Masked != nil {
			sum += len(t.Masked.Output) + model.TotalBytes(t.Masked.OutputSecrets) + len(t.Masked.SealedOutput)
		}
	}
	return sum
}
