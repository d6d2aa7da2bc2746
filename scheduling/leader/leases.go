package leader

import (
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Leases is the leader's record of the leases that it has granted. A lease lets a node start attempts for a short time,
// and each response to a heartbeat renews it. After a node's lease has expired, the node can start no more attempts, so
// the leader can move its work. The node's side is executor.Lease. The numbered rules are those of
// docs/design/protocol.md.
//
// Within a term, the lease of one node goes through these states:
//
//	  Open
//	   |
//	   v       Heartbeat           no response for Timing.Lease             RevokeLeases
//	assumed -------------> granted ----------------------------> expired ---------------> revoked
//	                        ^   ^                                   |                        |
//	                        |   +------------ Heartbeat ------------+                        |
//	                        +---------------- new registration, then Heartbeat --------------+
//
// A new leader assumes that its predecessor has just granted every lease, so an assumed lease expires like a granted
// one. In any state, the leader can also stop granting:
//
//	Hold ---> held ---> Settle, result known ----> grants resume; the node must first apply the decision
//	               +--> Settle, result unknown --> quarantined: no grants for the rest of the term
//	Freeze -> frozen -> Thaw --------------------> grants resume; all nodes must first apply the new time
//
// One mutex orders the responses to heartbeats and the decisions to take work from a node. A node is therefore granted
// no lease while a decision about it is being committed (rule 5). All methods are safe for concurrent use.
type Leases struct {
	// mono reads the monotonic clock, in nanoseconds. All times in Leases come from it.
	mono   func() int64
	timing Timing

	// mu guards all fields below.
	mu sync.Mutex
	// open is true while this node is the leader. Nothing is granted otherwise.
	open    bool
	freezer freezer
	// barrier is the initial floor of every lease. It is the index of the last command before this term. If an operator
	// sets cluster time during the term, barrier becomes the index of the command that set the time.
	barrier uint64
	// verified is the time at which the latest successful quorum check began, or 0 if none has succeeded in this term.
	// No newer leader had been elected at that time. It never decreases within a term.
	verified int64
	// nodes maps a node's ID to its lease.
	nodes map[string]*lease
	// servers is the subset of the nodes field that is not known to be workers.
	servers map[string]*lease
	// changed is closed and replaced when a node may have become ready for work.
	changed chan struct{}
	// clocks caches the offset between wall clock and cluster time on which most servers agree. It is reset when a
	// server's offset or last contact changes.
	clocks mostClocks
	// revocations records when this server applied each log entry that revoked a lease. The map is kept across terms,
	// and is also updated while this server is a follower; see WatchRevocations.
	revocations map[string]revocation
}

// lease is what the leader knows about one node in the current term. Its times are monotonic.
type lease struct {
	// incarnation is the newest registered incarnation of the node that has sent a heartbeat to this leader. It is 0 if
	// there is none, or if a later report has shown that the agent restarted. Work is armed only for this incarnation.
	incarnation uint64
	// answered is the time of the latest grant, so the node's lease ends no later than answered + Timing.Lease. Before
	// the first grant, it is the start of the term, or an earlier time if the log has revoked the lease.
	//
	// heard is the time of the latest response to a heartbeat during a Freeze, when responses grant no lease.
	answered, heard int64
	// floor is the log index that the node must have applied before it may use its lease, so that it cannot start an
	// attempt that was taken from it (rule 4). It never decreases. It must be the index of a command. Raft's internal
	// entries never reach the store, so a node could wait forever to apply the index of an internal entry.
	floor uint64
	// holds counts the uncommitted decisions to take work from the node; see Hold. No lease is granted unless it is 0.
	holds int
	// revoked is the index of the latest entry that revoked the node's lease. The node gets no lease until it has
	// registered again after that entry.
	revoked uint64
	// retired is the newest incarnation that has announced that it is stopping. No work is armed for it or for older
	// ones.
	retired uint64
	// exited is the newest incarnation of a worker that has announced its exit, with no new agent to replace it.
	exited uint64
	// lastHeartbeat is the time at which the node's latest heartbeat arrived, whether or not it was granted a lease.
	// heartbeatIncarnation is the incarnation that sent it.
	lastHeartbeat        int64
	heartbeatIncarnation uint64
	// registered is the time at which this leader last registered the node as a worker, or 0.
	registered int64
	// quarantined is set if a decision to take work from the node may or may not have been committed. The leader then
	// does not know the right floor for the node's lease, so it grants no lease for the rest of the term.
	quarantined bool
	// offset is the difference between the node's wall clock and cluster time. It is valid only if observed is true.
	offset   time.Duration
	observed bool
	// applied is the log index that the node had applied when it sent its latest heartbeat.
	applied uint64
	// appliedKnown is true after the field applied has been set. catchingUp is true while applied is more than
	// maxBacklog entries behind the lease's floor or the node's registration. No work is armed on the node meanwhile.
	appliedKnown, catchingUp bool
	// worker is true if the node is a worker. The leader checks its own wall clock against servers only, not workers.
	worker bool
}

// maxBacklog is the number of log entries by which a node may lag and still be given work. A node that is further
// behind would start the work late.
const maxBacklog = 100

// NewLeases returns a Leases that grants nothing until Open is called. mono reads the monotonic clock, in nanoseconds.
func NewLeases(mono func() int64, timing Timing) *Leases {
	return &Leases{mono: mono, timing: timing, nodes: map[string]*lease{}, servers: map[string]*lease{}, changed: make(chan struct{})}
}

// Open starts a term of leadership. barrier is the index of the last command of earlier terms. The previous leader may
// have granted leases until just now, so Open treats each of the nodes as if it had been granted one at this moment
// (rule 6).
func (l *Leases) Open(barrier uint64, nodes []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open, l.barrier, l.verified = true, barrier, 0
	l.freezer, l.clocks = freezer{term: l.freezer.term + 1}, mostClocks{}
	l.nodes = make(map[string]*lease, len(nodes))
	for _, id := range nodes {
		l.nodes[id] = &lease{answered: l.mono(), floor: barrier}
	}
	l.servers = maps.Clone(l.nodes)
	l.notify()
}

// Close ends the term. No lease is granted until the next call of Open.
func (l *Leases) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open = false
}

// notify wakes the goroutines that are waiting on Changed. The caller holds l.mu.
func (l *Leases) notify() {
	close(l.changed)
	l.changed = make(chan struct{})
}

// Changed returns a channel that closes when a node becomes ready for work.
func (l *Leases) Changed() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.changed
}

// Verified records that a quorum has confirmed this node as the leader, in a check that began at the monotonic time
// mono. Nodes measure their leases from that time. A deposed leader fails new checks, so cannot extend leases (rule 2).
func (l *Leases) Verified(mono int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.verified = max(l.verified, mono)
}

// Heartbeat handles a node's heartbeat, and returns the grant to send back. The grant is empty if the node must not
// have a lease now.
//
// The parameter registered is the log index at which this incarnation of the node was registered, or 0 if it is not
// registered yet. A node gets no lease until it has registered, and must register again after a revocation (rule 32).
// The lease's floor is raised to that index, so a restarted agent sees all earlier decisions about its node (rule 4).
func (l *Leases) Heartbeat(node string, incarnation, registered uint64) model.Grant {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open || l.verified == 0 {
		return model.Grant{}
	}
	now := l.mono()
	n := l.leaseOf(node)
	l.invalidateClocks(n)
	n.lastHeartbeat, n.heartbeatIncarnation = now, incarnation
	// The two indexes may be equal: one log entry can hold both the revocation and a later registration.
	if incarnation < n.incarnation || registered == 0 || registered < n.revoked {
		return model.Grant{}
	}
	fresh := incarnation > n.incarnation || l.lapsed(n, now)
	if incarnation > n.incarnation {
		n.incarnation = incarnation
		n.floor = max(n.floor, registered)
	}
	if n.holds > 0 || n.quarantined {
		return model.Grant{}
	}
	if l.freezer.frozen {
		n.heard = now
		return model.Grant{Contact: true, Age: time.Duration(now - l.verified)}
	}
	n.answered = now
	wasCatchingUp := n.catchingUp
	n.catchingUp = n.appliedKnown && n.applied+maxBacklog < max(n.floor, registered)
	if fresh || wasCatchingUp && !n.catchingUp {
		l.notify()
	}
	return model.Grant{OK: true, Age: time.Duration(now - l.verified), Floor: n.floor}
}

// leaseOf returns the lease of a node. An unknown node may hold a lease from an earlier leader, so leaseOf adds a lease
// that counts as granted now. The caller holds l.mu.
func (l *Leases) leaseOf(node string) *lease {
	n := l.nodes[node]
	if n == nil {
		n = &lease{answered: l.mono(), floor: l.barrier}
		l.nodes[node], l.servers[node], l.clocks = n, n, mostClocks{}
	}
	return n
}

// ObserveWorker records that a node is a worker. Call it before each Heartbeat of a worker, because a node counts as a
// server by default.
func (l *Leases) ObserveWorker(node string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open {
		return
	}
	if n := l.leaseOf(node); !n.worker {
		n.worker, l.clocks = true, mostClocks{}
		delete(l.servers, node)
	}
}

// lapsed reports whether Timing.Lease has passed since the node's latest grant.
func (l *Leases) lapsed(n *lease, now int64) bool { return now >= n.answered+int64(l.timing.Lease) }

// Ready reports whether the leader may arm work on a node, and returns the incarnation to arm it for. The node must
// hold a current lease from this leader, must not be stopping, must have nearly caught up with the log, and must have a
// correct wall clock.
func (l *Leases) Ready(node string) (incarnation uint64, ok bool) { return l.readyAt(node, l.mono()) }

// readyAt is Ready at a monotonic time that the caller has just read.
func (l *Leases) readyAt(node string, now int64) (incarnation uint64, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.nodes[node]
	if !l.open || l.freezer.frozen || n == nil || n.incarnation <= n.retired || n.holds > 0 || n.quarantined || l.lapsed(n, now) || l.clockOffBy(n, now) != 0 {
		return 0, false
	}
	if n.catchingUp {
		return 0, false
	}
	return n.incarnation, true
}

// Retire records that an incarnation of a node is stopping, and has given up its lease permanently. No more work is
// armed for it.
func (l *Leases) Retire(node string, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.retired = max(n.retired, incarnation)
		n.lastHeartbeat, n.heartbeatIncarnation = l.mono(), incarnation
	}
}

// ObserveReport records that an incarnation of a node has sent a report. If that incarnation is newer than the one in
// the node's heartbeats, the agent has restarted, and no work is armed on the node until the new agent sends a
// heartbeat (rule 14).
func (l *Leases) ObserveReport(node string, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil && n.incarnation != 0 && incarnation > n.incarnation {
		n.incarnation = 0
	}
}

// Contact returns the monotonic time at which the leader last confirmed contact with a node. A node's silence is measured
// from this time. For an unknown node, it returns the current time. ok is false if this server is not the leader.
func (l *Leases) Contact(node string) (answered int64, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open {
		return 0, false
	}
	n := l.leaseOf(node)
	if n.heard == 0 {
		// The node has not been heard during a Freeze. max would wrongly return 0 if n.answered is negative, which it
		// is if the node fell silent before this machine booted.
		return n.answered, true
	}
	return max(n.answered, n.heard), true
}

// LastHeartbeat returns the monotonic time and the incarnation of a node's latest heartbeat, whether or not it was
// granted a lease. It returns zeros if the node has sent none in this term.
func (l *Leases) LastHeartbeat(node string) (at int64, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		return n.lastHeartbeat, n.heartbeatIncarnation
	}
	return 0, 0
}

// Hold stops granting leases to a node. Call it before deciding to take work from the node, and call Settle when the
// decision has been committed or has failed.
func (l *Leases) Hold(node string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.leaseOf(node).holds++
}

// Settle ends a Hold. The parameter index is the log index of the decision, or 0 if nothing was committed. The node
// must apply that index before it can use its next lease. Pass known = false if the decision may or may not have been
// committed. The node then gets no lease for the rest of the term.
func (l *Leases) Settle(node string, index uint64, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.nodes[node]
	if n == nil || n.holds == 0 {
		// A new term has begun since the Hold, and Open has reset all leases.
		return
	}
	n.holds--
	n.floor = max(n.floor, index)
	n.quarantined = n.quarantined || !known
}

// freezer suspends all grants while an operator sets cluster time, so that no node uses the old time to start work.
type freezer struct {
	// term counts this node's terms as the leader, so that a Thaw from an earlier term cannot end the current Freeze.
	term   int
	frozen bool
}

// Freeze stops granting leases to all nodes, and returns the term to pass to Thaw. Running attempts are not affected,
// because the responses to heartbeats still confirm contact. Freeze fails if this node is not the leader or leases are
// already frozen.
func (l *Leases) Freeze() (term int, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open || l.freezer.frozen {
		return 0, fmt.Errorf("%w: the leadership has just changed, or cluster time is being set", errBusy)
	}
	l.freezer.frozen = true
	return l.freezer.term, nil
}

// isFrozen reports whether the Freeze that returned term is still in effect.
func (l *Leases) isFrozen(term int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.open && l.freezer.frozen && l.freezer.term == term
}

// Thaw ends a Freeze. The parameter index is the log index of the entry that set cluster time. It becomes the floor of
// every lease, so each node must apply the new time before it starts work again (rule 4).
func (l *Leases) Thaw(term int, index uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.freezer.term != term {
		return
	}
	l.freezer.frozen = false
	l.barrier = max(l.barrier, index)
	for _, n := range l.nodes {
		n.floor = max(n.floor, index)
	}
	l.notify()
}
