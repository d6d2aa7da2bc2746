package model

import (
	"cmp"
	"time"
)

// LongestDefaultStopAfter is the longest time for which a task that sets no stop_after continues without contact.
const LongestDefaultStopAfter = Duration(10 * time.Minute)

// StopAfterRange bounds the time for which a process continues after its node's last contact with the leader. The
// supervisor and the leader both use it, so that they agree on when the process stops (rules 19 and 27).
type StopAfterRange struct {
	Lower Duration
	// Upper has no effect unless it is above Lower.
	Upper Duration
}

// ForAge returns the time for a process that had been running for age at the last contact. The result never decreases
// as age grows, so a leader that overestimates the age waits longer than the node does.
func (r StopAfterRange) ForAge(age Duration) Duration { return max(r.Lower, min(age, r.Upper)) }

// StopAfterRange returns the range of an attempt of the given task. fallback is the cluster's default stop_after.
func (a *Attempt) StopAfterRange(t *Task, fallback Duration) StopAfterRange {
	lower := cmp.Or(a.StopAfterLower, t.StopAfter, fallback)
	return StopAfterRange{Lower: lower, Upper: max(lower, a.StopAfterUpper)}
}

// HasDefaultStopAfter reports whether the task has a process that stops without contact, and sets no time for that.
func (t *Task) HasDefaultStopAfter() bool {
	return t.StopAfter == 0 && t.DriverKind().Process && !t.WaitsForNode()
}

// MayRunTwice reports whether an attempt may start while an earlier one may still be running. That is not true of a task
// that uses a pool, because two attempts could exceed the pool's limit.
func (t *Task) MayRunTwice() bool { return t.Idempotent && len(t.Pools) == 0 }
