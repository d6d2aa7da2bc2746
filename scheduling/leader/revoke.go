package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// This file implements rule 32: the wait for a silent node survives a change of leader.

// maxRevocations bounds one entry of the log. The remaining nodes follow at the next check.
const maxRevocations = 1000

// revokeSilent records in the log which nodes have lost their lease, and for how long they have been silent.
func (l *Leader) revokeSilent(ctx context.Context, v *fsm.View) {
	if !v.Settings().Supports(model.FeatureRevokedLeases) {
		return
	}
	cmd := fsm.RevokeLeases{At: l.Clock.Now()}
	inContact := l.workersInContact()
	for n := range v.Nodes() {
		if len(cmd.Nodes) == maxRevocations || inContact(n.ID) || !l.needsRevocation(v, n) {
			continue
		}
		l.Leases.Hold(n.ID)
		// Measure after the hold: a response that was sent just before it counts.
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

// needsRevocation reports whether the log should record that a node is silent, or that it still is.
//
// The record is renewed because a node that restarts can count only from the moment at which it replays the entry.
// The interval grows with the silence, so a node that stays away for a year costs about a hundred entries.
func (l *Leader) needsRevocation(v *fsm.View, n *model.Node) bool {
	silent := l.lastContact(n.ID)
	if silent < l.Timing.leaseExpiry() {
		return false
	}
	if heard, _ := l.Leases.Said(n.ID); heard != 0 && l.Clock.Mono()-heard < int64(l.Timing.leaseExpiry()) {
		return false // it is back, and gets its lease with one of its next heartbeats
	}
	if n.Revoked == nil {
		return true
	}
	recorded := time.Duration(n.Revoked.Silent)
	awaited := recorded < l.Timing.goneAfter() || v.HoldsAny(n.ID)
	return awaited && silent >= recorded+max(l.Timing.Lease, recorded/8)
}

// revocation is this node's note of an entry that revoked a lease.
type revocation struct {
	index uint64
	// since is the latest monotonic time at which a leader can have granted the node a lease.
	since int64
}

// WatchRevocations notes when this node applies the entries that revoke leases, so that it can count from then if it
// becomes the leader. Every node runs it until ctx ends.
func (l *Leases) WatchRevocations(ctx context.Context, store *fsm.Store) error {
	for ctx.Err() == nil {
		v := store.Watch()
		l.noteRevocations(slices.Collect(v.RevokedNodes()))
		_ = v.Wait(ctx) // the error only says that ctx has ended
	}
	return nil
}

// noteRevocations dates the revocations that are new, and forgets those that were cleared.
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

// revocationOf returns the note of a node's current revocation. One that is new counts from now, which is later than
// its proposal. The caller holds the lock.
func (l *Leases) revocationOf(n *model.Node) revocation {
	if known, ok := l.revocations[n.ID]; ok && known.index == n.Revoked.Index {
		return known
	}
	return revocation{index: n.Revoked.Index, since: l.mono() - int64(n.Revoked.Silent)}
}

// resumeWaits has a term that has just been opened count the silence of revoked nodes from their revocation instead
// of from the election.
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

// noteRevoked refuses a node's heartbeats until the log has registered it again, at the given index or later.
func (l *Leases) noteRevoked(node string, index uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if n := l.nodes[node]; n != nil {
		n.revoked = max(n.revoked, index)
	}
}

// hasRetired reports whether the registered agent of a node has announced to this leader that it stops.
func (l *Leases) hasRetired(n *model.Node) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	row := l.nodes[n.ID]
	return row != nil && row.retired >= n.Incarnation
}
