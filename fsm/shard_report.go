package fsm

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ReportKind identifies the event that a node reports about an attempt.
type ReportKind string

// Kinds of reports.
const (
	// ReportStarted means that the attempt has started.
	ReportStarted ReportKind = "started"
	// ReportEnded means that the attempt has ended. The report's Outcome is its result.
	ReportEnded ReportKind = "ended"
	// ReportKilled means that the attempt may have run, but has no result and is certainly no longer running. For
	// example, the supervisor has died, or has killed the attempt after losing contact with the leader.
	ReportKilled ReportKind = "killed"
	// ReportNever means that the attempt has not started on this node, and never will.
	ReportNever ReportKind = "never"
	// ReportSkipped means that the node did not start the run, because an earlier run of the job was still active at
	// the scheduled time.
	ReportSkipped ReportKind = "skipped"
	// ReportMissed means that the start deadline passed before the node could start the run.
	ReportMissed ReportKind = "missed"
	// ReportIdle means that the attempt is still running, but has printed nothing for its task's idle_timeout.
	ReportIdle ReportKind = "idle"
	// ReportLost means that an XXL-JOB executor is no longer running the attempt's handler, and has reported no result.
	ReportLost ReportKind = "lost"
)

// AttemptReport describes what has happened to one attempt on a node. The node repeats a report until it sees the
// effect in the log, so applying the same report again must change nothing.
type AttemptReport struct {
	model.AttemptRef `codec:"r"`
	Kind             ReportKind `codec:"k" json:"kind"`
	// StartedAt and EndedAt are cluster times without the clock correction, which Apply adds; see inClusterTime.
	StartedAt model.Time `codec:"sa,omitempty" json:"started_at"`
	EndedAt   model.Time `codec:"ea,omitempty" json:"ended_at"`
	model.ExitResult
	Error     string `codec:"e,omitempty" json:"error,omitempty"`
	Tail      []byte `codec:"t,omitempty" json:"tail,omitempty"`
	Truncated bool   `codec:"tr,omitempty" json:"truncated,omitempty"`
	// Output is the last line of the attempt's standard output. Items is the list that the attempt printed, and is
	// valid if Listed is true. The node sends Output and Items only if another task uses them. If the node could not
	// read the output, Unread holds the error message.
	Output string   `codec:"ou,omitempty" json:"output,omitempty"`
	Items  []string `codec:"it,omitempty" json:"items,omitempty"`
	Listed bool     `codec:"li,omitempty" json:"listed,omitempty"`
	Unread string   `codec:"ur,omitempty" json:"unread,omitempty"`
	// NoRoom is set if the attempt missed its deadline because other work was using the node's capacity.
	NoRoom bool `codec:"nr,omitempty" json:"no_room,omitempty"`
	// Fault is set if the attempt failed for a reason that might not occur on another node. If Fault is set and another
	// node could run the shard, the leader sets Elsewhere.
	Fault     model.Fault `codec:"fa,omitempty" json:"fault,omitempty"`
	Elsewhere bool        `codec:"el,omitempty" json:"-"`
	// Used is the resource usage of the attempt's processes, or nil if it was not measured.
	Used *model.Use `codec:"us,omitempty" json:"used,omitempty"`
	// Masked holds copies of Output and Items in which secrets are hidden. It is set only if they contain secrets, and
	// requires FeatureMaskedValues.
	Masked *model.MaskedOutput `codec:"ms,omitempty" json:"masked,omitempty"`
	// Final is set if the attempt failed because an expression cannot be evaluated. A retry would fail in the same way,
	// so the shard is not retried.
	Final bool `codec:"fi,omitempty" json:"final,omitempty"`
	// Executor is the address of the XXL-JOB executor that the attempt has called, if it uses the xxl-job driver.
	Executor string `codec:"ex,omitempty" json:"executor,omitempty"`
	// Generation determines the jobId that the attempt sent to the XXL-JOB executor. A shard's generation increases
	// when an attempt is killed or lost, so that the next attempt uses a different jobId.
	Generation int `codec:"ge,omitempty" json:"generation,omitempty"`
	// ErrorLine is the last line of error output of an attempt that did not succeed. It requires FeatureErrorLines.
	ErrorLine string `codec:"erl,omitempty" json:"error_line,omitempty"`
	// OutputBytes is the size of the attempt's whole output. It requires FeatureOutputSizes.
	OutputBytes int64 `codec:"ob,omitempty" json:"output_bytes,omitempty"`
}

// ReportAttempts records reports from one incarnation of one node. The result is a []error with one element for each
// report.
type ReportAttempts struct {
	At          model.Time      `codec:"at"`
	Node        string          `codec:"n" json:"node"`
	Incarnation uint64          `codec:"i" json:"incarnation"`
	Reports     []AttemptReport `codec:"r" json:"reports"`
}

func applyReportAttempts(c *change, cmd *ReportAttempts) (any, error) {
	results := eachItem(c, cmd.Reports, func(r *AttemptReport) error { return applyReport(c, cmd, r) })
	finishLateResults(c)
	return results, nil
}

// applyReport applies one report. The report must be about the shard's current attempt and come from that attempt's
// node (rule 14), or be the late result of an attempt that was declared lost (rule 33). Any other report is stale.
func applyReport(c *change, cmd *ReportAttempts, r *AttemptReport) error {
	s := c.Shard(r.RunID, r.Task, r.Shard)
	// The shards of a deleted run can remain for a few log entries, so check that the run itself still exists.
	if c.Run(r.RunID) == nil {
		return model.ErrStale
	}
	late := r.Kind == ReportEnded && model.IsResult(r.Outcome) && s.AwaitsResult(r.Attempt, cmd.Node)
	if !late && (s == nil || s.Current.Number != r.Attempt || s.Current.Node != cmd.Node || cmd.Incarnation < s.Current.Incarnation) {
		return model.ErrStale
	}
	r = c.inClusterTime(r)
	if r.EndedAt == 0 || (r.StartedAt == 0 && r.Kind != ReportKilled) {
		// The report lacks a time. A missing end defaults to the time of the command, and a missing start to the end.
		timed := *r
		timed.EndedAt = cmp.Or(r.EndedAt, cmd.At)
		timed.StartedAt = cmp.Or(r.StartedAt, timed.EndedAt)
		r = &timed
	}
	if late {
		if !c.admitLateResult(s) {
			return model.ErrStale
		}
		applyLateResult(c, s, r, cmd.At)
		return nil
	}
	return applyCurrentReport(c, noteExecutor(c, s, r), r, cmd.At)
}

// applyCurrentReport applies a report about the current attempt of a shard.
func applyCurrentReport(c *change, s *model.Shard, r *AttemptReport, at model.Time) error {
	switch r.Kind {
	case ReportStarted:
		return reportStarted(c, s, r)
	case ReportEnded:
		return reportEnded(c, s, r, at)
	case ReportKilled:
		// "Evicted" means that the attempt is an XXL-JOB call, and its node has told the XXL-JOB executor to stop it.
		evicted := s.Current.Call != nil && r.Outcome == model.AttemptKilled
		if c.supports(model.FeatureFullAttemptReports) && (evicted || !s.Current.Call.HasResult()) {
			killed := *s
			keepEnd(c, &killed.Current, r)
			s = &killed
		}
		// The handler of an XXL-JOB call runs on another machine, so it may still be running. Record the attempt as
		// lost rather than killed, so that the handler's result is still accepted when it arrives.
		if s.Current.Call != nil && !evicted {
			return loseAttempt(c, s, model.AttemptLost, r.Error, r.EndedAt)
		}
		return loseAttempt(c, s, model.AttemptKilled, r.Error, r.EndedAt)
	case ReportLost:
		if s.Current.Call != nil {
			return loseCall(c, s, r)
		}
	case ReportNever:
		return releaseAttempt(c, s, at)
	case ReportSkipped, ReportMissed:
		return reportUnstarted(c, s, r, at)
	case ReportIdle:
		if c.supports(model.FeatureIdleTimeout) {
			return reportIdle(c, s, at)
		}
	}
	return fmt.Errorf("%w: report kind %q", model.ErrInvalid, r.Kind)
}

// inClusterTime returns r with the log's clock correction added to its times. Nodes report times without the
// correction, because an operator may set cluster time while a report is waiting to be sent.
func (c *change) inClusterTime(r *AttemptReport) *AttemptReport {
	by := c.Correction()
	if by == 0 {
		return r
	}
	corrected := *r
	shift(by, &corrected.StartedAt, &corrected.EndedAt)
	return &corrected
}

func reportStarted(c *change, old *model.Shard, r *AttemptReport) error {
	if old.State != model.ShardArmed && old.State != model.ShardRetracting {
		return model.ErrStale
	}
	markStarted(c, old, r.StartedAt)
	return nil
}

// markStarted changes an armed or retracting shard to running, and marks its task and its run as started. It returns
// the updated shard.
func markStarted(c *change, old *model.Shard, at model.Time) *model.Shard {
	s := *old
	if s.State == model.ShardRetracting {
		refuseManual(c, s.JobKey(), s.RunID, at)
	}
	rejectOffer(c, &s, "had already started", at)
	s.State, s.Why, s.Known, s.Maybe = model.ShardRunning, "", true, true
	if c.Run(s.RunID).Cancelling {
		s.Why = model.WhyCancel
	}
	s.Current.StartedAt = at
	startPollClock(c, &s, at)
	c.putShard(&s)
	rt := *c.Task(s.RunID, s.Task)
	if rt.State == model.TaskPending {
		c.startTask(&rt, at)
		c.putTask(&rt)
	}
	if run := c.Run(s.RunID); run.Held {
		releaseHold(c, run, nil, 0)
		defer holdChanged(c, run)
	}
	addNode(c, c.Run(s.RunID), s.Current.Node)
	openRun(c, c.Run(s.RunID), at)
	return c.Shard(s.RunID, s.Task, s.Index)
}

// reportEnded records the result of a shard's current attempt. If the start of the attempt has not been recorded, it
// records that first.
func reportEnded(c *change, old *model.Shard, r *AttemptReport, at model.Time) error {
	if !old.State.Held() {
		return model.ErrStale
	}
	if c.supports(model.FeatureNodeFaults) && startAgain(c, old, r, noteFault(c, old, r, at), at) {
		return nil
	}
	if old.Offered != nil && r.Outcome == model.AttemptStartFailed {
		// This attempt was to replace a lost attempt, but failed to start. The lost attempt's result has arrived in the
		// meantime, so use that result.
		return releaseAttempt(c, old, at)
	}
	if old.State != model.ShardRunning {
		old = markStarted(c, old, r.StartedAt)
	}
	s := *old
	a := &s.Current
	a.EndedAt = r.EndedAt
	keepEnd(c, a, r)
	c.putShard(&s)
	if r.Outcome == model.AttemptCancelled || r.Outcome == model.AttemptTimeout {
		retireJobID(c, &s)
	}
	run := c.Run(s.RunID)
	noteUse(c, run, s.Task, r.Used)
	if s.InWorkspace && r.Outcome != model.AttemptStartFailed {
		run = useWorkspace(c, run)
	}
	settleAttempt(c, run, &s, r, at)
	return nil
}

// settleAttempt decides the next state of a running shard whose attempt has ended with the report r.
func settleAttempt(c *change, run *model.Run, s *model.Shard, r *AttemptReport, at model.Time) {
	// inTime is true if the attempt ended by the run's deadline, but the leader timed the run out before this report
	// arrived.
	inTime := c.supports(model.FeatureLateReports) && run.TimedOut && r.EndedAt <= run.Deadline
	switch {
	case r.Outcome == model.AttemptCancelled, run.Cancelling && (s.Opener || !inTime && r.Outcome != model.AttemptSucceeded):
		finishShard(c, s, model.ShardCancelled, "", r.EndedAt)
	case r.Outcome == model.AttemptSucceeded && s.Opener:
		beginWait(c, run, s, at)
	case r.Outcome == model.AttemptSucceeded:
		keepOutput(c, s, r)
		finishShard(c, s, model.ShardSucceeded, "", r.EndedAt)
	default:
		settleFailure(c, run, *s, r, inTime, at)
	}
}

// settleFailure decides what follows an attempt that has not succeeded: the shard polls again, is retried, or ends. The
// parameter inTime is true if the run has timed out, but this attempt ended before the run's deadline. If inTime is
// true, the shard is not retried.
func settleFailure(c *change, run *model.Run, s model.Shard, r *AttemptReport, inTime bool, at model.Time) {
	task := c.taskOf(run, s.Task)
	state, reason := model.ShardFailed, s.Current.Failure()
	pollOver := whyPollIsOver(c, &s, task.Poll)
	switch meaning := task.MeaningOf(&s.Current.ExitResult); {
	case meaning == model.CodeSkips:
		state, s.Current.Outcome = model.ShardSkipped, model.AttemptSkipped
		// Discard the output, because a skipped task has none.
		r = &AttemptReport{EndedAt: r.EndedAt}
	case meaning == model.CodeNotYet:
		s.Current.Outcome = model.AttemptNotYet
		if run.Cancelling {
			state, reason = model.ShardCancelled, ""
		} else if reason = pollAgain(c, &s, task.Poll, at); reason == "" {
			return
		}
	case meaning == model.CodeFailsForGood, r.Final && c.supports(model.FeaturePipelines), inTime:
	case pollOver != "":
		reason = pollOver
	case retry(c, &s, task, at):
		return
	}
	// Keep the output of a failed attempt too, because a task that handles the failure may read it.
	if c.supports(model.FeatureFullAttemptReports) {
		keepOutput(c, &s, r)
	}
	finishShard(c, &s, state, reason, r.EndedAt)
}

// keepOutput copies the output values of a report into the task's row, where later tasks can read them.
func keepOutput(c *change, s *model.Shard, r *AttemptReport) {
	old := c.Task(s.RunID, s.Task)
	fullReports := c.supports(model.FeatureFullAttemptReports)
	// Values that an earlier attempt has left must be overwritten, even if this report has none.
	stale := (old.Output != "" || old.Unread != "" || old.Masked.HasSealedOutput()) && fullReports
	if r.Output == "" && !r.Listed && !stale && (r.Unread == "" || !fullReports) {
		return
	}
	rt := *old
	rt.Output, rt.Masked = c.clip(r.Output, c.MaxOutput()), c.maskedOf(r, rt.Masked)
	if fullReports {
		rt.Unread = c.clip(r.Unread, model.MaxErrorText)
	}
	if size := model.TotalBytes(r.Items); r.Listed && len(r.Items) <= model.MaxItems && size <= model.MaxItemBytes {
		rt.Items, rt.Listed = r.Items, true
	}
	c.putTask(&rt)
}

// maskedOf returns the value to store in a task's Masked field after the report r: the output with secrets hidden. The
// parameter earlier is the field's current value. If r has no list of items, the result keeps the items of earlier.
func (c *change) maskedOf(r *AttemptReport, earlier *model.MaskedOutput) *model.MaskedOutput {
	if !c.supports(model.FeatureMaskedValues) {
		return nil
	}
	if r.Listed || earlier == nil || earlier.Items == nil {
		return r.Masked
	}
	masked := *cmp.Or(r.Masked, &model.MaskedOutput{Output: c.clip(r.Output, c.MaxOutput())})
	masked.Items, masked.ItemSecrets, masked.SealedItems = earlier.Items, earlier.ItemSecrets, earlier.SealedItems
	return &masked
}

// reportUnstarted applies a node's decision not to start a run, because the run overlapped another or missed its
// deadline. The fire is recorded as skipped, and the run is deleted. The report is stale if the run may have started.
func reportUnstarted(c *change, s *model.Shard, r *AttemptReport, at model.Time) error {
	run := c.Run(s.RunID)
	if (s.State != model.ShardArmed && s.State != model.ShardRetracting) || run.Opened || s.Maybe {
		return model.ErrStale
	}
	reason := model.ReasonOverlap
	if r.Kind == ReportMissed {
		reason = model.ReasonMissed
	}
	if node := c.NodeName(s.Current.Node); r.NoRoom && !run.Cause.Is(model.CauseCapacity) {
		noteWait(c, run.ID, &model.Cause{Kind: model.CauseCapacity, Node: node, Text: c.text(textNodeFull, node, s.Weight)})
	}
	skipRun(c, c.Run(run.ID), reason, at)
	return nil
}

// skipRun ends a run that never started. A scheduled run is deleted, and its fire is recorded as skipped for the given
// reason. A manual run that was waiting for the deleted run may then proceed. Any other run is kept, and
// marked as cancelled for that reason.
func skipRun(c *change, run *model.Run, reason string, at model.Time) {
	if run.ScheduledAt == 0 {
		cancelUnstarted(c, run, reason, at)
		return
	}
	decideOutcome(c, run, model.OutcomeSkipped, reason, at)
	freeManual(c, run.JobKey(), run.ID, at)
	dropRun(c, run, at)
}

// clip shortens s to at most n bytes. In log format 3 and later, it never cuts within a UTF-8 character.
func (c *change) clip(s string, n int) string {
	if c.supports(model.FeatureWholeCharacterClipping) {
		return model.ClipWhole(s, n)
	}
	return model.Clip(s, n)
}

func tail(b []byte) []byte {
	if len(b) > model.MaxTail {
		return bytes.Clone(b[len(b)-model.MaxTail:])
	}
	return b
}

// boundResult returns a copy of a result for storing, with long texts shortened. It also clears the fields that the
// current log format does not have, so that replaying an old log gives the state that the log originally produced.
func boundResult(c *change, r model.ExitResult) model.ExitResult {
	r.Outcome, r.Signal = c.clip(r.Outcome, model.MaxErrorText), c.clip(r.Signal, model.MaxErrorText)
	if !c.supports(model.FeatureFullAttemptReports) {
		r.OutputError, r.Note = "", ""
	}
	if !c.supports(model.FeaturePipelines) {
		r.HTTPStatus = 0
	}
	if !c.supports(model.FeatureExpectedBody) {
		r.BodyMismatch = false
	}
	if !c.supports(model.FeatureIdleTimeout) {
		r.IdleTimeout = 0
	}
	r.OutputError, r.Note = c.clip(r.OutputError, model.MaxErrorText), c.clip(r.Note, model.MaxErrorText)
	return r
}

// MaxOutput returns the maximum length of [AttemptReport.Output] in bytes, which depends on the log format.
func (v *View) MaxOutput() int { return v.Settings().MaxOutput() }

// keepEnd copies the result, the error and the end of the output from a report into an attempt.
func keepEnd(c *change, a *model.Attempt, r *AttemptReport) {
	dropResult(a)
	a.ExitResult = boundResult(c, r.ExitResult)
	a.Error = c.clip(r.Error, model.MaxErrorText)
	keepTail(c, a, r)
}

// keepTail copies the last lines of output from a report into an attempt.
func keepTail(c *change, a *model.Attempt, r *AttemptReport) {
	a.Tail, a.Truncated = tail(r.Tail), r.Truncated
	if c.supports(model.FeatureErrorLines) {
		a.ErrorLine = model.ActivityText(r.ErrorLine)
	}
	if c.supports(model.FeatureOutputSizes) {
		a.OutputBytes = r.OutputBytes
	}
}
