// Package tick aligns periodic work, so that a node wakes up less often. It also provides [Sleep], which returns early
// when its context is canceled, and [Wake].
//
// Waking a process costs far more than the work of most periodic loops. The loops therefore count their periods from a
// common origin on the wall clock instead of from their own start. Loops whose periods are multiples of [Base] then
// wake up together, and at the same time as messages from other nodes arrive.
//
// Only efficiency depends on the wall clock. If the clock is stepped, one period is shorter.
package tick

import (
	"context"
	"time"
)

// Base is the shortest period of a node at rest.
const Base = 125 * time.Millisecond

// origin lies behind the whole second, at which most jobs start.
const origin = Base * 3 / 4

// After returns a channel that receives once, at the next multiple of period, which is positive. That is
// at most a period from now.
func After(period time.Duration) <-chan time.Time { return Shifted(period, 0) }

// Shifted is [After] for periods that begin so many times [Base] later. It spreads what many nodes send to one.
func Shifted(period time.Duration, bases int) <-chan time.Time {
	since := time.Duration(time.Now().UnixNano()) - origin - time.Duration(bases)*Base
	return time.After(period - since.Abs()%period)
}

// Wait waits as [After] does. It returns false if ctx ends first.
func Wait(ctx context.Context, period time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-After(period):
		return true
	}
}
