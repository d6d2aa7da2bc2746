package model

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
)

// Origin describes what started a run, and which time the run is for. Code that creates a run sets it with
// [Run.SetOrigin]. Code that treats runs differently asks the methods of this file instead of comparing triggers.
// docs/runs/start-pause-retry.md describes the resulting behavior.
type Origin struct {
	// Trigger is one of [Triggers].
	Trigger string
	// ScheduledAt is set in the run that a fire creates. For is set instead in a later run that does the work of
	// that time. Jitter is the part of either time that the schedule's jitter added.
	ScheduledAt, For Time
	Jitter           Duration
	// UpstreamRunID is the run that this run follows, and UpstreamAt the WorkTime that it inherits. UpstreamDay is
	// set under AfterSameDay.
	UpstreamRunID string
	UpstreamAt    Time
	UpstreamDay   string
	// FollowedAt is set if the run is for a time in a follower's ledger, and Zone if it has inherited its time zone.
	FollowedAt Time
	Zone       string
	// Node is the ID of the node whose boot or path started the run, or for which it was called.
	Node string
	// RetryOf is the run that this run repeats with a newer version of the job, and Series is its SeriesKey.
	RetryOf, Series string
	// TimeOffset is the difference between run.time and WorkTime.
	TimeOffset Duration
	// Moved is the amount by which a calendar has moved run.time.
	Moved Duration
}

// OriginOf returns the origin of a run.
func OriginOf(r *Run) Origin {
	return Origin{
		Trigger: r.Trigger, ScheduledAt: r.ScheduledAt, For: r.For, Jitter: r.Jitter,
		UpstreamRunID: r.UpstreamRunID, UpstreamAt: r.UpstreamAt, UpstreamDay: r.UpstreamDay, Node: r.Origin,
		RetryOf: r.RetryOf, Series: r.Series, TimeOffset: r.TimeOffset, Moved: r.Moved, FollowedAt: r.FollowedAt, Zone: r.InheritedZone,
	}
}

// SetOrigin stores an origin in a new run.
func (r *Run) SetOrigin(o Origin) {
	r.Trigger, r.ScheduledAt, r.For, r.Jitter = o.Trigger, o.ScheduledAt, o.For, o.Jitter
	r.UpstreamRunID, r.UpstreamAt, r.UpstreamDay, r.Origin = o.UpstreamRunID, o.UpstreamAt, o.UpstreamDay, o.Node
	r.RetryOf, r.Series, r.TimeOffset, r.Moved = o.RetryOf, o.Series, o.TimeOffset, o.Moved
	r.FollowedAt, r.InheritedZone = o.FollowedAt, o.Zone
}

// OriginOfRetry returns the origin of a new run that repeats r. It has the same trigger, time, day and node.
func OriginOfRetry(r *Run) Origin {
	o := OriginOf(r)
	o.ScheduledAt, o.For, o.RetryOf, o.Series = 0, r.FireTime(), r.ID, r.SeriesKey()
	if r.ScheduledTime() == 0 {
		o.UpstreamAt = r.WorkTime()
	}
	return o
}

// SeriesKey identifies a run together with all runs that repeat it, directly or through other retries. It is the ID of
// the first run, a space, and that run's CreateIndex, because an ID can be reused.
func (r *Run) SeriesKey() string {
	if r.Series != "" {
		return r.Series
	}
	return r.ID + " " + strconv.FormatUint(r.CreateIndex, 10)
}

// PauseRule describes the effect of a pause on a run that has not started.
type PauseRule int

// The rules for a pause.
const (
	// PauseSkips removes the run, and records its fire as skipped.
	PauseSkips PauseRule = iota
	// PauseHolds keeps the run until the job is resumed.
	PauseHolds
	// PauseSpares lets the run start.
	PauseSpares
)

// originRules has the properties of one trigger. Apply reads them, so a released row must not change.
type originRules struct {
	trigger string
	onPause PauseRule
	// requested is set if the run comes from a request, which has an ID and parameters of its own.
	requested bool
}

var originTable = [...]originRules{
	{trigger: TriggerSchedule, onPause: PauseSkips},
	{trigger: TriggerManual, onPause: PauseSpares, requested: true},
	{trigger: TriggerAfter, onPause: PauseHolds},
	{trigger: TriggerNotify, onPause: PauseHolds, requested: true},
	{trigger: TriggerHeal, onPause: PauseHolds},
	{trigger: TriggerBackfill, onPause: PauseHolds},
	{trigger: TriggerBoot, onPause: PauseHolds},
	{trigger: TriggerPath, onPause: PauseHolds},
	{trigger: TriggerCall, onPause: PauseHolds, requested: true},
	{trigger: TriggerJob, onPause: PauseHolds, requested: true},
	{trigger: TriggerDelayed, onPause: PauseHolds, requested: true},
	{trigger: TriggerRepeat, onPause: PauseHolds},
}

// Triggers returns all values of a run's Trigger.
func Triggers() []string {
	names := make([]string, len(originTable))
	for i := range originTable {
		names[i] = originTable[i].trigger
	}
	return names
}

func (r *Run) rules() originRules {
	for _, row := range originTable {
		if row.trigger == r.Trigger {
			return row
		}
	}
	return originRules{}
}

// OnPause returns what a pause of the job does to the run while it has not started. A retry is a person's decision,
// whatever started the first run.
func (r *Run) OnPause() PauseRule {
	if r.IsRetry() {
		return PauseSpares
	}
	return r.rules().onPause
}

// IsRetry reports whether a person has retried the run, or has started it in order to repeat another run.
func (r *Run) IsRetry() bool { return r.Retries > 0 || r.RetryOf != "" }

// ByHand reports whether a person asked for the run: with rota run, retry, heal or backfill.
func (r *Run) ByHand() bool {
	return r.Trigger == TriggerManual || r.Trigger == TriggerDelayed || r.For != 0 || r.IsRetry()
}

// DoesWorkOf reports whether r makes an earlier run of its job unnecessary, so that overlap = "replace" may cancel
// that run. A run for a past time, for another day, or for an event on another node has work of its own. The retry of
// an old run, or a follower's run for an old time, does not do the work of a newer one, and a side run does not do the
// regular work. A run that another job has called, that was given its time, or that is for other nodes, also has work of its own.
func (r *Run) DoesWorkOf(earlier *Run) bool {
	if !r.CoversNodesOf(earlier) {
		return false
	}
	if (r.RetryOf != "" || r.FollowedAt != 0) && r.Recency() < earlier.Recency() || earlier.Caller != nil || r.Side && !earlier.Side {
		return false
	}
	if (r.hasGivenTime() || earlier.hasGivenTime()) && r.RunTime() != earlier.RunTime() {
		return false
	}
	return r.For == 0 && earlier.For == 0 && r.UpstreamDay == earlier.UpstreamDay && (earlier.Origin == "" || earlier.Origin == r.Origin)
}

// hasGivenTime reports whether the request for the run named its run.time.
func (r *Run) hasGivenTime() bool {
	switch r.Trigger {
	case TriggerManual:
		return r.RetryOf == "" && r.UpstreamAt != 0
	case TriggerDelayed:
		return r.RetryOf == "" && r.UpstreamAt.Add(r.TimeOffset) != r.NotBefore
	}
	return false
}

// RunTime returns run.time, in whole seconds. It differs from WorkTime in two ways: it may be in the future, and it
// does not move when cluster time is set.
func (r *Run) RunTime() Time { return r.WorkTime().Add(r.TimeOffset).WholeSeconds() }

// OriginalTime returns run.original_time, which is RunTime before a calendar moved it to another day.
func (r *Run) OriginalTime() Time { return r.RunTime().Add(-r.Moved) }

// TimeValue returns the value of a reference to a time in the job's zone, and reports whether name is such a reference.
// It does not know run.task_last_success, which differs between tasks.
func (r *Run) TimeValue(name string) (Time, bool) {
	switch name {
	case OriginalTimeReference:
		return r.OriginalTime(), true
	case LastSuccessReference:
		return r.LastSuccess, true
	}
	return r.RunTime(), name == RunTimeReference
}

// FireTime returns the time in the job's ledger whose work the run does: a scheduled time, or the time of an upstream
// run. It is unset if there is none.
func (r *Run) FireTime() Time { return cmp.Or(r.ScheduledAt, r.For, r.FollowedAt) }

// ScheduledTime is like FireTime, but is unset for the time of an upstream run.
func (r *Run) ScheduledTime() Time {
	if r.FollowedAt != 0 {
		return 0
	}
	return r.FireTime()
}

// HasOwnFire reports whether the run's result belongs in the ledger row of its FireTime, rather than in the request of a
// heal or backfill.
func (r *Run) HasOwnFire() bool {
	return r.Trigger == TriggerSchedule || r.FollowedAt != 0 && (r.Trigger == TriggerAfter || r.Trigger == TriggerNotify)
}

// WorkTime returns the time whose day the run counts for: its fire time before jitter, the WorkTime of the run that it
// follows, or the time of its creation.
func (r *Run) WorkTime() Time {
	if t := r.ScheduledTime(); t != 0 {
		return t.Add(-r.Jitter)
	}
	return cmp.Or(r.UpstreamAt, r.CreatedAt)
}

// Recency returns the time that decides which of two runs of a job is the newer one. It is WorkTime with the jitter,
// so that it can be compared with the times in the ledger.
func (r *Run) Recency() Time { return r.WorkTime().Add(r.Jitter) }

// GoneParam returns the first param that the run was given and that a version of its job lacks, or "".
func (r *Run) GoneParam(now *JobSpec) string {
	for _, name := range slices.Sorted(maps.Keys(r.GivenParams())) {
		if now.Param(name) == nil {
			return name
		}
	}
	return ""
}

// GivenParams returns the parameters that a user, a call or a notify block set when the run was started. It omits the
// defaults of the run's version, so that the defaults of a newer version can apply.
func (r *Run) GivenParams() map[string]string {
	if !r.rules().requested && !r.ParamsGiven {
		return nil
	}
	given := maps.Clone(r.ExactParams())
	for _, name := range r.Defaulted {
		delete(given, name)
	}
	return given
}

// Refused reports whether the run was requested and could not start, because its job was busy or paused. Nothing ran
// under its ID, so the next request with that ID creates a new run.
func (r *Run) Refused() bool {
	requested := r.rules().requested || r.RetryOf != ""
	return requested && r.State == RunCancelled && !r.Opened && (r.Reason == ReasonOverlap || r.Reason == ReasonPaused)
}

// NeverRan reports whether the run was cancelled before it started. Such a run does not hide an earlier run for the
// same time from a task that waits for that time.
func (r *Run) NeverRan() bool { return r.State == RunCancelled && r.StartedAt == 0 }
