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

// This file implements the node's part of rule 40 in docs/design/protocol.md: the node claims an attempt in the log
// before it starts or skips it. fsm/shard_claim.go shows the states of the attempt in the log. On the node, a claim
// goes through these states:
//
//	         the attempt is due within the               take                 the log shows the claim,
//	         lead, and the lease is valid                                     or has moved the attempt
//	waiting -------------------------------> unsent -------------> sent ------------------------------> closed
//	                                            ^                    |
//	                                            +--------------------+
//	                               the call fails, or resendAfter has passed
//
// The lead is the time by which a claim precedes the start. It must be long enough for the claim to be committed before
// the attempt is due. It should be no longer than that, because if the node fails after the claim, the leader has to
// assume that the attempt may have started.

const (
	// maxClaims is the maximum number of attempts in one call of Config.Claim.
	maxClaims = 1000
	// maxClaimLead is the longest time by which a claim precedes the start of its attempt.
	maxClaimLead = time.Second
	// leadPerClaim extends the lead when many attempts are due together, because their entry takes longer to apply.
	leadPerClaim = 500 * time.Microsecond
	// claimBatchWindow lets claims share a call: when one attempt must be claimed, so are those that are due up to this
	// much later.
	claimBatchWindow = 200 * time.Millisecond
	// assumedCommitTime is the estimate of how long a claim takes to commit, until this agent has measured one.
	assumedCommitTime = 125 * time.Millisecond
	// recentClaims is the number of measured commit times from which the lead is computed.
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
	// added wakes claimLoop when a claim has been opened. It has a buffer of one.
	added chan struct{}

	mu sync.Mutex
	// open holds the claims that have been decided on but are not in the log yet. Each call of plan replaces the map.
	open map[model.AttemptRef]*openClaim
	// commitTimes holds how long recent claims took from being opened to appearing in the log, oldest first. It has at
	// most recentClaims elements.
	commitTimes []time.Duration
}

// openClaim holds the monotonic times at which a claim was opened and last sent. sentAt is 0 if the claim must be sent
// now.
type openClaim struct{ decidedAt, sentAt int64 }

// noteUnclaimed adds the current attempt of s to rc.unclaimed if it needs a claim and was armed for this incarnation.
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

// planClaims opens claims for the attempts in rc.unclaimed that are nearly due. A node without a lease claims nothing:
// it could not start the attempt, and its claim would keep the leader from moving it.
func (e *Engine) planClaims(rc *reconciliation) {
	mono := e.cfg.Clock.Mono()
	if len(rc.unclaimed) > 0 && !e.cfg.Lease.valid(mono) {
		rc.unclaimed, rc.leaseless = nil, true
	}
	if next := e.claims.plan(rc.unclaimed, rc.now, mono); next != 0 {
		rc.wakeAt(next)
	}
}

// plan takes the complete list of attempts that still need a claim. It opens a claim for each one that is due within
// the lead, and closes the open claims of attempts that are not in the list. It returns the cluster time at which it
// must be called again, or 0 if no attempt is waiting.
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
	// Once one attempt must be claimed, also claim those that are due slightly later. This reduces the number of calls.
	isTime := slices.ContainsFunc(waiting, func(a unclaimedAttempt) bool { return a.due.Sub(now) <= lead })
	for _, a := range waiting {
		switch left := a.due.Sub(now); {
		case isTime && left <= min(lead+claimBatchWindow, maxClaimLead):
			c.open[a.ref] = &openClaim{decidedAt: mono}
			tick.Wake(c.added)
		// The lead of this attempt depends on how many others are due with it, so compute it at the earliest time that
		// it could need a claim.
		case left > 2*maxClaimLead:
			next = model.Earliest(next, a.due.Add(-model.Duration(maxClaimLead)))
		default:
			next = model.Earliest(next, a.due.Add(-model.Duration(lead)))
		}
	}
	return next
}

// closeFinished closes the open claims whose attempts are no longer in unclaimed, and records how long the slowest of
// them took. It returns the attempts in unclaimed that have no open claim, reusing that slice's memory. The caller
// holds c.mu.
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

// lead returns how long before its start an attempt should be claimed, which is twice the recent commit time. It uses
// the second slowest measurement, because the slowest may have included an election. The caller holds c.mu.
func (c *claims) lead() time.Duration {
	commit := assumedCommitTime
	if n := len(c.commitTimes); n > 0 {
		commit = slices.Sorted(slices.Values(c.commitTimes))[max(n-2, 0)]
	}
	return max(2*commit, fsm.MinClaimLead)
}

// take returns the claims to send now, and marks them as sent. These are the unsent claims, and those that were sent at
// least resendAfter ago. open reports whether any claim is still open.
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

// markUnsent makes the next call of take return the given claims again, if they are still open.
func (c *claims) markUnsent(refs []model.AttemptRef) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range refs {
		if claim := c.open[ref]; claim != nil {
			claim.sentAt = 0
		}
	}
}

// claimLoop sends the open claims to the leader until ctx is done. It is separate from the loop that sends reports, so
// that a slow report cannot delay a claim, and with it a start.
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
