package executor

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/scheduling/executor/httpcall"
	"github.com/rota-scheduler/rota/scheduling/executor/outputfs"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/transport/tick"
)

// This file implements a node's part of rule 38. It never sends a call, so any server can run it for any call that has
// been sent.

const (
	// A handler's log is fetched every minLogPoll while it grows, and at least every maxLogPoll.
	minLogPoll = time.Second
	maxLogPoll = 5 * time.Second
	// lostAfter is how long an executor may be idle or gone before the result of its handler counts as lost. A Java
	// executor repeats a failed callback at least twice in that time.
	lostAfter = 90 * time.Second
)

// handlerCall holds a node's state for one attempt of the xxl-job driver.
//
// Engine.mu guards followed, result, missing and stopAs. Until followed is set, it also guards log.Executor and
// generation. Only the goroutine that follows the call uses the other fields.
type handlerCall struct {
	app model.JobKey
	// firstID and generation determine the jobId.
	firstID    int32
	generation int
	log        xxljob.Log
	task       *model.Task
	// began is the monotonic time at which the call was sent. adopted is true if another agent sent it, and
	// mayBeKilled if that agent had a reason to kill the handler, or this one has sent a kill.
	began                int64
	adopted, mayBeKilled bool
	// startedBy is an upper bound for the start if the log has only a lower bound, and otherwise 0.
	startedBy model.Time
	// unconfirmed is true while the executor may have yet to read the call, so that being idle means nothing.
	unconfirmed bool

	followed bool
	result   *model.HandlerResult
	// missing explains why the copy of the log is incomplete at the moment, or is empty.
	missing string
	// stopAs is the outcome of an attempt that is stopped by closing cancelled.
	stopAs string
	// changed signals that result is set. Closing cancelled stops the handler, and closing dropped stops following it.
	changed            chan struct{}
	cancelled, dropped chan struct{}
}

func newHandlerCall(s *model.Shard, task *model.Task) *handlerCall {
	c := s.Current.Call
	return &handlerCall{
		app: model.JobKey{Namespace: s.Namespace, Name: c.App}, firstID: model.HandlerJobID(s), generation: c.Generation, task: task,
		log:     xxljob.Log{Executor: c.Executor, ID: c.LogID, Time: c.LogTime.Time().UnixMilli()},
		changed: make(chan struct{}, 1), cancelled: make(chan struct{}), dropped: make(chan struct{}),
	}
}

func (c *handlerCall) jobID() int32 { return model.JobIDOf(c.firstID, c.generation) }

// identifyIn adds to a report what another server needs to follow the call.
func (c *handlerCall) identifyIn(r *fsm.AttemptReport) {
	r.Executor, r.Generation = c.log.Executor, c.generation
}

// adoptCall follows a call that an earlier agent or another server has sent. known is the attempt that adoptedCall
// has made, or nil.
func (e *Engine) adoptCall(ctx context.Context, v nodestate.View, s *model.Shard, known *attempt, rc *reconciliation) {
	run, definition := v.Run(s.RunID), v.Definition(s)
	if run == nil || definition == nil || s.Current.Call == nil || e.cfg.Handlers == nil {
		return
	}
	call := newHandlerCall(s, definition.Task)
	earliest := max(s.Current.ArmedAt, run.StartFrom(s))
	startedAt := min(rc.now, cmp.Or(s.Current.StartedAt, earliest))
	if startedAt <= earliest {
		call.startedBy = rc.now
	}
	call.began, call.adopted, call.followed = e.cfg.Clock.Mono()-int64(rc.now-startedAt), true, true
	call.mayBeKilled = s.Why == model.WhyCancel || s.Why == model.WhyDrain || call.task.Timeout > 0 && rc.now >= startedAt.Add(call.task.Timeout)
	dir := outputfs.Attempt{AttemptRef: s.Ref(), RunIndex: run.CreateIndex}.Locate(e.cfg.OutputDir) // an earlier version may have begun the call
	a := &attempt{state: live, call: call, weight: s.Weight, dir: dir, heldRound: e.round}
	e.mu.Lock()
	if known != nil && call.log.Executor == "" {
		call.log.Executor, call.generation = known.call.log.Executor, known.call.generation
	}
	if s.State != model.ShardRunning {
		a.report = &fsm.AttemptReport{AttemptRef: s.Ref(), Kind: fsm.ReportStarted, StartedAt: startedAt.Add(-rc.correction)}
		call.identifyIn(a.report)
		tick.Wake(e.send)
	}
	e.putAttemptLocked(s.Ref(), a)
	e.busy += a.weight
	e.mu.Unlock()
	e.watchOutput(dir)
	e.reconcileKnown(ctx, s, a, rc)
	e.starts.Go(func() { e.followCall(ctx, s.Ref(), a, call) })
}

// awaitsFollower reports whether an attempt is a call that was adopted from its note, and is not followed yet. The caller
// holds the executor's lock.
func (a *attempt) awaitsFollower() bool { return a.state == live && a.call != nil && !a.call.followed }

// stopCallLocked asks the handler of a call to stop. If the log has taken the attempt from this node, it only stops
// following the call, because another server may follow it now.
func (e *Engine) stopCallLocked(a *attempt, reason string) {
	switch {
	case a.awaitsFollower():
		a.state, a.report = tombstoned, nil
		e.wakeReconcilerLocked()
	case reason == proc.ReasonLost:
		closeOnce(a.call.dropped)
	case reason == reasonDrained:
		a.call.stopAs = model.AttemptKilled
		closeOnce(a.call.cancelled)
	default:
		a.call.stopAs = model.AttemptCancelled
		closeOnce(a.call.cancelled)
	}
}

func closeOnce(ch chan struct{}) {
	if !tick.Closed(ch) {
		close(ch)
	}
}

// follower is the state of the goroutine that follows one call.
type follower struct {
	*handlerCall
	e       *Engine
	ref     model.AttemptRef
	dir     string
	secrets []string
	output  *proc.Recorder // nil until there is something to store
	// fetchErr is the error of the last request for the log, unless the executor seems to keep no log.
	fetchErr error
	// copied is the offset in the output at which the lines of the executor's log end.
	copied int64

	// stopping is the outcome for which the handler is being stopped, or empty. killed is true once the executor has
	// accepted the request, and giveUpAt is the monotonic time until which its callback is awaited.
	stopping string
	killed   bool
	giveUpAt int64
	// silentSince is the monotonic time from which the executor has been idle or gone, or 0, and silence says which.
	silentSince int64
	silence     string
	// wasIdle is true once the executor has been seen idle, and superseded once it has accepted the same jobId for a later
	// run. In both cases a busy executor is running another attempt, which a kill would hit.
	wasIdle, superseded bool
}

// followCall copies the log of a call and enforces its timeout, until the attempt ends or leaves this node. A call that
// is still running when the agent stops is left to the next agent or to another server.
func (e *Engine) followCall(ctx context.Context, ref model.AttemptRef, a *attempt, call *handlerCall) {
	f := &follower{handlerCall: call, e: e, ref: ref, dir: a.dir, secrets: e.secretsOf(ref)}
	if f.adopted {
		f.resumeLog()
	}
	for pause := minLogPoll; ; {
		if ctx.Err() != nil || tick.Closed(f.dropped) {
			f.abandon(a)
			return
		}
		e.mu.Lock()
		result := f.result
		e.mu.Unlock()
		if f.checkStop(ctx, result); result != nil || f.stopping != "" && e.cfg.Clock.Mono() >= f.giveUpAt {
			f.finish(ctx, a, result)
			return
		}
		if !f.wait(ctx, pause) {
			continue
		}
		if pause = min(2*pause, maxLogPoll); f.copyLog(ctx) {
			pause, f.silentSince = minLogPoll, 0
		} else if f.stopping == "" && f.isLost(ctx) {
			f.reportLost(ctx)
			return
		}
	}
}

// wait returns true after the pause, and false as soon as something needs a decision.
func (f *follower) wait(ctx context.Context, pause time.Duration) bool {
	cancelled, now := f.cancelled, f.e.cfg.Clock.Mono()
	if f.stopping != "" {
		cancelled, pause = nil, min(minLogPoll, time.Duration(f.giveUpAt-now))
	} else if tick.Closed(cancelled) || f.isOverdue() { // the kill waits for a lease, or is not needed
		cancelled, pause = nil, minLogPoll
	} else if f.task.Timeout > 0 {
		pause = min(pause, time.Duration(f.began+int64(f.task.Timeout)-now))
	}
	select {
	case <-time.After(pause):
		return true
	case <-ctx.Done():
	case <-f.dropped:
	case <-f.changed:
	case <-cancelled:
	}
	return false
}

func (f *follower) isOverdue() bool {
	return f.task.Timeout > 0 && f.e.cfg.Clock.Mono()-f.began >= int64(f.task.Timeout)
}

// client returns nil if the executor cannot be called.
func (f *follower) client() *xxljob.Client {
	if f.log.Executor == "" { // only the callback shows that the call was sent
		return nil
	}
	client, _ := f.e.cfg.Handlers.client(f.e.cfg.Handlers.Store.Read(), f.app) // the handler's result arrives without it
	return client
}

// checkStop asks the executor to kill a handler that is cancelled, evicted or overdue. The request names only the jobId, so it
// needs a lease: a node that is cut off would otherwise kill a later run.
func (f *follower) checkStop(ctx context.Context, result *model.HandlerResult) {
	outcome := model.AttemptTimeout
	if tick.Closed(f.cancelled) {
		f.e.mu.Lock()
		outcome = f.stopAs
		f.e.mu.Unlock()
	} else if !f.isOverdue() {
		return
	}
	if result != nil || f.killed || !f.e.hasLease() || !f.e.holds(f.e.cfg.State.Read(), f.ref) {
		return
	}
	if !f.hasEnded() {
		f.probe(ctx)
	}
	if f.stopping == "" {
		if outcome == model.AttemptTimeout && f.hasEnded() {
			return // it has ended in time, and its callback may still arrive
		}
		f.stopping, f.giveUpAt = outcome, f.e.cfg.Clock.Mono()+int64(f.task.KillGrace())
	}
	if client := f.client(); client != nil && !f.hasEnded() {
		f.mayBeKilled = true // even if the response is lost
		f.killed = client.Kill(ctx, f.log.Executor, f.jobID()) == nil
	}
}

// hasEnded reports whether the executor is known to have finished this attempt.
func (f *follower) hasEnded() bool { return f.wasIdle || f.superseded }

// probe returns whether the executor is still running this attempt. reachable is false if it has not responded.
func (f *follower) probe(ctx context.Context) (state xxljob.State, reachable bool) {
	if client := f.client(); client != nil {
		var err error
		state, err = client.Probe(ctx, f.log.Executor, f.jobID())
		reachable = err == nil
	}
	v := f.e.cfg.Handlers.Store.Read()
	if s := v.Shard(f.ref.RunID, f.ref.Task, f.ref.Shard); s != nil && s.Current.StartedAt != 0 && state != xxljob.Idle {
		for other := range v.RivalCalls(s) {
			sameJobID := other.Current.Call.Executor == f.log.Executor && other.Current.Call.Generation == f.generation
			f.superseded = f.superseded || sameJobID && other.Current.StartedAt > max(s.Current.StartedAt, f.startedBy)
		}
	}
	if f.superseded {
		state = xxljob.Idle
	}
	f.unconfirmed = f.unconfirmed && state != xxljob.Busy
	f.wasIdle = f.wasIdle || state == xxljob.Idle && !f.unconfirmed
	return state, reachable
}

// isLost reports whether the executor has been idle, or unreachable and unregistered, for so long that no callback is
// expected any more. Time without a lease does not count, because no callback can be committed then.
func (f *follower) isLost(ctx context.Context) bool {
	state, reachable := f.probe(ctx)
	now, handlers := f.e.cfg.Clock.Mono(), f.e.cfg.Handlers
	switch {
	case !f.e.hasLease():
		f.silentSince = 0
		return false
	case state == xxljob.Idle:
		f.silence = "is not running the handler"
	case !reachable && handlers.Store.Read().Executor(f.app, f.log.Executor) == nil:
		f.silence = "is unreachable and no longer registered"
	default:
		f.silentSince = 0
		return false
	}
	f.silentSince = cmp.Or(f.silentSince, now)
	return time.Duration(now-f.silentSince) >= lostAfter
}

// finish ends the attempt. result is nil if the handler was told to stop, and has not called back.
func (f *follower) finish(ctx context.Context, a *attempt, result *model.HandlerResult) {
	endedAt := f.e.cfg.Clock.Mono()
	result, unreadable := f.open(result)
	f.finishLog(ctx, result)
	outcome, reason, note := f.stopping, "", ""
	answer := &httpcall.Result{}
	if unreadable != nil {
		outcome, reason = model.AttemptFailed, unreadable.Error()
	} else if result == nil && (f.killed || !f.hasEnded()) {
		note = "the executor has not confirmed that the handler has stopped, so it may still be running"
	} else if result != nil {
		answer.Body, answer.Cut = []byte(result.Message), result.Clipped
		outcome, reason = f.outcomeOf(result)
	}
	r := f.closeOutput()
	if r.Outcome, r.Error, r.Note, r.EndedMono = outcome, reason, note, endedAt; outcome != model.AttemptSucceeded {
		r.ExitCode = -1
	}
	if outcome == model.AttemptKilled {
		r.Reason = "it was drained, and no other server could take over the call"
	}
	f.e.warnMissingOutput(f.ref, r.OutputError)
	report := f.e.endReport(f.ref, &r)
	f.identifyIn(report)
	report.Fault = ""
	f.e.mu.Lock()
	a.answer = answer
	f.e.mu.Unlock()
	f.e.end(f.ref, report, printedBy(&r))
}

// open returns a result with its message, which may be sealed. It returns nil for nil.
func (f *follower) open(result *model.HandlerResult) (*model.HandlerResult, error) {
	if result == nil {
		return nil, nil
	}
	return f.e.cfg.Handlers.Store.Read().OpenResult(result)
}

// outcomeOf interprets a callback. Its code means nothing once the handler may have been killed.
func (f *follower) outcomeOf(result *model.HandlerResult) (outcome, reason string) {
	switch {
	case f.stopping == model.AttemptKilled && f.hasEnded() && !f.mayBeKilled: // it had ended before the drain
	case f.stopping != "":
		return f.stopping, ""
	case f.mayBeKilled && result.Evicted:
		return model.AttemptKilled, ""
	case f.mayBeKilled && result.Cancelled:
		return model.AttemptCancelled, ""
	case f.mayBeKilled && result.Overdue:
		return model.AttemptTimeout, ""
	}
	return result.Outcome(mask.New(f.secrets).Message(result.Message))
}

func (f *follower) reportLost(ctx context.Context) {
	f.finishLog(ctx, nil)
	r := f.closeOutput()
	r.Outcome, r.ExitCode = model.AttemptLost, -1
	r.Error = fmt.Sprintf("executor %s %s, and has reported no result", f.log.Executor, f.silence)
	report := f.e.endReport(f.ref, &r)
	f.identifyIn(report)
	report.Kind = fsm.ReportLost
	f.e.end(f.ref, report, printedBy(&r))
}

// abandon stops following the call without a report.
func (f *follower) abandon(a *attempt) {
	f.closeOutput()
	f.e.mu.Lock()
	defer f.e.mu.Unlock()
	if a.state == live {
		f.e.busy -= a.weight
		a.state, a.report = tombstoned, nil
	}
	f.e.wakeReconcilerLocked()
}
