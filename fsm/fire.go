package fsm

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/oklog/ulid/v2"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// DecideFires commits due instants. Each decision stands by itself: its answer
// is one of the sentinels, or nil, at the same place in the result.
type DecideFires struct {
	At        model.Time     `codec:"at"`
	Decisions []FireDecision `codec:"d"`
}

// FireDecision decides one instant of one schedule, and moves its cursor.
type FireDecision struct {
	Job      model.JobKey `codec:"j"`
	Version  uint64       `codec:"v"`
	Schedule int          `codec:"s,omitempty"`
	// Instant must be the cursor's next one.
	Instant model.Time `codec:"t"`
	// Next is the instant that follows, unset if there is none.
	Next model.Time `codec:"n"`
	// Skip is the reason to skip the instant; empty means run it.
	Skip string `codec:"k,omitempty"`
	// Until and Count make this one row for many instants.
	Until model.Time `codec:"u,omitempty"`
	Count int        `codec:"c,omitempty"`
	// NotBefore is when the run may start, if that is later than Instant (a
	// missed instant that is made up for). It must never be earlier.
	NotBefore model.Time `codec:"nb,omitempty"`
	// Arm places the gate at once, so that a fire costs one log entry. Its run
	// and attempt are implied.
	Arm *Placement `codec:"a,omitempty"`
	// Cause is that of Skip, where Apply cannot know it.
	Cause *model.Cause `codec:"ca,omitempty"`
	// Jitter is the amount by which the schedule's jitter has delayed Instant.
	Jitter model.Duration `codec:"ji,omitempty"`
	// Local is the [model.Cursor.Local] of Next. It needs [model.FeatureLocalTimes].
	Local model.Time `codec:"lo,omitempty"`
	// Move replaces Instant with Next and records no outcome, because the rules of the schedule's zone have changed. It
	// needs [model.FeatureLocalTimes].
	Move bool `codec:"mv,omitempty"`
	// Moved is the amount by which the schedule's calendar has moved Instant.
	Moved model.Duration `codec:"md,omitempty"`
	// Schedules selects the schedules whose parameters the run gets.
	Schedules model.ScheduleSet `codec:"sc,omitempty"`
}

// FireRunID returns the identity of the run that a fire makes: a function of the
// fire's key and of the log index that decided it. The index keeps a fire that
// was taken back and decided again, by a new version or after the job's deletion,
// apart from its earlier self: a late report on an attempt of the one must never
// be taken for the other's.
func FireRunID(job model.JobKey, index uint64, instant model.Time) string {
	h := sha256.New()
	h.Write(rowkey.Job(job))
	var n [16]byte
	binary.BigEndian.PutUint64(n[:8], index)
	binary.BigEndian.PutUint64(n[8:], uint64(instant))
	h.Write(n[:])
	var id ulid.ULID
	_ = id.SetTime(uint64(instant / 1e6)) // fails only past the year 10889
	copy(id[6:], h.Sum(nil))
	return id.String()
}

func applyDecideFires(c *change, cmd *DecideFires) (any, error) {
	return eachItem(c, cmd.Decisions, func(d *FireDecision) error { return decideFire(c, d, cmd.At) }), nil
}

func decideFire(c *change, d *FireDecision, at model.Time) error {
	job := c.Job(d.Job)
	cur := c.cursor(d.Job, d.Schedule)
	if job == nil || cur == nil || job.Version != d.Version || cur.Version != d.Version ||
		d.Instant == 0 || cur.Next != d.Instant || d.Instant <= cur.Decided {
		return model.ErrStale
	}
	if job.Deleting {
		return model.ErrDeleting
	}
	if d.Move && c.supports(model.FeatureLocalTimes) {
		return moveCursor(c, cur, d)
	}
	if cur.Rewound {
		return findAgain(c, cur, d)
	}
	last := max(d.Instant, d.Until)
	if d.Count < 0 || (d.Next != 0 && d.Next <= last) || !c.knownSkip(d.Skip) {
		return fmt.Errorf("%w: decision on job %s at %s", model.ErrInvalid, d.Job, d.Instant)
	}
	moved := c.advanced(cur, d)
	moved.Decided = last
	old := c.Fire(d.Job, d.Instant)
	if old != nil && old.Outcome == "" && old.Version != d.Version {
		// The fire of the version before is still being taken back. Until its
		// node has answered it may have started: decide it later.
		return model.ErrConflict
	}
	c.putCursor(&moved)
	f := &model.Fire{
		Namespace: d.Job.Namespace, Job: d.Job.Name, ScheduledAt: d.Instant,
		Version: d.Version, Schedule: d.Schedule, Until: d.Until, Count: d.Count,
	}
	if old != nil && !c.trimFirstTime(f, old) {
		return nil
	}
	spec := c.Version(d.Job, d.Version).Spec()
	if skip := reasonToSkip(c, job, spec, d, at); skip != "" {
		f.Outcome, f.Reason = model.OutcomeSkipped, skip
		if c.supports(model.FeatureCauses) {
			f.Cause = d.Cause.Bounded()
		}
		if old != nil && old.Until >= f.Until {
			keepNestedRange(c, f, at)
			return nil
		}
		settleFireOf(c, f, nil, d.Schedules, at)
		if skip == model.ReasonSuperseded {
			reportMissed(c, f, nil, d.Schedules, at)
		}
		return nil
	}
	return fireRun(c, f, spec, d, at)
}

// reasonToSkip returns the reason why a decision creates no run, or "".
func reasonToSkip(c *change, job *model.Job, spec *model.JobSpec, d *FireDecision, at model.Time) string {
	reason := c.ReasonToSkip(job, d.Instant, d.Skip)
	if reason == "" && queueFull(c, d.Job, spec.ScheduledGroup(d.Schedules), model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[d.Schedule])), at) {
		return model.ReasonOverlap
	}
	return reason
}

// ReasonToSkip returns the reason why a scheduled time of a job is skipped regardless of other runs, or "". scheduled is
// the reason that the job's timetable or its misfire policy gives, if any.
func (v *View) ReasonToSkip(job *model.Job, t model.Time, scheduled string) string {
	switch {
	case job.SkippedByShadow(t) && !job.SkippedByPause(t) && slices.Contains([]string{"", model.ReasonMissed, model.ReasonSuperseded, model.ReasonRestored}, scheduled):
		return model.ReasonShadow // another scheduler did the work: nothing was missed
	case scheduled != "":
		return scheduled
	case job.SkippedByPause(t):
		return model.ReasonPaused
	case v.cameBefore(job, t):
		return model.ReasonSuperseded
	case job.SkippedByRestore(t):
		return model.ReasonRestored
	}
	return ""
}

// trimFirstTime removes the first time from the range f, because the row old has already decided that time. It reports
// whether the rest of the range needs a row.
func (v *View) trimFirstTime(f, old *model.Fire) bool {
	if old.Until >= f.Until && !v.ofOtherSchedule(old, f) {
		return false
	}
	f.Count--
	return f.Count > 0 && v.supports(model.FeatureSharedFireRanges) && v.moveToFreeKey(f)
}

// moveToFreeKey moves the start of a range whose key is taken. Rows are keyed by time, so the range starts one
// nanosecond later, or after the ranges of other schedules that were moved there. It reports whether that key is free.
func (v *View) moveToFreeKey(f *model.Fire) bool {
	for f.ScheduledAt++; f.ScheduledAt <= f.Until; f.ScheduledAt++ {
		if taken := v.Fire(f.JobKey(), f.ScheduledAt); taken == nil || !v.ofOtherSchedule(taken, f) {
			return taken == nil
		}
	}
	return false
}

// ofOtherSchedule reports whether row belongs to another schedule of the same version as f, and therefore does not
// account for the times of f. Older log formats do not make this distinction.
func (v *View) ofOtherSchedule(row, f *model.Fire) bool {
	return v.supports(model.FeatureRangePerSchedule) && row.Version == f.Version && row.Schedule != f.Schedule
}

// keepNestedRange stores a range whose whole period another schedule has already skipped. Apply cannot tell whether
// their times differ, so it leaves the count to the leader, and does not add to the job's totals. It sends a second alert
// only if the schedules may have different params.
func keepNestedRange(c *change, f *model.Fire, at model.Time) {
	f.Count = 0
	if f.Cause == nil {
		f.Cause = causeOfSkip(c, f, nil, at)
	}
	c.putFire(f)
	if c.supports(model.FeatureTroubles) && c.Version(f.JobKey(), f.Version).Spec().HasScheduleParams() {
		reportMissed(c, f, nil, 0, at)
	}
	stats := c.statsFor(f.JobKey())
	stats.Fires++
	dropOldFires(c, f.JobKey(), stats, c.historyOf(f.JobKey()).KeepFires(), at)
	c.putStats(stats)
}

// knownSkip reports whether a decision may name this reason; none means to run.
func (v *View) knownSkip(reason string) bool {
	switch reason {
	case "", model.ReasonOverlap, model.ReasonMissed, model.ReasonPaused, model.ReasonBlackout, model.ReasonSuperseded, model.ReasonRestored:
		return true
	case model.ReasonCalendar:
		return v.supports(model.FeatureCalendarSkips)
	}
	return false
}

// fireRun makes the run of a fire, and arms its gate where the decision says so.
func fireRun(c *change, f *model.Fire, spec *model.JobSpec, d *FireDecision, at model.Time) error {
	sched := &spec.Schedules[d.Schedule]
	origin := model.Origin{Trigger: model.TriggerSchedule, ScheduledAt: d.Instant}
	if c.supports(model.FeatureDayBeforeJitter) {
		origin.Jitter = d.Jitter
	}
	if c.supports(model.FeatureOriginalTime) {
		origin.Moved = d.Moved
	}
	run := c.newRun(c.Job(d.Job), spec, origin, FireRunID(d.Job, c.index, d.Instant), at)
	useScheduleParams(run, spec, d.Schedules)
	run.NotBefore, run.Overlap = max(d.Instant, d.NotBefore), spec.OverlapOf(sched)
	if run.NotBefore > d.Instant && run.OverlapPolicy().Skips {
		// Runs that make up for missed fire times are committed together. They run one after
		// the other: forbid would skip all but the first.
		run.Overlap = model.OverlapQueue
	}
	if sched.StartDeadline > 0 {
		run.StartDeadline = d.Instant.Add(sched.StartDeadline)
	}
	if at > d.Instant.Add(model.LateAfter) && c.supports(model.FeatureCauses) {
		run.Cause = c.causeOfMisfire(d.Instant, at)
	}
	run.Condition = condition(c, run)
	countQueuedFire(c, run, at)
	f.RunID = run.ID
	c.putFire(f)
	createRun(c, run, spec, model.AttemptRef{})
	if d.Arm == nil {
		return nil
	}
	p := *d.Arm
	p.RunID, p.Task, p.Shard, p.Attempt = run.ID, run.Gate, 0, 0
	if err := arm(c, &p, at); err != nil && !errors.Is(err, model.ErrStale) {
		return err
	}
	return nil
}

// useScheduleParams gives the parameters of some schedules to a new run that has only defaults so far.
func useScheduleParams(run *model.Run, spec *model.JobSpec, set model.ScheduleSet) {
	if set != 0 {
		params, _ := spec.ResolveLoggedParams(spec.WithScheduleParams(nil, set)) // they were validated with the job
		giveParams(run, spec, params, nil)
		run.ParamsTrusted = true
	}
}

// decideOutcome gives a run's fire its outcome, once.
func decideOutcome(c *change, run *model.Run, outcome, reason string, at model.Time) {
	if run.ScheduledAt == 0 {
		return
	}
	old := c.Fire(run.JobKey(), run.ScheduledAt)
	if old == nil || old.Outcome != "" {
		return
	}
	f := *old
	f.Outcome, f.Reason = outcome, reason
	if outcome == model.OutcomeSkipped {
		f.RunID = ""
	}
	settleFire(c, &f, run, at)
}

// settleFire puts and counts an outcome, drops the oldest ones past the limit, and notifies of a
// fire that came to nothing. run is the one that it had; nil if it had none.
func settleFire(c *change, f *model.Fire, run *model.Run, at model.Time) {
	settleFireOf(c, f, run, 0, at)
}

// settleFireOf is settleFire for a time at which the given schedules are due. The set is empty if they are unknown.
func settleFireOf(c *change, f *model.Fire, run *model.Run, due model.ScheduleSet, at model.Time) {
	if c.supports(model.FeatureCauses) {
		describeFire(c, f, run, at)
	}
	c.putFire(f)
	if f.Reason != model.ReasonSuperseded { // an update or a deletion also supersedes times, so decideFire reports those
		reportMissed(c, f, run, due, at)
	}
	job := f.JobKey()
	stats := c.statsFor(job)
	if f.Outcome == model.OutcomeRan && c.supports(model.FeatureCauses) {
		stats.Late = f.Late()
	}
	if f.Reason == model.ReasonMissed && c.supports(model.FeatureCauses) && !c.supports(model.FeatureTroubles) {
		stats.MissedAt = f.Last()
	}
	if f.Outcome == model.OutcomeRan {
		stats.Ran++
	} else {
		if stats.Skipped == nil {
			stats.Skipped = map[string]uint64{}
		}
		stats.Skipped[f.Reason] += uint64(max(f.Count, 1))
	}
	stats.Fires++
	countDueFire(c, stats, f, at)
	dropOldFires(c, job, stats, c.historyOf(job).KeepFires(), at)
	c.putStats(stats)
}

// describeFire adds the cause to an outcome that is being decided.
func describeFire(c *change, f *model.Fire, run *model.Run, at model.Time) {
	switch {
	case f.Outcome == model.OutcomeRan:
		f.StartedAt, f.Cause = run.StartedAt, run.Cause
	case f.Cause == nil:
		f.Cause = causeOfSkip(c, f, run, at)
	}
}

// keepResult copies into the ledger how a run has ended, or that it goes on again.
func keepResult(c *change, r *model.Run) {
	if r.FireTime() == 0 || !c.supports(model.FeatureFireResults) {
		return
	}
	result := r.State
	if !result.Ended() {
		result = ""
	}
	if r.Trigger != model.TriggerSchedule {
		keepBackfillResult(c, r, result)
	} else if old := c.Fire(r.JobKey(), r.FireTime()); old != nil && old.RunID == r.ID {
		f := *old
		f.EndedAt, f.Result, f.Failure = r.EndedAt, result, r.Failure
		if r.RetryOf == "" || f.StartedAt == 0 { // a retry does not make the fire a late one
			f.StartedAt = r.StartedAt
		}
		if r.StartedAt != 0 && c.supports(model.FeatureRunStarters) {
			f.RetryWait = r.RetryWait + model.Duration(r.StartedAt-f.StartedAt)
		}
		c.putFire(&f)
	}
}
