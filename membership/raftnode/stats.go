package raftnode

import (
	"slices"
	"strconv"
	"time"
)

// statsWindow is how many writes the percentiles look back on.
const statsWindow = 512

// syncsPerWrite: bbolt syncs the pages of a transaction, then the header that
// makes them valid. (It syncs once more when the file grows, every 16 MiB.)
const syncsPerWrite = 2

// Stats describes the store of a node. Durations of writes include the fsync.
type Stats struct {
	// P99 is the 99th percentile of the last statsWindow writes.
	P99 time.Duration
	// Entries and Bytes count what was appended to the log: the data of commands,
	// without what raft and the store put around it.
	Entries, Bytes uint64
	// Syncs counts the calls of fdatasync.
	Syncs uint64
	// Sent counts raft's requests to other nodes.
	Sent Messages
	// Timings are the timings in force.
	Timings Timings
}

// writeTimes is guarded by the mutex of its owner.
type writeTimes struct {
	writes, errors uint64
	ring           [statsWindow]time.Duration
}

func (w *writeTimes) add(d time.Duration, failed bool) {
	w.ring[w.writes%statsWindow] = d
	w.writes++
	if failed {
		w.errors++
	}
}

func (w *writeTimes) stats() Stats {
	s := Stats{Syncs: syncsPerWrite * (w.writes - w.errors)}
	if w.writes > 0 {
		s.P99 = percentile(slices.Sorted(slices.Values(w.ring[:min(w.writes, statsWindow)])), 99)
	}
	return s
}

// percentile takes a sorted slice that is not empty, and rounds up: of twenty
// samples the 99th percentile is the slowest.
func percentile(sorted []time.Duration, p int) time.Duration {
	i := (len(sorted)*p + 99) / 100
	return sorted[max(i, 1)-1]
}

// LastLogTerm returns the term of the last entry in this node's log or snapshot.
func (n *Node) LastLogTerm() (term uint64) {
	stats := n.Raft().Stats()
	for _, key := range []string{"last_log_term", "last_snapshot_term"} {
		value, _ := strconv.ParseUint(stats[key], 10, 64) // Raft has formatted the number itself
		term = max(term, value)
	}
	return term
}
