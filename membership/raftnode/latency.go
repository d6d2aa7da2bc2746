package raftnode

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// latencyWindow is the number of recent writes whose median is computed. The median is 0 until over half have occurred.
	latencyWindow = 9
	// maxTimedBytes is the size limit for writes that count as latency samples. Larger writes measure throughput instead.
	maxTimedBytes = 256 << 10
	// probeRounds is the interval between test writes to an idle, slow disk, in heartbeat intervals: five seconds by default.
	probeRounds = 40
)

// probeKey is the stable store key that test writes use to measure the disk's latency. Nothing reads it.
var probeKey = []byte("DiskProbe")

// writeLatency holds the durations of the latest small writes. It is safe for concurrent use.
type writeLatency struct {
	mu     sync.Mutex
	ring   [latencyWindow]time.Duration
	writes uint64
}

func (w *writeLatency) add(d time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ring[w.writes%latencyWindow] = d
	w.writes++
}

func (w *writeLatency) count() uint64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.writes
}

// median returns the median duration of the recent writes, or zero if there have been too few.
func (w *writeLatency) median() time.Duration {
	w.mu.Lock()
	ring := w.ring
	w.mu.Unlock()
	slices.Sort(ring[:])
	return ring[latencyWindow/2]
}

// probeSlowDisk makes periodic test writes while the node is idle and its disk seems slow, until ctx ends. Otherwise an
// idle node would report the disk as slow long after it has recovered. A fast disk is never probed.
func (n *Node) probeSlowDisk(ctx context.Context, store raft.StableStore) {
	for before := uint64(0); tick.Wait(ctx, probeRounds*n.pacer.round()); before = n.guard.latency.count() {
		if n.guard.latency.count() == before && n.expectedWrite() > time.Duration(model.FastLogWrite) {
			// The error is ignored here, because the guard itself reports a failed write.
			_ = n.guard.doTimed("probe the disk", 0, func() error { return store.Set(probeKey, sealValue(probeKey, []byte{1})) })
		}
	}
}
