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
	// latencyWindow is the number of recent writes from which the median is computed. More than half of them must exist.
	latencyWindow = 9
	// maxTimedBytes is the size up to which the duration of a write shows the disk's latency, not its throughput.
	maxTimedBytes = 256 << 10
	// probeRounds is the number of heartbeat rounds between two probes of an idle, slow disk: five seconds by default.
	probeRounds = 40
)

// probeKey is the key in the stable store that probes write to. Nothing reads it.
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

// probeSlowDisk writes to a disk that seems slow whenever the node is idle, until ctx ends. Otherwise an idle node
// would report the disk as slow long after it has recovered. A fast disk is never probed.
func (n *Node) probeSlowDisk(ctx context.Context, store raft.StableStore) {
	for before := uint64(0); tick.Wait(ctx, probeRounds*n.pacer.round()); before = n.guard.latency.count() {
		if n.guard.latency.count() == before && n.expectedWrite() > time.Duration(model.FastLogWrite) {
			// The error is ignored here, because the guard itself reports a failed write.
			_ = n.guard.doTimed("probe the disk", 0, func() error { return store.Set(probeKey, sealValue(probeKey, []byte{1})) })
		}
	}
}
