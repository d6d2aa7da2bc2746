package fsm

import (
	"encoding/binary"
	"fmt"
	"iter"
	"maps"

	"github.com/rota-scheduler/rota/fsm/internal/rowkey"
	"github.com/rota-scheduler/rota/fsm/internal/storage"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements the log's part of rule 38. A callback only stores its result in the attempt. The node that
// holds the attempt copies the rest of the handler's log, and then reports the end as it does for any other attempt.

// RecordCallbacks stores the results that executors have reported. The result has one error for each callback, at the
// same index: ErrStale if no attempt awaits it.
type RecordCallbacks struct {
	At        model.Time `codec:"at"`
	Callbacks []Callback `codec:"c"`
}

// Callback is an executor's report that a handler has ended.
type Callback struct {
	App     model.JobKey `codec:"a" json:"app"`
	LogID   int64        `codec:"i" json:"log_id"`
	Code    int          `codec:"c" json:"code"`
	Message string       `codec:"m,omitempty" json:"message,omitempty"`
	// Clipped is true if Message is only the beginning of the message.
	Clipped bool `codec:"cl,omitempty" json:"clipped,omitempty"`
	// Sealed takes the place of Message; see [View.SealCallback].
	Sealed []byte `codec:"sl,omitempty" json:"-"`
}

// HandOverCalls moves attempts whose calls have been sent to another server, which follows them from then on. The result
// has one error for each item, at the same index.
type HandOverCalls struct {
	At model.Time `codec:"at"`
	// From is the node that holds the attempts.
	From  string      `codec:"f"`
	Items []Placement `codec:"i"`
}

func callKey(app model.JobKey, logID int64) []byte {
	return binary.BigEndian.AppendUint64(rowkey.Job(app), uint64(logID)) //nolint:gosec // only equality matters
}

func callIndexes() []*storage.Index {
	index := func(name string, attemptOf func(*model.Shard) *model.Attempt) *storage.Index {
		return storage.IndexOf(name, func(s *model.Shard) []byte {
			a := attemptOf(s)
			if a == nil {
				return nil
			}
			// The shard's own key keeps the entry unique even if two IDs collide.
			return append(callKey(model.JobKey{Namespace: s.Namespace, Name: a.Call.App}, a.Call.LogID), rowkey.Shard(s.RunID, s.Task, s.Index)...)
		})
	}
	return []*storage.Index{index(byCall, heldCall), index(byLostCall, lostCall)}
}

// heldCall returns the current attempt of a shard if it is a call that a node holds.
func heldCall(s *model.Shard) *model.Attempt {
	if s.Current.Call == nil || !s.State.Held() {
		return nil
	}
	return &s.Current
}

// lostCall returns the latest attempt of a shard that is a call, was marked as lost, and may still get its result.
func lostCall(s *model.Shard) *model.Attempt {
	if s.Current.Call != nil && s.Current.Awaited {
		return &s.Current
	}
	for i := len(s.Past) - 1; i >= 0; i-- {
		if past := &s.Past[i]; past.Call != nil && past.Awaited {
			return past
		}
	}
	return nil
}

// Calls yields the held shards that call an app, in no meaningful order.
func (v *View) Calls(app model.JobKey) iter.Seq[*model.Shard] {
	return scan[model.Shard](v, tableShards, byCall, rowkey.Job(app))
}

// RivalCalls yields the held shards of other runs that have the same first jobId as s. An executor refuses s while it is
// running one of them.
func (v *View) RivalCalls(s *model.Shard) iter.Seq[*model.Shard] {
	return func(yield func(*model.Shard) bool) {
		for run := range v.ActiveRuns(s.JobKey()) {
			other := v.Shard(run.ID, s.Task, s.Index)
			if run.ID != s.RunID && other != nil && heldCall(other) != nil && !yield(other) {
				return
			}
		}
	}
}

// AwaitsCallback reports whether a callback with the given logId would change the state.
func (v *View) AwaitsCallback(app model.JobKey, logID int64) bool {
	s, _ := v.awaitingCallback(app, logID)
	return s != nil
}

func (v *View) awaitingCallback(app model.JobKey, logID int64) (*model.Shard, *model.Attempt) {
	key := callKey(app, logID)
	if s := First(scan[model.Shard](v, tableShards, byCall, key)); s != nil && s.Current.Call.Result == nil {
		return s, &s.Current
	}
	if s := First(scan[model.Shard](v, tableShards, byLostCall, key)); s != nil {
		if run := v.Run(s.RunID); run != nil && !run.Cancelling { // a killed handler may report a success
			return s, lostCall(s)
		}
	}
	return nil, nil
}

// maxTurns bounds the apps for which a job remembers whose turn it is.
const maxTurns = 64

// newCall returns the call for a shard whose attempt is being armed, or nil if it calls no app.
func newCall(c *change, s *model.Shard) *model.HandlerCall {
	if s.App == "" {
		return nil
	}
	stats := c.statsFor(s.JobKey())
	turn := stats.Turns[s.App]
	if stats.Turns = maps.Clone(stats.Turns); stats.Turns == nil || turn == 0 && len(stats.Turns) >= maxTurns {
		stats.Turns = map[string]uint64{}
	}
	stats.Turns[s.App] = turn + 1
	c.putStats(stats)
	at := s.Current.ArmedAt
	return &model.HandlerCall{App: s.App, LogID: model.NewLogID(s.Ref(), s.Current.Fence, at), LogTime: at, Turn: turn}
}

// noteExecutor records which executor a node has called, and returns the shard as it is then.
func noteExecutor(c *change, old *model.Shard, r *AttemptReport) *model.Shard {
	if r.Executor == "" || heldCall(old) == nil || old.Current.Call.Executor != "" {
		return old
	}
	s, call := *old, *old.Current.Call
	call.Executor, call.Generation, s.Current.Call = model.Clip(r.Executor, model.MaxExecutorAddress), r.Generation, &call
	c.putShard(&s)
	return &s
}

// isEvictedCall reports whether a drain has told the node of a call to kill its handler.
func isEvictedCall(s *model.Shard) bool {
	return s.Current.Call != nil && s.State == model.ShardRunning && s.Why == model.WhyDrain
}

// isOverdue reports whether the current attempt of a shard has reached its timeout.
func isOverdue(s *model.Shard, task *model.Task, now model.Time) bool {
	return task.Timeout > 0 && s.Current.StartedAt != 0 && now >= s.Current.StartedAt.Add(task.Timeout)
}

// dropResult removes the callback from an attempt that has ended. Its message is not masked, and the attempt has its own
// copy by now.
func dropResult(a *model.Attempt) {
	if a.Call != nil && a.Call.Result != nil {
		a.Call = new(*a.Call)
		a.Call.Result = nil
	}
}

func applyRecordCallbacks(c *change, cmd *RecordCallbacks) (any, error) {
	results := eachItem(c, cmd.Callbacks, func(callback *Callback) error { return recordCallback(c, callback, cmd.At) })
	finishLateResults(c)
	return results, nil
}

func recordCallback(c *change, callback *Callback, at model.Time) error {
	old, a := c.awaitingCallback(callback.App, callback.LogID)
	if old == nil {
		return model.ErrStale
	}
	result := &model.HandlerResult{
		Code: callback.Code, Message: c.clip(callback.Message, model.MaxHandlerMessage), Sealed: callback.Sealed,
		Clipped: callback.Clipped || len(callback.Message) > model.MaxHandlerMessage,
	}
	if a.Awaited {
		if !c.admitLateResult(old) {
			return ErrEntryFull
		}
		applyLateResult(c, old, c.reportOfResult(old, a, result, at), at)
		return nil
	}
	result.Cancelled, result.Evicted = old.Why == model.WhyCancel, isEvictedCall(old)
	result.Overdue = isOverdue(old, c.taskOf(c.Run(old.RunID), old.Task), at)
	s, call := *old, *a.Call
	call.Result, s.Current.Call = result, &call
	c.putShard(&s)
	return nil
}

// reportOfResult ends an attempt by its callback alone, because no node follows it. Only a node can mask secrets, so the
// message is left out if it might contain one.
func (c *change) reportOfResult(s *model.Shard, a *model.Attempt, result *model.HandlerResult, at model.Time) *AttemptReport {
	r := &AttemptReport{
		AttemptRef: model.AttemptRef{RunID: s.RunID, Task: s.Task, Shard: s.Index, Attempt: a.Number}, Kind: ReportEnded,
		StartedAt: min(max(a.StartedAt, a.ArmedAt), at), EndedAt: at,
	}
	message, run := result.Message, c.Run(s.RunID)
	if task := c.TaskSpec(run, s.Task); task == nil || task.MayGetSecrets(run) || result.Sealed != nil {
		message, r.Unread = "", "the handler's message arrived when no node followed the attempt, and was not kept because it may contain a secret"
	} else if result.Clipped {
		r.Unread = fmt.Sprintf("the handler's message is longer than %d bytes", model.MaxHandlerMessage)
	} else {
		r.Output = model.LastLine(message)
	}
	switch r.Outcome, r.Error = result.Outcome(message); {
	case result.Cancelled:
		r.Outcome, r.Error = model.AttemptCancelled, ""
	case result.Overdue:
		r.Outcome, r.Error = model.AttemptTimeout, ""
	}
	if r.Tail = []byte(message); r.Outcome != model.AttemptSucceeded {
		r.ExitCode = -1
	}
	return r
}

// loseCall applies a node's report that the result of a call is lost.
func loseCall(c *change, old *model.Shard, r *AttemptReport) error {
	if !old.State.Held() || old.Current.Call.HasResult() { // the callback has overtaken the report
		return loseAttempt(c, old, model.AttemptLost, r.Error, r.EndedAt)
	}
	if old.State != model.ShardRunning {
		old = markStarted(c, old, r.StartedAt)
	}
	s := *old
	keepEnd(c, &s.Current, r)
	return loseAttemptFor(c, &s, model.AttemptLost, r.Error, model.ReasonResultLost, r.EndedAt)
}

func applyHandOverCalls(c *change, cmd *HandOverCalls) (any, error) {
	return eachItem(c, cmd.Items, func(p *Placement) error { return handOverCall(c, cmd.From, p, cmd.At) }), nil
}

func handOverCall(c *change, from string, p *Placement, at model.Time) error {
	old, node := c.Shard(p.RunID, p.Task, p.Shard), c.Node(p.Node)
	switch {
	case old == nil || !old.State.Held() || old.Current.Number != p.Attempt || old.Current.Node != from || !old.Current.Call.WasSent():
		return model.ErrStale
	case node == nil || node.Worker || node.Incarnation != p.Incarnation || node.Status != model.NodeReady:
		return model.ErrStale
	case old.State != model.ShardRunning: // the callback has overtaken the report of the start
		old = markStarted(c, old, min(at, max(old.Current.ArmedAt, c.Run(old.RunID).StartFrom(old))))
	}
	s := *old
	s.Current.Node, s.Current.Incarnation, s.Current.Placed = p.Node, p.Incarnation, c.clip(p.Reason, model.MaxErrorText)
	c.putShard(&s)
	addNode(c, c.Run(s.RunID), p.Node)
	return nil
}
