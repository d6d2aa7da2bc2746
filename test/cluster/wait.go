package cluster

import (
	"context"
	"fmt"
	"testing"
	"time"
)

// The bounds of the pause between two checks of a condition.
const (
	minPollPause = 10 * time.Millisecond
	maxPollPause = 100 * time.Millisecond
)

// pollPause returns the pause after a check that took cost, in a wait that has lasted for waited. Cheap conditions are
// checked often. Expensive ones, such as those that run a command, would then occupy a processor, so their pause grows
// to a tenth of the wait.
func pollPause(cost, waited time.Duration) time.Duration {
	return max(minPollPause, min(20*cost, waited/10, maxPollPause))
}

// Eventually looks until cond returns nil. It fails the test, with cond's last
// error, when that does not happen in time.
func Eventually(t testing.TB, within time.Duration, what string, cond func() error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), within)
	defer cancel()
	if err := Poll(ctx, cond); err != nil {
		t.Fatalf("not within %s: %s: %v", within, what, err)
	}
}

// Poll looks until cond returns nil, or ctx ends: then it returns cond's last
// error.
func Poll(ctx context.Context, cond func() error) error {
	began := time.Now()
	for {
		checked := time.Now()
		err := cond()
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%w (%w)", err, ctx.Err())
		case <-time.After(pollPause(time.Since(checked), time.Since(began))):
		}
	}
}

// Until returns when the wall clock shows t.
func Until(tb testing.TB, t time.Time) {
	tb.Helper()
	timer := time.NewTimer(time.Until(t))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-tb.Context().Done():
		tb.Fatalf("the test ended before %s", t)
	}
}
