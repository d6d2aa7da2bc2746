package executor

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/nodestate"
	"github.com/rota-scheduler/rota/transport/tick"
)

// This file implements the node's part of rule 40. An early claim keeps the start punctual, and a late one leaves little
// time in which the failure of this node would strand the attempt.

const (
	// maxClaims is the maximum number of attempts in one call of Config.Claim.
	maxClaims = 1000
	// maxClaimLead is the longest time by which a claim precedes the start of its attempt.
	maxClaimLead = time.Second
	// leadPerClaim extends the lead when many attempts are due together, because their entry takes longer to apply.
	leadPerClaim = 500 * time.Microsecond
	// claimBatchWindow is how much later than the first attempt of a call the others may be due.
	claimBatchWindow = 200 * time.Millisecond
	// assumedCommitTime is used until a claim has been measured.
	assumedCommitTime = 125 * time.Millisecond
	// recentClaims is how many measurements decide the lead.
	recentClaims = 8
	// retryClaim is the pause after a call that has failed.
	retryClaim = 100 * time.Millisecond
)

// unclaimedAttempt is an attempt that this agent must claim, with the time at which it is due.
type unclaimedAttempt struct {
	ref model.AttemptRef
	due model.Time
}

// claims holds the claims that the log does not show yet. It is safe for concurrent use.
type claims struct {
	// added, of one, wakes claimLoop.
	added chan struct{}

	mu sync.Mutex
	// open is replaced by each call of plan.
	open map[model.AttemptRef]*openClaim
	// commitTimes are the latest times from deciding on a claim to seeing it in the log, the oldest first.
	commitTimes []time.Duration
}

// openClaim has the monotonic times at which a claim was decided on and last sent. sentAt is 0 if it is to be sent now.
type openClaim struct{ decidedAt, sentAt int64 }

// noteUnclaimed adds a held shard to the reconciliation's list, if this agent is the one to claim its attempt.
func (e *Engine) noteUnclaimed(v nodestate.View, s *model.Shard, rc *reconciliation) {
	if !s.AwaitsClaim() || s.Current.Incarnation != e.cfg.Incarnation {
		return
	}
	due, known := e.ahead[s]
	if !known {
		run := v.Run(s.RunID)
		if run == nil {
			return
		}
		due = run.StartFrom(s)
	}
	rc.unclaimed = append(rc.unclaimed, unclaimedAttempt{s.Ref(), due})
}

// planClaims has the attempts claimed that are nearly due. A node without a lease claims nothing, because it could not
// start the attempt, and the claim would keep the leader from moving it.
func (e *Engine) planClaims(rc *reconciliation) {
	mono := e.cfg.Clock.Mono()
	if len(rc.unclaimed) > 0 && !e.cfg.Lease.valid(mono) {
		rc.unclaimed, rc.leaseless = nil, true
	}
	if next := e.claims.plan(rc.unclaimed, rc.now, mono); next != 0 {
		rc.wakeAt(next)
	}
}

// plan opens the claims whose time has come, and closes those that are no longer listed. It returns the cluster time at
// which it must be called again, or 0 if there is none.
func (c *claims) plan(unclaimed []unclaimedAttempt, now model.Time, mono int64) (next model.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(unclaimed) == 0 && len(c.open) == 0 {
		return 0
	}
	waiting := c.closeFinished(unclaimed, mono)
	lead, soon := c.lead(), 0
	for _, a := range waiting {
		if a.due.Sub(now) <= 2*maxClaimLead {
			soon++
		}
	}
	lead = min(lead+time.Duration(soon)*leadPerClaim, maxClaimLead)
	// Attempts that are due slightly later join the call, which limits the rate of calls.
	isTime := slices.ContainsFunc(waiting, func(a unclaimedAttempt) bool { return a.due.Sub(now) <= lead })
	for _, a := range waiting {
		switch left := a.due.Sub(now); {
		case isTime && left <= min(lead+claimBatchWindow, maxClaimLead):
			c.open[a.ref] = &openClaim{decidedAt: mono}
			tick.Wake(c.added)
		case left > 2*maxClaimLead: // its lead is not known yet
			next = model.Earliest(next, a.due.Add(-model.Duration(maxClaimLead)))
		default:
			next = model.Earliest(next, a.due.Add(-model.Duration(lead)))
		}
	}
	return next
}

// closeFinished forgets the open claims that are not listed, and records how long they took. It returns the listed
// attempts that have no open claim, in the memory of the list. The caller holds the lock.
func (c *claims) closeFinished(unclaimed []unclaimedAttempt, mono int64) (waiting []unclaimedAttempt) {
	finished := c.open
	c.open, waiting = map[model.AttemptRef]*openClaim{}, unclaimed[:0]
	for _, a := range unclaimed {
		if claim := finished[a.ref]; claim != nil {
			c.open[a.ref] = claim
			delete(finished, a.ref)
		} else {
			waiting = append(waiting, a)
		}
	}
	var took time.Duration
	for _, claim := range finished {
		took = max(took, time.Duration(mono-claim.decidedAt))
	}
	if len(finished) > 0 {
		c.commitTimes = append(c.commitTimes[max(len(c.commitTimes)+1-recentClaims, 0):], took)
	}
	return waiting
}

// lead returns twice the recent commit time. It ignores the slowest measurement, which may have included an election. The
// caller holds the lock.
func (c *claims) lead() time.Duration {
	commit := assumedCommitTime
	if n := len(c.commitTimes); n > 0 {
		commit = slices.Sorted(slices.Values(c.commitTimes))[max(n-2, 0)]
	}
	return max(2*commit, fsm.MinClaimLead)
}

// take returns the claims that are new, or that the log should have shown by now, and marks them as sent. open is true if
// there is any open claim.
func (c *claims) take(mono int64) (refs []model.AttemptRef, open bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for ref, claim := range c.open {
		if len(refs) < maxClaims && (claim.sentAt == 0 || mono-claim.sentAt >= int64(resendAfter)) {
			claim.sentAt = mono
			refs = append(refs, ref)
		}
	}
	return refs, len(c.open) > 0
}

// markUnsent has claims sent again, if they are still open.
func (c *claims) markUnsent(refs []model.AttemptRef) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range refs {
		if claim := c.open[ref]; claim != nil {
			claim.sentAt = 0
		}
	}
}

// claimLoop sends the open claims. It is separate from the loop for reports, so that no claim waits for them.
func (e *Engine) claimLoop(ctx context.Context) error {
	for ctx.Err() == nil {
		refs, open := e.claims.take(e.cfg.Clock.Mono())
		if len(refs) > 0 {
			e.sendClaims(ctx, refs)
			continue
		}
		var again <-chan time.Time
		if open {
			again = time.After(resendAfter)
		}
		select {
		case <-ctx.Done():
		case <-e.claims.added:
		case <-again:
		}
	}
	return nil
}

func (e *Engine) sendClaims(ctx context.Context, refs []model.AttemptRef) {
	call, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	if err := e.cfg.Claim(call, refs); err != nil && ctx.Err() == nil {
		e.cfg.Logger.Debug("cannot claim the attempts that are about to start; they wait until the leader confirms the claim; trying again", "attempts", len(refs), "error", err)
		e.claims.markUnsent(refs)
		tick.Sleep(ctx, retryClaim)
	}
}
