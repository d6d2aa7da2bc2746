package fsm

import (
	"fmt"
	"iter"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// WaitAction is the leader's decision about a waiting shard.
type WaitAction string

// The decisions about a waiting shard.
const (
	// WaitExpire: the time Until has come.
	WaitExpire WaitAction = "expire"
	// WaitRelease and WaitSkip: the condition is true, or false. WaitSkip also skips the call for an excluded node.
	WaitRelease WaitAction = "release"
	WaitSkip    WaitAction = "skip"
	// WaitEvaluated: Time is the time of the awaited run, or Text the message of the approval.
	WaitEvaluated WaitAction = "evaluated"
	// WaitCall: start or resume the run of the called job, with Params.
	WaitCall WaitAction = "call"
	// WaitLeaveOut leaves the node of a call out of its per_node task, because it has left the cluster.
	WaitLeaveOut WaitAction = "leave_out"
	// WaitCollect: the called run has ended, or must be stopped.
	WaitCollect WaitAction = "collect"
	// WaitSucceed and WaitFail end the task for the reason Text.
	WaitSucceed WaitAction = "succeed"
	WaitFail    WaitAction = "fail"
)

// DecideWaits carries the leader's decisions about waiting shards. They need time zones, schedules and expressions,
// which Apply must not evaluate. The result has one error for each decision, at the same index.
type DecideWaits struct {
	At        model.Time     `codec:"at"`
	Decisions []WaitDecision `codec:"d"`
}

// WaitDecision is a decision about one waiting shard.
type WaitDecision struct {
	RunID string `codec:"r"`
	Task  string `codec:"t"`
	Shard int    `codec:"s,omitempty"`
	// Seen is the ModifyIndex of the shard. A retry or an update changes it, which makes the decision stale.
	Seen   uint64     `codec:"se"`
	Action WaitAction `codec:"a"`
	Text   string     `codec:"x,omitempty"`
	Time   model.Time `codec:"ti,omitempty"`
	// Params were checked against this Version of the called job. Masked describes those that contain secrets.
	Params  map[string]string   `codec:"p,omitempty"`
	Masked  *model.MaskedParams `codec:"ms,omitempty"`
	Version uint64              `codec:"v,omitempty"`
	// Gate is another task without dependencies whose condition is true. It is set if the shard is an unstarted gate
	// whose own condition is not; see [IsUnstartedGate].
	Gate string `codec:"g,omitempty"`
	// SameParams is set if the call has the parameters of its earlier child, and some of them are sealed.
	SameParams bool `codec:"sp,omitempty"`
	// Hosts are the hosts that an approval asks about. It requires FeatureApprovedHosts.
	Hosts *model.ApprovedHosts `codec:"h,omitempty"`
}

// DecisionOn returns a decision about a shard in its current state.
func DecisionOn(s *model.Shard, action WaitAction, text string) WaitDecision {
	return WaitDecision{RunID: s.RunID, Task: s.Task, Shard: s.Index, Seen: s.ModifyIndex, Action: action, Text: model.ClipWhole(text, model.MaxErrorText)}
}

func waitIndexes() []*storage.Index {
	when := func(name string, listed func(*model.Wait) bool) *storage.Index {
		return storage.IndexOf(name, func(s *model.Shard) []byte {
			if s.Wait == nil || !listed(s.Wait) {
				return nil
			}
			return rowkey.Timed(s.Line, rowkey.Shard(s.RunID, s.Task, s.Index))
		})
	}
	return []*storage.Index{
		storage.IndexOf(byDue, func(s *model.Shard) []byte {
			if s.DueAt() == 0 {
				return nil
			}
			return rowkey.Timed(s.DueAt(), rowkey.Shard(s.RunID, s.Task, s.Index))
		}),
		when(byUnevaluated, (*model.Wait).NeedsEvaluation),
		when(byFollowing, (*model.Wait).FollowsJob),
	}
}

// TimedWaits yields the waiting shards that have a next poll, a next try or a timeout, the earliest first.
func (v *View) TimedWaits() iter.Seq[*model.Shard] {
	return func(yield func(*model.Shard) bool) {
		for s := range scan[model.Shard](v, tableShards, byDue, nil) {
			if s.Wait != nil && !yield(s) {
				return
			}
		}
	}
}

// DueShards yields the shards that WaitExpire applies to, in the order of [model.Shard.DueAt].
func (v *View) DueShards() iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byDue, nil)
}

// UnevaluatedWaits yields the shards for which the leader must evaluate a condition, a time or a message.
func (v *View) UnevaluatedWaits() iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byUnevaluated, nil)
}

// FollowingWaits yields the shards that call another job or wait for one of its runs, in the order of the queue.
func (v *View) FollowingWaits() iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byFollowing, nil)
}

func applyDecideWaits(c *change, cmd *DecideWaits) (any, error) {
	return eachItem(c, cmd.Decisions, func(d *WaitDecision) error { return decideWait(c, d, cmd.At) }), nil
}

func decideWait(c *change, d *WaitDecision, at model.Time) error {
	s := c.Shard(d.RunID, d.Task, d.Shard)
	if s == nil || s.ModifyIndex != d.Seen || s.Wait == nil && !isOverduePoll(c, s, d, at) {
		return model.ErrStale
	}
	run, w := c.Run(s.RunID), s.Wait
	switch {
	case d.Action == WaitCollect && w.HasChild():
		return collectChild(c, run, s, at)
	case run.Cancelling || c.deletionStops(run): // the backlog has not reached this shard yet
		return model.ErrStale
	case w == nil:
		abandonPoll(c, run, s, at)
	case d.Action == WaitExpire && w.Until != 0 && w.Until <= at:
		expireWait(c, run, s, at)
	case c.declinesGate(run, s, d):
		passGate(c, run, s, d.Gate, at)
	case (d.Action == WaitRelease || d.Action == WaitSkip) && w.Is(model.WaitCondition):
		decideCondition(c, run, s, d.Action == WaitRelease, at)
	case d.Action == WaitCall && w.Is(model.WaitChild) && !w.HasChild():
		return callChild(c, run, s, d, at)
	default:
		return decideOutcomeOfWait(c, run, s, d, at)
	}
	return nil
}

// decideOutcomeOfWait applies the results of evaluations, and the decisions that end a task.
func decideOutcomeOfWait(c *change, run *model.Run, old *model.Shard, d *WaitDecision, at model.Time) error {
	switch w := *old.Wait; {
	case d.Action == WaitEvaluated && w.NeedsEvaluation() && w.Kind != model.WaitCondition:
		s := *old
		w.Evaluated, w.Time, w.Message = true, d.Time, c.clip(d.Text, model.MaxErrorText)
		s.Wait = &w
		c.putShard(&s)
		if w.Kind == model.WaitApproval {
			notifyApproval(c, withHosts(c, run, s.Task, d.Hosts), &s, at)
		}
	case d.Action == WaitSucceed && w.Kind == model.WaitRun:
		endWait(c, old, model.AttemptSucceeded, d.Text, at)
	case d.Action == WaitSkip && w.Kind == model.WaitChild && old.NodeID != "" && !w.HasChild():
		endWait(c, old, model.AttemptSkipped, d.Text, at)
	case d.Action == WaitLeaveOut && w.Kind == model.WaitChild && !w.HasChild():
		return leaveOut(c, old, d.Text, at)
	case d.Action == WaitFail && w.Kind == model.WaitCondition:
		endWait(c, old, model.AttemptStartFailed, d.Text, at)
	case d.Action == WaitFail && old.Current.WasMade() && !w.HasChild():
		endWait(c, old, model.AttemptFailed, d.Text, at)
	default:
		return model.ErrStale
	}
	return nil
}

// expireWait handles a wait whose time has come.
func expireWait(c *change, run *model.Run, s *model.Shard, at model.Time) {
	timedOut := "timed out after " + c.taskOf(run, s.Task).Timeout.String()
	switch w := s.Wait; {
	case w.Kind == model.WaitPoll:
		pollNow(c, run, s, at)
	case w.Kind == model.WaitRetry:
		beginWait(c, run, s, at)
	case w.HasChild():
		stopChild(c, s, model.WhyTimeout, at)
	case w.Kind == model.WaitChild:
		failCall(c, run, s, model.AttemptTimeout, timedOut+", before job "+w.Job+" could start", at)
	case w.Kind == model.WaitRun:
		endWait(c, s, model.AttemptTimeout, timedOut+" of waiting for "+describeAwaited(w), at)
	default:
		endWait(c, s, model.AttemptTimeout, timedOut+" without a decision", at)
	}
}

// describeAwaited names the run, or the task of a run, that the wait driver waits for.
func describeAwaited(w *model.Wait) string {
	text := "the run of job " + w.Job
	if w.Time != 0 {
		text += " for " + w.Time.Seconds()
	}
	if w.Task != "" {
		return "task " + w.Task + " in " + text
	}
	return text
}

// WaitCause returns the reason why a shard waits, or nil if it only waits for a node. Apply must not store it.
func (v *View) WaitCause(s *model.Shard) *model.Cause {
	w, run := s.Wait, v.Run(s.RunID)
	if w == nil || run == nil {
		return nil
	}
	cause := &model.Cause{Kind: model.CauseOtherJob, Task: s.Task, From: s.Current.StartedAt, Until: w.Until}
	deadline := w.Until
	switch w.Kind {
	case model.WaitCondition:
		cause.Kind, cause.Text = model.CauseCondition, "waiting for the leader to evaluate its condition"
	case model.WaitPoll:
		cause.Kind, deadline = model.CausePoll, s.PollUntil
		cause.Text = fmt.Sprintf("not ready at the last poll (%s); the next poll is at %s", s.LastAttempt().Failure(), w.Until.Seconds())
	case model.WaitRetry:
		cause.Text, deadline = s.Reason+", not before "+w.Until.Seconds(), 0
	case model.WaitApproval:
		cause.Kind, cause.Text = model.CauseApproval, "waiting for approval"
		if w.Message != "" {
			cause.Text += fmt.Sprintf(" (%s)", w.Message)
		}
	case model.WaitChild:
		v.describeCall(cause, run, s)
	case model.WaitRun:
		cause.Text = "waiting for " + describeAwaited(w)
		if other := v.RunFor(model.JobKey{Namespace: s.Namespace, Name: w.Job}, w.Time); other != nil && !other.State.Ended() {
			cause.Runs, cause.Text = []string{other.ID}, fmt.Sprintf("%s (run %s is %s)", cause.Text, other.ID, other.State)
		}
	}
	if deadline != 0 {
		cause.Text += "; it times out at " + deadline.Seconds()
	}
	return cause
}

// RunFor returns the kept run of a job that decides about a run.time, or nil. It visits all of the job's runs.
func (v *View) RunFor(job model.JobKey, t model.Time) (deciding *model.Run) {
	for r := range v.Runs(job) {
		if r.RunTime() == t && Supersedes(r, deciding) {
			deciding = r
		}
	}
	return deciding
}

// causeOfFailedWait returns why a shard has failed whose last attempt was on no node.
func (v *View) causeOfFailedWait(s *model.Shard) *model.Cause {
	cause := &model.Cause{Kind: model.CauseOtherJob, Task: s.Task, Text: s.Name() + ": " + s.Reason}
	rt := v.CallOf(s)
	if rt.Child != "" {
		cause.Runs = []string{rt.Child}
	}
	switch t := v.Spec(v.Run(s.RunID)).Task(s.Task); {
	case s.LastAttempt().Outcome == model.AttemptStartFailed:
		cause.Kind = model.CauseCondition
	case t.IsApproval():
		if cause.Kind = model.CauseApproval; rt.Approval != nil {
			cause.By = rt.Approval.By
		}
	}
	if s.Tries > 0 {
		cause.Text += fmt.Sprintf(", after %d tries", s.Tries+1)
	}
	return cause
}
