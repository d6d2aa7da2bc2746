package model

// This file defines claims (rule 40). A node claims an attempt in the log before it decides about it, so the leader
// can move an unclaimed attempt without consulting a clock.

// Claims selects the attempts that need a claim.
type Claims uint8

// The attempts that need a claim.
const (
	NoClaims    Claims = iota
	ClaimAhead         // those that are armed before their time
	ClaimAlways        // all of them, which also stands for replacements that are armed during a backoff
)

// Mark is what the log records about the claim of an attempt.
type Mark uint8

const (
	unmarked Mark = iota // the attempt needs no claim
	unclaimed
	claimed
)

// Claim is a claim on its way to the leader. It can outlive the agent that sent it.
type Claim struct{ Sent, Shard, Attempt, Life uint8 }

// markFor returns the mark of an attempt that the leader arms now.
func (st *step) markFor(shard int) Mark {
	if st.Claims == ClaimAlways || (st.Claims == ClaimAhead && st.clock() < st.due(shard)) {
		return unclaimed
	}
	return unmarked
}

// awaitsClaim reports whether the given rule keeps a node from deciding about an attempt.
func (m *Model) awaitsClaim(v *Shard, r Rule) bool { return v.Mark == unclaimed && m.on(r) }

// sendClaim offers to claim an attempt. That requires neither a lease nor the run's condition, and is possible at any
// time, so every lead is covered. The agent repeats the claim until its applied log shows it.
func (st *step) sendClaim(x, i int) {
	e := &st.state.Exec[x]
	v := &e.View.Shards[i]
	if v.Mark != unclaimed || v.State != armed || v.Life != e.Life || e.Claim.Sent == 1 {
		return
	}
	st.do(of(sendClaim, x, i), func(n *State) {
		n.Exec[x].Claim = Claim{Sent: 1, Shard: uint8(i), Attempt: v.Attempt, Life: e.Life}
	})
}

// deliverClaim offers that the claim of node x reaches the log, or is lost.
func (st *step) deliverClaim(x int) {
	s := st.state
	c := s.Exec[x].Claim
	if c.Sent == 0 {
		return
	}
	st.do(of(loseClaim, x, int(c.Shard)), func(n *State) { n.Exec[x].Claim = Claim{} })
	if !leads(s) || !s.Cut.reaches(uint8(x), s.Leader) {
		return
	}
	st.do(of(takeClaim, x, int(c.Shard)), func(n *State) {
		n.Exec[x].Claim = Claim{}
		v := &n.Log.Shards[c.Shard]
		current := v.Attempt == c.Attempt && int(v.Node) == x && v.Life == c.Life
		if v.Mark == unclaimed && (current || st.AnonymousClaims) {
			v.Mark = claimed
			n.Head++
		}
	})
}

// moveUnclaimed offers to move an unclaimed attempt. The leader does so once the node's lease has expired. Safety must
// not depend on that, so the budget also allows moves at any other time. The move needs no hold and raises no floor.
func (st *step) moveUnclaimed(i int) {
	s := st.state
	v := &s.Log.Shards[i]
	p := Proposal{leaderMovesUnclaimed, uint8(i), v.Attempt}
	switch {
	case s.Now >= s.Answered[v.Node]+st.Lease:
		st.do(of(decideMoveUnclaimed, int(v.Node), i), func(n *State) { n.Proposal = p })
	case s.Left.EarlyMove > 0:
		st.do(of(decideMoveEarly, int(v.Node), i), func(n *State) {
			n.Left.EarlyMove--
			n.Proposal = p
		})
	}
}

// claimedMeanwhile reports whether Apply drops the move of an unclaimed attempt because a claim has overtaken it.
func (m *Model) claimedMeanwhile(e Entry, v *Shard) bool {
	return e == leaderMovesUnclaimed && v.Mark != unclaimed && m.on(ClaimRecheck)
}

// needsHold reports whether there is a decision in flight during which the node gets no lease (rule 5).
func (p Proposal) needsHold() bool { return p.Entry != noEntry && p.Entry != leaderMovesUnclaimed }

// forgetClaims models that a node which has lost its power may replay a log that lacks claims which it had applied.
func forgetClaims(e *ExecutingNode) {
	for i := range e.View.Shards {
		if v := &e.View.Shards[i]; v.Mark == claimed {
			v.Mark, e.Applied = unclaimed, 0
		}
	}
}

// judgeAfterReboot offers the decision about an attempt that was armed before the machine lost its power (rule 13). The
// mark proves that the attempt never started only once the applied log has passed the floor of this incarnation.
func (st *step) judgeAfterReboot(x, i int, decide func(Kind, LocalState)) {
	e := &st.state.Exec[x]
	pastFloor := e.LeaseLost == 0 && e.Applied >= e.LeaseFloor
	switch {
	case e.View.Shards[i].Mark != unclaimed:
		decide(decideLost, killed)
	case pastFloor || !st.on(ClaimFloor):
		decide(decideNever, never)
	}
}

// losesUnclaimed reports whether the step from p to s records that an unclaimed attempt was lost or may have started.
func losesUnclaimed(p, s *State) bool {
	for i := range shards {
		before, after := &p.Log.Shards[i], &s.Log.Shards[i]
		uncertain := after.Maybe > before.Maybe && after.Known == 0
		if before.Mark == unclaimed && (uncertain || after.awaits(before.Attempt)) {
			return true
		}
	}
	return false
}

// quickStart lists the steps between the decision to start and the start.
var quickStart = []Kind{tellSupervisor, check, fork}

// claims adds the scenes in which attempts need a claim.
func (l *list) claims() {
	// In the scenes with one tick, only the leader's clock has not reached the scheduled time.
	instant := func(c *Config) {
		c.window(2, 3, 1, 2)
		c.Claims, c.Offset, c.Budget.EarlyMove = ClaimAhead, [nodes]uint8{1, 1, 0}, 1
	}
	l.add("c:move", func(c *Config) { instant(c); c.Budget.EarlyMove = 2 })
	l.add("c:anonymous", func(c *Config) { instant(c); c.AnonymousClaims, c.Budget.AgentCrash = true, 1 })
	l.add("c:elect", func(c *Config) {
		instant(c)
		c.Claims, c.Budget.Election, c.Candidates = ClaimAlways, 1, []uint8{nodeB}
	})
	power := func(c *Config) { instant(c); c.Registration, c.Budget.PowerCut = true, 1 }
	l.add("c:power", func(c *Config) { power(c); c.Budget.Pause, c.Budget.EarlyMove = 1, 0 })
	l.add("c:power-move", power)
	l.add("c:power-elect", func(c *Config) {
		power(c)
		c.Claims, c.Budget.EarlyMove, c.Budget.Election, c.Candidates = ClaimAlways, 0, 1, []uint8{nodeB}
		c.RearmOnB = true
		c.Prompt = append([]Kind{arm, rearm, supervisorRestarts, report}, quickStart...)
	})
	l.add("c:pause", func(c *Config) { instant(c); c.Budget.Pause, c.Budget.Drain = 1, 1 })
	l.overlappingClaims(instant)
	l.silentClaims()
}

// overlappingClaims adds the scenes in which a run depends on a decision about an unclaimed run.
func (l *list) overlappingClaims(instant func(c *Config)) {
	several := func(c *Config, fires int, overlap Overlap) {
		instant(c)
		c.Fires, c.Overlap, c.Due, c.RearmOnB, c.Prompt = fires, overlap, [runs]uint8{3, 3, 3}, true, quickStart
	}
	l.add("c:forbid", func(c *Config) { several(c, 2, Forbid) })
	l.add("c:queue", func(c *Config) { several(c, 2, Queue) })
	l.add("c:chain", func(c *Config) {
		several(c, 3, Forbid)
		c.Prompt = append([]Kind{arm, rearm, applyLog, takeClaim}, quickStart...)
	})
	l.add("c:missed", func(c *Config) {
		several(c, 2, Queue)
		c.Due[1], c.Horizon, c.Deadline, c.Until, c.Offset, c.EagerBeats = 4, 2, 0, 3, fastA, true
		c.Prompt = append([]Kind{arm, applyLog}, quickStart...)
	})
}

// silentClaims adds the scenes in which the node of an unclaimed attempt is cut off.
func (l *list) silentClaims() {
	silent := func(c *Config) {
		c.window(1, 2, 1, 5)
		c.Lease, c.StopAfter, c.Grace, c.Skew, c.Deadline = 1, 2, 0, 0, noDeadline
		c.Claims, c.EagerBeats, c.RearmOnB, c.Budget.Partition, c.Prompt = ClaimAhead, true, true, 1, quickStart
	}
	l.add("c:silent", silent)
	l.add("c:result", func(c *Config) {
		silent(c)
		c.window(1, 1, 1, 3)
		c.StopAfter, c.Claims, c.LateResults, c.RearmOnB, c.Budget.EarlyMove = 1, ClaimAlways, true, false, 1
		c.Prompt = append([]Kind{arm, applyLog}, quickStart...)
	})
}
