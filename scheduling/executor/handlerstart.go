package executor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/scheduling/executor/xxljob"
	"github.com/rota-scheduler/rota/transport/tick"
)

// This file sends the calls of the xxl-job driver (rule 30). handlerfollow.go follows a call that has been sent.

// Handlers holds the dependencies that a server uses to call executors.
type Handlers struct {
	Store *fsm.Store
	// Token returns the access token of an app, or an error that explains how to provide it.
	Token func(v *fsm.View, app *model.ExecutorApp) (string, error)
	// transport replaces the network in tests.
	transport http.RoundTripper
}

// client returns a client with the current networks and token of an app.
func (h *Handlers) client(v *fsm.View, key model.JobKey) (*xxljob.Client, error) {
	app := v.ExecutorApp(key)
	if app == nil {
		return nil, errors.New(query.NoExecutorCause(v, key).Text)
	}
	token, err := h.Token(v, app)
	if err != nil {
		return nil, err
	}
	return xxljob.NewClient(cmp.Or(h.transport, xxljob.Transport(app)), token), nil
}

// calledNote begins the note that the process manager keeps before a call is sent.
const calledNote = "called "

func noteOf(to xxljob.Choice) []byte {
	return fmt.Appendf(nil, "%s%s %d", calledNote, to.Executor, to.Generation)
}

const (
	// busyPoll is the pause before a busy executor is asked again.
	busyPoll = 250 * time.Millisecond
	// busyGrace is how long an executor may be busy with an attempt that the log does not show as running. It is
	// well below the length of a lease.
	busyGrace = time.Second
	// maxBusyWait is how long an attempt waits for a running one before it asks the executors again.
	maxBusyWait = 2 * time.Second
)

var (
	// errDecideAgain means that nothing was sent, and that the conditions of a start must be checked anew.
	errDecideAgain = errors.New("decide again")
	errNoExecutor  = errors.New("no executor is registered")
)

// startHandler chooses an executor, notes the call, sends it, and follows it. task has its strings expanded.
func (e *Engine) startHandler(ctx context.Context, s *model.Shard, a *attempt, task *model.Task, expiry int64) {
	ref := s.Ref()
	if e.cfg.Handlers == nil || s.Current.Call == nil {
		e.failStart(ref, errors.New("this node cannot call executors"))
		return
	}
	call := newHandlerCall(s, task)
	e.mu.Lock()
	a.call = call
	e.mu.Unlock()
	e.starts.Go(func() {
		to, err := e.chooseExecutor(ctx, s, task.Handler.Routing)
		switch {
		case ctx.Err() != nil, errors.Is(err, errDecideAgain), !e.isArmed(ref), err == nil && e.cfg.Clock.Mono() >= expiry:
			e.decideAgain(ref, a)
		case errors.Is(err, errNoExecutor): // it waits in the queue, where its cause is shown
			e.giveBackCall(ctx, ref, a)
		case err != nil:
			e.failStart(ref, err)
		case e.sendCall(ctx, s, a, to, task.Handler, expiry):
			e.followCall(ctx, ref, a, call)
		}
	})
}

// isArmed reports whether the log still wants this agent to start an attempt. Choosing an executor can take seconds.
func (e *Engine) isArmed(ref model.AttemptRef) bool {
	s := e.cfg.State.Read().Shard(ref.RunID, ref.Task, ref.Shard)
	return s != nil && s.State == model.ShardArmed && s.Ref() == ref && !e.cfg.Lease.Dropped()
}

// target is the executor that an attempt has chosen.
type target struct {
	xxljob.Choice
	client *xxljob.Client
	// saidBusy is true if the executor claims to be busy with an attempt that the log does not show as running. Some
	// libraries never report that a job is idle again, so it is called anyway. It refuses the call if it is really busy.
	saidBusy bool
}

// chooseExecutor returns the executor for an attempt. It has no effect on any executor.
func (e *Engine) chooseExecutor(ctx context.Context, s *model.Shard, routing string) (to target, err error) {
	app := model.JobKey{Namespace: s.Namespace, Name: s.Current.Call.App}
	for began := e.cfg.Clock.Mono(); ; {
		v := e.cfg.Handlers.Store.Read()
		route := &xxljob.Route{Routing: routing, Executors: v.ExecutorAddresses(app), Assigned: s.Executor, JobID: model.HandlerJobID(s), Turn: s.Current.Call.Turn}
		if len(route.Executors) == 0 {
			return to, errNoExecutor
		}
		route.Generation = func(executor string) int { return e.nextGeneration(v, s, executor) }
		if routing == model.RoutingLeastBusy {
			route.Running = query.RunningCalls(v, app)
		}
		if to.client, err = e.cfg.Handlers.client(v, app); err != nil {
			return to, err
		}
		to.Choice, err = e.router.Choose(ctx, to.client, route)
		if err == nil && e.nextGeneration(e.cfg.Handlers.Store.Read(), s, to.Executor) > to.Generation {
			return to, errDecideAgain // the executor may be idle because of a kill that has happened meanwhile
		}
		if !errors.Is(err, xxljob.ErrBusy) {
			return to, err
		}
		if runsRival(e.cfg.Handlers.Store.Read(), s, to.Executor) {
			e.awaitCalls(ctx, s)
			return to, errDecideAgain
		}
		if to.saidBusy = time.Duration(e.cfg.Clock.Mono()-began) >= busyGrace; to.saidBusy {
			return to, nil
		}
		if !tick.Sleep(ctx, busyPoll) {
			return to, errDecideAgain
		}
	}
}

func (e *Engine) nextGeneration(v *fsm.View, s *model.Shard, executor string) int {
	return v.NextGeneration(s, executor, e.cfg.Clock.Now().Add(v.Correction()))
}

// runsRival reports whether the log shows that an executor is running the same shard of another run, or may be because
// that shard was armed first.
func runsRival(v *fsm.View, s *model.Shard, executor string) bool {
	for other := range v.RivalCalls(s) {
		armedFirst := cmp.Or(cmp.Compare(other.Current.Fence, s.Current.Fence), cmp.Compare(other.RunID, s.RunID)) < 0
		if at := other.Current.Call.Executor; at == executor || at == "" && armedFirst && mayStart(v, other) {
			return true
		}
	}
	return false
}

// mayStart reports whether a shard's run has no earlier run to wait for. A rival that is still waiting must not block
// the caller, because it may be waiting for the caller's run.
func mayStart(v *fsm.View, s *model.Shard) bool {
	run := v.Run(s.RunID)
	return run != nil && v.ConditionMet(run)
}

// awaitCalls waits until the executors should be asked again: soon after a rival call has ended or the attempt was
// retracted, and otherwise after maxBusyWait.
func (e *Engine) awaitCalls(ctx context.Context, s *model.Shard) {
	rivals := func() int { return len(slices.Collect(e.cfg.Handlers.Store.Read().RivalCalls(s))) }
	before := rivals()
	for range maxBusyWait / busyPoll {
		if !tick.Sleep(ctx, busyPoll) || !e.isArmed(s.Ref()) || rivals() < before {
			return
		}
	}
}

func (e *Engine) hasLease() bool {
	_, _, ok := e.cfg.Lease.Check(e.cfg.Clock.Mono(), e.cfg.State.Read().Index())
	return ok
}

// sendCall notes a call and sends it once. It reports whether the handler may be running; if not, it has dealt with
// the attempt.
func (e *Engine) sendCall(ctx context.Context, s *model.Shard, a *attempt, to target, h *model.Handler, expiry int64) bool {
	ref, call, client, executor := s.Ref(), a.call, to.client, to.Executor
	if err := e.cfg.Processes.Tombstone(ctx, ref.String(), noteOf(to.Choice)); err != nil {
		e.started(ctx, ref, a, err)
		return false
	}
	if call.began = e.cfg.Clock.Mono(); call.began >= expiry {
		e.queueReport(ref, tombstoned, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever})
		return false
	}
	jobID := model.JobIDOf(call.firstID, to.Generation)
	err := client.Run(ctx, executor, xxljob.Trigger{
		JobID: jobID, Handler: h.Name, Params: h.Params, LogID: call.log.ID, LogTime: call.log.Time, Index: s.Index, Total: max(s.Count, 1),
	})
	if _, refused := errors.AsType[*xxljob.RefusedError](err); refused || errors.Is(err, xxljob.ErrNotSent) {
		if to.saidBusy && !e.mayHaveLostRace(s, executor) {
			e.failStart(ref, fmt.Errorf("executor %s: %w; an earlier attempt of this task may still be running there", executor, err))
		} else if state, _ := client.Probe(ctx, executor, jobID); state == xxljob.Busy { // another attempt got there first
			e.queueReport(ref, tombstoned, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever})
		} else {
			e.failStart(ref, fmt.Errorf("executor %s: %w", executor, err))
		}
		return false
	}
	if call.unconfirmed = err != nil; call.unconfirmed && ctx.Err() == nil {
		e.cfg.Logger.Warn("an XXL-JOB executor did not confirm a call, so its handler may or may not be running; waiting for a result without sending the call again",
			"attempt", ref, "executor", executor, "error", err)
	}
	e.mu.Lock()
	call.log.Executor, call.generation, call.followed = executor, to.Generation, true
	e.mu.Unlock()
	e.started(ctx, ref, a, nil)
	return true
}

// mayHaveLostRace reports whether a busy executor may be running another run's call that is not in the log yet. It is
// false after a few such refusals, so that two attempts cannot yield to each other forever.
func (e *Engine) mayHaveLostRace(s *model.Shard, executor string) bool {
	const maxRefusals = 5
	recent := s.Past[max(len(s.Past)-maxRefusals, 0):]
	if len(recent) == maxRefusals && !slices.ContainsFunc(recent, func(a model.Attempt) bool { return a.Outcome != model.AttemptNever }) {
		return false
	}
	v := e.cfg.Handlers.Store.Read()
	for other := range v.RivalCalls(s) {
		if at := other.Current.Call.Executor; at == executor || at == "" && mayStart(v, other) {
			return true
		}
	}
	return false
}

// giveBackCall returns an attempt of which nothing was sent to the leader.
func (e *Engine) giveBackCall(ctx context.Context, ref model.AttemptRef, a *attempt) {
	if err := e.cfg.Processes.Tombstone(ctx, ref.String(), []byte(fsm.ReportNever)); err != nil {
		e.started(ctx, ref, a, err)
		return
	}
	e.queueReport(ref, tombstoned, fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportNever})
}

// decideAgain forgets an attempt that has not started, so that the next reconcile treats it as new.
func (e *Engine) decideAgain(ref model.AttemptRef, a *attempt) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.attempts[ref] == a && a.state == starting {
		e.busy -= a.weight
		e.deleteAttemptLocked(ref)
	}
	e.wakeReconcilerLocked()
}

// adoptedCall returns the attempt for a note that an earlier agent has left before it sent a call. The reconciler
// follows it once the log shows that this node still holds it.
func adoptedCall(st *proc.Status) *attempt {
	call := &handlerCall{}
	_, _ = fmt.Sscan(string(st.Note[len(calledNote):]), &call.log.Executor, &call.generation) // noteOf has written it
	return &attempt{state: live, call: call}
}
