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
	// Call: it is the job's call trigger that starts the run, not a person. It needs FeatureTriggers.Format().
	Call bool `codec:"c,omitempty"`
	// Hold is set for a call that its sender would not repeat. With FeatureHeldCalls, a pause holds its run.
	Hold bool `codec:"ho,omitempty"`
	// Notified: a notify block starts it. Upstream is the run of the event, if it has one, and UpstreamAt its WorkTime.
	// They need FeatureNodeFaults.Format().
	Notified   bool       `codec:"n,omitempty"`
	Upstream   string     `codec:"u,omitempty"`
	UpstreamAt model.Time `codec:"ua,omitempty"`
	// RetryOf names a failed or cancelled run whose origin the new run takes. It requires FeatureOriginRules.
	RetryOf string `codec:"ro,omitempty"`
	// Masked describes the Params that contain secrets. It requires FeatureMaskedValues.
	Masked *model.MaskedParams `codec:"ms,omitempty"`
	// Time is the run.time of a manual run, and NotBefore delays its start. Trusted is set if an admin has given the
	// Params. All three require FeaturePipelines.
	Time      model.Time `codec:"t,omitempty"`
	NotBefore model.Time `codec:"nb,omitempty"`
	Trusted   bool       `codec:"tr,omitempty"`
	// Moved is the amount by which a calendar has moved Time, if that is one of the job's scheduled times.
	Moved model.Duration `codec:"md,omitempty"`
	// Schedules selects the schedules of Version whose parameters the run gets. It is set together with RetryOf, or if
	// Time is a scheduled time.
	Schedules model.ScheduleSet `codec:"sc,omitempty"`
	// Again accepts an empty last success for an old Time.
	Again bool `codec:"ag,omitempty"`
	// For is set if Time is the run.time of a past time of the job. The run then counts for it, unless it has other parameters. It
	// requires FeatureDoneRule.
	For *BackfillTime `codec:"fo,omitempty"`
	// Selection limits the run to some nodes. It has been checked against Version, and requires FeatureNodeSelections.
	Selection *model.RunSelection `codec:"sel,omitempty"`
	// Part limits the run to some tasks.
	Part *PlannedPart `codec:"pt,omitempty"`
	// Basis is as in [RetryRun].
	Basis *RedoBasis `codec:"ba,omitempty"`
	// Queue makes the run wait for an active run that it would otherwise replace. It requires FeatureQueuedRequests.
	Queue bool `codec:"qu,omitempty"`
	// Key is the idempotency key of the request, if it has one. It requires FeatureLastingKeys.
	Key *StartKey `codec:"ik,omitempty"`
}

// CancelRun asks for the end of a run.
type CancelRun struct {
	At model.Time `codec:"at"`
	ID string     `codec:"id"`
}

// reasonCancelled is the reason of a run that a person has cancelled.
const reasonCancelled = "cancelled on request"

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
		return nil, model.Reason("job_changed").Errorf("%w: job %s is no longer at version %d: read it again and repeat the change", model.ErrConflict, cmd.Job, cmd.Version)
	}
	if err := cmp.Or(checkNotAdHoc(job), c.checkRoomForRun(cmd), c.checkBasis(cmd.Job, cmd.Basis), c.checkKeyUnused(cmd)); err != nil {
		return nil, err
	}
	spec := c.Version(cmd.Job, job.Version).Spec()
	run, err := newRequestedRun(c, cmd, job, spec)
	if err != nil {
		return nil, err
	}
	if cmd.Part != nil {
		if old != nil { // its attempts would be taken for those of the new run
			return nil, fmt.Errorf("%w: the idempotency key belongs to run %s, which was refused: use a new key", model.ErrConflict, old.ID)
		}
		if run.For != 0 && c.isUnderWay(c.Fire(cmd.Job, run.For), c.Backfill(cmd.Job, run.For)) { // the part would count in its place
			return nil, fmt.Errorf("%w: another run of job %s for %s is queued or active: repeat the request when it has ended",
				model.ErrConflict, cmd.Job, run.For.Seconds())
		}
		return run, startPart(c, run, cmd.Part, func() {
			rememberKey(c, cmd)
			linkToTime(c, run, cmd)
		})
	}
	if cmd.NotBefore != 0 {
		err = c.delay(run, cmd.NotBefore)
	} else {
		err = admitRequestedRun(c, job, run)
	}
	if err != nil {
		return nil, err
	}
	var last model.AttemptRef
	if old != nil {
		last = forgetRefused(c, old)
	}
	rememberKey(c, cmd)
	linkToTime(c, run, cmd)
	createRun(c, run, spec, last)
	if err := refuseUnknownSuccess(run); err != nil {
		return nil, err
	}
	if !run.ByHand() {
		countDueEvent(c, cmd.Job, cmd.At)
	}
	return run, nil
}

// linkToTime lets a new run take the place of the run that it repeats, or count for the time that its command names.
func linkToTime(c *change, run *model.Run, cmd *StartRun) {
	if run.RetryOf != "" {
		old := c.Run(run.RetryOf)
		run.Caller, run.LoadsFrom = old.Caller, old.LoadsFrom
		adoptTime(c, run)
	} else if run.For != 0 {
		countForTime(c, run, run.For, cmd.For.Row)
	}
}

// newRequestedRun returns the run that a command asks for, which is not stored yet.
func newRequestedRun(c *change, cmd *StartRun, job *model.Job, spec *model.JobSpec) (*model.Run, error) {
	params, err := spec.ResolveSealedParams(spec.WithScheduleParams(cmd.Params, cmd.Schedules), cmd.Masked)
	if err != nil {
		return nil, err
	}
	origin, err := c.originOfRequest(cmd, job, spec)
	if err != nil {
		return nil, err
	}
	run := c.newRun(job, spec, origin, cmd.ID, cmd.At)
	if c.supports(model.FeatureNodeSelections) {
		run.Selection = cmd.Selection
	}
	giveParams(run, spec, params, c.maskedParamsOf(cmd))
	if c.supports(model.FeatureDefaultedParams) {
		run.Defaulted = defaulted(spec, cmd.Params)
	}
	c.noteGivenParams(run, cmd)
	run.Side, run.Again = c.startsSideRun(cmd, spec), cmd.Again && c.supports(model.FeatureWholeLoads)
	if c.holdsCall(cmd) && run.OverlapPolicy().Skips {
		run.Overlap = model.OverlapQueue // otherwise the first held run would keep out all others
	}
	if cmd.Queue && run.OverlapPolicy().Replaces {
		run.Overlap = model.OverlapQueue
	}
	c.setStarter(run, c.starterOf(cmd))
	c.inheritRequesters(run, cmp.Or(cmd.RetryOf, cmd.Upstream))
	return run, nil
}

// noteGivenParams records who has chosen the parameters of a new run. A retry takes that from the run that it repeats.
func (v *View) noteGivenParams(run *model.Run, cmd *StartRun) {
	if len(cmd.Params) == 0 || !v.supports(model.FeaturePipelines) {
		run.ParamsTrusted = cmd.Schedules != 0
		return
	}
	run.ParamsTrusted = cmd.Trusted
	if old := v.Run(cmd.RetryOf); old != nil {
		run.ParamsTrusted, run.ParamsGiven = old.ParamsTrusted, old.ParamsGiven
	}
}

// admitRequestedRun holds a new run if its job is paused and its origin asks for that, and then calls admitEventRun.
func admitRequestedRun(c *change, job *model.Job, run *model.Run) error {
	if job.Paused && c.holdsOnPause(run) {
		run.Held, run.Cause = true, c.PauseCause(job).Bounded()
	}
	return admitEventRun(c, run)
}

// MaxActiveRuns is how many runs of one job may be waiting or running before a request for another run is refused.
const MaxActiveRuns = 50_000

// checkRoomForRun refuses a run if its job has too many active runs, if rows of an older run still have its ID, or if a
// binding pause or a quota forbids it.
func (v *View) checkRoomForRun(cmd *StartRun) error {
	if n := v.activeRunCount(cmd.Job); n >= MaxActiveRuns && v.supports(model.FeatureActiveRunLimit) {
		return fmt.Errorf(`%w: job %s has %d runs that are waiting or running, and the limit is %d: wait until some have ended, or cancel some; "rota why %s" shows what they wait for`,
			model.ErrConflict, cmd.Job, n, MaxActiveRuns, cmd.Job.Name)
	}
	if err := v.checkRoomForParams(cmd); err != nil {
		return err
	}
	if v.postponed(backlogPurge, model.JobKey{}, cmd.ID) {
		return fmt.Errorf("%w: run %s is still being removed from the history: repeat the request in a moment", model.ErrConflict, cmd.ID)
	}
	if cmd.Notified { // an event cannot be asked to come back later
		return nil
	}
	if v.holdsCall(cmd) { // its run does not start before a binding pause has ended
		return v.checkWaitingQuota(cmd.Job.Namespace)
	}
	return cmp.Or(v.checkUnbound(cmd.Job, "run"), v.checkWaitingQuota(cmd.Job.Namespace))
}

// maxRunsWithLongParams keeps runs with long parameters within the memory that MaxActiveRuns takes with a short one.
const maxRunsWithLongParams = 2000

// maxShortSealedBytes is the size up to which sealed parameters count as short. They also hold the secrets in them.
const maxShortSealedBytes = 4 * model.MaxParamValue

func (v *View) checkRoomForParams(cmd *StartRun) error {
	_, long := model.ParamBytes(cmd.Params)
	if !long && (!cmd.Masked.IsSealed() || len(cmd.Masked.Sealed) <= maxShortSealedBytes) {
		return nil
	}
	if n := v.activeRunCount(cmd.Job) + count(v.DelayedRuns(cmd.Job)); n >= maxRunsWithLongParams {
		return fmt.Errorf("%w: job %s has %d runs that have not ended, and a param above %d bytes is accepted only below %d: wait until some have ended",
			model.ErrConflict, cmd.Job, n, model.MaxParamValue, maxRunsWithLongParams)
	}
	return v.Settings().CheckParamSize(cmd.Params)
}

// originOfRequest returns the origin of the run that a command asks for, or an error if the job may not start so.
func (v *View) originOfRequest(cmd *StartRun, job *model.Job, spec *model.JobSpec) (model.Origin, error) {
	switch {
	case cmd.RetryOf != "":
		if err := v.Settings().CheckFeature(model.FeatureOriginRules); err != nil {
			return model.Origin{}, err
		}
		return v.originOfRetry(cmd)
	case v.holdsCall(cmd):
		return model.Origin{Trigger: model.TriggerCall}, cmp.Or(spec.CheckCallable(), v.checkRoomToHold(cmd.Job))
	case cmd.Call:
		return model.Origin{Trigger: model.TriggerCall}, cmp.Or(checkNotIdle(job), spec.CheckCallable())
	case cmd.Notified:
		origin := model.Origin{Trigger: model.TriggerNotify, UpstreamRunID: cmd.Upstream, UpstreamAt: cmd.UpstreamAt}
		if !job.Shadow && v.supports(model.FeatureOriginRules) {
			return origin, nil // unlike a caller, the event cannot be told to come back later, so a pause holds its run
		}
		return origin, checkNotIdle(job)
	case cmd.Time != 0 || cmd.NotBefore != 0:
		origin := originAtTime(cmd)
		if v.supports(model.FeatureOriginalTime) {
			origin.Moved = cmd.Moved
		}
		if t := cmd.For; t != nil && v.supports(model.FeatureDoneRule) && cmd.Selection == nil && !hasOtherParams(spec, cmd.Params, cmd.Schedules) {
			row := cmp.Or(v.Fire(cmd.Job, t.Time), &model.Fire{})
			origin = withFollowerTime(model.Origin{Trigger: origin.Trigger, For: t.Time, Jitter: t.Jitter, Moved: cmd.Moved}, row.Upstream)
			return origin, checkRoomForRequests(cmd.Job, cmp.Or(v.Stats(cmd.Job), &model.JobStats{}).Backfills+1)
		}
		return origin, v.Settings().CheckFeature(model.FeaturePipelines)
	}
	return model.Origin{Trigger: model.TriggerManual}, nil
}

// originAtTime returns the origin of a run that was given its run.time, is delayed, or both. A time after the start
// affects only run.time: as the time that the run is for, it would make all runs until then look older than this one.
func originAtTime(cmd *StartRun) model.Origin {
	start := cmp.Or(cmd.NotBefore, cmd.At)
	given := cmp.Or(cmd.Time, start)
	origin := model.Origin{Trigger: model.TriggerManual, UpstreamAt: min(given, start)}
	origin.TimeOffset = model.Duration(given - origin.UpstreamAt)
	if cmd.NotBefore != 0 {
		origin.Trigger = model.TriggerDelayed
	}
	return origin
}

// maskedParamsOf returns the masked form of a command's parameters. A retry takes it from the run that it repeats,
// unless it has masked them anew.
func (v *View) maskedParamsOf(cmd *StartRun) *model.MaskedParams {
	switch {
	case !v.supports(model.FeatureMaskedValues):
		return nil
	case cmd.RetryOf != "" && !cmd.Masked.IsSealed() && (cmd.Masked == nil || !v.supports(model.FeatureSensitiveParams)):
		return v.Run(cmd.RetryOf).Masked
	}
	return cmd.Masked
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

// newRun returns a run of the job's current version, with the default of each parameter. A job that starts by itself
// has a default for all of them.
//
// To add a way to start a run, add a row to originTable in fsm/model/origin.go, and call newRun behind a feature. Cover
// it in run_origin_test.go and combination_test.go, and translate its trigger in transport/api/glossary/zh.json.
func (v *View) newRun(job *model.Job, spec *model.JobSpec, origin model.Origin, id string, at model.Time) *model.Run {
	run := &model.Run{ID: id, Namespace: job.Namespace, Job: job.Name, Version: job.Version, CreatedAt: at, Overlap: spec.OverlapIn(v.Settings().Format)}
	run.SetOrigin(origin)
	run.Owed = v.owedByNewRun(job.Key(), origin)
	run.Params, _ = spec.ResolveLoggedParams(nil)
	run.OverlapGroup = spec.OverlapGroupOf(run.Params)
	return run
}

// giveParams replaces the parameters of a run that has not been admitted yet.
func giveParams(run *model.Run, spec *model.JobSpec, params map[string]string, masked *model.MaskedParams) {
	run.OverlapGroup = spec.OverlapGroupOf(params)
	run.SetParams(params, masked)
	if run.Masked.IsSealed() {
		run.OverlapGroup = run.Masked.OverlapGroup
	}
}

// admitEventRun applies the overlap policy to a run that no schedule has started. With an error, which wraps
// ErrOverlap, nothing has changed.
func admitEventRun(c *change, run *model.Run) error {
	limited := !run.ByHand() && !c.servesActiveCaller(run)
	if limited && c.overWaitingQuota(run.JobKey(), run.OverlapPolicy()) {
		return fmt.Errorf("%w, and %w", model.ErrOverlap, c.checkWaitingQuota(run.Namespace))
	}
	if run.OverlapPolicy().Exclusive {
		return makeWay(c, run)
	}
	if limited && queueFull(c, run.JobKey(), run.OverlapGroup, run.OverlapPolicy(), run.CreatedAt) {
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
// in the middle of the line could end up waiting for one that waits for it. Runs that a pause holds come after a run
// that may start during the pause.
func makeWay(c *change, run *model.Run) error {
	var active []string
	var armed []*model.Shard
	var behind, held []*model.Run
	parked := !run.Held && c.parkedRuns(run.JobKey()) != nil
	first := true
	for other := range c.rivalsOf(run) {
		if other.Held && parked {
			held = append(held, other)
			continue
		}
		active = append(active, other.ID)
		gate := c.Shard(other.ID, other.Gate, 0)
		switch {
		case other.ScheduledAt == 0 || other.Opened || gate == nil || gate.Maybe || gate.State == model.ShardRetracting:
			if run.OverlapPolicy().Skips {
				return model.Reason("run_overlaps").Errorf("job %s, run %s: %w", run.JobKey(), other.ID, model.ErrOverlap)
			}
			first = false
		case gate.State == model.ShardArmed:
			armed = append(armed, gate)
		default:
			behind = append(behind, other)
		}
	}
	c.chargeReads(len(active))
	if !first {
		if len(active) >= MaxQueuedRuns {
			return model.Reason("queue_full").Errorf("job %s has %d runs in its queue, at most %d: %w", run.JobKey(), len(active), MaxQueuedRuns, model.ErrOverlap)
		}
		run.Condition, armed, behind = active, nil, nil
	}
	goAhead(c, run, armed, slices.Concat(behind, held))
	return nil
}

// waitingManual returns the manual run that waits for the given run, if any.
func waitingManual(c *change, job model.JobKey, runID string) *model.Run {
	if run := c.Run(runID); run != nil && run.ScheduledAt == 0 {
		return nil // only fires are waited for, and with overlap_by the search could be long
	}
	for r := range c.unopenedRuns(job) {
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
		holdChanged(c, &m)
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
	case manual.Opened && c.supports(model.FeatureResumingHeals):
		// A condition does not hold back a resumed run, so it keeps waiting for the fire until endRun frees it.
	default:
		queueManual(c, manual, at)
	}
	if manual != nil {
		overtakeHeld(c, job)
	}
}

// queueManual puts a manual run that was to go first at the end of the line: it
// waits for all that was there before it, and none of that waits for it.
func queueManual(c *change, manual *model.Run, at model.Time) {
	m := *manual
	m.Condition, m.WaitsFor = nil, nil
	aheadOfOlder := c.waitedForByOlder(manual)
	for other := range c.rivalsOf(manual) {
		if other.ID == m.ID || other.CreateIndex > m.CreateIndex && !aheadOfOlder[other.ID] {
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

// waitedForByOlder returns the runs that the runs created before the given one wait for. They include newer fires that
// went ahead of a catch-up run (rule 22).
func (v *View) waitedForByOlder(run *model.Run) map[string]bool {
	if !v.supports(model.FeatureOriginRules) {
		return nil
	}
	var older []string
	for other := range v.rivalsOf(run) {
		if other.ID != run.ID && other.CreateIndex <= run.CreateIndex {
			older = append(older, other.ID)
		}
	}
	return v.waitedFor(older)
}

// cancelUnstarted ends a run none of whose shards is held by a node.
func cancelUnstarted(c *change, run *model.Run, reason string, at model.Time) {
	r := *run
	r.Cancelling, r.WaitsFor = true, nil
	if r.Reason == "" {
		r.Reason = reason
	}
	c.skipCleanup(&r)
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
			if s.Wait != nil && s.Current.WasMade() && s.Current.Outcome == "" {
				gone.Current.Outcome, gone.Current.EndedAt = model.AttemptCancelled, at
			}
			c.putShard(&gone)
		}
	}
}

// anyBegun reports whether a node or another job has work of a run that may have ended already.
func (c *change) anyBegun(run string) bool {
	visited := 0
	defer func() { c.chargeReads(visited) }()
	for s := range c.Shards(run) {
		if visited++; s.State.Held() || s.Wait.HasChild() {
			return true
		}
	}
	return false
}

func applyCancelRun(c *change, cmd *CancelRun) (any, error) {
	run := c.Run(cmd.ID)
	if run == nil {
		return nil, model.Reason("no_run").Errorf("run %s: %w", cmd.ID, model.ErrNotFound)
	}
	if run.State.Ended() {
		return nil, fmt.Errorf("run %s is %s: %w", cmd.ID, run.State, model.ErrEnded)
	}
	cancelRun(c, run, reasonCancelled, cmd.At)
	return nil, nil
}

// cancelRun ends what has not started, asks armed attempts back, and leaves
// running ones to be killed by their nodes, which watch Cancelling.
func cancelRun(c *change, run *model.Run, reason string, at model.Time) {
	if run.Cancelling || c.isCleaningUp(run) {
		return
	}
	r := *run
	r.Cancelling, r.Reason, r.WaitsFor, r.Held, r.WakeAt = true, reason, nil, false, 0
	if c.supports(model.FeatureLateResults) && !r.TimedOut {
		r.StoppedAt = at
	}
	if c.supports(model.FeatureCancelledBy) {
		r.CancelledBy = cmp.Or(c.actor.String(), r.CancelledBy)
	}
	if len(run.WaitsFor) > 0 {
		c.skipCleanup(&r)
	}
	if c.wantsCleanup(&r) && c.onlyCleanupIsLeft(&r) {
		enterCleanup(&r, at)
		c.putRun(&r)
		return
	}
	if !(r.TimedOut && c.supports(model.FeatureLateReports) && c.anyBegun(r.ID)) { // else the ends of those decide
		cancelWaiting(c, &r, at)
	}
	c.putRun(&r)
	stopShards(c, &r, at)
	holdChanged(c, run)
}

// cancelPending cancels a pending shard. A shard that has called another job ends only when that run has ended.
func cancelPending(c *change, s *model.Shard, at model.Time) {
	switch {
	case s.Wait.HasChild():
		stopChild(c, s, model.WhyCancel, at)
	case s.Wait != nil && s.Current.WasMade():
		endWait(c, s, model.AttemptCancelled, "", at)
	default:
		finishShard(c, s, model.ShardCancelled, "", at)
	}
}

// stopShards cancels the pending shards of a run that is being cancelled, and asks nodes to give up or kill the others.
// It ends the run if no node holds any of it.
func stopShards(c *change, run *model.Run, at model.Time) {
	held := false
	for s := range c.Shards(run.ID) {
		held = held || s.State.Held() || s.Wait.HasChild()
		if s.State.Ended() || s.State == model.ShardRetracting || s.Why == model.WhyCancel {
			continue
		}
		if c.yieldID(backlogRun, run.ID) {
			return
		}
		switch s.State {
		case model.ShardPending:
			cancelPending(c, s, at)
		case model.ShardArmed:
			retract(c, s, model.WhyCancel)
		case model.ShardRunning:
			running := *s
			running.Why = model.WhyCancel // its node watches what it holds, not the run
			c.putShard(&running)
		}
	}
	if now := c.Run(run.ID); !held && now != nil && now.Cancelling && !now.State.Ended() {
		endRun(c, now, at)
	}
}
