package app

import (
	"context"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// IsThrottled reports whether a server has refused a request only because it receives too many. The command's own
// [ReadAhead] may be the cause.
func IsThrottled(err error) bool {
	code := api.ErrorCode(err)
	return code == api.CodeBusy || code == api.CodeRateLimited
}

// ThrottleWait bounds how long a command repeats throttled requests. The requests share one [RetryTimeout], because a
// command may have thousands to send. The zero value is ready for use, and is safe for concurrent use.
type ThrottleWait struct {
	mu sync.Mutex
	// since is when a request was first throttled after the last one that was not. It is zero if none has been.
	since time.Time
}

// Retry takes the result of a request, and reports whether to repeat the request. If so, it pauses before it returns.
func (w *ThrottleWait) Retry(ctx context.Context, err error) bool {
	return w.record(err) && tick.Sleep(ctx, PollInterval)
}

// record notes the result of a request, and reports whether the request was throttled and time remains.
func (w *ThrottleWait) record(err error) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !IsThrottled(err) {
		w.since = time.Time{}
		return false
	}
	if w.since.IsZero() {
		w.since = time.Now()
	}
	return time.Since(w.since) < RetryTimeout
}
