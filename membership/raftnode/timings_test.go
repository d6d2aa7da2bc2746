package raftnode

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// farRoute delays requests by a round trip, and a share of them by a retransmission as well.
func farRoute(roundTrip time.Duration, loss float64) route {
	return func(_ raft.ServerID, deliver func() error) error {
		travel := func() {
			if time.Sleep(roundTrip / 2); rand.Float64() < loss {
				time.Sleep(roundTrip + 200*time.Millisecond)
			}
		}
		travel()
		defer travel()
		return deliver()
	}
}

func useRoute(nodes []*simNode, r route) {
	for _, n := range nodes {
		n.links.use(r)
	}
}

// agree makes the nodes see agreed timings, and waits until they have.
func agree(nodes []*simNode, timeout time.Duration) {
	for _, n := range nodes {
		n.agreedTimeout.Store(int64(timeout))
	}
	time.Sleep(time.Second)
	synctest.Wait()
}

// keepsLeading fails unless the leader passes quorum checks and commits, in one term, for the duration.
func keepsLeading(t *testing.T, leader *simNode, d time.Duration) {
	t.Helper()
	term := leader.CurrentTerm()
	for i, end := 0, time.Now().Add(d); time.Now().Before(end); i++ {
		err := leader.VerifyLeader(t.Context())
		if err == nil && i%20 == 0 {
			_, err = leader.Apply(t.Context(), []byte("x"))
		}
		if err != nil || leader.CurrentTerm() != term {
			t.Fatalf("with %s to go: term %d, was %d: %v", time.Until(end), leader.CurrentTerm(), term, err)
		}
		time.Sleep(500 * time.Millisecond)
	}
}

// stopFar shuts the nodes down, and lets requests that are under way end.
func stopFar(t *testing.T, nodes []*simNode) {
	simShutdown(t, nodes)
	time.Sleep(time.Minute)
}

// Nothing is agreed in this test, as in a new cluster or during an upgrade.
func TestSlowLinksElectAStableLeader(t *testing.T) {
	for _, roundTrip := range []time.Duration{80, 150, 250, 600} {
		t.Run(fmt.Sprint(roundTrip*time.Millisecond), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				nodes := simCluster(t, 3)
				defer stopFar(t, nodes)
				useRoute(nodes, farRoute(roundTrip*time.Millisecond, 0))
				simLeader(t, nodes)
				time.Sleep(10 * time.Second)
				keepsLeading(t, simLeader(t, nodes), 3*time.Minute)
			})
		})
	}
}

func TestABareQuorumSurvivesLoss(t *testing.T) {
	for _, roundTrip := range []time.Duration{40 * time.Millisecond, 250 * time.Millisecond} {
		t.Run(roundTrip.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				nodes := simCluster(t, 3)
				defer stopFar(t, nodes)
				leader := simLeader(t, nodes)
				agree(nodes, time.Duration(model.RaftTimingsFor(model.Duration(roundTrip), 0).Heartbeat))
				lost := nodes[(slices.Index(nodes, leader)+1)%3]
				lost.links.use(func(raft.ServerID, func() error) error { return errCut })
				far := farRoute(roundTrip, 0.03)
				leader.links.use(func(to raft.ServerID, deliver func() error) error {
					if to == lost.id {
						return errCut
					}
					return far(to, deliver)
				})
				keepsLeading(t, leader, 5*time.Minute)
			})
		})
	}
}

// A follower of an older version, or one that has just restarted, waits only as long as on a LAN.
func TestFarFollowersHearTheirLeaderAsOftenAsNearOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer stopFar(t, nodes)
		leader := simLeader(t, nodes)
		agree([]*simNode{leader}, 1200*time.Millisecond)
		leader.links.use(farRoute(250*time.Millisecond, 0))
		time.Sleep(time.Second)
		hearFor(t, slices.DeleteFunc(slices.Clone(nodes), func(n *simNode) bool { return n == leader }), 10*time.Second, 200*time.Millisecond)
	})
}

func TestALeaderStepsDownAfterTheLeaseInForce(t *testing.T) {
	for name, cut := range map[string]route{
		"refused": func(raft.ServerID, func() error) error { return errCut },
		"silent":  func(raft.ServerID, func() error) error { time.Sleep(transportTimeout); return errCut },
	} {
		for _, timeouts := range [][]time.Duration{{0}, {2 * time.Second}, {2 * time.Second, 0}} {
			t.Run(fmt.Sprint(name, timeouts), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					nodes := simCluster(t, 3)
					defer stopFar(t, nodes)
					leader := simLeader(t, nodes)
					for _, timeout := range timeouts {
						agree(nodes, timeout)
					}
					lease := max(timeouts[len(timeouts)-1], FastTimings().Heartbeat) - 50*time.Millisecond
					useRoute(nodes, cut)
					time.Sleep(lease - 250*time.Millisecond) // the last contact was up to a round before the cut
					if !leader.IsLeader() {
						t.Errorf("it has stepped down before its lease of %s", lease)
					}
					time.Sleep(250*time.Millisecond + 11*time.Millisecond) // the library looks every 10 ms at most
					if leader.IsLeader() {
						t.Errorf("it still leads after its lease of %s", lease)
					}
				})
			})
		}
	}
}

func TestOverlappingHeartbeatsProveNoQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer stopFar(t, nodes)
		leader := simLeader(t, nodes)
		agree(nodes, 5*time.Second)
		var inFlight, most atomic.Int32
		leader.links.use(func(raft.ServerID, func() error) error {
			most.Store(max(most.Load(), inFlight.Add(1)))
			defer inFlight.Add(-1)
			time.Sleep(transportTimeout)
			return errCut
		})
		if err := leader.VerifyLeader(t.Context()); err == nil {
			t.Error("the check passed although no follower responded")
		}
		if limit := int32(2 * (maxOverlap + 2)); most.Load() > limit { // an append, and the heartbeat that is waited for
			t.Errorf("%d requests were in flight, want at most %d", most.Load(), limit)
		}
	})
}

// The cluster's timings follow what the nodes report, and a candidate's samples are far too long.
func TestOnlyALeaderReportsItsRoundTrip(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const roundTrip = 100 * time.Millisecond
		nodes := simCluster(t, 3)
		defer stopFar(t, nodes)
		useRoute(nodes, farRoute(roundTrip, 0))
		simLeader(t, nodes)
		time.Sleep(3 * time.Second)
		old := simLeader(t, nodes)
		if got := old.RoundTrip(); got != roundTrip {
			t.Errorf("the leader reports %s, want %s", got, roundTrip)
		}
		if err := old.TransferLeadership(t.Context()); err != nil {
			t.Fatal(err)
		}
		if got := old.RoundTrip(); got != 0 {
			t.Errorf("a follower reports %s", got)
		}
	})
}

func TestOneFarVoterDoesNotLengthenANodesOwnTimings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, servers := newContacts(), []raft.Server{{ID: "self"}, {ID: "near"}, {ID: "far"}, {ID: "learner", Suffrage: raft.Nonvoter}}
		want := func(when string, d time.Duration) {
			t.Helper()
			if got := c.quorumRoundTrip(servers, "self"); got != d {
				t.Errorf("%s: %s, want %s", when, got, d)
			}
		}
		request := func(id raft.ServerID, took time.Duration) {
			time.Sleep(took)
			c.measured(id, took)
		}
		request("learner", 1)
		request("learner", 1)
		request("far", time.Second)
		want("after one sample", 0)
		request("far", 300*time.Millisecond)
		want("with only the far voter", 300*time.Millisecond)
		request("near", time.Millisecond)
		request("near", 2*time.Millisecond)
		want("with both voters", time.Millisecond)
		time.Sleep(sampleLife + 1)
		want("after the samples have expired", 0)
	})
}
