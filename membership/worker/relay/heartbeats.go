package relay

import (
	"context"
	"math"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/nodeerrors"
	"github.com/rota-scheduler/rota/membership/worker/wire"
	"github.com/rota-scheduler/rota/transport/tick"
)

const (
	// batchesPerInterval is how many batches a relay sends in one heartbeat interval at most.
	batchesPerInterval = 20
	// batchIntervals is how many intervals the leader may take to respond. A later grant would be of little use.
	batchIntervals = 2
	// maxWaiting is how many heartbeats of one session may wait for the leader.
	maxWaiting = 2 * (batchIntervals + 1)
	// lagIntervals is for how many intervals the replica may be behind the leader before workers should leave (rule W6).
	lagIntervals = 4
)

// Heartbeat is a worker's heartbeat as the leader receives it.
type Heartbeat struct {
	Node        string `json:"n"`
	Incarnation uint64 `json:"i"`
	// StopAfterGrows repeats what the worker said when it connected. Only a leader of version 0.6.0 reads it.
	StopAfterGrows bool `json:"g,omitempty"`
	wire.Heartbeat
}

// Grants is the leader's response to a batch of heartbeats.
type Grants struct {
	// Now is the leader's cluster time, without its correction, when the batch arrived. Took is how long the leader
	// then needed.
	Now  model.Time    `json:"now"`
	Took time.Duration `json:"took"`
	// Index is the log index that the leader had applied.
	Index uint64 `json:"index"`
	// Leases are in the order of the heartbeats.
	Leases []model.Grant `json:"leases"`
}

// waiting is a heartbeat that has not been answered.
type waiting struct {
	session   *session
	heartbeat wire.Heartbeat
	received  int64 // mono
}

// batcher forwards heartbeats. One call for many workers costs the leader far less than a call for each.
type batcher struct {
	cfg  *Config
	wake chan struct{}

	mu    sync.Mutex
	queue []waiting
	// awaited is an index that the leader had applied at the monotonic time awaitedSince.
	awaited      uint64
	awaitedSince int64
}

func newBatcher(cfg *Config) *batcher { return &batcher{cfg: cfg, wake: make(chan struct{}, 1)} }

// add queues a heartbeat. It drops the heartbeat if the worker sends far too many.
func (b *batcher) add(s *session, hb wire.Heartbeat) {
	if s.heartbeats.Load() >= maxWaiting {
		return
	}
	s.heartbeats.Add(1)
	hb.Load, hb.Progress = trustedLoad(hb.Load), trustedProgress(hb.Progress)
	b.enqueue(waiting{s, hb, b.cfg.Mono()})
}

func (b *batcher) enqueue(heartbeats ...waiting) {
	b.mu.Lock()
	b.queue = append(b.queue, heartbeats...)
	b.mu.Unlock()
	tick.Wake(b.wake)
}

// maxZoneRelease bounds the release of time zone rules that a worker reports, in bytes.
const maxZoneRelease = 128

// trustedLoad returns the part of a load that a worker can measure, with values that JSON can carry. l may be nil.
func trustedLoad(l *model.NodeLoad) *model.NodeLoad {
	if l == nil {
		return nil
	}
	out := &model.NodeLoad{
		Cores: l.Cores, MemoryTotal: l.MemoryTotal, MemoryAvailable: l.MemoryAvailable, Weight: l.Weight,
		DiskTotal: l.DiskTotal, DiskAvailable: l.DiskAvailable, InodesTotal: l.InodesTotal, InodesAvailable: l.InodesAvailable,
		DiskNearlyFull: l.DiskNearlyFull, OutputCut: l.OutputCut, TimeZones: model.ClipWhole(l.TimeZones, maxZoneRelease),
		Findings: nodeerrors.OfWorker(l.Errors()),
	}
	if l.Average > 0 && l.Average < math.MaxInt32 {
		out.Average = l.Average
	}
	if c := l.Copies; c != nil {
		out.Copies = &model.OutputCopies{
			Waiting: max(c.Waiting, 0), Delay: max(c.Delay, 0), Error: model.ClipWhole(c.Error, model.MaxErrorText), TooLarge: c.TooLarge, Finished: c.Finished,
		}
		if c.NodeStatus.Drains() {
			out.Copies.NodeStatus = c.NodeStatus
		}
	}
	if p := l.Probe; p != nil {
		out.Probe = &model.Probe{Fault: p.Fault, At: p.At, Error: model.ClipWhole(p.Error, model.MaxErrorText)}
	}
	return out
}

// run sends batches until ctx ends. It does not wait for one batch before it sends the next, because the leader may be
// far away or may have stopped responding.
func (b *batcher) run(ctx context.Context) {
	var calls sync.WaitGroup
	defer calls.Wait()
	for {
		select {
		case <-ctx.Done():
			return
		case <-b.wake:
		}
		b.mu.Lock()
		batch := b.queue
		b.queue = nil
		b.mu.Unlock()
		if len(batch) > 0 {
			calls.Go(func() { b.forward(ctx, batch) })
			tick.Sleep(ctx, b.cfg.Interval/batchesPerInterval)
		}
	}
}

// forward asks the leader for the grants of a batch, and passes them on. A relay never grants by itself (rule W4).
func (b *batcher) forward(ctx context.Context, batch []waiting) {
	ctx, cancel := context.WithTimeout(ctx, batchIntervals*b.cfg.Interval)
	defer cancel()
	heartbeats := make([]Heartbeat, len(batch))
	for i, w := range batch {
		heartbeats[i] = Heartbeat{w.session.node, w.session.worker.Incarnation, w.session.worker.StopAfterGrows, w.heartbeat}
	}
	sent := b.cfg.Mono()
	grants, err := b.cfg.Leader.Heartbeats(ctx, heartbeats)
	received := b.cfg.Mono()
	if err != nil || len(grants.Leases) != len(batch) {
		b.retry(batch)
		return
	}
	lagging := b.isLagging(grants.Index, received)
	for i, w := range batch {
		w.session.heartbeats.Add(-1)
		w.session.conn.Send(wire.KindGrant, wire.Grant{
			Number: w.heartbeat.Number, Lease: grants.Leases[i], Now: grants.Now, Lagging: lagging,
			HeldBefore: time.Duration(sent - w.received), HeldAfter: grants.Took + time.Duration(b.cfg.Mono()-received),
		})
		w.session.relay.follower.reach(w.session, grants.Leases[i].Floor)
	}
}

// retry queues again the heartbeats that their workers have not replaced yet. A worker without responses alternates
// between its sessions, so each relay receives a heartbeat every two intervals. A new leader thus hears of every worker at
// once, and answers it through both relays, so that the worker keeps its primary.
func (b *batcher) retry(batch []waiting) {
	var recent []waiting
	for _, w := range batch {
		if b.cfg.Mono()-w.received < int64(2*b.cfg.Interval) {
			recent = append(recent, w)
		} else {
			w.session.heartbeats.Add(-1)
		}
	}
	b.enqueue(recent...)
}

// isLagging reports whether the replica still lacks an entry that the leader had applied long ago.
func (b *batcher) isLagging(leaderIndex uint64, now int64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.cfg.Store.Index() >= b.awaited {
		b.awaited, b.awaitedSince = leaderIndex, now
	}
	return now-b.awaitedSince > int64(lagIntervals*b.cfg.Interval)
}
