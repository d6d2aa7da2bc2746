package fsm

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
)

// StartRun makes a manual run. Applied again with the same ID it changes nothing.
type StartRun struct {
	At  model.Time   `codec:"at"`
	ID  string       `codec:"id"`
	Job model.JobKey `codec:"j"`
	// Params are the values that were given. They have been checked against the
	// params of Version, if that is not zero; the run is refused if the job has
	// another version by now.
	Params  map[string]string `codec:"p,omitempty"`
	Version uint64            `codec:"v,omitempty"`
	// Call: it is the job's call trigger that starts the run, not a person. It needs ImportFormat.
	Call bool `codec:"c,omitempty"`
	// Notified: a notify block starts it. Upstream is the run of the event, if it has one, and UpstreamAt its WorkTime.
	// They need FleetFormat.
	Notified   bool       `codec:"n,omitempty"`
	Upstream   string     `codec:"u,omitempty"`
	UpstreamAt model.Time `codec:"ua,omitempty"`
}

// CancelRun asks for the end of a run.
type CancelRun struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
}

func applyStartRun(c *change, cmd *StartRun) (any, error) {
	// The ID is part of keys and of file names.
	if err := model.CheckID(cmd.ID); err != nil {
		return nil, fmt.Errorf("run ID: %w", err)
	}
	old := c.Run(cmd.ID)
	if old != nil && !(c.supports(model.FeatureRepeatRefusedRuns) && old.Refused()) {
		return old, nil
	}
	job, err := c.liveJob(cmd.Job)
	if err != nil {
		return nil, err
	}
	if cmd.Version != 0 && cmd.Version != job.Version {
		return nil, fmt.Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, cmd.Job, cmd.Version)
	}
	spec := c.Version(cmd.Job, job.Version).Spec()
	params, err := spec.ResolveLoggedParams(cmd.Params)
	if err != nil {
		return nil, err
	}
	run := &model.Run{
		ID: cmd.ID, Namespace: cmd.Job.Namespace, Job: cmd.Job.Name, Version: job.Version,
		Trigger: model.TriggerManual, CreatedAt: cmd.At, Overlap: spec.Overlap(), Params: params,
	}
	if c.supports(model.FeatureDefaultedParams) {
		run.Defaulted = defaulted(spec, cmd.Params)
	}
	if err := setTrigger(run, cmd, job, spec); err != nil {
		return nil, err
	}
	if err := admitEventRun(c, run); err != nil {
		return nil, err
	}
	var last model.AttemptRef
	if old != nil {
		last = forgetRefused(c, old)
	}
	createRun(c, run, spec, last)
	return run, nil
}

// setTrigger notes in a run what starts it if that is no person, and refuses it if the job is not to start so.
func setTrigger(run *model.Run, cmd *StartRun, job *model.Job, spec *model.JobSpec) error {
	switch {
	case cmd.Call:
		run.Trigger = model.TriggerCall
		return cmp.Or(checkNotIdle(job), spec.CheckCallable())
	case cmd.Notified:
		run.Trigger, run.UpstreamRunID, run.UpstreamAt = model.TriggerNotify, cmd.Upstream, cmd.UpstreamAt
		return checkNotIdle(job)
	}
	return nil
}

// defaulted names the params that were not given.
func defaulted(spec *model.JobSpec, given map[string]string) (names []string) {
	for i := range spec.Params {
		if _, ok := given[spec.Params[i].Name]; !ok {
			names = append(names, spec.Params[i].Name)
		}
	}
	return names
}

// newEventRun returns a run that a job starts by itself, but not by a schedule. Such a job has a default for each param.
func newEventRun(job *model.Job, spec *model.JobSpec, trigger, id string, at model.Time) *model.Run {
	run := &model.Run{ID: id, Namespace: job.Namespace, Job: job.Name, Version: job.Version, Trigger: trigger, CreatedAt: at, Overlap: spec.Overlap()}
	run.Params, _ = spec.ResolveLoggedParams(nil)
	return run
}

// admitEventRun applies the overlap policy to a run that no schedule has started. With an error, which wraps
// ErrOverlap, nothing has changed.
func admitEventRun(c *change, run *model.Run) error {
	if run.OverlapPolicy().Exclusive {
		return makeWay(c, run)
	}
	if !run.ByHand() && queueFull(c, run.JobKey(), run.OverlapPolicy(), run.CreatedAt) {
		return fmt.Errorf("job %s has more than %d runs that wait for a node: %w", run.JobKey(), MaxQueuedRuns, model.ErrOverlap)
	}
	run.Opened = true
	return nil
}

// forgetRefused removes a run that never started, and returns the last attempt of it: one
// of its successor's must not be taken for it.
func forgetRefused(c *change, run *model.Run) (last model.AttemptRef) {
	if gate := c.Shard(run.ID, run.Gate, 0); gate != nil {
		last = gate.Ref()
	}
	stats := c.statsFor(run.JobKey())
	dropRunOf(stats, run)
	c.putStats(stats)
	c.deleteRun(run.ID)
	return last
}

// makeWay finds the place of a run that is about to enter the log, of a job that
// allows one run at a time and that no schedule has started. Fires that are armed but
// not started are asked back first; fires that sit on no node simply come after it. If
// anything else is active, it is ErrOverlap under forbid, and nothing has changed;
// queue and replace put the run behind all that is active, the fires included: a run
// in the middle of the line could end up waiting for one that waits for it.
func makeWay(c *change, run *model.Run) error {
	var active []string
	var armed []*model.Shard
	var behind []*model.Run
	first := true
	for other := range c.ActiveRuns(run.JobKey()) {
		active = append(active, other.ID)
		gate := c.Shard(other.ID, other.Gate, 0)
		switch {
		case other.ScheduledAt == 0 || other.Opened || gate == nil || gate.Maybe || gate.State == model.ShardRetracting:
			if run.OverlapPolicy().Skips {
				return fmt.Errorf("job %s, run %s: %w", run.JobKey(), other.ID, model.ErrOverlap)
			}
			first = false
		case gate.State == model.ShardArmed:
			armed = append(armed, gate)
		default:
			behind = append(behind, other)
		}
	}
	if !first {
		if len(active) >= MaxQueuedRuns {
			return fmt.Errorf("job %s has %d runs in its queue, at most %d: %w", run.JobKey(), len(active), MaxQueuedRuns, model.ErrOverlap)
		}
		run.Condition = active
		return nil
	}
	for _, gate := range armed {
		run.WaitsFor = append(run.WaitsFor, gate.RunID)
		retract(c, gate, model.WhyManual)
	}
	for _, other := range behind {
		addCondition(c, other, run.ID)
	}
	return nil
}

// waitingManual returns the manual run that waits for the given run, if any.
func waitingManual(c *change, job model.JobKey, runID string) *model.Run {
	for r := range c.ActiveRuns(job) {
		if slices.Contains(r.WaitsFor, runID) {
			return r
		}
	}
	return nil
}

// yieldToManual puts a fire that was asked back behind the manual run.
func yieldToManual(c *change, run *model.Run, at model.Time) {
	if manual := waitingManual(c, run.JobKey(), run.ID); manual != nil {
		addCondition(c, run, manual.ID)
	}
	freeManual(c, run.JobKey(), run.ID, at)
}

// freeManual tells a waiting manual run that one fire will not start, and lets
// it be placed after the last.
func freeManual(c *change, job model.JobKey, runID string, at model.Time) {
	manual := waitingManual(c, job, runID)
	if manual == nil {
		return
	}
	m := *manual
	m.WaitsFor = slices.DeleteFunc(slices.Clone(m.WaitsFor), func(id string) bool { return id == runID })
	if len(m.WaitsFor) == 0 {
		m.WaitsFor = nil
	}
	c.putRun(&m)
	if m.WaitsFor == nil {
		admitRun(c, &m, at)
	}
}

// refuseManual judges a waiting manual run because a fire that it had asked back
// has started after all: under forbid it ends, otherwise it queues.
func refuseManual(c *change, job model.JobKey, runID string, at model.Time) {
	manual := waitingManual(c, job, runID)
	switch {
	case manual == nil:
	case manual.OverlapPolicy().Skips:
		cancelUnstarted(c, manual, model.ReasonOverlap, at)
	default:
		queueManual(c, manual, at)
	}
}

// queueManual puts a manual run that was to go first at the end of the line: it
// waits for all that was there before it, and none of that waits for it.
func queueManual(c *change, manual *model.Run, at model.Time) {
	m := *manual
	m.Condition, m.WaitsFor = nil, nil
	for other := range c.ActiveRuns(m.JobKey()) {
		if other.ID == m.ID || other.CreateIndex > m.CreateIndex {
			continue
		}
		m.Condition = append(m.Condition, other.ID)
		if slices.Contains(other.Condition, m.ID) {
			r := *other
			r.Condition = slices.DeleteFunc(slices.Clone(r.Condition), func(id string) bool { return id == m.ID })
			c.putRun(&r)
		}
	}
	c.putRun(&m)
	admitRun(c, &m, at)
}

// cancelUnstarted ends a run none of whose shards is held by a node.
func cancelUnstarted(c *change, run *model.Run, reason string, at model.Time) {
	r := *run
	r.Cancelling, r.WaitsFor = true, nil
	if r.Reason == "" {
		r.Reason = reason
	}
	for t := range c.Tasks(r.ID) {
		if !t.State.Ended() {
			cancelTask(c, t, at)
			r.TasksDone++
			r.TasksFailed++
		}
	}
	if reason == model.ReasonPaused || run.OverlapPolicy().Skips {
		noteAgain(c, run, at)
		triggerAgain(c, run, reason)
	}
	endRun(c, &r, at)
}

// cancelWaiting ends the tasks that have not begun, and counts them in the run,
// which the caller puts.
func cancelWaiting(c *change, run *model.Run, at model.Time) {
	for t := range c.Tasks(run.ID) {
		if t.State == model.TaskWaiting {
			cancelTask(c, t, at)
			run.TasksDone++
			run.TasksFailed++
		}
	}
}

// cancelTask ends a task of which nothing runs.
func cancelTask(c *change, t *model.RunTask, at model.Time) {
	rt := *t
	rt.State, rt.EndedAt, rt.Live, rt.Deferred = model.TaskCancelled, at, 0, nil
	c.putTask(&rt)
	for s := range c.ShardsOfTask(t.RunID, t.Name) {
		if !s.State.Ended() {
			gone := *s
			gone.State, gone.Why, gone.Deferred = model.ShardCancelled, "", false
			c.putShard(&gone)
		}
	}
}

// anyBegun reports whether a node holds something of a run that may have ended already.
func (v *View) anyBegun(run string) bool {
	for s := range v.Shards(run) {
		if s.State.Held() {
			return true
		}
	}
	return false
}

func applyCancelRun(c *change, cmd *CancelRun) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil {
		return nil, fmt.Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	if run.State.Ended() {
		return nil, fmt.Errorf("run %s is %s: %w", cmd.ID, run.State, model.ErrEnded)
	}
	cancelRun(c, run, "cancelled on request", cmd.At)
	return nil, nil
}

// cancelRun ends what has not started, asks armed attempts back, and leaves
// running ones to be killed by their nodes, which watch Cancelling.
func cancelRun(c *change, run *model.Run, reason string, at model.Time) {
	if run.Cancelling {
		return
	}
	r := *run
	r.Cancelling, r.Reason, r.WaitsFor = true, reason, nil
	if c.supports(model.FeatureLateResults) && !r.TimedOut {
		r.StoppedAt = at
	}
	if c.supports(model.FeatureCancelledBy) {
		r.CancelledBy = c.actor.String()
	}
	if !(r.TimedOut && c.supports(model.FeatureLateReports) && c.anyBegun(r.ID)) { // else the ends of those decide
		cancelWaiting(c, &r, at)
	}
	c.putRun(&r)
	held := false
	for s := range c.Shards(r.ID) {
		switch s.State {
		case model.ShardPending:
			finishShard(c, s, model.ShardCancelled, "", at)
		case model.ShardArmed:
			retract(c, s, model.WhyCancel)
			held = true
		case model.ShardRetracting:
			held = true
		case model.ShardRunning:
			running := *s
			running.Why = model.WhyCancel // its node watches what it holds, not the run
			c.putShard(&running)
			held = true
		}
	}
	if now := c.Run(r.ID); !held && now != nil && !now.State.Ended() {
		endRun(c, now, at)
	}
}
