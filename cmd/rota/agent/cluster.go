package agent

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
	"golang.org/x/sync/singleflight"

	"github.com/rota-scheduler/rota/cmd/rota/agent/load"
	"github.com/rota-scheduler/rota/cmd/rota/agent/logformat"
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/membership/leadercall"
	"github.com/rota-scheduler/rota/membership/peers"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/membership/raftnode/handover"
	"github.com/rota-scheduler/rota/membership/raftnode/identity"
	"github.com/rota-scheduler/rota/membership/raftnode/proposer"
	"github.com/rota-scheduler/rota/scheduling/clustertime"
	"github.com/rota-scheduler/rota/scheduling/executor"
	"github.com/rota-scheduler/rota/scheduling/leader"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/tick"
)

// cluster is this node's view of its cluster: its replica of the state, the ways to the other nodes, and
// who leads and is healthy. It implements httpapi.Cluster. Its methods may be called concurrently as soon
// as the node is open.
type cluster struct {
	self   model.Node
	timing leader.Timing
	pace   time.Duration // see Seams
	logger *slog.Logger

	store    *fsm.Store
	raft     *raftnode.Node
	gossip   *membership.Gossip
	caller   *transport.Caller
	leaders  *leadercall.Tracker
	proposer *proposer.Proposer
	clock    *clustertime.Clock
	lease    *executor.Lease // of this node
	leases   *leader.Leases  // of all nodes, while this one leads
	identity *identity.Identity
	handover *handover.Mover
	hold     *logformat.Hold
	formats  *logformat.Tracker
	loads    load.Table
	// loadsCache and contactsCache hold what this node, as a follower, last fetched from the leader.
	loadsCache    tableCache[model.NodeLoad]
	contactsCache tableCache[api.NodeContact]
	// progress is filled while this node leads, and progressFull limits the warnings that it is full.
	progress     load.ProgressTable
	progressFull transport.Repeats
	// leaderHasProgress is HasProgress of the leader's latest response to a heartbeat.
	leaderHasProgress atomic.Bool
	// probes merges the concurrent calls of responds for one node.
	probes singleflight.Group
	// incarnations records what this node has seen of the other nodes' processes.
	incarnations *peers.Incarnations

	started time.Time
	// replayed: the store has caught up since the process started.
	replayed atomic.Bool
	// term is the one that this node serves.
	term atomic.Pointer[leader.Leader]
	// leading is the epoch of the term that this node serves; 0: none.
	leading atomic.Uint64
	// founding is set while this node leads a cluster that is being set up.
	founding atomic.Pointer[founding]
	// blockage is from the leader's latest response to a heartbeat. It is nil unless the leader is below the floor.
	blockage atomic.Pointer[blockage]
	// unhealthy is the leader's latest account of the nodes' health.
	unhealthy atomic.Pointer[unhealthy]
}

// IsLeader reports whether this node serves a term: it leads and has applied what
// was committed before.
func (c *cluster) IsLeader() bool { return c.leading.Load() != 0 && c.raft.IsLeader() }

// Leader returns who leads, if that is known.
func (c *cluster) Leader() (api.Leader, bool) {
	id, _ := c.raft.Leader()
	return c.describeLeader(id)
}

// describeLeader returns the name and the address of the leader with the given ID, if they are known and
// this server may follow it.
func (c *cluster) describeLeader(id string) (api.Leader, bool) {
	if id == "" {
		return api.Leader{}, false
	}
	if m, ok := c.gossip.Member(id); ok {
		return api.Leader{ID: id, Name: m.Name, HTTP: m.HTTPAddr}, id == c.self.ID || c.mayFollow(m.FormatVersion)
	}
	if n := c.store.Read().Node(id); n != nil {
		return api.Leader{ID: id, Name: n.Name, HTTP: n.HTTPAddr}, c.mayFollow(n.Format)
	}
	return api.Leader{}, false
}

// deposedAndSilent reports whether a node does not lead and has stopped responding. Neither is enough alone:
// a former leader still responds to earlier requests, and silence is only a hint.
func (c *cluster) deposedAndSilent(node string) bool {
	leader, _ := c.raft.Leader()
	m, known := c.gossip.Member(node)
	return leader != node && known && (hasStopped(m) || c.isSilent(node))
}

// isSilent reports whether another node has stopped sending on its connection to this one.
func (c *cluster) isSilent(node string) bool {
	if c.incarnations.LastHeard(node).IsZero() { // this agent may have just started
		return c.isUnhealthy(node)
	}
	return c.incarnations.Silent(node, 0)
}

// isLost reports whether a node has been silent for longer than a restart of its agent takes, and the leader cannot
// reach it either. Requests for that node fail at once, so that many of them together do not wait long.
func (c *cluster) isLost(node string) bool {
	return c.incarnations.Silent(node, nodeWait) && c.isUnhealthy(node)
}

// hasStopped reports whether gossip takes a member for one that answers no more. One that has left goes on for a moment.
func hasStopped(m membership.Member) bool {
	if m.Status == membership.StatusLeft {
		return time.Since(m.Since) > serverTimeout
	}
	return m.Status != membership.StatusAlive
}

// NoLeader returns since when this node has known no leader, and why if it is in no cluster.
func (c *cluster) NoLeader() health.NoLeader {
	problem := c.floorProblem()
	if id, _ := c.raft.Leader(); id != "" && (problem == "" || c.isBlocked()) {
		return health.NoLeader{}
	}
	since := c.raft.Raft().LastContact()
	if since.IsZero() {
		since = c.started
	}
	return health.NoLeader{Since: since, Outside: cmp.Or(problem, c.gossip.Outside())}
}

// ReadIndex returns an index from which a read sees every acknowledged write.
func (c *cluster) ReadIndex(ctx context.Context) (uint64, error) {
	if !c.IsLeader() {
		return 0, transport.ErrNoLeader
	}
	// A write is acknowledged only after this store has applied it.
	index := c.store.Index()
	if err := c.raft.VerifyLeader(ctx); err != nil {
		return 0, unverified(err)
	}
	return index, nil
}

// unverified is the error of a read that needs a leader. It hides the kind of its cause: an
// ErrUnknownFate would be taken for that of a change.
func unverified(cause error) error {
	return fmt.Errorf("%w: %s", transport.ErrNoLeader, cause.Error())
}

// WaitApplied returns once the store has applied everything up to the index.
func (c *cluster) WaitApplied(ctx context.Context, index uint64) error {
	for advanced := c.store.Advanced(); c.store.Index() < index; advanced = c.store.Advanced() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for log entry %d, applied up to %d: %w", index, c.store.Index(), ctx.Err())
		case <-advanced:
		}
	}
	return nil
}

// maxLag is how far behind its own commit index a node counts as caught up.
const maxLag = 100

// CaughtUp reports whether this node has heard from a leader lately, shows what was
// committed when its process started, and keeps up with what has been since.
func (c *cluster) CaughtUp() bool {
	if _, known := c.Leader(); !known {
		return false
	}
	// The first asks the store: raft counts an entry as applied that it has handed
	// over, and one entry may hold a thousand jobs.
	return c.hasReplayed() && c.raft.AppliedIndex()+maxLag >= c.raft.CommitIndex()
}

// hasReplayed reports whether this node's store shows what was committed when its
// process started, which it knows from the first lease that a leader grants it.
func (c *cluster) hasReplayed() bool {
	if !c.replayed.Load() && c.lease.CaughtUp(c.store.Index()) {
		c.replayed.Store(true)
	}
	return c.replayed.Load()
}

// Replayed returns nil once this node's store is current enough for reads.
func (c *cluster) Replayed(ctx context.Context) error {
	for !c.hasReplayed() && !c.isBlocked() {
		if !tick.Sleep(ctx, replayPoll) {
			return fmt.Errorf("%w: this node has not caught up with the cluster since it started; ask another node, or wait", transport.ErrNoLeader)
		}
	}
	return nil
}

// replayPoll is how often Replayed looks.
const replayPoll = 10 * time.Millisecond

// transferWait is how long TransferLeadership waits for the successor to show.
const transferWait = 3 * time.Second

// TransferLeadership gives the leadership to another voter and returns it.
func (c *cluster) TransferLeadership(ctx context.Context) (api.Leader, error) {
	if err := c.handover.Transfer(ctx); err != nil {
		return api.Leader{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(transferWait))
	defer cancel()
	for {
		if l, ok := c.Leader(); ok && l.ID != c.self.ID {
			return l, nil
		}
		if !tick.Sleep(ctx, 10*time.Millisecond) {
			return api.Leader{}, fmt.Errorf("%w: leadership was transferred, and the new leader is not known yet", transport.ErrNoLeader)
		}
	}
}

// Voters holds the IDs of the nodes that vote.
func (c *cluster) Voters() map[string]bool {
	voters := map[string]bool{}
	for _, s := range c.raft.Servers() {
		if s.Suffrage == raft.Voter {
			voters[string(s.ID)] = true
		}
	}
	return voters
}

// Gossip holds what this node's gossip says of each node.
func (c *cluster) Gossip() map[string]model.Gossip {
	status := map[string]model.Gossip{}
	for _, m := range c.gossip.Members() {
		status[m.ID] = model.Gossip(m.Status)
	}
	return status
}

// Namesakes holds, by node ID, the HTTP addresses of the other live nodes that have
// its name.
func (c *cluster) Namesakes() map[string][]string {
	others := map[string][]string{}
	for _, c := range c.gossip.Conflicts() {
		for _, m := range c.Members {
			for _, other := range c.Members {
				if other.ID != m.ID {
					others[m.ID] = append(others[m.ID], other.HTTPAddr)
				}
			}
		}
	}
	return others
}

// isMember reports whether a node of the cluster is at that IP. None is known before gossip has begun.
func (c *cluster) isMember(host string) bool {
	gossip := c.identity.Gossip() // others connect already while this node starts
	if gossip == nil {
		return false
	}
	for _, m := range gossip.Members() {
		if ip, _, err := net.SplitHostPort(m.HTTPAddr); err == nil && ip == host {
			return true
		}
	}
	return false
}

// hasState reports whether this node has raft state, its own or a leader's.
func (c *cluster) hasState() bool {
	return c.raft.HasState() || c.raft.Raft().LastIndex() > 0
}

// hasPeers reports whether there is another node to hand the leadership to.
func (c *cluster) hasPeers() bool {
	return len(c.raft.Servers()) > 1
}

// apply is raft's, with the index under which the store shows the entry.
func (c *cluster) apply(ctx context.Context, entry []byte) (raftnode.Applied, error) {
	applied, err := c.raft.Apply(ctx, entry)
	if err == nil {
		applied.Index = c.store.IndexOf(applied.Index)
	}
	return applied, err
}

// statsTimeout bounds one round of asking every node for its raft statistics.
const statsTimeout = time.Second

// fetchStats asks each server how far it is; autopilot promotes and removes by
// the answers. A server that does not answer is left out.
func (c *cluster) fetchStats(ctx context.Context, servers map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats {
	ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(statsTimeout))
	defer cancel()
	members := slices.DeleteFunc(slices.Clone(c.gossip.Members()), func(m membership.Member) bool { return servers[raft.ServerID(m.ID)] == nil })
	stats := map[raft.ServerID]*autopilot.ServerStats{}
	for _, a := range fanout.Ask(members, func(m membership.Member) (autopilot.ServerStats, error) {
		if m.ID == c.self.ID {
			return membership.LocalStats(c.raft.Raft())
		}
		return fetch[autopilot.ServerStats](ctx, c, m, pathStats)
	}) {
		if a.Err == nil {
			stats[raft.ServerID(a.Node.ID)] = &a.Value
		}
	}
	return stats
}
