package fsm

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm/model"
)

// ReportKind is what a node says of an attempt.
type ReportKind string

// Kinds of reports.
const (
	// ReportStarted: the process runs.
	ReportStarted ReportKind = "started"
	// ReportEnded: it ran and ended; Outcome says how.
	ReportEnded ReportKind = "ended"
	// ReportKilled: it ran, or may have, and its node made sure that it runs no
	// more: the supervisor died, or fenced it.
	ReportKilled ReportKind = "killed"
	// ReportNever: it has not started here and never will.
	ReportNever ReportKind = "never"
	// ReportSkipped: its condition did not hold at its instant.
	ReportSkipped ReportKind = "skipped"
	// ReportMissed: its start deadline passed.
	ReportMissed ReportKind = "missed"
	// ReportIdle means that the attempt still runs, and has printed nothing for its task's idle_timeout.
	ReportIdle ReportKind = "idle"
	// ReportLost means that an executor no longer runs the attempt's handler, and has reported no result.
	ReportLost ReportKind = "lost"
)

// AttemptReport is a node's word on one attempt. It is sent again until the log shows
// it, so that applying it twice must change nothing the second time.
type AttemptReport struct {
	model.AttemptRef `codec:"r"`
	Kind             ReportKind `codec:"k" json:"kind"`
	// StartedAt and EndedAt are cluster time without its correction.
	StartedAt model.Time `codec:"sa,omitempty" json:"started_at"`
	EndedAt   model.Time `codec:"ea,omitempty" json:"ended_at"`
	model.ExitResult
	Error     string `codec:"e,omitempty" json:"error,omitempty"`
	Tail      []byte `codec:"t,omitempty" json:"tail,omitempty"`
	Truncated bool   `codec:"tr,omitempty" json:"truncated,omitempty"`
	// Output is the last line of the attempt's standard output, and Items the
	// list that it wrote there, if Listed: each where another task reads it. Unread
	// says why those cannot be had.
	Output string   `codec:"ou,omitempty" json:"output,omitempty"`
	Items  []string `codec:"it,omitempty" json:"items,omitempty"`
	Listed bool     `codec:"li,omitempty" json:"listed,omitempty"`
	Unread string   `codec:"ur,omitempty" json:"unread,omitempty"`
	// NoRoom: the deadline was missed while other work took the node's capacity.
	NoRoom bool `codec:"nr,omitempty" json:"no_room,omitempty"`
	// Fault is set where the attempt has failed by something that may be otherwise on another node. Elsewhere, which
	// the leader sets, means that there is such a node to try.
	Fault     model.Fault `codec:"fa,omitempty" json:"fault,omitempty"`
	Elsewhere bool        `codec:"el,omitempty" json:"-"`
	// Used is what its processes took of the machine, if that was measured.
	Used *model.Use `codec:"us,omitempty" json:"used,omitempty"`
	// Masked is set if Output or Items contain secrets. It requires FeatureMaskedValues.
	Masked *model.MaskedOutput `codec:"ms,omitempty" json:"masked,omitempty"`
	// Final is set if another try would fail in the same way, because an expression cannot be evaluated.
	Final bool `codec:"fi,omitempty" json:"final,omitempty"`
	// Executor is the address of the executor that an attempt of the xxl-job driver has called.
	Executor string `codec:"ex,omitempty" json:"executor,omitempty"`
	// Generation selects the jobId with which the attempt has called Executor.
	Generation int `codec:"ge,omitempty" json:"generation,omitempty"`
	// ErrorLine is the last line of error output of an attempt that did not succeed. It requires FeatureErrorLines.
	ErrorLine string `codec:"erl,omitempty" json:"error_line,omitempty"`
}

// ReportAttempts carries the reports of one incarnation of one node.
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

func applyReport(c *change, cmd *ReportAttempts, r *AttemptReport) error {
	s := c.Shard(r.RunID, r.Task, r.Shard)
	if c.Run(r.RunID) == nil { // its shards may be removed later
		return model.ErrStale
	}
	late := r.Kind == ReportEnded && model.IsResult(r.Outcome) && s.AwaitsResult(r.Attempt, cmd.Node)
	if !late && (s == nil || s.Current.Number != r.Attempt || s.Current.Node != cmd.Node || cmd.Incarnation < s.Current.Incarnation) {
		return model.ErrStale
	}
	r = c.inClusterTime(r)
	if r.EndedAt == 0 || (r.StartedAt == 0 && r.Kind != ReportKilled) {
		// A node that no longer knows when: now is not later than it should be.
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
		evicted := s.Current.Call != nil && r.Outcome == model.AttemptKilled // its node has asked the handler to stop
		if c.supports(model.FeatureFullAttemptReports) && (evicted || !s.Current.Call.HasResult()) {
			killed := *s
			keepEnd(c, &killed.Current, r)
			s = &killed
		}
		if s.Current.Call != nil && !evicted { // a handler outlives its node, so its callback is still awaited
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

// inClusterTime adds the correction to the times of a report. Its node leaves it out: a report
// may wait while cluster time is set.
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

// markStarted moves an armed or retracting shard to running, with all that
// follows for its run. It returns the shard as it is then.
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

func reportEnded(c *change, old *model.Shard, r *AttemptReport, at model.Time) error {
	if !old.State.Held() {
		return model.ErrStale
	}
	if c.supports(model.FeatureNodeFaults) && startAgain(c, old, r, noteFault(c, old, r, at), at) {
		return nil
	}
	if old.Offered != nil && r.Outcome == model.AttemptStartFailed {
		return releaseAttempt(c, old, at) // nothing has run, so the late result counts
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

// settleAttempt decides the next state of a running shard whose attempt has ended with the given report. It does not
// change s.
func settleAttempt(c *change, run *model.Run, s *model.Shard, r *AttemptReport, at model.Time) {
	// The leader may have timed the run out before it heard of an end in time.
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

// settleFailure is settleAttempt for an attempt that has not succeeded. The run is not being stopped, or has timed out
// only after the attempt had ended; inTime is set in the second case.
func settleFailure(c *change, run *model.Run, s model.Shard, r *AttemptReport, inTime bool, at model.Time) {
	task := c.taskOf(run, s.Task)
	state, reason := model.ShardFailed, s.Current.Failure()
	pollOver := whyPollIsOver(c, &s, task.Poll)
	switch meaning := task.MeaningOf(&s.Current.ExitResult); {
	case meaning == model.CodeSkips:
		state, s.Current.Outcome = model.ShardSkipped, model.AttemptSkipped
		r = &AttemptReport{EndedAt: r.EndedAt} // like any skipped task, it has no output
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
	if c.supports(model.FeatureFullAttemptReports) { // a task may run because this one failed
		keepOutput(c, &s, r)
	}
	finishShard(c, &s, state, reason, r.EndedAt)
}

// keepOutput keeps what later tasks read of the shard's last attempt.
func keepOutput(c *change, s *model.Shard, r *AttemptReport) {
	old := c.Task(s.RunID, s.Task)
	fullReports := c.supports(model.FeatureFullAttemptReports)
	stale := (old.Output != "" || old.Unread != "") && fullReports // from an earlier attempt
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

// maskedOf returns the masked form of the values that a task holds after a report. A report without a list leaves the
// task's earlier list in place, and therefore also the masked form of that list.
func (c *change) maskedOf(r *AttemptReport, earlier *model.MaskedOutput) *model.MaskedOutput {
	if !c.supports(model.FeatureMaskedValues) {
		return nil
	}
	if r.Listed || earlier == nil || earlier.Items == nil {
		return r.Masked
	}
	masked := *cmp.Or(r.Masked, &model.MaskedOutput{Output: c.clip(r.Output, c.MaxOutput())})
	masked.Items, masked.ItemSecrets = earlier.Items, earlier.ItemSecrets
	return &masked
}

// reportUnstarted takes the decision of the node that held the gate: the fire
// is skipped or missed, and its run never was.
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

// skipRun ends a run that never started: its fire is skipped for that reason.
// A manual run that waited for the fire need wait no longer.
func skipRun(c *change, run *model.Run, reason string, at model.Time) {
	if run.ScheduledAt == 0 {
		cancelUnstarted(c, run, reason, at)
		return
	}
	decideOutcome(c, run, model.OutcomeSkipped, reason, at)
	freeManual(c, run.JobKey(), run.ID, at)
	dropRun(c, run, at)
}

// clip bounds a text. From format 3 on it cuts no character in two.
func (c *change) clip(s string, n int) string {
	if c.supports(model.FeatureWholeCharacterClipping) {
		return model.ClipWhole(s, n)
	}
	return model.Clip(s, n)
}

// tail bounds the end of an output in the same way.
func tail(b []byte) []byte {
	if len(b) > model.MaxTail {
		return bytes.Clone(b[len(b)-model.MaxTail:])
	}
	return b
}

// boundResult returns what the state keeps of a result. Programs that know only older
// formats keep nothing of the newer fields.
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

// MaxOutput returns the most bytes of a last line that a report may carry. Programs that
// know only older formats cut it to MaxTail.
func (v *View) MaxOutput() int { return v.Settings().MaxOutput() }

// keepEnd puts into an attempt what its node reports of its end.
func keepEnd(c *change, a *model.Attempt, r *AttemptReport) {
	dropResult(a)
	a.ExitResult = boundResult(c, r.ExitResult)
	a.Error = c.clip(r.Error, model.MaxErrorText)
	keepTail(c, a, r)
}

// keepTail puts the reported end of the output into an attempt.
func keepTail(c *change, a *model.Attempt, r *AttemptReport) {
	a.Tail, a.Truncated = tail(r.Tail), r.Truncated
	if c.supports(model.FeatureErrorLines) {
		a.ErrorLine = model.ActivityText(r.ErrorLine)
	}
}
