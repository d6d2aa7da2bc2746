package executor

import "github.com/rota-scheduler/rota/fsm/model"

// This file maintains Engine.attempts, and Engine.reconciled, which lets a pass skip the attempts whose shards have not
// changed. Without it, each short run would cost time for every attempt that the node is running.

// putAttemptLocked makes a the node's record of an attempt, in place of any earlier record. The caller holds e.mu.
func (e *Engine) putAttemptLocked(ref model.AttemptRef, a *attempt) {
	e.deleteAttemptLocked(ref)
	e.attempts[ref] = a
}

// deleteAttemptLocked deletes the node's record of an attempt, if there is one. The caller holds e.mu.
func (e *Engine) deleteAttemptLocked(ref model.AttemptRef) {
	if old := e.attempts[ref]; old != nil {
		delete(e.reconciled, old.row)
		delete(e.attempts, ref)
	}
}

// noteReconciledLocked records that a is up to date with the shard row s. It omits a row that asks for a kill or a
// claim, because those may have to be repeated. The caller holds e.mu.
func (e *Engine) noteReconciledLocked(s *model.Shard, a *attempt) {
	delete(e.reconciled, a.row)
	a.row = nil
	if s.Why == "" && !s.AwaitsClaim() && e.attempts[s.Ref()] == a {
		a.row, e.reconciled[s] = s, a
	}
}

// stillReconciled reports whether this pass has nothing to do for a shard, because an earlier pass has reconciled the
// same row. Stored rows are immutable, so a changed shard has a new pointer. It marks the attempt as held.
func (e *Engine) stillReconciled(s *model.Shard) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	a := e.reconciled[s]
	// A call can lose its follower, and the row of a running attempt may already show a report that was queued since.
	if a == nil || a.call != nil || a.state == live && a.report != nil && s.State == model.ShardRunning {
		return false
	}
	a.heldRound = e.round
	return true
}
