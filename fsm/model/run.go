package model

import "cmp"

// RunState is where a run stands.
type RunState string

// States of a run. The last three are final.
const (
	RunPending   RunState = "pending"
	RunRunning   RunState = "running"
	RunSucceeded RunState = "succeeded"
	RunFailed    RunState = "failed"
	RunCancelled RunState = "cancelled"
)

// Ended reports whether the state is final.
func (s RunState) Ended() bool {
	return s == RunSucceeded || s == RunFailed || s == RunCancelled
}

// What made a run.
const (
	TriggerSchedule = "schedule"
	TriggerManual   = "manual"
	TriggerAfter    = "after"
	TriggerHeal     = "heal"
	TriggerBackfill = "backfill"
	// TriggerNotify: a notify block of another job.
	TriggerNotify = "notify"
	// These three are also the kinds of trigger blocks.
	TriggerBoot = "boot"
	TriggerPath = "path"
	TriggerCall = "call"
	// TriggerJob: a task of the job driver in another job.
	TriggerJob = "job"
	// TriggerDelayed: a request for a run at a later time.
	TriggerDelayed = "delayed"
)

// RunStates returns all states of a run.
func RunStates() []RunState {
	return []RunState{RunPending, RunRunning, RunSucceeded, RunFailed, RunCancelled}
}

// Run is one execution of a job's graph.
type Run struct {
	ID        string   `codec:"id" json:"id"`
	Namespace string   `codec:"ns" json:"namespace"`
	Job       string   `codec:"j" json:"job"`
	Version   uint64   `codec:"v" json:"version"`
	State     RunState `codec:"s" json:"state"`
	Reason    string   `codec:"r,omitempty" json:"reason,omitempty"`
	// Trigger is schedule, manual, after, notify, heal, backfill, boot, path, call, job or delayed.
	Trigger string `codec:"t" json:"trigger"`
	// ScheduledAt is the fire time; unset for a manual run.
	ScheduledAt Time `codec:"sa,omitempty" json:"scheduled_at"`
	// NotBefore and StartDeadline bound the start of the gate.
	NotBefore     Time `codec:"nb,omitempty" json:"not_before"`
	StartDeadline Time `codec:"sd,omitempty" json:"start_deadline"`
	CreatedAt     Time `codec:"c" json:"created_at"`
	StartedAt     Time `codec:"st,omitempty" json:"started_at"`
	EndedAt       Time `codec:"e,omitempty" json:"ended_at"`
	// Overlap is the policy that Condition is judged by.
	Overlap string `codec:"o,omitempty" json:"overlap,omitempty"`
	// Condition names the runs that must have ended before the gate may start.
	// It is fixed when the run enters the log, and only shrinks or, for a fire
	// taken back in favour of a manual run, gains that run.
	Condition []string `codec:"cd,omitempty" json:"condition,omitempty"`
	// WaitsFor names the fires that a manual run has retracted. Nothing of it
	// is placed before each of them is known not to start.
	WaitsFor []string `codec:"w,omitempty" json:"waits_for,omitempty"`
	// Gate is the task whose first shard opens the run.
	Gate string `codec:"g" json:"gate"`
	// Opened: the gate is known to have started, or none was needed. From here
	// on the run's shards are placed without condition.
	Opened bool `codec:"op,omitempty" json:"opened"`
	// Cancelling: a person, or the job's deletion, asked for the end.
	Cancelling  bool `codec:"ca,omitempty" json:"cancelling,omitempty"`
	TasksTotal  int  `codec:"tt" json:"tasks_total"`
	TasksDone   int  `codec:"td,omitempty" json:"tasks_done"`
	TasksFailed int  `codec:"tf,omitempty" json:"tasks_failed"`
	// Deadline is when the whole run has timed out; unset if nothing bounds it, or
	// it has not started.
	Deadline Time `codec:"dl,omitempty" json:"deadline"`
	// TimedOut: the run is ending, or has ended, because of its Deadline.
	TimedOut bool `codec:"to,omitempty" json:"timed_out,omitempty"`
	// SlowAt is when the run has taken longer than its job's expected_duration; unset
	// without one. Slow: it did, and that was noted.
	SlowAt Time `codec:"sl,omitempty" json:"slow_at,omitzero"`
	Slow   bool `codec:"sw,omitempty" json:"slow,omitempty"`
	// Retries counts how often the run was retried after its end.
	Retries int `codec:"rt,omitempty" json:"retries,omitempty"`
	// FailedBefore: it had failed before one of its retries.
	FailedBefore bool `codec:"fb,omitempty" json:"-"`
	// Params are the values of the job's parameters, defaults included.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
	// Defaulted names the parameters of a manual run that were not given at its start. Runs
	// from before log format 3 have none.
	Defaulted []string `codec:"pd,omitempty" json:"defaulted,omitempty"`
	// UpstreamRunID is the run whose success, notify block or task made this one start.
	UpstreamRunID string `codec:"u,omitempty" json:"upstream_run_id,omitempty"`
	// Blocked: a fire was skipped because of this run, and its owner notified.
	Blocked bool `codec:"bl,omitempty" json:"-"`
	// Bytes is about how much memory the run takes in each replica, once it has ended.
	Bytes       int    `codec:"b,omitempty" json:"-"`
	CreateIndex uint64 `codec:"ci" json:"create_index"`
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// For is the past time whose work the run does, if heal, backfill or retry --latest started it.
	For Time `codec:"fo,omitempty" json:"for,omitzero"`
	// Jitter is the amount by which the schedule's jitter delayed FireTime. A run that takes over the fire time of
	// another run must copy it.
	Jitter Duration `codec:"ji,omitempty" json:"-"`
	// Cause is why it has not started, or started late. Failure is why it did not succeed.
	Cause       *Cause `codec:"cs,omitempty" json:"cause,omitempty"`
	Failure     *Cause `codec:"fa,omitempty" json:"failure,omitempty"`
	CancelledBy string `codec:"cb,omitempty" json:"cancelled_by,omitempty"`
	// Nodes names those on which something of it has started.
	Nodes []string `codec:"no,omitempty" json:"nodes,omitempty"`
	// LateAt is when receivers are notified if it has not started; unset if none would be, or they were.
	LateAt Time `codec:"lt,omitempty" json:"-"`
	// UpstreamAt is the WorkTime of the run that this one follows, UpstreamDay the day (2026-03-01) that all of
	// them share under AfterSameDay.
	UpstreamAt  Time   `codec:"ua,omitempty" json:"-"`
	UpstreamDay string `codec:"ud,omitempty" json:"upstream_day,omitempty"`
	// Origin is the ID of the node whose boot or path has started the run.
	Origin string `codec:"or,omitempty" json:"origin,omitempty"`
	// LateResult is set if a node reported a result after its attempt had been marked as lost.
	LateResult *LateNote `codec:"lr,omitempty" json:"late_result,omitempty"`
	// StoppedAt is when the run was last cancelled on request or replaced.
	StoppedAt Time `codec:"sp,omitempty" json:"-"`
	// EndedBefore is when the run last ended before it was retried or resumed.
	EndedBefore Time `codec:"eb,omitempty" json:"-"`
	// Resumed counts how often such a result made the run continue after its end.
	Resumed int `codec:"rs,omitempty" json:"-"`
	// RetryOf is the run that this run repeats with the job's current version (retry --latest).
	RetryOf string `codec:"ro,omitempty" json:"retry_of,omitempty"`
	// Series is set together with RetryOf; see [Run.SeriesKey].
	Series string `codec:"se,omitempty" json:"-"`
	// RepeatedBy is a run of the same series that has succeeded. It is set when that run leaves the history.
	RepeatedBy string `codec:"rb,omitempty" json:"-"`
	// Held is set while the run waits for its paused job to be resumed.
	Held bool `codec:"hd,omitempty" json:"held,omitempty"`
	// Cleanup is running once a stopped run executes its tasks with run_if_stopped, off if those must not run, and
	// failed if one of them has failed or found no node.
	Cleanup string `codec:"cl,omitempty" json:"cleanup,omitempty"`
	// CleanupCheck is when the leader next checks that a running cleanup makes progress. CleanupIdle is set if the
	// last check found none.
	CleanupCheck Time `codec:"cc,omitempty" json:"-"`
	CleanupIdle  bool `codec:"cw,omitempty" json:"-"`
	// Masked is set if parameters contain secrets. Params then holds their masked values; see [Run.ExactParams].
	Masked *MaskedParams `codec:"ms,omitempty" json:"-"`
	// ParamsTrusted is set if no operator can have chosen a parameter. Otherwise the values that expressions compute from
	// them are checked before they are used.
	ParamsTrusted bool `codec:"pt,omitempty" json:"-"`
	// ParamsGiven is set in a run of heal or backfill that was given parameters.
	ParamsGiven bool `codec:"pg,omitempty" json:"-"`
	// TimeOffset is the difference between run.time and WorkTime; see [Run.RunTime].
	TimeOffset Duration `codec:"tof,omitempty" json:"-"`
	// WakeAt is set while a delayed run is not due. Until then the run does not count as active.
	WakeAt Time `codec:"wa,omitempty" json:"delayed_until,omitzero"`
	// Caller is set if a task of the run UpstreamRunID has started this run.
	Caller *Caller `codec:"cr,omitempty" json:"caller,omitempty"`
	// Workspace is set once a task that uses the workspace has been placed.
	Workspace *Workspace `codec:"ws,omitempty" json:"workspace,omitempty"`
	// RemovedAttempts is the highest attempt number of the tasks that a retry has removed. Tasks that are added later
	// count on from it, so that no attempt has the name of an earlier one.
	RemovedAttempts int `codec:"ra,omitempty" json:"-"`
}

// Delayed reports whether the run was requested for a later time that has not come yet.
func (r *Run) Delayed() bool { return r.WakeAt != 0 }

// IsActive reports whether the run has not ended and is not delayed. Only such runs count for the overlap policy.
func (r *Run) IsActive() bool { return !r.State.Ended() && !r.Delayed() }

// Values of a run's Cleanup.
const (
	CleanupRunning = "running"
	CleanupOff     = "off"
	CleanupFailed  = "failed"
)

// NextDeadline returns when the leader must next propose timeout_runs for the run. It is unset if there is no such time.
func (r *Run) NextDeadline() Time {
	switch {
	case r.Cancelling || r.State.Ended():
		return 0
	case r.Cleanup == CleanupRunning:
		return r.CleanupCheck
	case r.Delayed():
		return r.WakeAt
	}
	return r.Deadline
}

// Stopping reports whether the run was cancelled, replaced or timed out. Its cleanup may still be running.
func (r *Run) Stopping() bool { return r.Cancelling || r.Cleanup == CleanupRunning }

// MayBeLate reports whether the run is yet to start for the first time, and receivers wait for that.
func (r *Run) MayBeLate() bool {
	return r.LateAt != 0 && r.State == RunPending && r.Retries == 0 && !r.Cancelling && !r.Held
}

// MaxRunNodes bounds the nodes that a run names.
const MaxRunNodes = 256

// DueAt returns when the run was to start: at its fire time, at the end of its delay, or when it was made.
func (r *Run) DueAt() Time {
	if r.Trigger == TriggerDelayed {
		return cmp.Or(r.NotBefore, r.CreatedAt)
	}
	return cmp.Or(r.ScheduledAt, r.CreatedAt)
}

// Overdue reports whether the run has not started, and is late by now.
func (r *Run) Overdue(now Time) bool { return r.State == RunPending && r.DueAt().Add(LateAfter) < now }

// ParamsFor returns the run's values for those params that another version of its job has too.
func (r *Run) ParamsFor(spec *JobSpec) map[string]string {
	kept, exact := map[string]string{}, r.ExactParams()
	for i := range spec.Params {
		if value, ok := exact[spec.Params[i].Name]; ok {
			kept[spec.Params[i].Name] = value
		}
	}
	return kept
}

// JobKey returns the name of the run's job.
func (r *Run) JobKey() JobKey { return JobKey{r.Namespace, r.Job} }

// Replaceable reports whether a run, with its gate, is active and nothing is on its
// way yet to end it: then a ReplaceRuns has something to do. No later run does the
// work of one for a past time, so that is waited for.
func (r *Run) Replaceable(gate *Shard) bool {
	if r.State.Ended() || r.Stopping() || r.For != 0 {
		return false
	}
	return r.Opened || gate == nil || gate.State != ShardRetracting
}
