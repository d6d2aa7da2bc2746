package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements rule 32 in docs/design/protocol.md. The leader waits for some time before it declares the
// attempts of a silent node lost. It records in the log that the node has no lease, and how long the node has been
// silent, so that a new leader can continue that wait instead of starting over.

// maxRevocations is the maximum number of nodes in one RevokeLeases command. Any others are revoked in the next pass.
const maxRevocations = 1000

// revokeSilent records in the log which nodes have lost their lease, and for how long they have been silent.
func (l *Leader) revokeSilent(ctx context.Context, v *fsm.View) {
	cmd := fsm.RevokeLeases{At: l.Clock.Now()}
	inContact := l.workersInContact()
	for n := range v.Nodes() {
		if len(cmd.Nodes) == maxRevocations || inContact(n.ID) || !l.needsRevocation(v, n) {
			continue
		}
		l.Leases.Hold(n.ID)
		// Call Hold first and measure the silence afterwards, because until Hold the node can still be granted a lease.
		silent := model.Duration(l.lastContact(n.ID))
		wait := model.Duration(l.Timing.longestLossWait(v, n.ID, cmd.At.Add(-silent)))
		cmd.Nodes = append(cmd.Nodes, fsm.SilentNode{ID: n.ID, Silent: silent, Stopped: l.Leases.hasRetired(n), Wait: wait})
	}
	if len(cmd.Nodes) == 0 {
		return
	}
	_, index, err := l.Proposer.Propose(ctx, model.OpRevokeLeases, cmd)
	for _, n := range cmd.Nodes {
		l.Leases.noteRevoked(n.ID, index)
		l.Leases.Settle(n.ID, index, !errors.Is(err, model.ErrUnknownFate))
	}
}

// needsRevocation reports whether the leader should record a node's silence in the log, for the first time or again.
//
// A server that replays an entry after a restart cannot tell how old the entry is. It can count only the silence that
// the entry states. The leader therefore writes new entries as the silence grows. The intervals between them grow too,
// so a node that stays away for a year costs only about a hundred entries.
func (l *Leader) needsRevocation(v *fsm.View, n *model.Node) bool {
	silent := l.lastContact(n.ID)
	if silent < l.Timing.leaseExpiry() {
		return false
	}
	if l.Leases.isReturning(n.ID) {
		// The node will soon be granted a lease. A revocation would only make it register again first.
		return false
	}
	if n.Revoked == nil {
		return true
	}
	recorded := time.Duration(n.Revoked.Silent)
	awaited := recorded < l.Timing.goneAfter() || v.HoldsAny(n.ID)
	return awaited && silent >= recorded+max(l.Timing.Lease, recorded/8)
}

// isReturning reports whether a node has recently sent a heartbeat, or has registered as a worker, which precedes its first
// heartbeat.
func (l *Leases) isReturning(node string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	isRecent := func(at int64) bool { return at != 0 && l.mono()-at < int64(l.timing.leaseExpiry()) }
	n := l.nodes[node]
	return n != nil && (isRecent(n.lastHeartbeat) || isRecent(n.registered))
}

// noteRegistered records that a worker has been registered.
func (l *Leases) noteRegistered(node string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.leaseOf(node).registered = l.mono()
}

// revocation records when this server applied the log entry that revoked a node's lease.
type revocation struct {
	index uint64
	// since is the monotonic time at which the node's silence began. It is the time at which this server applied the
	// entry, minus the silence that the entry states (Revoked.Silent). No leader has granted the node a lease after it.
	since int64
}

// WatchRevocations records when this server applies each entry that revokes a lease, until ctx is done. Every server
// runs it, because any of them may become the leader and need those times.
func (l *Leases) WatchRevocations(ctx context.Context, store *fsm.Store) error {
	for ctx.Err() == nil {
		v := store.Watch()
		l.noteRevocations(slices.Collect(v.RevokedNodes()))
		// Wait fails only if ctx is done, which the loop checks.
		_ = v.Wait(ctx)
	}
	return nil
}

// noteRevocations updates l.revocations from the list of nodes whose lease is currently revoked. It adds the new
// revocations, and forgets the nodes that are no longer in the list.
func (l *Leases) noteRevocations(nodes []*model.Node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	notes := map[string]revocation{}
	for _, n := range nodes {
		if n.Revoked != nil {
			notes[n.ID] = l.revocationOf(n)
		}
	}
	l.revocations = notes
}

// revocationOf returns this server's record of a node's current revocation. If there is no record yet, it assumes that
// the lease was revoked just now. That can only make the leader wait longer, which is safe. The caller holds l.mu.
func (l *Leases) revocationOf(n *model.Node) revocation {
	if known, ok := l.revocations[n.ID]; ok && known.index == n.Revoked.Index {
		return known
	}
	return revocation{index: n.Revoked.Index, since: l.mono() - int64(n.Revoked.Silent)}
}

// resumeWaits lets a new leader continue the previous leader's wait for silent nodes. Open treats every lease as
// granted just now. For each revoked lease, resumeWaits sets that time back to when the node fell silent.
func (l *Leases) resumeWaits(nodes []*model.Node) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, n := range nodes {
		if n.Revoked != nil {
			row := l.leaseOf(n.ID)
			row.answered, row.revoked = l.revocationOf(n).since, n.Revoked.Index
		}
	}
}

// noteRevoked records that the entry with the given index has revoked a node's lease. The node is granted nothing until
// it has registered again.
func (l *Leases) noteRevoked(node string, index uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.revoked = max(n.revoked, index)
	}
}

// hasRetired reports whether the node's registered incarnation has told this leader that it is stopping.
func (l *Leases) hasRetired(n *model.Node) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	row := l.nodes[n.ID]
	return row != nil && row.retired >= n.Incarnation
}
