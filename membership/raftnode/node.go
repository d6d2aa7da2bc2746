package raftnode

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/disk/boltfile"
	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	shutdownTimeout = 5 * time.Second
	// drainTimeout is how long Shutdown waits for the calls in flight. A leader without a quorum fails them only when its
	// lease expires.
	drainTimeout = 1500 * time.Millisecond
	// minDrain is how long Shutdown waits even if its context has ended, so that calls which need neither the disk nor
	// the network can finish. When Raft stops, it discards queued calls without responding.
	minDrain = 5 * time.Millisecond
)

// Node is a running raft node. All methods may be called concurrently.
type Node struct {
	id         raft.ServerID
	raft       *raft.Raft
	contacts   *contacts
	observed   *observedTransport
	guard      *guard
	snapshots  *guardedSnapshots
	leadership *leadership
	calls      *calls
	announcer  *announcer
	pacer      *pacer
	logger     *slog.Logger

	transport     raft.Transport
	sent          sentMessages
	closeStores   func() error
	stopSnapshots func()
	hadState      bool
	fsyncP99      time.Duration
	opened        time.Time

	timings  Timings // the shortest timings, with which the Raft library was started
	agreed   func() model.RaftTimings
	inForce  atomic.Pointer[Timings]
	retiming sync.Mutex

	stopLoops context.CancelFunc
	loops     sync.WaitGroup

	// transferSince is when a leadership transfer began to block writes, in nanoseconds since n.opened, or 0 if none does.
	transferSince atomic.Int64

	lastLeader atomic.Pointer[lastLeader] // the most recent known leader; never nil
	onLeader   func(id string)            // Config.OnLeader; may be nil
	onLeaderMu sync.Mutex                 // serializes the calls of onLeader

	shutdown    sync.Once
	shutdownErr error
}

// Open starts a node. Its errors wrap ErrCorrupt, ErrLocked or ErrNoSpace where
// that is the cause. The transport is closed when Open fails.
func Open(cfg Config) (*Node, error) {
	if err := cfg.validate(); err != nil {
		return nil, err
	}
	n, err := open(cfg)
	if err != nil {
		return nil, errors.Join(err, closeTransport(cfg.Transport))
	}
	return n, nil
}

func open(cfg Config) (*Node, error) {
	n := &Node{
		id:          raft.ServerID(cfg.ID),
		contacts:    newContacts(),
		leadership:  newLeadership(),
		calls:       newCalls(),
		logger:      cfg.Logger,
		onLeader:    cfg.OnLeader,
		transport:   cfg.Transport,
		closeStores: func() error { return nil },
		opened:      time.Now(),
	}
	stores := cfg.Stores
	if stores == nil {
		var err error
		if n.closeStores, stores, err = openStores(cfg.DataDir, &cfg); err != nil {
			return nil, err
		}
		if n.fsyncP99, err = MeasureFsync(context.Background(), cfg.DataDir, fsyncSamples); err != nil {
			return nil, errors.Join(err, n.closeStores())
		}
	}
	cfg.resolve(n.fsyncP99)
	n.timings, n.agreed = *cfg.Timings, cfg.AgreedTimings
	n.inForce.Store(new(n.timings))
	n.guard = newGuard(cfg.StallTimeout, cfg.Logger, cfg.OnFatal)
	go n.guard.run()
	if err := n.start(cfg, stores); err != nil {
		n.guard.close()
		<-n.guard.done
		return nil, errors.Join(err, n.closeStores())
	}
	n.retime()
	t := n.Timings()
	cfg.Logger.Info("chose the initial Raft timeouts from the measured speed of the disk", "fsync_p99", n.fsyncP99, "slow_above", SlowDisk,
		"heartbeat", t.Heartbeat, "election", t.Election, "lease", t.LeaderLease, "stall_timeout", cfg.StallTimeout)
	ctx, cancel := context.WithCancel(context.Background())
	n.stopLoops = cancel
	n.loops.Go(func() { n.followTimings(ctx) })
	n.loops.Go(func() { n.probeSlowDisk(ctx, stores.Stable) })
	if cfg.Stores == nil {
		n.loops.Go(func() { n.watchLog(ctx) })
		n.loops.Go(func() { n.keepSnapshot(ctx, cfg.DataDir) })
	}
	go n.leadership.run(n.raft.CurrentTerm, n.leadershipChanged)
	return n, nil
}

// leadershipChanged is called when this node has begun or ceased to lead.
func (n *Node) leadershipChanged(leads bool) {
	n.pacer.lead(leads)
	n.contacts.keepOnly(n.Servers())
}

// start checks the stores and starts Raft. It recovers from Raft's panic on a gap in the log, which can remain after
// the check only if a snapshot is damaged.
func (n *Node) start(cfg Config, stores *Stores) (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = cmp.Or(n.guard.failure(), corruptError(cfg.DataDir, fmt.Errorf("%v", p)))
		}
	}()
	log := &guardedLog{store: stores.Log, guard: n.guard}
	stable := &guardedStable{store: stores.Stable, guard: n.guard}
	_, err = repair(log, stable, stores.Snapshots, cfg.owner())
	if errors.Is(err, ErrNoSpace) {
		return err // a full disk is not corruption
	}
	if err != nil {
		return corruptError(cfg.DataDir, err)
	}
	n.guard.log, err = newLogWatch(cfg, stores.Stable)
	if err != nil {
		return err
	}
	if cfg.Stores == nil {
		boltfile.ReleaseMapping(filepath.Join(cfg.DataDir, boltName))
	}
	cache := &logCache{LogStore: log}
	n.snapshots = &guardedSnapshots{SnapshotStore: stores.Snapshots, guard: n.guard, log: log, cache: cache, stable: stable}
	if n.hadState, err = raft.HasExistingState(cache, stable, n.snapshots); err != nil {
		return fmt.Errorf("raft state: %w", err)
	}
	var started atomic.Pointer[raft.Raft]
	serves := func(peer raft.ServerID) bool { return serves(started.Load(), peer) }
	network := counted(cfg.Transport, &n.sent)
	announcing := &announcingFSM{FSM: cfg.FSM}
	fsm := &timedFSM{FSM: announcing}
	n.observed = &observedTransport{
		Transport: withoutBackoff(network, serves), contacts: n.contacts, slack: n.leaseSlack, spacing: n.timings.LeaderLease / 5,
		campaigning: func(since time.Duration) bool {
			r := started.Load()
			return r != nil && r.State() == raft.Candidate && since < n.Timings().Election
		},
		onFar: func() {
			if started.Load() != nil {
				n.retime()
			}
		},
	}
	n.guard.starting.Store(true)
	n.raft, err = raft.NewRaft(cfg.raftConfig(n.leadership.notify), fsm, cache, stable, n.snapshots, n.observed)
	n.guard.starting.Store(false)
	if err != nil {
		return fmt.Errorf("start raft: %w", cmp.Or(n.guard.failure(), err))
	}
	n.watchLeaders()
	n.pacer = newPacer(n.raft, n.timings)
	started.Store(n.raft)
	n.stopSnapshots = n.boundReplay(fsm)
	n.announcer = newAnnouncer(n.raft, raft.ServerID(cfg.ID), network, cfg.Logger)
	announcing.announcer.Store(n.announcer)
	return nil
}

// HasState reports whether the node took part in a cluster before it was
// opened.
func (n *Node) HasState() bool { return n.hadState }

// Leader returns the leader that this node knows of, or empty strings.
func (n *Node) Leader() (id, addr string) {
	a, i := n.raft.LeaderWithID()
	return string(i), string(a)
}

// IsLeader reports whether this node believes that it leads.
func (n *Node) IsLeader() bool { return n.raft.State() == raft.Leader }

// AppliedIndex returns the last index that Raft has passed to the FSM. The FSM may not have applied that entry yet.
func (n *Node) AppliedIndex() uint64 { return n.raft.AppliedIndex() }

// CommitIndex returns the last index that this node knows to be committed.
func (n *Node) CommitIndex() uint64 { return n.raft.CommitIndex() }

// CurrentTerm returns raft's term.
func (n *Node) CurrentTerm() uint64 { return n.raft.CurrentTerm() }

// Terms returns a channel that receives a Term each time this node becomes the leader. A term that ends before it is
// read is dropped. The channel must have only one reader, and is closed by Shutdown.
func (n *Node) Terms() <-chan Term { return n.leadership.terms }

// Servers returns the voters and non-voters in this node's copy of the Raft configuration.
func (n *Node) Servers() []raft.Server { return n.raft.GetConfiguration().Configuration().Servers }

// Raft returns the underlying raft.Raft, for membership changes. Do not call its Apply, Barrier, VerifyLeader or Shutdown.
func (n *Node) Raft() *raft.Raft { return n.raft }

// Stats returns the statistics of the store, the counts of sent requests, and the current timings.
func (n *Node) Stats() Stats {
	s := n.guard.stats()
	s.Sent = n.sent.read()
	s.Timings = n.Timings()
	return s
}

// Shutdown stops the node and closes its transport and its stores. If a write hangs, it gives up after five seconds, or 5 ms
// after ctx ends; it then returns ErrShutdownTimeout and leaves the stores open. Later calls return the result of the first.
func (n *Node) Shutdown(ctx context.Context) error {
	n.shutdown.Do(func() { n.shutdownErr = n.stop(ctx) })
	return n.shutdownErr
}

func (n *Node) stop(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, shutdownTimeout)
	defer cancel()
	n.stopSnapshots()
	n.stopLoops()
	n.drain(ctx)
	stopped := make(chan error, 1)
	future := n.raft.Shutdown()
	go func() {
		n.loops.Wait() // a disk probe can hang in the store, just like Raft's own writes
		stopped <- future.Error()
	}()
	// After a fatal error, the guard blocks Raft's goroutines, and must release them before Raft can stop. Otherwise, the
	// guard must stay open, so that it still detects a write that hangs during the shutdown.
	if n.guard.failure() != nil {
		n.guard.close()
	}
	var err error
	select {
	case err = <-stopped:
	case <-ctx.Done():
		err = fmt.Errorf("%w: %w", ErrShutdownTimeout, ctx.Err())
	}
	n.guard.close()
	<-n.guard.done
	n.leadership.close()
	n.pacer.close()
	err = errors.Join(err, closeTransport(n.transport))
	n.announcer.close()
	n.observed.stop()
	if errors.Is(err, ErrShutdownTimeout) {
		return err
	}
	return errors.Join(err, n.closeStores())
}

// drain rejects new calls, and waits at most drainTimeout for the calls in flight.
func (n *Node) drain(ctx context.Context) {
	idle := n.calls.close()
	select {
	case <-idle:
		return
	case <-time.After(minDrain):
	}
	if n.guard.failure() != nil {
		return
	}
	timer := time.NewTimer(drainTimeout)
	defer timer.Stop()
	select {
	case <-idle:
	case <-timer.C:
	case <-ctx.Done():
	}
}

// closeTransport closes a transport and its pooled connections, which Raft's own Close would leave open on both ends.
func closeTransport(t raft.Transport) error {
	if s, ok := t.(interface{ CloseStreams() }); ok {
		s.CloseStreams()
	}
	if c, ok := t.(raft.WithClose); ok {
		return c.Close()
	}
	return nil
}
