package raftnode

import (
	"cmp"
	"errors"
	"log/slog"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

const (
	defaultTrailingLogs      = 10240
	defaultSnapshotThreshold = 8192
	defaultSnapshotInterval  = 30 * time.Second
	retainSnapshots          = 2

	// maxAppendEntries is the maximum number of entries in one group commit, and in one request to a follower.
	maxAppendEntries = 64

	// SlowDisk is the fsync latency limit for FastTimings. A node with slower fsyncs needs longer timeouts.
	SlowDisk = time.Duration(model.FastLogWrite) / syncsPerWrite

	minStallTimeout = 2 * time.Second
	maxStallTimeout = 10 * time.Second
)

// Config configures a Node. ID, Transport, FSM, Logger and OnFatal are required. DataDir is required unless Stores is set.
type Config struct {
	// ID is the node's permanent identity, a UUID that is stored in the data directory.
	ID string
	// Joined is true if the node has joined a cluster. A missing log then counts as corruption instead of a first start.
	Joined bool
	// DataDir holds raft.db and snapshots/. It is created if it does not exist.
	DataDir string
	// Transport is closed by Shutdown, and by Open when it fails.
	Transport raft.Transport
	FSM       raft.FSM
	Logger    *slog.Logger
	// Library receives the Raft library's own log output. If it is nil, that output is discarded.
	Library hclog.Logger
	// Timings are the node's minimum Raft timeouts, which it lengthens on slow links or disks. The default is FastTimings.
	Timings *Timings
	// AgreedTimings returns the timings that the cluster has agreed on. It is called concurrently, at least once a
	// second, and must not block. It may be nil.
	AgreedTimings func() model.RaftTimings
	// TrailingLogs is the number of entries that are kept after a snapshot, for lagging followers. The default is 10240.
	TrailingLogs uint64
	// SnapshotThreshold is the number of new entries after which a snapshot is taken. The default is 8192.
	SnapshotThreshold uint64
	// SnapshotInterval is how often Raft checks SnapshotThreshold. The default is 30 s.
	SnapshotInterval time.Duration
	// StallTimeout is how long one write may take before OnFatal is called. The default is ten times the 99th percentile of the
	// fsyncs measured at startup, limited to between 2 s and 10 s. That tolerates a busy disk and still gives a prompt failover.
	StallTimeout time.Duration
	// Stores, if not nil, replaces the files in DataDir. Simulations use it.
	Stores *Stores
	// OnFatal is called at most once, in a separate goroutine, when the node cannot continue. It must terminate the
	// process, and may call Shutdown first.
	OnFatal func(error)
	// OnLeader, if not nil, is called with the leader's ID whenever that may have changed. The ID is empty if no leader is
	// known. Calls do not overlap, and must not block.
	OnLeader func(id string)
}

// Stores holds the three stores that Raft needs. The node does not close them.
type Stores struct {
	Log       raft.LogStore
	Stable    raft.StableStore
	Snapshots raft.SnapshotStore
}

// Timings holds Raft's timeouts.
type Timings struct {
	Heartbeat   time.Duration // how long a follower waits without contact before it requests votes
	Election    time.Duration // how long a candidate waits for a result before it requests votes again
	LeaderLease time.Duration // how long a leader continues without a quorum; at most Heartbeat
	Commit      time.Duration // how long an idle leader waits before it resends the commit index
	// Round is the time between an idle leader's heartbeats. 0 selects the maximum, which is half of LeaderLease.
	Round time.Duration
}

// FastTimings returns timings for a LAN and a disk that syncs within 20 ms.
func FastTimings() Timings {
	return Timings{
		Heartbeat:   300 * time.Millisecond,
		Election:    300 * time.Millisecond,
		LeaderLease: 250 * time.Millisecond,
		Commit:      300 * time.Millisecond,
	}
}

func (c *Config) owner() Owner { return Owner{ID: c.ID, Joined: c.Joined} }

func (c *Config) validate() error {
	switch {
	case c.ID == "":
		return errors.New("raft node: ID is empty")
	case c.DataDir == "" && c.Stores == nil:
		return errors.New("raft node: DataDir is empty")
	case c.Transport == nil || c.FSM == nil || c.Logger == nil || c.OnFatal == nil:
		return errors.New("raft node: Transport, FSM, Logger and OnFatal are required")
	case c.Stores != nil && (c.Stores.Log == nil || c.Stores.Stable == nil || c.Stores.Snapshots == nil):
		return errors.New("raft node: Stores must be complete")
	}
	return nil
}

// resolve fills in the defaults, which depend on how fast the disk syncs.
func (c *Config) resolve(fsyncP99 time.Duration) {
	if c.Timings == nil {
		c.Timings = new(FastTimings())
	}
	c.TrailingLogs = cmp.Or(c.TrailingLogs, defaultTrailingLogs)
	c.SnapshotThreshold = cmp.Or(c.SnapshotThreshold, defaultSnapshotThreshold)
	c.SnapshotInterval = cmp.Or(c.SnapshotInterval, defaultSnapshotInterval)
	if c.StallTimeout == 0 {
		c.StallTimeout = min(max(10*fsyncP99, minStallTimeout), maxStallTimeout)
	}
}

func (c *Config) raftConfig(notify chan<- bool) *raft.Config {
	rc := raft.DefaultConfig()
	rc.LocalID = raft.ServerID(c.ID)
	rc.HeartbeatTimeout = c.Timings.Heartbeat
	rc.ElectionTimeout = c.Timings.Election
	rc.LeaderLeaseTimeout = c.Timings.LeaderLease
	rc.CommitTimeout = c.Timings.Commit
	rc.MaxAppendEntries = maxAppendEntries
	// Group commit works without a buffered channel, because Raft batches all senders that are waiting. With a buffer, a
	// command could stay queued past its deadline, or forever if the node stops.
	rc.BatchApplyCh = false
	rc.TrailingLogs = c.TrailingLogs
	rc.SnapshotThreshold = c.SnapshotThreshold
	rc.SnapshotInterval = c.SnapshotInterval
	// A removed node keeps running so that it can be added again. The agent decides whether to exit.
	rc.ShutdownOnRemove = false
	_, hasPreVote := c.Transport.(raft.WithPreVote)
	rc.PreVoteDisabled = !hasPreVote
	rc.NotifyCh = notify
	rc.Logger = cmp.Or(c.Library, hclog.NewNullLogger())
	rc.NoLegacyTelemetry = true
	return rc
}
