package tick

import (
	"context"
	"time"
)

// Sleep pauses for d, or until ctx ends. It returns false if ctx has ended, even if d has also
// passed. Unlike [Wait], it measures d from the time of the call.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}

// Wake wakes the loop that receives from ch, and never blocks. If ch has a buffer of one, no wake-up is lost, and those
// that arrive while the loop is busy count as one.
func Wake(ch chan<- struct{}) {
	select {
	case ch <- struct{}{}:
	default:
	}
}

// Closed reports whether ch is closed, and never blocks. Nothing may be sent on ch.
func Closed(ch <-chan struct{}) bool {
	select {
	case <-ch:
		return true
	default:
		return false
	}
}
