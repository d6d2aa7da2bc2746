package executor

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// resendAfter is when a report that the log does not show yet goes out again.
	resendAfter = time.Second
	// startedHold is how long the report of a start waits for the end, which says
	// both: most jobs are short, and each report is work for every node.
	startedHold = 50 * time.Millisecond
	// replayPause is how often a report that waits for the log is checked.
	replayPause = 20 * time.Millisecond
	// startTimeout is how long reports wait for starts; loneTimeout, where each
	// is of a run that is nothing but this attempt, so that no other task waits
	// for it. startPoll is how often that is checked, slowPoll once they have
	// waited for startTimeout: each check goes over all that is known here.
	startTimeout = 50 * time.Millisecond
	loneTimeout  = 250 * time.Millisecond
	startPoll    = 4 * time.Millisecond
	slowPoll     = 20 * time.Millisecond
	// backlog is with how many starts under way all reports wait up to loneTimeout: work
	// that they would bring here could only queue up, and each costs an entry of the log
	// and another for what is placed then. The last of the starts bridge the time for both.
	backlog = 16
	// reportTimeout bounds one call to the leader.
	reportTimeout = 5 * time.Second
	// maxReports bounds one call; what is left follows at once. maxReportBytes
	// does so for the outputs and lists that reports carry; one may exceed it.
	maxReports     = 500
	maxReportBytes = 1 << 20
)

// report sends what the leader must hear. While one call is under way the next
// reports gather, so that a busy node costs few calls and few log entries.
func (e *Engine) report(ctx context.Context) error {
	for {
		var again <-chan time.Time
		if pause, ok := e.nextReport(); ok {
			again = time.After(pause)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-e.send:
		case <-again:
		}
		e.awaitStarts(ctx)
		for e.sendReports(ctx) {
		}
	}
}

// awaitStarts waits a moment for the starts that are under way: when many are due
// at once they have the machine to themselves, and their reports go together.
func (e *Engine) awaitStarts(ctx context.Context) {
	pause := startPoll
	for waited := time.Duration(0); waited < loneTimeout; waited += pause {
		starts, urgent := e.underWay()
		if starts == 0 || (urgent && waited >= startTimeout && starts < backlog) {
			return
		}
		if waited >= startTimeout {
			pause = slowPoll
		}
		if !tick.Sleep(ctx, pause) {
			return
		}
	}
}

// underWay returns how many starts are under way, and reports whether another task
// may wait for something that there is to report.
func (e *Engine) underWay() (starts int, urgent bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, a := range e.attempts {
		if a.state == starting && a.call == nil { // an executor may take seconds to respond
			starts++
		}
		urgent = urgent || (a.report != nil && !a.alone)
	}
	return starts, urgent
}

// nextReport returns how long until a report is due that is not new, if there is
// one.
func (e *Engine) nextReport() (time.Duration, bool) {
	now := e.cfg.Clock.Mono()
	e.mu.Lock()
	defer e.mu.Unlock()
	var next time.Duration
	found := false
	for _, a := range e.attempts {
		if a.report == nil {
			continue
		}
		pause := resendAfter
		switch {
		case a.uncollected:
			pause = replayPause
		case a.sentAt == 0:
			pause = max(time.Duration(a.holdUntil-now), 0)
		}
		if !found || pause < next {
			next, found = pause, true
		}
	}
	return next, found
}

// sendReports makes one call, and reports whether there may be more to send now.
func (e *Engine) sendReports(ctx context.Context) bool {
	e.collectEnded()
	reports, more := e.outbox()
	if len(reports) == 0 {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	if err := e.cfg.Report(ctx, reports); err != nil {
		if ctx.Err() == nil {
			e.cfg.Logger.Debug("the leader did not accept reports about attempts; sending them again", "reports", len(reports), "error", err)
		}
		return false
	}
	return more
}

// outbox returns the reports that are new or overdue, up to the bound.
func (e *Engine) outbox() (reports []fsm.AttemptReport, more bool) {
	now := e.cfg.Clock.Mono()
	e.mu.Lock()
	defer e.mu.Unlock()
	size := 0
	for _, a := range e.attempts {
		if a.report == nil || a.uncollected || now < a.holdUntil || (a.sentAt != 0 && now-a.sentAt < int64(resendAfter)) {
			continue
		}
		size += sizeOf(a.report)
		if len(reports) == maxReports || (len(reports) > 0 && size > maxReportBytes) {
			return reports, true
		}
		a.sentAt = now
		reports = append(reports, *a.report)
	}
	return reports, false
}

// sizeOf returns about how many bytes a report carries.
func sizeOf(r *fsm.AttemptReport) int {
	size := len(r.Tail) + len(r.ErrorLine) + len(r.Error) + len(r.Output) + len(r.Unread)
	for _, item := range r.Items {
		size += len(item)
	}
	if m := r.Masked; m != nil {
		size += len(m.Output) + model.TotalBytes(m.Items) + model.TotalBytes(m.OutputSecrets) + model.TotalBytes(m.ItemSecrets)
	}
	return size
}

// Load returns the weight of what is starting or runs here.
func (e *Engine) Load() int {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.busy
}

// Flush waits until every report has been sent and shows in the log, or ctx ends.
func (e *Engine) Flush(ctx context.Context) {
	e.wakeReconciler()
	tick.Wake(e.send)
	for e.hasUnreported() {
		if !tick.Sleep(ctx, flushPoll) {
			return
		}
	}
}

// Retract gives up what is armed here, and returns when the log shows that, or
// when ctx ends. The lease must have been dropped before (rule 7).
func (e *Engine) Retract(ctx context.Context) {
	e.wakeReconciler()
	for e.holdsUnstarted() {
		if !tick.Sleep(ctx, flushPoll) {
			return
		}
	}
}

func (e *Engine) holdsUnstarted() bool {
	for s := range e.cfg.State.Read().Held() {
		if s.State != model.ShardRunning {
			return true
		}
	}
	return false
}

const flushPoll = 10 * time.Millisecond

func (e *Engine) hasUnreported() bool {
	v := e.cfg.State.Read()
	e.mu.Lock()
	defer e.mu.Unlock()
	for ref, a := range e.attempts {
		if a.report == nil {
			continue
		}
		if s := v.Shard(ref.RunID, ref.Task, ref.Shard); s != nil && s.State.Held() && s.Ref() == ref {
			return true
		}
	}
	return false
}
