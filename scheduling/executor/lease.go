package executor

import (
	"math"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Lease is this agent's permission to start attempts. The leader renews the lease in each response to a heartbeat, and
// moves the node's work only after the lease has expired. The leader's side is leader.Leases. The numbered rules are
// those of docs/design/protocol.md.
//
//	         Renew             the node applies the log up to the floor
//	none ------------> behind ------------------------------------------> valid
//	                    |  ^  <------------------------------------------   |
//	                    |  |           Renew with a higher floor            |
//	  length has passed |  | Renew                                          | length has passed
//	                    v  |                                                |
//	                   expired <--------------------------------------------+
//
// Attempts start only in the state valid. Renew leads directly to that state if the node has already reached the floor.
// Drop ends the lease permanently from any state. Expiry does not stop attempts that are already running.
//
// All methods are safe for concurrent use.
type Lease struct {
	length time.Duration

	mu sync.Mutex
	// base is the monotonic time at which the lease begins, so it expires at base + length. base is 0 until the first
	// grant, and never decreases.
	base int64
	// floor is the log index that the node must have applied before it starts anything. The node has then seen every
	// decision to move its attempts elsewhere (rule 4). floor never decreases.
	floor uint64
	// dropped is set by Drop, and never cleared.
	dropped bool
	// renewed is closed and replaced each time base advances.
	renewed chan struct{}
}

// NewLease returns a lease that has not been granted yet. length is how long each grant lasts.
func NewLease(length time.Duration) *Lease {
	return &Lease{length: length, renewed: make(chan struct{})}
}

// Renew extends the lease with g, the leader's response to a heartbeat. The parameter sent is the monotonic time at
// which the heartbeat was sent. Renew returns the time at which the renewed lease begins, or 0 if nothing was granted
// or the lease has been dropped.
//
// The lease begins at sent minus the age of the leader's last quorum check (rule 3). The leader counts from its
// response, which is later. So even after a delayed response, the lease ends no later than the leader assumes.
func (l *Lease) Renew(sent int64, g model.Grant) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !g.OK || l.dropped {
		return 0
	}
	base := sent - int64(g.Age)
	l.floor = max(l.floor, g.Floor)
	if base <= l.base {
		return l.base
	}
	l.base = base
	close(l.renewed)
	l.renewed = make(chan struct{})
	return base
}

// Renewed returns a channel that closes with the next renewal.
func (l *Lease) Renewed() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.renewed
}

// Drop gives up the lease permanently. A stopping agent calls Drop before it hands its armed attempts back to the
// leader, so that it cannot start an attempt that it has handed back (rule 7).
func (l *Lease) Drop() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.dropped = true
}

// CaughtUp reports whether this agent has ever been granted a lease, and has applied the log up to the lease's floor. Only
// then does the local state show which attempts are really assigned to the node. The lease need not still be valid.
func (l *Lease) CaughtUp(applied uint64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.base != 0 && applied >= l.floor
}

// Behind reports whether the lease is current at the monotonic time now, but cannot be used because the applied log
// index is below its floor.
func (l *Lease) Behind(now int64, applied uint64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.base != 0 && !l.dropped && now < l.base+int64(l.length) && applied < l.floor
}

// valid reports whether the lease lasts beyond the monotonic time now, whatever its floor.
func (l *Lease) valid(now int64) bool {
	_, _, ok := l.Check(now, math.MaxUint64)
	return ok
}

// Dropped reports whether the lease was given up.
func (l *Lease) Dropped() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.dropped
}

// Check reports whether the node may start an attempt at the given monotonic time and applied log index. It also
// returns the monotonic times at which the lease began and at which it ends.
func (l *Lease) Check(now int64, applied uint64) (base, end int64, ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	end = l.base + int64(l.length)
	return l.base, end, l.base != 0 && !l.dropped && now < end && applied >= l.floor
}
