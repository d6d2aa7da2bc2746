package model

// This file has the rules for a node that is out of reach: the revocation of its lease (rule 32) and the results that
// it reports after its attempts were marked as lost (rule 33).

// revoke offers to record in the log that a silent node has no lease. Later leaders count their wait from the
// last response that the entry names.
func (st *step) revoke(x int) {
	s := st.state
	if !st.Revocation || s.Revoked[x] != 0 || s.Now < s.Answered[x]+st.Lease || s.Proposal.Entry != noEntry {
		return
	}
	st.do(on(revokeLease, x), func(n *State) {
		n.Revoked[x] = n.Answered[x]
		n.Head++
	})
}

// mustClear reports whether the leader has to clear a revocation in the log before it responds to node x.
func (st *step) mustClear(s *State, x int) bool { return s.Revoked[x] != 0 && st.on(ClearFirst) }

// falseQuorum offers a quorum check that a deposed leader passes although a majority has elected its successor.
// That is possible only if a rule is left out.
func (st *step) falseQuorum() {
	s := st.state
	if s.Deposed == nobody || !s.up(s.Deposed) {
		return
	}
	pass := func(n *State) { n.DeposedProof = n.Now }
	if !st.on(VotersOnly) && s.hears(s.Deposed, nodeA) { // A stands for a node without a vote
		st.do(on(nonVoterConfirms, int(s.Deposed)), pass)
	}
	if !st.on(FreshCheck) {
		st.do(on(oldResponseConfirms, int(s.Deposed)), pass)
	}
}

// awaits reports whether the log has marked an attempt as lost and would still accept its result.
func (v *Shard) awaits(attempt uint8) bool { return v.Lost == attempt+1 }

// owesResult reports whether an attempt has succeeded on this node, and the log that the node has applied lacks
// that result.
func (e *ExecutingNode) owesResult(shard int) bool {
	l := e.Local[shard]
	return l.State == endedWell && e.View.Shards[shard].awaits(l.Attempt)
}

// tellLate offers to report the success of an attempt that the log has marked as lost.
func (st *step) tellLate(x, i int) {
	e := &st.state.Exec[x]
	if e.Report.Entry != noEntry || !e.owesResult(i) {
		return
	}
	a := of(report, x, i)
	a.Entry = reportEnded
	st.do(a, func(n *State) {
		n.Exec[x].Report = Message{Entry: reportEnded, Shard: uint8(i), Attempt: e.Local[i].Attempt, Reporter: e.Life}
	})
}

// lateSuccess handles the success of an attempt that was marked as lost, and after which no other may have started.
func (m *Model) lateSuccess(l *Log, shard int) {
	v := &l.Shards[shard]
	v.Lost = 0
	if v.State == pending {
		v.Settled = 1
	}
	switch {
	case !m.on(LateCounts):
	case v.State == pending, v.State == failed && m.mayResume(l, shard), v.State.held() && !m.on(LateAsksBack):
		m.countLate(l, shard)
	case v.State == armed:
		v.State, v.Why, v.Late = retracting, whyResult, 1
	case v.State == retracting:
		v.Late = 1
	}
}

// mayResume reports whether a run that a loss has ended may continue. One without further work always may.
func (m *Model) mayResume(l *Log, shard int) bool {
	if shard != 0 || m.Second == NoSecond {
		return true
	}
	return l.Paused == 0 && l.Deleting == 0 && l.activeRuns() == 0
}

// countLate ends a shard with the late success of one of its attempts.
func (m *Model) countLate(l *Log, shard int) {
	m.markStarted(l, shard)
	m.finish(l, shard, succeeded)
}

// repeats reports whether the step from p to s runs a shard again whose success is known to the log or to the node
// that starts it.
func repeats(p, s *State) bool {
	for i := range shards {
		if v := &s.Log.Shards[i]; v.Settled == 1 && v.State.held() {
			return true
		}
		for x := range executors {
			if p.Exec[x].owesResult(i) && s.Exec[x].Local[i].State == decided {
				return true
			}
		}
	}
	return false
}

// fenced reports whether a supervisor kills its processes when contact has lapsed (rules 27 and 34).
func (m *Model) fenced() bool { return !m.Waits }
