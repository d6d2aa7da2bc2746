package fsm

import (
	"crypto/sha256"
	"slices"
	"strconv"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// describeRun has an event be about a run.
func describeRun(e *model.Event, r *model.Run) {
	e.Namespace, e.Job, e.Version = r.Namespace, r.Job, r.Version
	e.RunID, e.Trigger, e.State, e.Reason = r.ID, r.Trigger, r.State, r.Reason
	e.ScheduledAt, e.StartedAt, e.EndedAt = r.FireTime(), r.StartedAt, r.EndedAt
	// A manual run's ID may come again once the run is forgotten, and a run that
	// is retried may fail again.
	numbers := [][]byte{rowkey.Number(r.CreateIndex), rowkey.Number(uint64(r.Retries))}
	if r.Resumed > 0 {
		numbers = append(numbers, rowkey.Number(uint64(r.Resumed)))
	}
	identifyEvent(e, r.ID, numbers...)
}

// describeAttempt adds an attempt of one of its run's shards to an event.
func (v *View) describeAttempt(e *model.Event, s *model.Shard, a *model.Attempt) {
	e.EventAttempt = &model.EventAttempt{
		Task: s.Task, Shard: s.Index, Attempt: a.Number, Node: a.Node,
		ExitResult: a.ExitResult, Error: a.Error,
	}
	if a.Node == "" && v.supports(model.FeatureUnstartedExitCode) {
		e.ExitCode = -1 // no program has exited
	}
	if n := v.Node(a.Node); n != nil {
		e.Node = n.Name
	}
	e.Tail = a.Tail
}

// identifyEvent derives an event's ID from its name, its job and what it is about.
func identifyEvent(e *model.Event, about string, numbers ...[]byte) {
	h := sha256.New()
	for _, part := range append([][]byte{rowkey.Text(e.Name), rowkey.Job(e.JobKey()), rowkey.Text(about)}, numbers...) {
		h.Write(part)
	}
	var id ulid.ULID
	_ = id.SetTime(uint64(max(e.OccurredAt, 0) / 1e6)) // fails only past the year 10889
	copy(id[6:], h.Sum(nil))
	e.ID = id.String()
}

// wanted reports whether a notify block of a job, or a receiver, gets an event.
func (v *View) wanted(spec *model.JobSpec, event string) bool {
	return spec.Notifies(event) || v.subscribed(spec.Key(), event)
}

// notifyEnd sends the events for a run that has succeeded or failed. It must be called before the job's counts
// include the run.
func notifyEnd(c *change, r *model.Run, at model.Time) {
	stale, failures := c.isStale(r), 0
	if stats := c.Stats(r.JobKey()); stats != nil && !stale {
		failures = stats.FailedInRow
	}
	name := model.EventFailure
	switch r.State {
	case model.RunSucceeded:
		name = model.EventSuccess
	case model.RunCancelled:
		return
	}
	if name == model.EventSuccess && !stale {
		recoverJob(c, r.JobKey(), r.Recency(), func(e *model.Event) {
			e.OccurredAt, e.FailedInRow = at, failures
			describeRun(e, r)
		})
	}
	if spec := c.Spec(r); c.wanted(spec, name) {
		enqueue(c, spec, c.outcomeEvent(r, name, failedInRow(failures, r), at))
	}
}

// outcomeEvent returns the event for the success or failure of a run. A failure names the first attempt that caused it.
func (v *View) outcomeEvent(r *model.Run, name string, failedInRow int, at model.Time) *model.Event {
	e := &model.Event{Name: name, OccurredAt: at, FailedInRow: failedInRow}
	describeRun(e, r)
	if s := v.Culprit(r); r.State == model.RunFailed && s != nil {
		v.describeAttempt(e, s, s.LastAttempt())
		if e.Reason == "" {
			e.Reason = s.Reason
		}
	}
	return e
}

// notifyDeleted ends the incidents of a job that is gone, and reports the followers that cannot run without it.
func notifyDeleted(c *change, job *model.Job) {
	recoverJob(c, job.Key(), endOfTime, func(e *model.Event) {
		e.OccurredAt, e.Reason = job.DeletedAt, "the job was deleted"
		e.Namespace, e.Job, e.Version = job.Namespace, job.Name, job.Version
		identifyEvent(e, "deleted", rowkey.Number(job.CreateIndex))
	})
	stallFollowers(c, job.Key(), "", job.DeletedAt)
}

// Culprit returns the shard by which a run failed: the first that failed of the
// task that failed first. It is nil if none did.
func (v *View) Culprit(r *model.Run) *model.Shard {
	var first *model.RunTask
	for t := range v.Tasks(r.ID) {
		if t.State == model.TaskFailed && (first == nil || t.EndedAt < first.EndedAt) {
			first = t
		}
	}
	if first == nil {
		return nil
	}
	return v.firstShard(first, model.ShardFailed)
}

// firstShard returns the first shard of a task that is in a state, or nil.
func (v *View) firstShard(rt *model.RunTask, state model.ShardState) *model.Shard {
	for s := range v.ShardsOfTask(rt.RunID, rt.Name) {
		if s.State == state {
			return s
		}
	}
	return nil
}

// notifyAttempt notifies of an attempt that failed and is tried again, or was lost.
func notifyAttempt(c *change, event string, s *model.Shard, a *model.Attempt, reason string, at model.Time) {
	r := c.Run(s.RunID)
	spec := c.Spec(r)
	if !c.wanted(spec, event) {
		return
	}
	e := &model.Event{Name: event, OccurredAt: at}
	describeRun(e, r)
	e.Reason = reason
	c.describeAttempt(e, s, a)
	identifyEvent(e, r.ID+"/"+s.Task+"/"+strconv.Itoa(s.Index)+"/"+strconv.Itoa(a.Number), rowkey.Number(r.CreateIndex))
	enqueue(c, spec, e)
	enqueueFor(c, spec, s.Task, e)
}

// notifyBlocked notifies of a fire that was skipped because of another run: once for
// each run that is in the way, however many fires it keeps from running. Under replace a
// later run takes the place of an earlier one, as the owner wants it.
func notifyBlocked(c *change, f *model.Fire, skipped *model.Run, at model.Time) {
	version := c.Version(f.JobKey(), f.Version)
	if !c.supports(model.FeatureSkippedFireEvents) || version == nil || !c.wanted(version.Spec(), model.EventMissed) {
		return
	}
	if spec := version.Spec(); model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[f.Schedule])).Replaces {
		return
	}
	blocker := blockerOf(c, f, skipped)
	if blocker == nil {
		notifyMissed(c, f, nil, at)
		return
	}
	if blocker.Blocked {
		return
	}
	r := *blocker
	r.Blocked = true
	c.putRun(&r)
	notifyMissed(c, f, &r, at)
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

// notifyMissed notifies of a fire time for which nothing ran against the owner's will.
// blocker is the run that was in the way, if one was.
func notifyMissed(c *change, f *model.Fire, blocker *model.Run, at model.Time) {
	version := c.Version(f.JobKey(), f.Version)
	if c.Job(f.JobKey()) == nil || version == nil || !c.wanted(version.Spec(), model.EventMissed) {
		return
	}
	e := c.missedEvent(f, at)
	if blocker != nil {
		e.BlockedBy = blocker.ID
	}
	enqueue(c, version.Spec(), e)
}

// notifyPassed notifies receivers of a time that has passed while the cluster was out: a later one ran in its
// place, or a backup lacks it.
func notifyPassed(c *change, f *model.Fire, at model.Time) {
	if c.subscribed(f.JobKey(), model.EventMissed) {
		notifyReceivers(c, c.missedEvent(f, at))
	}
}

// notifyRestored is notifyPassed for a time that a restore has skipped. Nobody expects a run of a paused job.
func notifyRestored(c *change, f *model.Fire, at model.Time) {
	if job := c.Job(f.JobKey()); job == nil || !job.Paused || !c.supports(model.FeatureRestoredMayHaveRun) {
		notifyPassed(c, f, at)
	}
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

// enqueue makes a notification of the event for each notify block and each receiver that gets it.
func enqueue(c *change, spec *model.JobSpec, e *model.Event) {
	enqueueFor(c, spec, "", e)
	notifyReceivers(c, e)
}

// enqueueFor makes a notification of the event for each notify block of a task that gets it; "" means those of the job.
func enqueueFor(c *change, spec *model.JobSpec, task string, e *model.Event) {
	forBlocks := *e
	forBlocks.Cause, forBlocks.FailedInRow = "", 0 // nodes of older formats make the same rows
	for i := range spec.Notify {
		if n := &spec.Notify[i]; n.Task == task && slices.Contains(n.On, e.Name) && suppress(c, n.Kind, e, e.OccurredAt) == nil {
			to := n.To()
			if !c.supports(model.FeatureNoParsersInApply) {
				to = n.ParsedTo()
			}
			addNotification(c, &model.Notification{
				Event: forBlocks, Block: i, Kind: n.Kind, To: to, Target: n,
				Status: model.NotificationPending, NextAt: e.OccurredAt, Start: c.startOf(n, e.RunID),
			})
		}
	}
}
