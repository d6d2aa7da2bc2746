package model

import "testing"

// An attempt that is due on a silent node starts elsewhere once the lease has expired, and does not count as repeated.
func TestUnclaimedAttemptMovesAfterLease(t *testing.T) {
	c := configNamed(t, "c:silent")
	c.Lease, c.StopAfter = 2, 3 // the attempt is due while A still has a lease, so rule 16 cannot move it
	mustReach(t, c, func(_, s *State) bool {
		lastResponse := s.Answered[nodeA]
		movedAtOnce := lastResponse < c.Due[0] && s.Now == lastResponse+c.Lease
		return movedAtOnce && s.Exec[nodeB].Local[0].State == live && s.Log.Shards[0].Maybe == 0
	})
}

// The report "never" remains true if a claim from before the power cut reaches the log first.
func TestLateClaimAfterPowerCut(t *testing.T) {
	mustReach(t, configNamed(t, "c:power"), func(p, s *State) bool {
		before, after, a := &p.Log.Shards[0], &s.Log.Shards[0], &p.Exec[nodeA]
		lateClaim := before.Mark == claimed && before.Life < a.BootLife && a.Report.Entry == reportNever
		return lateClaim && after.State == pending && after.Maybe == 0
	})
}

// The move of an unclaimed replacement lets a late result count, like any other move (rule 33).
func TestUnclaimedMoveCountsLateResult(t *testing.T) {
	needStates(t, 78_099)
	mustReach(t, configNamed(t, "c:result"), func(p, s *State) bool {
		moved := p.Proposal.Entry == leaderMovesUnclaimed && s.Proposal.Entry == noEntry
		return moved && p.Log.Shards[0].Late == 1 && s.Log.Shards[0].State == succeeded
	})
}

// Like a skip, a miss must wait for the claim, because the next run may start as a result (rule 23).
func TestMissNeedsClaim(t *testing.T) {
	c := configNamed(t, "c:missed")
	c.Off = c.Off.Add(ClaimDecisions)
	m := Model{Config: c}
	if r := m.Search(Limits{}); r.Broken != TwoRuns {
		t.Errorf("without ClaimDecisions: %q is broken, want %q", r.Broken, TwoRuns)
	}
}

func TestLosingUnclaimedAttemptIsDetected(t *testing.T) {
	m := Model{Config: configNamed(t, "c:move")}
	for _, entry := range []Entry{leaderLoses, reportKilled} {
		before := m.initial()
		before.Log.Shards[0] = Shard{State: armed, Node: nodeA, Life: 1, Mark: unclaimed}
		after := before
		m.commit(&after, entry, 0, 0)
		if got := m.Check(&before, &after); got != LostUnclaimed {
			t.Errorf("after the entry %q: %q is broken, want %q", entry, got, LostUnclaimed)
		}
	}
}
