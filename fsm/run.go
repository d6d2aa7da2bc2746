package fsm

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// createRun stores a new run and its tasks, and creates the shards that can be placed immediately. If an earlier run
// had the same ID, last is that run's last attempt, and the attempt numbers of its task continue from there. Otherwise
// last is zero.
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

// inheritTimes makes a run that was started by another job's run see the same run.time and run.original_time as that
// upstream run. It copies the offsets of those values from the run's WorkTime, which is already inherited.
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

// admitRun creates the shards of a run that the leader can place now. Until the run is opened, that is only its gate.
// Afterwards, it is the shards of every task whose dependencies have ended.
func admitRun(c *change, run *model.Run, at model.Time) {
	if run.Delayed() {
		return
	}
	if run.Opened {
		releaseReady(c, run, at)
		return
	}
	// The gate has no dependencies, so releasing it cannot end it, and the result can be ignored.
	releaseTask(c, run, c.taskOf(run, run.Gate), at)
}

// openRun is called when a shard of a run has started. The first call opens the run: the run becomes running, its fire
// gets the outcome "ran", and the other tasks without dependencies are released.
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

// noteStart records the start time in r, and the cause of the delay if the start is late. run is the stored row, and r
// is the copy that replaces it. In log formats before FeatureTroubles, a start also clears the job's record of a missed
// time.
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

// startsBefore reports whether a run is for an earlier time than the job's missed time, in which case its start does
// not clear the miss. A missed time that lies in the future is ignored, because it was recorded before cluster time was
// set back.
func (v *View) startsBefore(run *model.Run, missed, now model.Time) bool {
	return v.supports(model.FeatureNewerSuccess) && run.Recency() < missed && missed <= now
}

// addNode adds a node to the list of nodes on which a run has started attempts, unless the list is full.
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

// setDeadline sets the times at which a run times out and at which it counts as slow. Both count from the time from,
// and each is zero if the job has no such limit.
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
// that were waiting for this one. If the run was stopped and has cleanup tasks, endRun starts those instead, and is
// called again when they have ended.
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

// endOfStopped returns the end time of a run that was cancelled or has timed out. The result is never before the time
// at which the run was stopped, although a node that was cut off may report an earlier end.
func endOfStopped(r *model.Run) model.Time {
	if r.TimedOut {
		return max(r.EndedAt, r.Deadline)
	}
	return max(r.EndedAt, r.StoppedAt)
}

// endedInTime reports whether a run that the leader has timed out had in fact finished by its deadline, and only the
// reports of its nodes arrived late.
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

// dropRun deletes a run that never started. If its fire was skipped, the fire's row keeps the reason. The run itself is
// not kept, because it would push runs that did start out of the job's limited history.
func dropRun(c *change, run *model.Run, at model.Time) {
	// The only shard is the gate. Remove it now rather than through the backlog, so that the leader cannot place it.
	for s := range c.Shards(run.ID) {
		c.removeShard(s)
	}
	dropEndedRun(c, run)
	afterRun(c, run.JobKey(), nil, at)
}

// afterRun trims a job's history after one of its runs has ended, and starts the runs that were waiting for that. If
// the job is being deleted, it instead removes the job once no run is active. ended is nil if the run was deleted
// without having started.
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

// manySpared is a threshold for the number of spared runs, which trimRuns keeps because the tasks that called them
// still need them. From this number on, trimRuns scans the history only occasionally, instead of after every run.
const manySpared = 200

// trimRuns deletes a job's oldest ended runs until its history is within the limits. It updates stats, which the caller
// must store.
//
// The run with the ID keep is never deleted. It is the run that ended last, which after a retry can be one of the
// oldest. A run that a calling task still needs is spared: it stays, and does not count against the limit. dropSpared
// limits the number of such runs.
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
			// Charge for only a limited number of spared runs. Otherwise every entry could use up its budget on them,
			// and never reach the runs after them.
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

// maxSpared is the maximum number of ended runs that a job keeps for the tasks that called them. It is large enough for
// one call from every shard of a task.
const maxSpared = model.MaxShards

// dropSpared deletes the oldest spared runs while there are too many or the history is too large, and returns the
// number that remain. Without this limit, nested calls that fail could keep millions of runs.
//
// If the caller of a deleted run is retried, it starts a new run. Succeeded runs are therefore never deleted here,
// because their work would be repeated.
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
			// Report no spared runs, so that trimRuns does not return early when the backlog calls it again.
			return 0
		}
		if old.ID != keep && old.State != model.RunSucceeded && c.neededByCaller(old) {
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
			sum += len(t.Masked.Output) + model.TotalBytes(t.Masked.OutputSecrets)
		}
	}
	return sum
}
