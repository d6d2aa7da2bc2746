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
	if e.Name == model.EventRecovered && e.Group != nil { // one run can end the troubles of several groups
		about += "/" + e.Group.ID
	}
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
	stats, stale := c.Stats(r.JobKey()), c.isStale(r)
	switch r.State {
	case model.RunCancelled:
		reportCancelled(c, r, at)
		return
	case model.RunSucceeded:
		recoverJob(c, r, at)
		recoverGroups(c, r, at)
	}
	name, spec := model.EventFailure, c.Spec(r)
	if r.State == model.RunSucceeded {
		name = model.EventSuccess
	}
	if !c.wanted(spec, name) {
		return
	}
	e := c.outcomeEvent(r, name, at)
	switch {
	case c.supports(model.FeatureTroubles) && r.State == model.RunSucceeded:
		e.SetTrouble(&model.Trouble{Group: spec.GroupOfRun(r)})
	case stale || stats == nil && !c.supports(model.FeatureTroubles):
		e.FailedInRow = failedInRow(0, r)
	case c.supports(model.FeatureTroubles):
		t := c.troubleAfterFailure(stats, r)
		e.FailedInRow = t.FailedInRow
		if !c.awaitsDeletion(r) { // otherwise the run is not counted, and no trouble would close the alert of its group
			e.SetTrouble(&t)
		}
	default:
		e.FailedInRow = failedInRow(stats.FailedInRow, r)
	}
	enqueue(c, spec, e)
}

// outcomeEvent returns the event for the success or failure of a run. A failure names the first attempt that caused it.
func (v *View) outcomeEvent(r *model.Run, name string, at model.Time) *model.Event {
	e := &model.Event{Name: name, OccurredAt: at}
	describeRun(e, r)
	if s := v.Culprit(r); r.State == model.RunFailed && s != nil {
		v.describeAttempt(e, s, s.LastAttempt())
		if e.Reason == "" {
			e.Reason = s.Reason
		}
	}
	return e
}

// reasonJobDeleted is the reason of the events that close the alerts of a deleted job.
const reasonJobDeleted = "the job was deleted"

// announceDeletion sends the event deleted for a job whose deletion has begun.
func announceDeletion(c *change, job *model.Job) {
	if !c.subscribed(job.Key(), model.EventDeleted) {
		return
	}
	e := &model.Event{Name: model.EventDeleted, OccurredAt: job.DeletedAt, Namespace: job.Namespace, Job: job.Name, Version: job.Version}
	e.Reason = reasonJobDeleted + model.By(job.DeletedBy)
	if len(c.currentSpec(job.Key()).Schedules) > 0 {
		e.Reason += ", so its scheduled times no longer run"
	}
	identifyEvent(e, model.EventDeleted, rowkey.Number(job.CreateIndex))
	notifyReceivers(c, e)
}

// notifyDeleted ends the incidents of a job that is gone, and reports the followers that cannot run without it.
func notifyDeleted(c *change, job *model.Job) {
	resolveAlerts(c, job.Key(), "", func(*model.Alert) bool { return true }, func(e *model.Event) {
		e.OccurredAt, e.Reason, e.Closed = job.DeletedAt, reasonJobDeleted, c.supports(model.FeatureClosedAlerts)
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

// enqueue makes a notification of the event for each notify block and each receiver that gets it.
func enqueue(c *change, spec *model.JobSpec, e *model.Event) {
	enqueueFor(c, spec, "", e)
	notifyReceivers(c, e)
}

// enqueueFor makes a notification of the event for each notify block of a task that gets it; "" means those of the job.
func enqueueFor(c *change, spec *model.JobSpec, task string, e *model.Event) {
	forBlocks := *e
	forBlocks.Group, forBlocks.UndoneFrom = nil, 0
	forBlocks.Cause, forBlocks.FailedInRow = "", 0 // nodes of older formats make the same rows
	for i := range spec.Notify {
		n := &spec.Notify[i]
		if n.Kind == model.NotifyJob && !c.passesOnSuccess(e) {
			continue
		}
		if n.Task == task && slices.Contains(n.On, e.Name) && suppress(c, n.Kind, e, e.OccurredAt) == nil {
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
