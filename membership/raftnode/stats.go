package raftnode

import (
	"slices"
	"strconv"
	"time"
)

// statsWindow is the number of recent writes from which percentiles are computed.
const statsWindow = 512

// syncsPerWrite is the number of fsyncs in a bbolt transaction: one for the data pages and one for the meta page. It
// ignores the extra fsync when the file grows, which happens every 16 MiB.
const syncsPerWrite = 2

// Stats holds the statistics of a node. The durations of writes include the fsync.
type Stats struct {
	// P99 is the 99th percentile of the last statsWindow writes.
	P99 time.Duration
	// Entries and Bytes count the entries appended to the log. Bytes excludes the overhead of Raft and the store.
	Entries, Bytes uint64
	// Syncs counts the calls of fdatasync.
	Syncs uint64
	// Sent counts raft's requests to other nodes.
	Sent Messages
	// Timings are the timings that the node currently uses.
	Timings Timings
}

// writeTimes counts writes and keeps their recent durations. guard.mu protects it.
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

// percentile returns the pth percentile of a sorted, non-empty slice. It rounds up, so the 99th percentile of twenty
// samples is the largest.
func percentile(sorted []time.Duration, p int) time.Duration {
	i := (len(sorted)*p + 99) / 100
	return sorted[max(i, 1)-1]
}

// LastLogTerm returns the term of the last entry in this node's log or snapshot.
func (n *Node) LastLogTerm() (term uint64) {
	stats := n.Raft().Stats()
	for _, key := range []string{"last_log_term", "last_snapshot_term"} {
		value, _ := strconv.ParseUint(stats[key], 10, 64) // cannot fail, because Raft formatted the number
		term = max(term, value)
	}
	return term
}
