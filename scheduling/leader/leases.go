package leader

import (
	"fmt"
	"maps"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Leases is the leader's table of what it has granted. Its one lock also orders
// decisions to take work from a node against answers to that node's heartbeats
// (rule 5). All methods may be called concurrently.
type Leases struct {
	mono   func() int64
	timing Timing

	mu       sync.Mutex
	open     bool
	freezer  freezer
	barrier  uint64
	verified int64 // mono noted before the last successful quorum check; 0: none yet
	nodes    map[string]*lease
	servers  map[string]*lease // the rows of nodes that are not known to be workers
	changed  chan struct{}
	clocks   mostClocks // zero once the clock or the contact of a server has changed
	// revocations outlives terms: see WatchRevocations.
	revocations map[string]revocation
}

type lease struct {
	// incarnation that this leader has answered itself; 0: none yet.
	incarnation uint64
	// answered is the mono instant of the last answer, or of the election. heard is that
	// of the last heartbeat that was answered without a lease while none were granted.
	answered, heard int64
	// floor is the index of a command, never Raft's commit index: the store sees neither barriers nor
	// changes of the configuration, so on an idle cluster it would never reach that.
	floor uint64
	holds int
	// revoked is the index of the latest entry that revoked its lease.
	revoked uint64
	// retired is the newest incarnation that gave its right to start work up.
	retired uint64
	// exited is the newest incarnation of a worker that has stopped without a successor.
	exited uint64
	// said is when its latest heartbeat came, of the incarnation saidLife, whatever was answered.
	said     int64
	saidLife uint64
	// quarantined: the fate of a decision about the node is unknown. It gets no
	// lease in this term.
	quarantined bool
	// offset of its wall clock from cluster time, once observed.
	offset   time.Duration
	observed bool
	// applied is the log index of its latest heartbeat.
	applied uint64
	// reports is true once applied is known. catchingUp is true while it is far behind the node's return or the election.
	reports, catchingUp bool
	// worker is true if the node's clock does not count for the median.
	worker bool
}

// maxBacklog is how many entries a node may lack when it gets work. One that has more to fetch would start it late.
const maxBacklog = 100

// NewLeases returns a closed table. mono is the monotonic clock in nanoseconds.
func NewLeases(mono func() int64, timing Timing) *Leases {
	return &Leases{mono: mono, timing: timing, nodes: map[string]*lease{}, servers: map[string]*lease{}, changed: make(chan struct{})}
}

// Open begins a term: every node counts as granted at this moment (rule 6).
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

// Close ends the term: no answer grants anything any more.
func (l *Leases) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open = false
}

// notify wakes who waits for a change. The caller holds the lock.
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

// Verified records a quorum check that succeeded, begun at mono (rule 2).
func (l *Leases) Verified(mono int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.verified = max(l.verified, mono)
}

// Heartbeat answers a node. registered is the index at which the log took note
// of this incarnation of it, or 0 if it has not yet: then nothing is granted. Nor is
// anything granted for a registration that a revocation has overtaken (rule 32).
// That entry was written after the incarnation was heard of, so a node that has
// applied it knows everything that was decided about its earlier lives (rule 4).
func (l *Leases) Heartbeat(node string, incarnation, registered uint64) model.Grant {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open || l.verified == 0 {
		return model.Grant{}
	}
	now := l.mono()
	n := l.leaseOf(node)
	l.invalidateClocks(n)
	n.said, n.saidLife = now, incarnation
	// A registration with the index of the revocation came after it, in the same entry.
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
	n.catchingUp = n.reports && n.applied+maxBacklog < max(n.floor, registered)
	if fresh || wasCatchingUp && !n.catchingUp {
		l.notify()
	}
	return model.Grant{OK: true, Age: time.Duration(now - l.verified), Floor: n.floor}
}

// leaseOf returns a node's row. One that was never heard of counts as answered now. The caller holds the lock.
func (l *Leases) leaseOf(node string) *lease {
	n := l.nodes[node]
	if n == nil {
		n = &lease{answered: l.mono(), floor: l.barrier}
		l.nodes[node], l.servers[node], l.clocks = n, n, mostClocks{}
	}
	return n
}

// ObserveWorker records that a node is a worker. Call it before each Heartbeat of a worker: the table counts every
// other node as a server.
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

func (l *Leases) lapsed(n *lease, now int64) bool { return now >= n.answered+int64(l.timing.Lease) }

// Ready returns the incarnation to arm work for, or false while this leader has
// not answered the node lately or the node is still catching up with the log.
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

// Retire notes that an incarnation has given up its right to start work for good:
// it is stopping, and nothing more is armed for it.
func (l *Leases) Retire(node string, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.retired = max(n.retired, incarnation)
		n.said, n.saidLife = l.mono(), incarnation
	}
}

// Saw notes that a report of a newer incarnation came in before its heartbeat:
// nothing more is armed there until the heartbeat (rule 14).
func (l *Leases) Saw(node string, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil && n.incarnation != 0 && incarnation > n.incarnation {
		n.incarnation = 0
	}
}

// Contact returns the mono instant of the leader's last answer to a node, from
// which every wait about it counts, or false outside a term. A node that was
// never heard of counts from now on.
func (l *Leases) Contact(node string) (answered int64, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open {
		return 0, false
	}
	n := l.leaseOf(node)
	if n.heard == 0 {
		return n.answered, true // it is negative if a silence began before this machine started
	}
	return max(n.answered, n.heard), true
}

// Said returns when the latest heartbeat of a node came, and of which incarnation; zeros if none has
// in this term. It need not have been granted anything.
func (l *Leases) Said(node string) (at int64, incarnation uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		return n.said, n.saidLife
	}
	return 0, 0
}

// Hold keeps a node without a lease while a decision about it is in flight.
func (l *Leases) Hold(node string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.leaseOf(node).holds++
}

// Settle ends a Hold. If the decision is in the log at index, the node must have
// applied it before its next lease counts; if its fate is unknown, it gets none.
func (l *Leases) Settle(node string, index uint64, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := l.nodes[node]
	if n == nil || n.holds == 0 {
		return // the table was opened anew for another term
	}
	n.holds--
	n.floor = max(n.floor, index)
	n.quarantined = n.quarantined || !known
}

// freezer keeps all leases back while cluster time is set.
type freezer struct {
	term   int // counts the terms of this node: who froze in one thaws nothing in the next
	frozen bool
}

// Freeze has no node get a lease until Thaw, and returns what Thaw wants. What runs goes on:
// heartbeats still count as contact.
func (l *Leases) Freeze() (term int, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.open || l.freezer.frozen {
		return 0, fmt.Errorf("%w: the leadership has just changed, or cluster time is being set", errBusy)
	}
	l.freezer.frozen = true
	return l.freezer.term, nil
}

// isFrozen reports whether the Freeze of a term still holds.
func (l *Leases) isFrozen(term int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.open && l.freezer.frozen && l.freezer.term == term
}

// Thaw ends a Freeze. No node, known or new, has a lease that counts before it has applied
// the log up to index (rule 4).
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
