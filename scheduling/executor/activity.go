package executor

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/executor/proc"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// observeEvery is how often the process manager is asked for progress and idle attempts while any attempt runs.
	observeEvery = time.Second
	// observeTimeout bounds one such call.
	observeTimeout = 5 * time.Second
	// repeatProgress is how often unchanged progress is sent again, because heartbeats get lost and leaders change.
	repeatProgress = 5 * time.Second
)

// ErrNotRunning means that this node has no running process for an attempt.
var ErrNotRunning = errors.New("it has no running process there")

// trackedProgress is the latest progress of an attempt.
type trackedProgress struct {
	model.Progress
	// sentAt is the monotonic time at which any progress of the attempt was last sent, or 0.
	sentAt  int64
	changed bool
}

// observeLoop collects progress reports and idle alerts. It sleeps while nothing runs.
func (e *Engine) observeLoop(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-e.observe:
		}
		for busy := true; busy; {
			if !tick.Sleep(ctx, observeEvery) {
				return nil
			}
			if busy = e.pruneProgress(); busy {
				e.takeUpdates(ctx)
			}
		}
	}
}

// pruneProgress forgets the progress of attempts that have ended, and reports whether any attempt still runs.
func (e *Engine) pruneProgress() (busy bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	maps.DeleteFunc(e.progress, func(ref model.AttemptRef, _ *trackedProgress) bool {
		return e.attempts[ref] == nil || e.attempts[ref].state != live
	})
	for _, a := range e.attempts {
		if a.state == live {
			return true
		}
	}
	return false
}

func (e *Engine) takeUpdates(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, observeTimeout)
	defer cancel()
	updates, err := e.cfg.Processes.Updates(ctx)
	if err != nil {
		e.cfg.Logger.Debug("cannot read the progress of attempts", "error", err)
	}
	for _, u := range updates {
		if ref, err := fsm.ParseAttemptRef(u.ID); err == nil { // notify commands have other IDs
			e.takeUpdate(ref, u)
		}
	}
}

func (e *Engine) takeUpdate(ref model.AttemptRef, u proc.Update) {
	alert := u.Idle && owesIdleReport(e.cfg.State.Read().Shard(ref.RunID, ref.Task, ref.Shard), ref)
	e.mu.Lock()
	defer e.mu.Unlock()
	a := e.attempts[ref]
	if a == nil || a.state != live {
		return
	}
	if alert && a.report == nil {
		a.report, a.sentAt = &fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportIdle}, 0
		tick.Wake(e.send)
		e.wakeReconcilerLocked() // the log may already show a report of an earlier agent
	}
	if u.Progress == nil {
		return
	}
	if known := e.progress[ref]; known == nil {
		e.progress[ref] = &trackedProgress{Progress: *u.Progress, changed: true}
	} else if known.Progress != *u.Progress {
		known.Progress, known.changed = *u.Progress, true
	}
}

// owesIdleReport reports whether the log would accept an idle report for an attempt. s may be nil.
func owesIdleReport(s *model.Shard, ref model.AttemptRef) bool {
	return s != nil && s.Ref() == ref && s.State == model.ShardRunning && !s.Current.WasIdle
}

// TakeProgress returns the progress that the next heartbeat should carry, and counts it as sent. If more is due than a
// heartbeat may carry, the attempts take turns.
func (e *Engine) TakeProgress() []model.AttemptProgress {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.progress) == 0 {
		return nil
	}
	now := e.cfg.Clock.Mono()
	var due []model.AttemptProgress
	for ref, p := range e.progress {
		if p.changed || now-p.sentAt >= int64(repeatProgress) {
			due = append(due, model.AttemptProgress{Attempt: ref, Progress: p.Progress})
		}
	}
	slices.SortFunc(due, func(a, b model.AttemptProgress) int {
		return cmp.Compare(e.progress[a.Attempt].sentAt, e.progress[b.Attempt].sentAt)
	})
	due = due[:min(len(due), model.MaxHeartbeatProgress)]
	for i := range due {
		p := e.progress[due[i].Attempt]
		p.sentAt, p.changed = now, false
	}
	return due
}

// Activity returns what an attempt that runs on this node is printing. Errors: ErrNotRunning, and those of the process
// manager.
func (e *Engine) Activity(ctx context.Context, ref model.AttemptRef) (model.Activity, error) {
	activity, err := e.cfg.Processes.Activity(ctx, ref.String())
	if errors.Is(err, proc.ErrUnknown) {
		err = ErrNotRunning
	}
	return activity, err
}
