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
// The lead is how long before an attempt's start the node claims the attempt. The lead must be long enough for the
// claim to be committed before the attempt is due. It should be no longer than that: if the node fails after the claim,
// the leader has to assume that the attempt may have started, and cannot simply move it.

const (
	// maxClaims is the maximum number of attempts in one call of Config.Claim.
	maxClaims = 1000
	// maxClaimLead is the longest time by which a claim precedes the start of its attempt.
	maxClaimLead = time.Second
	// leadPerClaim makes claims earlier, by this much for each attempt that is due soon: more claims take longer to apply.
	leadPerClaim = 500 * time.Microsecond
	// claimBatchWindow lets claims share a request to the leader. When an attempt is claimed, the attempts that are due
	// within this time after it are claimed too.
	claimBatchWindow = 200 * time.Millisecond
	// assumedCommitTime is the estimated time to commit a claim. It is used until this agent has a measurement.
	assumedCommitTime = 125 * time.Millisecond
	// recentClaims is the number of recent commit times that are kept to estimate how early a claim must be sent.
	recentClaims = 8
	// retryClaim is the pause before claims are sent again after a failed request.
	retryClaim = 100 * time.Millisecond
)

// unclaimedAttempt is an attempt that this agent must claim, with the time at which it is due.
type unclaimedAttempt struct {
	ref model.AttemptRef
	due model.Time
}

// claims holds the claims that the log does not show yet. It is safe for concurrent use.
type claims struct {
	// added wakes claimLoop when there is a new claim to send. It has a buffer of one.
	added chan struct{}

	mu sync.Mutex
	// open holds the claims that the node has decided to send, or has sent, and that are not in the log yet.
	open map[model.AttemptRef]*openClaim
	// commitTimes holds how long recent claims took to appear in the log, oldest first. It has at most recentClaims
	// elements.
	commitTimes []time.Duration
}

// openClaim is a claim that is not in the log yet. decidedAt is the monotonic time at which the node decided to send
// it. sentAt is the monotonic time at which it was last sent, or 0 if it must be sent now.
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

// planClaims queues claims for the attempts in rc.unclaimed that are nearly due. A node without a lease claims nothing:
// the node could not start the attempt, and the claim would keep the leader from moving the attempt elsewhere.
func (e *Engine) planClaims(rc *reconciliation) {
	mono := e.cfg.Clock.Mono()
	if len(rc.unclaimed) > 0 && !e.cfg.Lease.valid(mono) {
		rc.unclaimed, rc.leaseless = nil, true
	}
	if next := e.claims.plan(rc.unclaimed, rc.now, mono); next != 0 {
		rc.wakeAt(next)
	}
}

// plan updates c.open from the list of all attempts that still need a claim. It adds a claim for each attempt that is
// nearly due, and removes the claims of attempts that are not in the list. It returns the cluster time at which plan
// must be called again, or 0 if there is nothing left to claim.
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
	// If any attempt must be claimed now, also claim those that are due slightly later, to save requests.
	isTime := slices.ContainsFunc(waiting, func(a unclaimedAttempt) bool { return a.due.Sub(now) <= lead })
	for _, a := range waiting {
		switch left := a.due.Sub(now); {
		case isTime && left <= min(lead+claimBatchWindow, maxClaimLead):
			c.open[a.ref] = &openClaim{decidedAt: mono}
			tick.Wake(c.added)
		// This attempt is not due soon, and its lead will depend on how many other attempts are due near it. Check it
		// again when the longest possible lead begins.
		case left > 2*maxClaimLead:
			next = model.Earliest(next, a.due.Add(-model.Duration(maxClaimLead)))
		default:
			next = model.Earliest(next, a.due.Add(-model.Duration(lead)))
		}
	}
	return next
}

// closeFinished removes from c.open the claims whose attempts are not in unclaimed, the list of all attempts that still
// need a claim. It adds the age of the oldest removed claim to c.commitTimes. It returns the listed attempts that have
// no claim in c.open, reusing the memory of unclaimed. The caller holds c.mu.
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

// lead returns how long before its start an attempt should be claimed: twice the time that recent claims took to
// commit. It uses the second slowest sample, because the slowest may have included an election. The caller holds c.mu.
func (c *claims) lead() time.Duration {
	commit := assumedCommitTime
	if n := len(c.commitTimes); n > 0 {
		commit = slices.Sorted(slices.Values(c.commitTimes))[max(n-2, 0)]
	}
	return max(2*commit, fsm.MinClaimLead)
}

// take returns the claims to send now, and marks them as sent. These are the unsent claims, and the claims that were
// sent at least resendAfter ago. The second result is true if any claim is not in the log yet.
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

// markUnsent makes the next call of take return the given claims again, unless they have been removed from c.open.
func (c *claims) markUnsent(refs []model.AttemptRef) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, ref := range refs {
		if claim := c.open[ref]; claim != nil {
			claim.sentAt = 0
		}
	}
}

// claimLoop sends claims to the leader until ctx is done. It is separate from the loop that sends reports, so that a
// slow report cannot delay a claim, which would delay the attempt's start.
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
