package model

// Outcomes of a fire. An empty outcome means that the scheduled time is committed but not decided yet.
const (
	OutcomeRan     = "ran"
	OutcomeSkipped = "skipped"
)

// Reasons for an outcome.
const (
	ReasonOverlap    = "overlap"
	ReasonMissed     = "missed"
	ReasonPaused     = "paused"
	ReasonBlackout   = "blackout"
	ReasonSuperseded = "superseded"
	// ReasonLost accompanies the outcome "ran". The fire may or may not have started on a node that was lost.
	ReasonLost = "lost"
	// ReasonRestored means that the cluster was restored from a backup that lacks the fire's outcome. It accompanies
	// "skipped", or "ran" if the fire may have started before the backup.
	ReasonRestored = "restored"
	// ReasonCalendar means that the schedule's only_on excludes the day.
	ReasonCalendar = "calendar"
	// ReasonShadow means that the job is in shadow mode and starts nothing.
	ReasonShadow = "shadow"
)

// Fire records the outcome of one scheduled time of a job. The job and the scheduled time identify it.
type Fire struct {
	// Namespace is the namespace of the job.
	Namespace string `codec:"ns" json:"namespace"`
	// Job is the name of the job.
	Job string `codec:"j" json:"job"`
	// ScheduledAt is the scheduled time.
	ScheduledAt Time `codec:"t" json:"scheduled_at"`
	// Version is the version of the job that was due.
	Version uint64 `codec:"v" json:"version"`
	// Schedule is the index of the schedule that made the job due, counted from 0.
	Schedule int `codec:"s,omitempty" json:"schedule"`
	// Outcome is the outcome of the fire: ran or skipped. It is an empty string while the fire is undecided.
	Outcome string `codec:"o,omitempty" json:"outcome"`
	// Reason is the reason why the fire was skipped, such as overlap, missed or paused.
	Reason string `codec:"r,omitempty" json:"reason,omitempty"`
	// RunID is the ID of the fire's run, if it has one.
	RunID string `codec:"id,omitempty" json:"run_id,omitempty"`
	// Until is the last scheduled time that the record covers. It is set only if one record represents several times
	// that were skipped.
	Until Time `codec:"u,omitempty" json:"until,omitempty"`
	// Count is the number of scheduled times from scheduled_at to until. It is set only if one record represents several
	// times that were skipped.
	Count int `codec:"c,omitempty" json:"count,omitempty"`
	// Own is the number of this row's scheduled times that no other row covers. It is set only if the leader had to
	// count them.
	Own *int `codec:"ow,omitempty" json:"-"`
	// Cause explains why the fire was skipped, or why its run started late.
	Cause *Cause `codec:"ca,omitempty" json:"cause,omitempty"`
	// StartedAt is the time at which the fire's run started. Like the run's other results, it is kept after the run has
	// left the history.
	StartedAt Time `codec:"st,omitempty" json:"started_at,omitzero"`
	// EndedAt is the time at which the fire's run ended.
	EndedAt Time `codec:"e,omitempty" json:"ended_at,omitzero"`
	// Result is the final state of the fire's run. It is omitted until the run has ended.
	Result RunState `codec:"re,omitempty" json:"result,omitempty"`
	// Failure explains why the fire's run did not succeed.
	Failure *Cause `codec:"fa,omitempty" json:"failure,omitempty"`
	// Healed is the number of the record's skipped times for which a run has since succeeded.
	Healed int `codec:"h,omitempty" json:"healed,omitempty"`
	// HealedBy is the ID of the latest run that was to make up one of the record's skipped times, or its failed run.
	HealedBy string `codec:"hb,omitempty" json:"healed_by,omitempty"`
	// HealResult is the final state of the run in healed_by.
	HealResult RunState `codec:"hr,omitempty" json:"heal_result,omitempty"`
	// RetryWait is the time between started_at and ended_at for which the run stood failed before it was retried.
	RetryWait Duration `codec:"rw,omitempty" json:"retry_wait,omitempty"`
	// Upstream is set if the time is not a scheduled one, but that of an upstream run which the job follows. The field
	// schedule then has no meaning.
	Upstream *FireUpstream `codec:"up,omitempty" json:"upstream,omitempty"`
	// Prior is the earlier run for a follower's time. It counts again if the row's own run never starts.
	Prior *RunForTime `codec:"pr,omitempty" json:"-"`
	// NoWork is true if the fire's run has ended without doing any work: it was idle, or no part of it has succeeded.
	NoWork bool `codec:"nw,omitempty" json:"no_work,omitempty"`
	// Undone is set if the work of one of the record's times is not done by accident. It is failed or cancelled if the
	// time's latest run ended that way, missed, or queued while the time is being made up.
	Undone string `codec:"-" json:"undone,omitempty"`
	// Archived is true if the outcome was read from the archive.
	Archived bool `codec:"-" json:"archived,omitempty"`
}

// FireUpstream describes the run of another job whose time a follower has inherited.
type FireUpstream struct {
	// RunID is the ID of the upstream run.
	RunID string `codec:"r,omitempty" json:"run_id,omitempty"`
	// DueAt is the time at which the follower became due.
	DueAt Time `codec:"at" json:"due_at"`
	// Day is the day for which the upstream jobs succeeded. It is set if the job's after_when is same_day.
	Day string `codec:"d,omitempty" json:"day,omitempty"`
	// HadParams is true if a notify block gave parameters to the run. Only a retry can repeat it with the same values.
	HadParams bool `codec:"p,omitempty" json:"had_params,omitempty"`
	// Zone, TimeOffset and Moved are as in [Origin]. They give a later run for the time the same run.time.
	Zone       string   `codec:"z,omitempty" json:"-"`
	TimeOffset Duration `codec:"o,omitempty" json:"-"`
	Moved      Duration `codec:"m,omitempty" json:"-"`
}

// HadParams reports whether a notify block gave parameters to the fire's run. f may be nil.
func (f *Fire) HadParams() bool { return f != nil && f.Upstream != nil && f.Upstream.HadParams }

// DueAt returns when the job became due. For a follower, that is later than the time that it is due for.
func (f *Fire) DueAt() Time {
	if f.Upstream != nil {
		return f.Upstream.DueAt
	}
	return f.ScheduledAt
}

// Last returns the last scheduled time that the row covers.
func (f *Fire) Last() Time { return max(f.ScheduledAt, f.Until) }

// Times returns the number of scheduled times that the row covers, or 1 if that is unknown.
func (f *Fire) Times() int {
	if f.Own != nil {
		return *f.Own
	}
	return max(f.Count, 1)
}

// Covers reports whether t is the row's scheduled time, or lies between its first and last times.
func (f *Fire) Covers(t Time) bool { return f.ScheduledAt <= t && t <= f.Last() }

// Late reports whether the fire's run started late.
func (f *Fire) Late() bool { return f.StartedAt > f.DueAt().Add(LateAfter) }

// Healable reports whether the row's scheduled time has had no run. A time that occurred twice is not healable, because
// it was decided at its first occurrence.
func (f *Fire) Healable() bool { return f.Outcome == OutcomeSkipped && !f.Cause.Is(CauseRepeated) }

// MovedIntoPast reports whether the fire's time was missed because an update of its schedule had moved it into the past.
// f may be nil.
func (f *Fire) MovedIntoPast() bool {
	return f != nil && f.Outcome == OutcomeSkipped && f.Cause.Is(CauseChanged) && f.Reason != ReasonSuperseded
}

// MayHaveRun reports whether a restore has skipped the fire's times, so that they may have run after the backup was made.
// f may be nil.
func (f *Fire) MayHaveRun() bool {
	return f != nil && f.Outcome == OutcomeSkipped && f.Reason == ReasonRestored
}

// Cursor records how far the leader has decided one schedule of a job.
type Cursor struct {
	Namespace string `codec:"ns" json:"namespace"`
	Job       string `codec:"j" json:"job"`
	Schedule  int    `codec:"s" json:"schedule"`
	Version   uint64 `codec:"v" json:"version"`
	// Next is the next scheduled time to decide. It is unset if the schedule has no further times.
	Next Time `codec:"n" json:"next"`
	// Decided is the last scheduled time that was decided. No time up to it is decided again for this version of the
	// job.
	Decided Time `codec:"d,omitempty" json:"decided"`
	// Rewound is true if cluster time was set back to Next, and the leader has not yet computed the first scheduled
	// time after that.
	Rewound bool `codec:"rw,omitempty" json:"-"`
	// Local is the wall-clock time that makes Next due, before jitter, expressed in UTC. It identifies the next time when
	// the rules of the zone change. It is unset if it is not known, or if Next does not depend on a zone.
	Local Time `codec:"lo,omitempty" json:"-"`
}

// JobKey returns the name of the fire's job.
func (f *Fire) JobKey() JobKey { return JobKey{f.Namespace, f.Job} }

// JobKey returns the name of the cursor's job.
func (c *Cursor) JobKey() JobKey { return JobKey{c.Namespace, c.Job} }
