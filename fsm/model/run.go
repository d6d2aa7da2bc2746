package model

import (
	"cmp"
	"strings"
)

// RunState is the state of a run.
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

// Values of a run's trigger, which says what started the run.
const (
	TriggerSchedule = "schedule"
	TriggerManual   = "manual"
	TriggerAfter    = "after"
	TriggerHeal     = "heal"
	TriggerBackfill = "backfill"
	// TriggerNotify means that a notify block of another job started the run.
	TriggerNotify = "notify"
	// These three are also the kinds of trigger blocks.
	TriggerBoot = "boot"
	TriggerPath = "path"
	TriggerCall = "call"
	// TriggerJob means that a task of the job driver in another job started the run.
	TriggerJob = "job"
	// TriggerDelayed means that the run was requested for a later time.
	TriggerDelayed = "delayed"
	// TriggerRepeat is also the kind of a trigger block. It means that the delay after the previous run has passed.
	TriggerRepeat = "repeat"
)

// RunStates returns all states of a run.
func RunStates() []RunState {
	return []RunState{RunPending, RunRunning, RunSucceeded, RunFailed, RunCancelled}
}

// Run is one execution of a job's tasks.
type Run struct {
	// ID is the unique ID of the run.
	ID string `codec:"id" json:"id"`
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// Version is the version of the job that the run uses.
	Version uint64 `codec:"v" json:"version"`
	// State is the state of the run.
	State RunState `codec:"s" json:"state"`
	// Reason explains the state, such as why the run failed or was cancelled.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
	// Trigger is the way in which the run was started: schedule, manual, after, notify, heal, backfill, boot, path,
	// call, job, delayed or repeat.
	Trigger string `codec:"t" json:"trigger"`
	// ScheduledAt is the scheduled time of the run's fire, or null if the run has no fire.
	ScheduledAt Time `codec:"sa,omitempty" json:"scheduled_at"`
	// NotBefore is the earliest time at which the run may start, or null.
	NotBefore Time `codec:"nb,omitempty" json:"not_before"`
	// StartDeadline is the latest time at which the run may start, or null if there is no deadline.
	StartDeadline Time `codec:"sd,omitempty" json:"start_deadline"`
	// CreatedAt is the time at which the run was created.
	CreatedAt Time `codec:"c" json:"created_at"`
	// StartedAt is the time at which the run started, or null if it has not started.
	StartedAt Time `codec:"st,omitempty" json:"started_at"`
	// EndedAt is the time at which the run ended, or null if it has not ended.
	EndedAt Time `codec:"e,omitempty" json:"ended_at"`
	// Overlap is the overlap policy that applies to the runs listed in condition.
	Overlap string `codec:"o,omitempty" json:"overlap,omitempty"`
	// Condition lists the IDs of the runs that must end before this run may start.
	//
	// It is fixed when the run enters the log. Afterwards it only shrinks, except that a fire that is retracted in favor
	// of a manual run gains that run.
	Condition []string `codec:"cd,omitempty" json:"condition,omitempty"`
	// WaitsFor lists the scheduled runs that were withdrawn in favor of this manual run. This run is not placed until it
	// is certain that none of them will start.
	WaitsFor []string `codec:"w,omitempty" json:"waits_for,omitempty"`
	// Gate is the name of the task whose first shard starts the run.
	Gate string `codec:"g" json:"gate"`
	// Opened is true once the gate is known to have started, or if the run needs no gate. From then on, the run's shards
	// are placed regardless of other runs.
	Opened bool `codec:"op,omitempty" json:"opened"`
	// Cancelling is true if a user, or the deletion of the job, has requested that the run stop.
	Cancelling bool `codec:"ca,omitempty" json:"cancelling,omitempty"`
	// Resumed counts how often a late result made the run continue after its end.
	Resumed int32 `codec:"rs,omitempty" json:"-"`
	// TasksTotal is the number of tasks in the run.
	TasksTotal int `codec:"tt" json:"tasks_total"`
	// TasksDone is the number of tasks that have ended, with any result.
	TasksDone int `codec:"td,omitempty" json:"tasks_done"`
	// TasksFailed is the number of tasks that have failed, were cancelled, or could not run because a dependency failed.
	TasksFailed int `codec:"tf,omitempty" json:"tasks_failed"`
	// Deadline is the time at which the whole run times out. It is null if the job has no timeout or the run has not
	// started.
	Deadline Time `codec:"dl,omitempty" json:"deadline"`
	// SlowAt is the time at which the run exceeds its job's expected_duration. It is omitted if the job has none.
	SlowAt Time `codec:"sl,omitempty" json:"slow_at,omitzero"`
	// Slow is true if the run has exceeded its job's expected_duration.
	Slow bool `codec:"sw,omitempty" json:"slow,omitempty"`
	// TimedOut is true if the run is ending, or has ended, because it reached its deadline.
	TimedOut bool `codec:"to,omitempty" json:"timed_out,omitempty"`
	// FailedBefore is true if the run had failed before one of its retries.
	FailedBefore bool `codec:"fb,omitempty" json:"-"`
	// Blocked is true if a fire was skipped because of this run, and a notification about that was queued.
	Blocked bool `codec:"bl,omitempty" json:"-"`
	// Held is true while the run waits for its paused job to be resumed.
	Held bool `codec:"hd,omitempty" json:"held,omitempty"`
	// CleanupIdle is set if the last check of a running cleanup found no progress.
	CleanupIdle bool `codec:"cw,omitempty" json:"-"`
	// ParamsTrusted is set if no operator can have chosen a parameter. Otherwise the values that expressions compute from
	// them are checked before they are used.
	ParamsTrusted bool `codec:"pt,omitempty" json:"-"`
	// ParamsGiven is set in a run of heal or backfill that was given parameters.
	ParamsGiven bool `codec:"pg,omitempty" json:"-"`
	// Retries is the number of times that the run was retried after it had ended.
	Retries int `codec:"rt,omitempty" json:"retries,omitempty"`
	// Params holds the values of the job's parameters, including defaults. Secrets are masked.
	Params map[string]string `codec:"p,omitempty" json:"params,omitempty"`
	// Defaulted lists the parameters of a manual run that were not given, and so have their defaults.
	//
	// Runs from before log format 3 have none.
	Defaulted []string `codec:"pd,omitempty" json:"defaulted,omitempty"`
	// UpstreamRunID is the ID of the run whose success, notify block or task started this run.
	UpstreamRunID string `codec:"u,omitempty" json:"upstream_run_id,omitempty"`
	// Bytes is the approximate memory that the run takes in each replica once it has ended.
	Bytes int `codec:"b,omitempty" json:"-"`
	// CreateIndex is the log index at which this object was created.
	CreateIndex uint64 `codec:"ci" json:"create_index"`
	// ModifyIndex is the log index of the latest change to this object.
	ModifyIndex uint64 `codec:"mi" json:"modify_index"`
	// For is the past scheduled time that the run does its work for. It is set if a heal, a backfill or a retry with
	// latest started the run, or if a person gave it that time.
	For Time `codec:"fo,omitempty" json:"for,omitzero"`
	// Jitter is the amount by which the schedule's jitter delayed FireTime. A run that takes over the fire time of
	// another run must copy it.
	Jitter Duration `codec:"ji,omitempty" json:"-"`
	// Cause explains why the run has not started, or started late.
	Cause *Cause `codec:"cs,omitempty" json:"cause,omitempty"`
	// Failure explains why the run did not succeed.
	Failure *Cause `codec:"fa,omitempty" json:"failure,omitempty"`
	// CancelledBy identifies who cancelled the run.
	CancelledBy string `codec:"cb,omitempty" json:"cancelled_by,omitempty"`
	// Nodes lists the first 256 nodes on which attempts of the run, or of the runs that it has called, have started.
	Nodes []string `codec:"no,omitempty" json:"nodes,omitempty"`
	// LateAt is when receivers are notified if the run has not started. It is unset if no receiver would be notified,
	// or if they have been notified already.
	LateAt Time `codec:"lt,omitempty" json:"-"`
	// UpstreamAt is the WorkTime of the run that this run follows.
	UpstreamAt Time `codec:"ua,omitempty" json:"-"`
	// FollowedAt is the key of the ledger row for the time that a follower's run is for; see [Run.FireTime].
	FollowedAt Time `codec:"fw,omitempty" json:"-"`
	// InheritedZone is the time zone of run.time if the job has none; see [JobSpec.ZoneOfRun].
	InheritedZone string `codec:"iz,omitempty" json:"-"`
	// UpstreamDay is the day, such as 2026-03-01, for which the preceding jobs succeeded. It is set if the job's
	// after_when is same_day.
	UpstreamDay string `codec:"ud,omitempty" json:"upstream_day,omitempty"`
	// Origin is the ID of the node whose boot or path trigger started the run, or for which a per_node task called it.
	Origin string `codec:"or,omitempty" json:"origin,omitempty"`
	// LateResult is a note that is set if a node reported a result after its attempt had been marked as lost.
	LateResult *LateNote `codec:"lr,omitempty" json:"late_result,omitempty"`
	// StoppedAt is when the run was last cancelled on request or replaced.
	StoppedAt Time `codec:"sp,omitempty" json:"-"`
	// EndedBefore is when the run last ended before it was retried or resumed.
	EndedBefore Time `codec:"eb,omitempty" json:"-"`
	// RetryOf is the ID of the run that this run repeats with the job's current version (a retry with latest).
	RetryOf string `codec:"ro,omitempty" json:"retry_of,omitempty"`
	// Series is set together with RetryOf; see [Run.SeriesKey].
	Series string `codec:"se,omitempty" json:"-"`
	// RepeatedBy is a run of the same series that has succeeded. It is set when that run leaves the history.
	RepeatedBy string `codec:"rb,omitempty" json:"-"`
	// Cleanup is the state of the tasks with run_if_stopped in a stopped run: running once they are being executed, off
	// if they must not run, or failed if one of them has failed or found no node.
	Cleanup string `codec:"cl,omitempty" json:"cleanup,omitempty"`
	// CleanupCheck is when the leader next checks that a running cleanup makes progress.
	CleanupCheck Time `codec:"cc,omitempty" json:"-"`
	// Masked is set if parameters contain secrets. Params then holds their masked values; see [Run.ExactParams].
	Masked *MaskedParams `codec:"ms,omitempty" json:"-"`
	// TimeOffset is the difference between run.time and WorkTime; see [Run.RunTime].
	TimeOffset Duration `codec:"tof,omitempty" json:"-"`
	// WakeAt is the time until which the run is delayed. It is set only until then, and meanwhile the run does not count
	// as active.
	WakeAt Time `codec:"wa,omitempty" json:"delayed_until,omitzero"`
	// Caller identifies the task that started this run. It is set if a task of the run in upstream_run_id called this
	// job.
	Caller *Caller `codec:"cr,omitempty" json:"caller,omitempty"`
	// Workspace is the run's shared directory. It is set once a task that uses the workspace has been placed.
	Workspace *Workspace `codec:"ws,omitempty" json:"workspace,omitempty"`
	// RemovedAttempts is the highest attempt number of the tasks that a retry has removed. Tasks that are added later
	// count on from it, so that no attempt has the name of an earlier one.
	RemovedAttempts int `codec:"ra,omitempty" json:"-"`
	// Premature is true if the run took place while cluster time was ahead, and its time has since been released. Other jobs
	// do not count its result.
	Premature bool `codec:"pm,omitempty" json:"premature,omitempty"`
	// Renewed lists the approvals that are asked again while tasks after them keep their results.
	Renewed []string `codec:"rn,omitempty" json:"-"`
	// Hosts has the hosts that each approval has listed when it was last asked.
	Hosts []*ApprovedHosts `codec:"aho,omitempty" json:"-"`
	// Moved is the amount by which a calendar has moved run.time; see [Run.OriginalTime].
	Moved Duration `codec:"mv,omitempty" json:"-"`
	// HasSensitive is set if values of the run may come from a sensitive task, of its own job or of another one.
	HasSensitive bool `codec:"hs,omitempty" json:"-"`
	// OverlapGroup is fixed when the run is created.
	OverlapGroup OverlapGroup `codec:"og,omitempty" json:"-"`
	// LastSuccess is the value of run.last_success. It is set only if the job reads that value, and it can change until
	// the run starts.
	LastSuccess Time `codec:"ls,omitempty" json:"last_success,omitzero"`
	// ReadsLastSuccess is set if LastSuccess has been determined, even if it is empty.
	ReadsLastSuccess bool `codec:"rl,omitempty" json:"-"`
	// TaskLastSuccess holds the value of run.task_last_success for each task that reads it, or null if that value is
	// empty. The values can change until the run starts.
	//
	// The map is replaced, never changed.
	TaskLastSuccess map[string]Time `codec:"tls,omitempty" json:"task_last_success,omitempty"`
	// SkippedLoad is set if the run has succeeded without completing a load that reads run.last_success.
	SkippedLoad bool `codec:"skl,omitempty" json:"-"`
	// OtherParams is set if a person has given other params to a job that reads run.last_success and has no side runs, because
	// it never starts by itself. The run does not advance that value.
	OtherParams bool `codec:"otp,omitempty" json:"-"`
	// SuccessUnknown is set if a last success is empty although a later time has succeeded. Reading it is then an error.
	SuccessUnknown bool `codec:"sun,omitempty" json:"-"`
	// Again is set if a person has requested the run with --again, and so accepts an empty last success.
	Again bool `codec:"agn,omitempty" json:"-"`
	// ParamsChanged is set if an update has changed the params, so some tasks may have run with other values.
	ParamsChanged bool `codec:"pch,omitempty" json:"-"`
	// StartedBy identifies who or what started the run: a person, a token, "job NAME" or "node NAME". It is omitted if the
	// job's own schedule or repeat trigger did, and for runs from before log format 10.
	StartedBy string `codec:"sb,omitempty" json:"started_by,omitempty"`
	// RequestedBy lists the other people and tokens that have asked for the run's work: those that have retried it, or have
	// started or retried a run that it repeats, or a run of its namespace that has started it.
	RequestedBy []string `codec:"rq,omitempty" json:"requested_by,omitempty"`
	// Command is the command line of an ad hoc command.
	Command string `codec:"cmd,omitempty" json:"command,omitempty"`
	// ApprovedBy lists the first 16 people and tokens that have approved a task of the run.
	ApprovedBy []string `codec:"ab,omitempty" json:"approved_by,omitempty"`
	// RetryWait is the total time between the ends of the run and its retries.
	RetryWait Duration `codec:"rw,omitempty" json:"retry_wait,omitempty"`
	// ErrorLine is the error_line of the attempt that has made the run fail.
	ErrorLine string `codec:"el,omitempty" json:"error_line,omitempty"`
	// OtherFailures describes up to seven other tasks that have failed in a failed run.
	OtherFailures []TaskFailure `codec:"ofs,omitempty" json:"other_failures,omitempty"`
	// OmittedFailures is the number of failed tasks beyond those.
	OmittedFailures int `codec:"omf,omitempty" json:"omitted_failures,omitempty"`
	// Selection is set if a person has limited the run, or the run that called it, to some nodes.
	Selection *RunSelection `codec:"sel,omitempty" json:"selection,omitempty"`
	// Side is true if a person gave the run other params or nodes than the job uses when it starts by itself, or if such a run has
	// called it. Other params from a calling job count too. Its success starts no follower, satisfies no wait, and ends no other failure.
	Side bool `codec:"si,omitempty" json:"side,omitempty"`
	// Idle is true if the run has succeeded without doing any work, because all of its tasks were skipped. It starts no
	// follower, and does not show that a failure is fixed.
	Idle bool `codec:"il,omitempty" json:"idle,omitempty"`
	// Healing is set if the queue of heal and backfill has resumed the run.
	Healing bool `codec:"he,omitempty" json:"-"`
	// FollowsMakeUp is set in a follower's run if the upstream run has made up a past time, or follows such a run itself.
	FollowsMakeUp bool `codec:"fm,omitempty" json:"-"`
	// WaitsForMakeUp is set in a run that would have been skipped as an overlap, had it not fallen due during a make-up or
	// a side run.
	WaitsForMakeUp bool `codec:"wm,omitempty" json:"-"`
	// Part is set if a person has limited the run to some tasks. Such a run moves no last success.
	Part *RunPart `codec:"prt,omitempty" json:"part,omitempty"`
	// LoadsFrom, if set, is the latest value that the run's last successes may have.
	LoadsFrom Time `codec:"lfr,omitempty" json:"-"`
	// Owed lists the first 100 tasks that had failed in the work that this run repeats. The run fails if it skips one of them.
	Owed []string `codec:"ow,omitempty" json:"owed,omitempty"`
	// KeepsVersion is set if the run may have started when the leader tried to update it.
	KeepsVersion bool `codec:"kv,omitempty" json:"-"`
	// InheritsNodes is set in a follower's run until the leader has fitted Selection, which is the upstream run's, to its job.
	InheritsNodes bool `codec:"ihn,omitempty" json:"-"`
	// Archived is true if the run was read from the archive. Such a run cannot be retried.
	Archived bool `codec:"-" json:"archived,omitempty"`
}

// DidRegularWork reports whether the run has succeeded, and is neither a side run nor idle.
func (r *Run) DidRegularWork() bool { return r.State == RunSucceeded && !r.Side && !r.Idle }

// ReachesFollowers reports whether the run has given the followers of its job a time to run for.
func (r *Run) ReachesFollowers() bool {
	return r.DidRegularWork() || r.State == RunSucceeded && r.MarksDone()
}

// TakesNewVersions reports whether the leader would update the run after a change of its job. A retry keeps its version, and so
// does a run of some tasks, which was planned for that version.
func (r *Run) TakesNewVersions() bool {
	return r.State == RunPending && !r.IsRetry() && r.Part == nil && !r.KeepsVersion && !r.Stopping()
}

// IsPartial reports whether the run does other work than a regular run, or only the part of it on some nodes.
func (r *Run) IsPartial() bool { return r.Side || r.Selection != nil }

// IsFailure reports whether the run has failed, or had failed before a retry that was cancelled.
func (r *Run) IsFailure() bool {
	return r.State == RunFailed || r.State == RunCancelled && r.FailedBefore
}

// ShownState returns the state as people see it, which is "skipped" for an idle run.
func (r *Run) ShownState() string {
	if r.Idle {
		return OutcomeSkipped
	}
	return string(r.State)
}

// MakesUp reports whether a person has started or resumed the run for a past time of its job.
func (r *Run) MakesUp() bool { return r.For != 0 || r.FireTime() != 0 && r.IsRetry() }

// StarterName returns StartedBy without the note that the name is unverified. If the job has started the run by itself,
// it returns the trigger.
func (r *Run) StarterName() string {
	if r.StartedBy == "" && (r.Trigger == TriggerSchedule || r.Trigger == TriggerRepeat) {
		return r.Trigger
	}
	return strings.TrimSuffix(r.StartedBy, Unverified)
}

// MaxRunApprovers is the maximum number of approvers that a run lists.
const MaxRunApprovers = 16

// Took returns the duration of an ended run without its RetryWait. ok is false if it never started.
func (r *Run) Took() (took Duration, ok bool) { return activeTime(r.StartedAt, r.EndedAt, r.RetryWait) }

// ActiveFrom returns StartedAt plus RetryWait, which is the time from which the run's duration counts. It returns 0 if the
// run has not started.
func (r *Run) ActiveFrom() Time { return activeFrom(r.StartedAt, r.EndedAt, r.RetryWait) }

func activeFrom(started, ended Time, retryWait Duration) Time {
	if started == 0 {
		return 0
	}
	return Earliest(started.Add(retryWait), ended)
}

func activeTime(started, ended Time, retryWait Duration) (took Duration, ok bool) {
	if started == 0 || ended == 0 {
		return 0, false
	}
	return Duration(ended - activeFrom(started, ended, retryWait)), true
}

// Delayed reports whether the run was requested for a later time that has not come yet.
func (r *Run) Delayed() bool { return r.WakeAt != 0 }

// BeginsDelayed reports whether the runs of a trigger are created as delayed runs.
func BeginsDelayed(trigger string) bool { return trigger == TriggerDelayed || trigger == TriggerRepeat }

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

// MayBeLate reports whether the run has never started and receivers would be notified if it were late.
func (r *Run) MayBeLate() bool {
	return r.LateAt != 0 && r.State == RunPending && r.Retries == 0 && !r.Cancelling && !r.Held
}

// MaxRunNodes is the maximum number of nodes that a run lists.
const MaxRunNodes = 256

// DueAt returns when the run was to start: at its fire time, at the end of its delay, or when it was made.
func (r *Run) DueAt() Time {
	if BeginsDelayed(r.Trigger) {
		return cmp.Or(r.NotBefore, r.CreatedAt)
	}
	return cmp.Or(r.ScheduledAt, r.CreatedAt)
}

// Overdue reports whether the run has not started and is already late.
func (r *Run) Overdue(now Time) bool { return r.State == RunPending && r.DueAt().Add(LateAfter) < now }

// ParamsFor returns the run's values for the parameters that another version of its job also has.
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

// Replaceable reports whether a ReplaceRuns would affect the run with the given gate, which is the case if the run is
// active and is not already being stopped. A run for a past time is not replaceable, because no later run does its
// work; later runs wait for it instead.
func (r *Run) Replaceable(gate *Shard) bool {
	if r.State.Ended() || r.Stopping() || r.For != 0 || r.Healing {
		return false
	}
	return r.Opened || gate == nil || gate.State != ShardRetracting
}
