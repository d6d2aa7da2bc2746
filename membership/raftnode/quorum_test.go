package raftnode

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

var errCut = errors.New("the link is cut")

func TestQuorumCheckIgnoresNonVoters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		leader, learner := simLeader(t, nodes), newSimNode(t, "learner")
		defer simShutdown(t, append(nodes, learner))
		leader.trans.Connect("learner", learner.trans)
		if err := leader.Raft().AddNonvoter("learner", "learner", 0, 0).Error(); err != nil {
			t.Fatal(err)
		}
		if err := leader.VerifyLeader(t.Context()); err != nil {
			t.Fatalf("with all servers reachable: %v", err)
		}
		synctest.Wait()
		leader.links.use(func(to raft.ServerID, deliver func() error) error {
			if to != "learner" {
				return errCut
			}
			return deliver()
		})
		if err := leader.VerifyLeader(t.Context()); err == nil {
			t.Error("the check passed although only a non-voter responded")
		}
	})
}

func TestQuorumCheckIgnoresEarlierRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := simCluster(t, 3)
		defer simShutdown(t, nodes)
		leader := simLeader(t, nodes)
		var held atomic.Int32
		release := make(chan struct{})
		leader.links.use(func(_ raft.ServerID, deliver func() error) error {
			err := deliver()
			held.Add(1)
			<-release
			return err
		})
		leader.Raft().VerifyLeader() // sends heartbeats, whose responses are held back
		synctest.Wait()
		if held.Load() < 2 {
			t.Fatalf("%d responses are in flight, want one from each follower", held.Load())
		}
		leader.links.use(func(raft.ServerID, func() error) error { return errCut })
		result := make(chan error)
		go func() { result <- leader.VerifyLeader(t.Context()) }()
		synctest.Wait()
		close(release)
		if err := <-result; err == nil {
			t.Error("the check passed on responses to requests that were sent before it began")
		}
	})
}

func TestQuorumCheckTakesOneRoundTrip(t *testing.T) {
	atRest(t, func(t *testing.T, leader *simNode, _ []*simNode) {
		began := time.Now()
		if err := leader.VerifyLeader(t.Context()); err != nil || time.Since(began) != 0 {
			t.Errorf("the check took %s on links without delay: %v", time.Since(began), err)
		}
	})
}

func TestQuorumOfConfirmations(t *testing.T) {
	three := []raft.Server{{ID: "self"}, {ID: "a"}, {ID: "b"}}
	for _, tc := range []struct {
		name    string
		servers []raft.Server
		term    uint64 // in which a has accepted a request
		want    bool
	}{
		{"two of three", three, 7, true},
		{"a response in an earlier term", three, 6, false},
		{"two of four", []raft.Server{{ID: "self"}, {ID: "a"}, {ID: "b"}, {ID: "c"}}, 7, false},
		{"a removed server", []raft.Server{{ID: "self"}, {ID: "b"}, {ID: "c"}}, 7, false},
		{"a leader that has lost its vote", []raft.Server{{ID: "self", Suffrage: raft.Nonvoter}, {ID: "a"}, {ID: "b"}}, 7, false},
		{"the only voter", three[:1], 6, true},
	} {
		c := newContacts()
		check := c.beginCheck()
		c.accepted("a", tc.term, c.checksBegun())
		if got := c.hasQuorum(tc.servers, "self", 7, check); got != tc.want {
			t.Errorf("%s: quorum is %v, want %v", tc.name, got, tc.want)
		}
	}
}
