package proc

import (
	"slices"
	"time"
)

// pullPoll is how often an attempt with an idle timeout checks whether its container has started.
const pullPoll = 250 * time.Millisecond

// idleWatch is the state of an attempt's idle timeout. The lock of the attempt guards it.
type idleWatch struct {
	limit time.Duration
	// alert is true if reaching the limit is only reported, instead of killing the attempt.
	alert bool
	timer *time.Timer
	// pulling is true until the attempt's container has started. Time spent pulling the image does not count as idle.
	pulling bool
	reached bool
}

// watchIdle starts the idle timeout of a newly started attempt, if it has one. Resetting the timer on each write would
// be expensive for a verbose task, so the timer instead reschedules itself for the remaining time when it fires.
func (a *attempt) watchIdle(req *StartRequest) {
	if req.IdleTimeout == 0 {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.idle = idleWatch{limit: req.IdleTimeout, alert: req.IdleAlert, pulling: a.container}
	a.idle.timer = time.AfterFunc(min(req.IdleTimeout, pullPoll), func() {
		if a.checkIdle() {
			a.kill(ReasonIdle)
		}
	})
}

// checkIdle reports whether the attempt must be killed for printing nothing. It resets the timer if time remains.
func (a *attempt) checkIdle() (stop bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.exited || a.state != Running { // return early, because the pipes may already be closed
		return false
	}
	now, w := time.Now(), &a.idle
	switch {
	case w.pulling: // the attempt's cgroup stays empty until the image is pulled and the container starts
		w.pulling = len(a.group.Members()) == 0
		a.out.activity.restart(now)
	case slices.ContainsFunc(a.pipes, (*pipe).hasUnread): // the task has printed, but its output is still unread
		a.out.activity.restart(now)
	}
	left := w.limit - a.out.activity.silence(now)
	switch {
	case w.pulling:
		w.timer.Reset(pullPoll)
	case left > 0:
		w.timer.Reset(left)
	default:
		w.reached = w.alert
		return !w.alert
	}
	return false
}
