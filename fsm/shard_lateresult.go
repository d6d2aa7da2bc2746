package fsm

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements rule 33: a node returns and reports the result of an attempt that was marked as lost.
// Apply stores the messages of this file, so changing one requires a new log format.

// applyLateResult records the result of a lost attempt, and counts it if nothing has taken the attempt's place.
func applyLateResult(c *change, old *model.Shard, r *AttemptReport, at model.Time) {
	s := editable(old)
	a := s.Attempt(r.Attempt)
	a.Awaited = false
	keepTail(c, a, r)
	a.Late = &model.LateResult{
		ExitResult: boundResult(c, r.ExitResult), Error: c.clip(r.Error, model.MaxErrorText), StartedAt: r.StartedAt, EndedAt: r.EndedAt,
	}
	switch why := c.whyNotCounted(old, a); {
	case why != "":
		rejectLateResult(c, s, a, why, at)
		amendShard(c, old, s)
	case s.State.Held():
		offerResult(c, s, r)
	case s.State == model.ShardPending:
		countUnreplaced(c, s, r, at)
	default:
		countEnded(c, old, s, r, at)
	}
}

// editable returns a copy of a shard whose attempts may be changed.
func editable(old *model.Shard) *model.Shard {
	s := *old
	s.Past = slices.Clone(old.Past)
	return &s
}

// whyNotCounted returns why the late result of an attempt cannot become its shard's result, or "" if it can.
func (c *change) whyNotCounted(s *model.Shard, a *model.Attempt) string {
	run := c.Run(s.RunID)
	if later := replacementOf(s, a); later != nil {
		started := "may have started"
		if later.StartedAt != 0 {
			started = "had already started"
		}
		return fmt.Sprintf("attempt %d %s on node %s", later.Number, started, c.NodeName(later.Node))
	}
	switch {
	case a.Void != "":
		return a.Void
	case c.Spec(run) == nil || c.Job(run.JobKey()).Deleting:
		return "this version of the job no longer exists"
	case s.Uncut || s.NodeID != "" && s.NodeID != a.Node:
		return "the shard now belongs to another node"
	case s.InWorkspace && (run.Workspace == nil || run.Workspace.Index > a.Fence):
		return "the run has been given a new workspace since"
	case s.Wait != nil || s.Opener:
		return "the task has been started again since"
	case s.State.Ended() && a.Late.Outcome != model.AttemptSucceeded:
		return "the task had already ended without it"
	}
	return c.startedByLoss(run, s)
}

// replacementOf returns the first attempt after the given one that may have done work, or nil. An attempt that is
// only armed does not count, because it can still be retracted.
func replacementOf(s *model.Shard, a *model.Attempt) *model.Attempt {
	for i := range s.Past {
		if past := &s.Past[i]; past.Number > a.Number && past.MayHaveRun() {
			return past
		}
	}
	retractable := s.State == model.ShardArmed || s.State == model.ShardRetracting
	if s.Current.Number > a.Number && !retractable && s.Current.MayHaveRun() {
		return &s.Current
	}
	return nil
}

// startedByLoss describes a task or a job that was started because a shard's attempt was lost; "" if there is none.
// That work may have cleaned up after the attempt or undone it.
func (c *change) startedByLoss(run *model.Run, s *model.Shard) string {
	spec := c.Spec(run)
	failed := s.State == model.ShardFailed || s.State == model.ShardCancelled
	for i := range spec.Notify {
		n := &spec.Notify[i]
		if n.Kind != model.NotifyJob || n.Task != "" && n.Task != s.Task {
			continue
		}
		failureSent := run.State == model.RunFailed
		if n.Task != "" {
			failureSent = c.Task(run.ID, s.Task).State == model.TaskFailed
		}
		missedSent := !run.Opened && run.ScheduledAt != 0 && run.State == model.RunFailed
		if slices.Contains(n.On, model.EventLost) ||
			failed && (failureSent && slices.Contains(n.On, model.EventFailure) || missedSent && slices.Contains(n.On, model.EventMissed)) {
			return "the loss had already started job " + n.Job
		}
	}
	if failed && c.Task(run.ID, s.Task).State.Ended() {
		if name := c.startedDescendant(run, s.Task); name != "" {
			return "the loss had already started task " + name
		}
	}
	return ""
}

// offerResult retracts the replacement of a lost attempt, and keeps the attempt's result until the replacement's node
// has responded (rule 15).
func offerResult(c *change, s *model.Shard, r *AttemptReport) {
	s.Offered = &model.OfferedResult{Attempt: r.Attempt, Output: c.clip(r.Output, c.MaxOutput()), Unread: c.clip(r.Unread, model.MaxErrorText)}
	s.Offered.Masked = c.maskedOf(r, nil)
	if r.Listed && len(r.Items) <= model.MaxItems && model.TotalBytes(r.Items) <= model.MaxItemBytes {
		s.Offered.Items, s.Offered.Listed = r.Items, true
	}
	if s.State == model.ShardArmed {
		s.State, s.Why = model.ShardRetracting, model.WhyResult
	}
	c.putShard(s)
}

// acceptOffer counts the result that waited for the retraction of a replacement, which has not started.
func acceptOffer(c *change, s *model.Shard, at model.Time) {
	offer, a := s.Offered, s.Attempt(s.Offered.Attempt)
	s.Offered = nil
	countUnreplaced(c, s, &AttemptReport{
		AttemptRef: model.AttemptRef{RunID: s.RunID, Task: s.Task, Shard: s.Index, Attempt: a.Number}, Kind: ReportEnded,
		StartedAt: a.Late.StartedAt, EndedAt: a.Late.EndedAt, ExitResult: a.Late.ExitResult, Error: a.Late.Error, Tail: a.Tail, Truncated: a.Truncated,
		Output: offer.Output, Items: offer.Items, Listed: offer.Listed, Unread: offer.Unread, Masked: offer.Masked, ErrorLine: a.ErrorLine, OutputBytes: a.OutputBytes,
	}, at)
}

// rejectOffer gives up the result that waited for the retraction of a replacement, which has started or may have.
// The caller puts the shard.
func rejectOffer(c *change, s *model.Shard, started string, at model.Time) {
	if s.Offered == nil {
		return
	}
	s.Past = slices.Clone(s.Past)
	a := s.Attempt(s.Offered.Attempt)
	s.Offered = nil
	rejectLateResult(c, s, a, fmt.Sprintf("attempt %d %s on node %s", s.Current.Number, started, c.NodeName(s.Current.Node)), at)
}

// countUnreplaced ends a pending shard with a late result, exactly as if the result had arrived in time.
func countUnreplaced(c *change, s *model.Shard, r *AttemptReport, at model.Time) {
	if s.Deferred {
		rt := *c.Task(s.RunID, s.Task)
		rt.Deferred = without(rt.Deferred, s.Index)
		c.putTask(&rt)
	}
	reinstate(c, s, r.Attempt)
	s.State, s.Reason, s.Deferred = model.ShardArmed, "", false
	c.putShard(s)
	ended := *r
	ended.Fault = ""
	_ = reportEnded(c, s, &ended, at) // it refuses only shards that no node holds
}

// without returns a copy of a list of shard indexes that lacks one index; nil if it would be empty.
func without(indexes []int, index int) []int {
	if rest := slices.DeleteFunc(slices.Clone(indexes), func(i int) bool { return i == index }); len(rest) > 0 {
		return rest
	}
	return nil
}

// reinstate makes a lost attempt the current one again, and notes in its run that its result counts. The attempts
// after it never started; they are dropped, and their numbers are not used again.
func reinstate(c *change, s *model.Shard, number int) {
	a, highest := *s.Attempt(number), s.HighestAttempt()
	if highest > number {
		a.ReplacedUpTo = highest
	}
	late := *a.Late
	late.Counted = true
	a.Late, a.Outcome, a.Error = &late, "", ""
	s.Past = slices.DeleteFunc(slices.Clone(s.Past), func(past model.Attempt) bool { return past.Number >= number })
	if len(s.Past) == 0 {
		s.Past = nil
	}
	s.Current = a
	noteLateResult(c, s.RunID, true, c.describeLateResult(s, &a)+", and that result counts")
}

// rejectLateResult records why a late result does not count, in its attempt and its run, and alerts the receivers of
// the event "lost". The caller puts the shard.
func rejectLateResult(c *change, s *model.Shard, a *model.Attempt, why string, at model.Time) {
	late := *a.Late
	late.Reason = c.clip(why, model.MaxErrorText)
	a.Late = &late
	text := c.describeLateResult(s, a) + ", but that result does not count because " + why
	noteLateResult(c, s.RunID, false, text)
	if s.State.Ended() && late.Outcome != model.AttemptSucceeded && replacementOf(s, a) == nil {
		return // the shard has not succeeded either way, and nothing ran twice
	}
	run := c.Run(s.RunID)
	e := &model.Event{Name: model.EventLost, OccurredAt: at}
	describeRun(e, run)
	c.describeAttempt(e, s, a)
	e.Reason, e.ExitResult, e.Error = c.clip(text, model.MaxErrorText), late.ExitResult, late.Error
	identifyEvent(e, run.ID+"/"+s.Task+"/"+strconv.Itoa(s.Index)+"/"+strconv.Itoa(a.Number)+"/late", rowkey.Number(run.CreateIndex))
	notifyReceivers(c, e)
}

func (v *View) describeLateResult(s *model.Shard, a *model.Attempt) string {
	result := "succeeded"
	if a.Late.Outcome != model.AttemptSucceeded {
		result = "failed (" + (&model.Attempt{ExitResult: a.Late.ExitResult, Error: a.Late.Error}).Failure() + ")"
	}
	if a.Call != nil {
		return fmt.Sprintf("an executor of app %s reported late that attempt %d of %s had %s", a.Call.App, a.Number, s.Name(), result)
	}
	return fmt.Sprintf("node %s returned and reported that attempt %d of %s had %s", v.NodeName(a.Node), a.Number, s.Name(), result)
}

// noteLateResult keeps a description of a late result in its run. One that did not count is more important to a
// reader, so one that did count does not replace it.
func noteLateResult(c *change, id string, counted bool, text string) {
	r := *c.Run(id)
	if counted && r.LateResult != nil && !r.LateResult.Counted {
		return
	}
	r.LateResult = &model.LateNote{Counted: counted, Text: c.clip(text, model.MaxErrorText)}
	c.putRun(&r)
}

// amendShard puts a shard whose attempts have changed. If the shard had already ended, it corrects the size of the
// history that was counted at that time.
func amendShard(c *change, old, s *model.Shard) {
	c.putShard(s)
	if !old.State.Ended() {
		return
	}
	grown := max(sizeOfShard(s)-sizeOfShard(old), 0)
	rt := *c.Task(s.RunID, s.Task)
	rt.Bytes += grown
	c.putTask(&rt)
	if r := *c.Run(s.RunID); r.State.Ended() {
		stats := c.statsFor(r.JobKey())
		r.Bytes, stats.Bytes = r.Bytes+grown, stats.Bytes+grown
		c.putRun(&r)
		c.putStats(stats)
	}
}

// voidLostAttempts records that the results of a shard's lost attempts can no longer count, for the reason that why
// returns. It calls why only if the shard has such an attempt; an empty reason changes nothing.
func voidLostAttempts(c *change, old *model.Shard, why func() string) {
	open := func(a model.Attempt) bool { return a.Awaited && a.Void == "" }
	if !open(old.Current) && !slices.ContainsFunc(old.Past, open) {
		return
	}
	reason := why()
	if reason == "" {
		return
	}
	s := editable(old)
	if open(s.Current) {
		s.Current.Void = reason
	}
	for i := range s.Past {
		if open(s.Past[i]) {
			s.Past[i].Void = reason
		}
	}
	c.putShard(s)
}

// voidBeforeRetry remembers what the losses of a run have started, because a retry erases the evidence.
func voidBeforeRetry(c *change, run *model.Run) {
	if !c.supports(model.FeatureLateResults) || c.Spec(run) == nil { // without its version the retry is refused
		return
	}
	for _, s := range slices.Collect(c.Shards(run.ID)) {
		voidLostAttempts(c, s, func() string { return c.startedByLoss(run, s) })
	}
	c.late = lateWork{}
}

// voidTask keeps the results of all lost attempts of a task from counting.
func voidTask(c *change, rt *model.RunTask, why string) {
	for _, s := range slices.Collect(c.ShardsOfTask(rt.RunID, rt.Name)) {
		voidLostAttempts(c, s, func() string { return why })
	}
}
