package raftnode

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// notifyOfDeath gives all nodes the proof at the same time.
func notifyOfDeath(t *testing.T, nodes []*simNode, dead *simNode) {
	var calls sync.WaitGroup
	for _, n := range nodes {
		calls.Go(func() { n.PeerDied(t.Context(), string(dead.trans.LocalAddr())) })
	}
	calls.Wait()
}

func TestVotersStandInTurns(t *testing.T) {
	turn := FastTimings().Election
	for _, c := range []struct {
		name          string
		size          int
		firstIsBehind bool
		firstIsOlder  bool // it does nothing with the proof
		winner        int
		after         time.Duration
		terms         uint64
	}{
		{name: "the first wins", size: 3, terms: 1},
		{name: "the first of four wins", size: 5, terms: 1},
		{name: "the first lacks an entry", size: 3, firstIsBehind: true, winner: 1, after: turn / 2, terms: 2},
		{name: "the first runs an older program", size: 3, firstIsOlder: true, winner: 1, after: turn, terms: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				nodes := simCluster(t, c.size)
				defer simShutdown(t, nodes)
				old := simLeader(t, nodes)
				rest := slices.DeleteFunc(slices.Clone(nodes), func(n *simNode) bool { return n == old })
				synctest.Wait()
				if c.firstIsBehind {
					old.trans.Disconnect(rest[0].trans.LocalAddr())
				}
				if _, err := old.Apply(t.Context(), []byte("a")); err != nil {
					t.Fatal(err)
				}
				synctest.Wait()
				term, died := old.CurrentTerm(), time.Now()
				if err := old.Shutdown(context.Background()); err != nil {
					t.Fatal(err)
				}
				notified := rest
				if c.firstIsOlder {
					notified = rest[1:]
				}
				for _, n := range notified {
					go notifyOfDeath(t, []*simNode{n}, old)
					synctest.Wait() // the request for a vote comes before the proof
				}
				time.Sleep(c.after + time.Millisecond)
				if !rest[c.winner].IsLeader() {
					t.Errorf("voter %d does not lead after %s", c.winner, time.Since(died))
				}
				time.Sleep(time.Minute)
				if got := rest[c.winner].CurrentTerm() - term; got != c.terms {
					t.Errorf("%d elections, want %d", got, c.terms)
				}
			})
		})
	}
}

func TestADeadFollowerStartsNoElection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer simShutdown(t, nodes)
		leader := simLeader(t, nodes)
		synctest.Wait()
		term := leader.CurrentTerm()
		notifyOfDeath(t, nodes, nodes[slices.IndexFunc(nodes, func(n *simNode) bool { return n != leader })])
		time.Sleep(time.Minute)
		if leader.CurrentTerm() != term {
			t.Errorf("term %d, was %d", leader.CurrentTerm(), term)
		}
	})
}

// Half a turn is over while one of the voters still stores its vote for the first.
func TestASlowElectionIsNotUndone(t *testing.T) {
	for slowVoter := range 2 {
		synctest.Test(t, func(t *testing.T) {
			nodes := simCluster(t, 3)
			defer simShutdown(t, nodes)
			old := simLeader(t, nodes)
			rest := slices.DeleteFunc(slices.Clone(nodes), func(n *simNode) bool { return n == old })
			synctest.Wait()
			term, slow := old.CurrentTerm(), make(chan struct{})
			if err := old.Shutdown(context.Background()); err != nil {
				t.Fatal(err)
			}
			rest[slowVoter].store.set(nil, slow)
			go func() {
				defer close(slow)
				for range 3 { // the term, and the two writes of a vote
					time.Sleep(80 * time.Millisecond)
					slow <- struct{}{}
				}
			}()
			notifyOfDeath(t, rest, old)
			time.Sleep(time.Minute)
			if got := rest[0].CurrentTerm() - term; got != 1 || !rest[0].IsLeader() {
				t.Errorf("voter %d is slow: %d elections, the first voter leads: %v", slowVoter, got, rest[0].IsLeader())
			}
		})
	}
}

// TestALeaderThatIsBackStays: the node whose death was proven leads again, in a newer term, before the last voter's turn.
func TestALeaderThatIsBackStays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 5)
		defer simShutdown(t, nodes)
		old := simLeader(t, nodes)
		rest := slices.DeleteFunc(slices.Clone(nodes), func(n *simNode) bool { return n == old })
		time.Sleep(time.Second)
		var notified sync.WaitGroup
		notified.Go(func() { rest[3].PeerDied(t.Context(), string(old.trans.LocalAddr())) })
		synctest.Wait()
		for _, step := range [][2]*simNode{{old, rest[0]}, {rest[0], old}} {
			to := step[1].trans.LocalAddr()
			if err := step[0].Raft().LeadershipTransferToServer(raft.ServerID(to), to).Error(); err != nil {
				t.Fatal(err)
			}
			time.Sleep(100 * time.Millisecond)
		}
		term := old.CurrentTerm()
		notified.Wait()
		if time.Sleep(time.Second); !old.IsLeader() || old.CurrentTerm() != term {
			t.Errorf("it led in term %d, and the term is %d now", term, old.CurrentTerm())
		}
	})
}

func TestTurnOf(t *testing.T) {
	servers := []raft.Server{{ID: "a"}, {ID: "b", Suffrage: raft.Nonvoter}, {ID: "leader"}, {ID: "c"}}
	for self, want := range map[raft.ServerID]int{"a": 0, "b": -1, "c": 1, "removed": -1} {
		if got := turnOf(servers, self, "leader"); got != want {
			t.Errorf("turn of %s: %d, want %d", self, got, want)
		}
	}
}
