package raftnode

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/transport/tick"
)

// atRest runs a test on a cluster whose leader has come to rest.
func atRest(t *testing.T, test func(t *testing.T, leader *simNode, followers []*simNode)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer simShutdown(t, nodes)
		leader := simLeader(t, nodes)
		time.Sleep(10 * time.Second)
		if !leader.rests() {
			t.Fatal("a leader without work is not at rest")
		}
		test(t, leader, slices.DeleteFunc(slices.Clone(nodes), func(n *simNode) bool { return n == leader }))
	})
}

func (s *simNode) rests() bool {
	return s.Raft().ReloadableConfig().HeartbeatTimeout > leaderPace*s.timings.Heartbeat
}

// hearFor fails if, within d, a follower is without contact for longer than the limit.
func hearFor(t *testing.T, followers []*simNode, d, limit time.Duration) {
	t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Millisecond) {
		for _, f := range followers {
			if gap := time.Since(f.Raft().LastContact()); gap > limit {
				t.Errorf("a follower has been without contact for %s", gap)
				return
			}
		}
	}
}

func TestHeartbeatsAtRestGoInRounds(t *testing.T) {
	atRest(t, func(t *testing.T, _ *simNode, followers []*simNode) {
		hearFor(t, followers, 3*time.Second, tick.Base)
		for range 10 {
			tick.Wait(t.Context(), tick.Base)
			synctest.Wait()
			for _, f := range followers {
				if gap := time.Since(f.Raft().LastContact()); gap != 0 {
					t.Fatalf("a round has left a follower out; its contact is %s old", gap)
				}
			}
		}
	})
}

func TestASlowLeaderAtRestKeepsFastFollowers(t *testing.T) {
	slow := pacer{timings: Timings{Heartbeat: time.Second, Election: time.Second, LeaderLease: 900 * time.Millisecond, Round: FastTimings().LeaderLease / 2, Commit: 300 * time.Millisecond}}
	if timeout := FastTimings().Heartbeat; slow.round() > timeout/2 {
		t.Errorf("rounds of %s for followers that wait %s", slow.round(), timeout)
	}
}

func TestHeartbeatsGoOnDuringASlowWrite(t *testing.T) {
	atRest(t, func(t *testing.T, leader *simNode, followers []*simNode) {
		release, done := make(chan struct{}), make(chan error)
		leader.store.set(nil, release)
		go func() { _, err := leader.Apply(t.Context(), []byte("x")); done <- err }()
		hearFor(t, followers, time.Second, tick.Base)
		close(release)
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func TestALeaderDoesNotRestWhileAFollowerIsAway(t *testing.T) {
	atRest(t, func(t *testing.T, leader *simNode, followers []*simNode) {
		away := followers[0].trans
		leader.trans.Disconnect(away.LocalAddr())
		for range 20 {
			if time.Sleep(time.Second); leader.rests() {
				t.Fatal("it rests, and so tries the follower less often")
			}
		}
		leader.trans.Connect(away.LocalAddr(), away)
		if time.Sleep(10 * time.Second); !leader.rests() {
			t.Error("it does not rest again")
		}
	})
}

func TestALeaderAtRestStepsDownInTime(t *testing.T) {
	atRest(t, func(t *testing.T, leader *simNode, _ []*simNode) {
		leader.trans.DisconnectAll()
		time.Sleep(leader.timings.LeaderLease + 11*time.Millisecond) // raft looks every 10 ms at most
		if got := leader.Raft().ReloadableConfig().HeartbeatTimeout; leader.IsLeader() || got != leader.timings.Heartbeat {
			t.Errorf("after its lease: leads %v, with a timeout of %s", leader.IsLeader(), got)
		}
	})
}
