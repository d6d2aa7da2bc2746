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

// DecideFires records the leader's decisions about scheduled times that are due or nearly due. The decisions are
// applied independently. The result is a []error with one element for each decision, which is nil if it was accepted.
type DecideFires struct {
	At        model.Time     `codec:"at"`
	Decisions []FireDecision `codec:"d"`
}

// FireDecision says whether one scheduled time of one schedule runs or is skipped, and advances that schedule's cursor.
// The leader computes all times in it, because Apply must not read a clock or the time zone database.
type FireDecision struct {
	Job      model.JobKey `codec:"j"`
	Version  uint64       `codec:"v"`
	Schedule int          `codec:"s,omitempty"`
	// Instant is the scheduled time. It must equal the cursor's next time, so a repeated or outdated decision is
	// refused.
	Instant model.Time `codec:"t"`
	// Next is the schedule's following time, to which the cursor advances. It is zero if the schedule has ended.
	Next model.Time `codec:"n"`
	// Skip is the reason for skipping the scheduled time. If it is empty, the decision creates a run.
	Skip string `codec:"k,omitempty"`
	// Until and Count are set if the decision skips a range of times, which is stored as a single fire row. Until is
	// the last time in the range, and Count is the number of times.
	Until model.Time `codec:"u,omitempty"`
	Count int        `codec:"c,omitempty"`
	// NotBefore is the earliest start of the run, if it is later than Instant. It is set, for example, when a run makes
	// up for a missed time.
	NotBefore model.Time `codec:"nb,omitempty"`
	// Arm, if set, assigns the run's gate to a node in the same command, which saves a second log entry. Apply fills in
	// the placement's run, task and attempt.
	Arm *Placement `codec:"a,omitempty"`
	// Cause explains Skip to users. The leader sets it if Apply cannot derive the explanation from the state.
	Cause *model.Cause `codec:"ca,omitempty"`
	// Jitter is the amount by which the schedule's jitter has delayed Instant.
	Jitter model.Duration `codec:"ji,omitempty"`
	// Local is Next as a wall-clock time in the schedule's zone; see [model.Cursor.Local]. It requires
	// [model.FeatureLocalTimes].
	Local model.Time `codec:"lo,omitempty"`
	// Move is true if the decision creates no fire, and only corrects the cursor from Instant to Next. The leader sets
	// it when the rules of the schedule's time zone have changed. It requires [model.FeatureLocalTimes].
	Move bool `codec:"mv,omitempty"`
	// Moved is how far a calendar has shifted this scheduled time, for example off a holiday. It is unrelated to Move.
	Moved model.Duration `codec:"md,omitempty"`
	// Schedules is the set of the job's schedules that are due at Instant. The run gets their parameters.
	Schedules model.ScheduleSet `codec:"sc,omitempty"`
}

// FireRunID returns the ID of the run that a fire creates. Every replica derives the same ID from the job, the
// scheduled time, and the index of the log entry that decided the fire.
//
// The index is included because a fire can be withdrawn and decided again, for example by a new version of the job. The
// two decisions then create different run IDs, so a late report about the first run cannot affect the second run.
func FireRunID(job model.JobKey, index uint64, instant model.Time) string {
	h := sha256.New()
	h.Write(rowkey.Job(job))
	var n [16]byte
	binary.BigEndian.PutUint64(n[:8], index)
	binary.BigEndian.PutUint64(n[8:], uint64(instant))
	h.Write(n[:])
	var id ulid.ULID
	// SetTime fails only after the year 10889.
	_ = id.SetTime(uint64(instant / 1e6))
	copy(id[6:], h.Sum(nil))
	return id.String()
}

func applyDecideFires(c *change, cmd *DecideFires) (any, error) {
	return eachItem(c, cmd.Decisions, func(d *FireDecision) error { return decideFire(c, d, cmd.At) }), nil
}

// decideFire applies one decision: it advances the cursor, and either records a skip or creates a run. It returns
// model.ErrStale if the job or the cursor has changed since the leader made the decision.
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
		// An older version of the job has a fire for this time. That fire is being retracted, but may have started. The
		// leader must decide this time again after the fire's node has reported whether it started.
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

// reasonToSkip returns why a decision must not create a run, or "" if a run may be created. It extends
// View.ReasonToSkip with one more check: whether too many runs of the job are already queued.
func reasonToSkip(c *change, job *model.Job, spec *model.JobSpec, d *FireDecision, at model.Time) string {
	reason := c.ReasonToSkip(job, d.Instant, d.Skip)
	if reason == "" && queueFull(c, d.Job, spec.ScheduledGroup(d.Schedules), model.OverlapPolicyOf(spec.OverlapOf(&spec.Schedules[d.Schedule])), at) {
		return model.ReasonOverlap
	}
	return reason
}

// ReasonToSkip returns why a job must skip the scheduled time t, or "" if it need not. It does not check for overlap.
// The parameter scheduled is the reason for a skip that the timetable or the misfire policy has already given, or "".
func (v *View) ReasonToSkip(job *model.Job, t model.Time, scheduled string) string {
	switch {
	case job.SkippedByShadow(t) && !job.SkippedByPause(t) && slices.Contains([]string{"", model.ReasonMissed, model.ReasonSuperseded, model.ReasonRestored}, scheduled):
		return model.ReasonShadow // in shadow mode the old scheduler runs the job, so nothing was missed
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

// trimFirstTime handles a new fire row f whose first scheduled time already has a stored row, old. It removes that time
// from f, and reports whether f still covers other times and must therefore be stored.
func (v *View) trimFirstTime(f, old *model.Fire) bool {
	if old.Until >= f.Until && !v.ofOtherSchedule(old, f) {
		return false
	}
	f.Count--
	return f.Count > 0 && v.supports(model.FeatureSharedFireRanges) && v.moveToFreeKey(f)
}

// moveToFreeKey finds an unused key for f, a range of skipped times. A fire row is keyed by its first time, so the
// function advances f.ScheduledAt a nanosecond at a time, stepping over the rows of the job's other schedules. It
// reports whether it found an unused key within the range.
func (v *View) moveToFreeKey(f *model.Fire) bool {
	for f.ScheduledAt++; f.ScheduledAt <= f.Until; f.ScheduledAt++ {
		if taken := v.Fire(f.JobKey(), f.ScheduledAt); taken == nil || !v.ofOtherSchedule(taken, f) {
			return taken == nil
		}
	}
	return false
}

// ofOtherSchedule reports whether two fire rows come from different schedules of the same job version. It is always
// false in log formats before FeatureRangePerSchedule.
func (v *View) ofOtherSchedule(row, f *model.Fire) bool {
	return v.supports(model.FeatureRangePerSchedule) && row.Version == f.Version && row.Schedule != f.Schedule
}

// keepNestedRange stores f, a range of skipped times that lies inside a range skipped by another schedule of the job.
// The two ranges may share times, so f is not added to the job's total of skipped times. The outer range has already
// raised an alert, so f raises a second alert only if the job's schedules set their own run parameters.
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

// knownSkip reports whether reason is a valid value of FireDecision.Skip in the current log format.
func (v *View) knownSkip(reason string) bool {
	switch reason {
	case "", model.ReasonOverlap, model.ReasonMissed, model.ReasonPaused, model.ReasonBlackout, model.ReasonSuperseded, model.ReasonRestored:
		return true
	case model.ReasonCalendar:
		return v.supports(model.FeatureCalendarSkips)
	}
	return false
}

// fireRun stores the fire f and creates its run. If the decision includes a placement, it also arms the run's gate. A
// stale placement is not an error: the gate stays pending, and the leader places it later.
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
		// Runs that catch up on missed times are committed together, and so overlap each other. The overlap policy
		// "forbid" would skip all but the first, so queue them instead.
		run.Overlap = model.OverlapQueue
	}
	if sched.StartDeadline > 0 {
		run.StartDeadline = d.Instant.Add(sched.StartDeadline)
	}
	if at > d.Instant.Add(model.LateAfter) && c.supports(model.FeatureCauses) {
		run.Cause = c.causeOfMisfire(d.Instant, at)
	}
	c.waitForMakeUp(run, d.Schedule)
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

// useScheduleParams overrides the default parameters of a new run with the parameters of the given schedules.
func useScheduleParams(run *model.Run, spec *model.JobSpec, set model.ScheduleSet) {
	if set != 0 {
		// The error is ignored because these parameters were validated when the job was applied.
		params, _ := spec.ResolveLoggedParams(spec.WithScheduleParams(nil, set))
		giveParams(run, spec, params, nil)
		run.ParamsTrusted = true
	}
}

// decideOutcome records the outcome of the fire that created run. It does nothing if the run has no fire, or if
// the fire already has an outcome.
func decideOutcome(c *change, run *model.Run, outcome, reason string, at model.Time) {
	if run.ScheduledAt == 0 && run.FollowedAt == 0 {
		return
	}
	old := c.Fire(run.JobKey(), run.FireTime())
	if old == nil || old.Outcome != "" || run.FollowedAt != 0 && old.RunID != run.ID {
		return
	}
	f := *old
	f.Outcome, f.Reason = outcome, reason
	if outcome == model.OutcomeSkipped {
		f.RunID = ""
	}
	settleFire(c, &f, run, at)
}

// settleFire stores a fire that has received its outcome, and updates the job's statistics. It also raises an alert if
// the fire was missed, and deletes the job's oldest fires beyond the history limit. run is the fire's run, or nil if it
// has none.
func settleFire(c *change, f *model.Fire, run *model.Run, at model.Time) {
	settleFireOf(c, f, run, 0, at)
}

// settleFireOf is like settleFire, but also takes the set of schedules that were due at the fire's time, for use in the
// alert. The set is empty if they are unknown.
func settleFireOf(c *change, f *model.Fire, run *model.Run, due model.ScheduleSet, at model.Time) {
	if c.supports(model.FeatureCauses) {
		describeFire(c, f, run, at)
	}
	c.putFire(f)
	// Raise no alert here for "superseded" times, which are normally skipped because the job was updated or deleted.
	// For the superseded times that do need an alert, decideFire raises it.
	if f.Reason != model.ReasonSuperseded {
		reportMissed(c, f, run, due, at)
	}
	countOutcome(c, f, at)
}

// countOutcome adds a stored fire that has received its outcome to its job's statistics, and applies the history limit.
func countOutcome(c *change, f *model.Fire, at model.Time) {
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

// describeFire adds details to a fire that has its outcome. A fire that ran gets the run's start time and the cause of
// any delay. A skipped fire gets the cause of the skip.
func describeFire(c *change, f *model.Fire, run *model.Run, at model.Time) {
	switch {
	case f.Outcome == model.OutcomeRan:
		f.StartedAt, f.Cause = run.StartedAt, run.Cause
	case f.Cause == nil:
		f.Cause = causeOfSkip(c, f, run, at)
	}
}

// keepResult copies a run's result into the row of its fire, because the history usually keeps fires longer than runs.
// If the run is active again because of a retry, keepResult clears the result in the fire's row.
func keepResult(c *change, r *model.Run) {
	if r.FireTime() == 0 || !c.supports(model.FeatureFireResults) {
		return
	}
	result := r.State
	if !result.Ended() {
		result = ""
	}
	if !r.HasOwnFire() || c.supports(model.FeatureResumingHeals) {
		keepBackfillResult(c, r, result)
	}
	if old := c.Fire(r.JobKey(), r.FireTime()); old != nil && old.RunID == r.ID {
		f := *old
		f.EndedAt, f.Result, f.Failure, f.NoWork = r.EndedAt, result, r.Failure, c.didNoWork(r)
		// A retry keeps the original start time, so that the fire does not appear to have started late.
		if r.RetryOf == "" || f.StartedAt == 0 {
			f.StartedAt = r.StartedAt
		}
		if r.StartedAt != 0 && c.supports(model.FeatureRunStarters) {
			f.RetryWait = r.RetryWait + model.Duration(r.StartedAt-f.StartedAt)
		}
		c.putFire(&f)
	}
}
