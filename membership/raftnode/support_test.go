package raftnode

import "time"

// SlowTimings suit a slower disk. A node lengthens its timings by itself, so few callers need them.
func SlowTimings() Timings {
	return Timings{
		Heartbeat:   time.Second,
		Election:    time.Second,
		LeaderLease: 900 * time.Millisecond,
		Round:       FastTimings().LeaderLease / 2, // each node chooses its own timings, and followers may have those
		Commit:      300 * time.Millisecond,
	}
}
