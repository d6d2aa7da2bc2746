package sim

import (
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

// TestWipedVoterIsNobody: P1. A write is on two nodes alone. One of them dies, the other loses its
// disk: the third, which lacks the write, is not elected by what was forgotten.
func TestWipedVoterIsNobody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		holder := c.Leader()
		var others []*Node
		for _, n := range c.Nodes() {
			if n != holder {
				others = append(others, n)
			}
		}
		behind, wiped := others[0], others[1]
		behind.Kill()
		c.Apply(manualJob("kept", func(*model.Task) {}))
		holder.Kill()
		wiped.Kill()
		wiped.Wipe()
		behind.Start()
		wiped.Start()
		c.Run(20 * time.Second)
		if n := c.Leader(); n != nil {
			t.Errorf("%s leads without the write", n.Name)
		}
		holder.Start()
		c.Wait("all work again", time.Minute, c.settled)
		if c.freshest().Read().Job(model.JobKey{Namespace: model.DefaultNamespace, Name: "kept"}) == nil {
			t.Error("what was acknowledged is gone")
		}
		c.CheckHashes()
	})
}

// TestEverybodyMoves: P7. All machines get new addresses at once, then two exchange theirs while
// the third goes on.
func TestEverybodyMoves(t *testing.T) {
	if !addressesMove {
		t.Skip("hashicorp/raft has a harmless data race when an address changes; the test runs without -race")
	}
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{})
		for i, to := range []map[string]string{
			{"n1": "10.0.1.1", "n2": "10.0.1.2", "n3": "10.0.1.3"},
			{"n1": "10.0.1.2", "n2": "10.0.1.1"},
		} {
			for name := range to {
				c.node(name).Kill()
			}
			for name, ip := range to {
				c.node(name).Move(ip)
			}
			for name := range to {
				c.node(name).Start()
			}
			began := time.Now()
			c.Wait("all work again", time.Minute, c.settled)
			if took := time.Since(began); took > recoverWithin {
				t.Errorf("move %d: they found each other after %s", i+1, took)
			}
		}
	})
}

// TestCopyWithoutAVote ends like any other, although it never asks for a vote.
func TestCopyWithoutAVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 4, Founders: 3})
		original, copied := c.Nodes()[0], c.Nodes()[3]
		if err := os.CopyFS(copied.dir, os.DirFS(original.dir)); err != nil {
			t.Fatal(err)
		}
		copied.Start()
		c.Run(5 * time.Second)
		original.Freeze() // nobody is to take the copy for it
		c.Run(4 * time.Second)
		original.Thaw()
		select {
		case err := <-copied.agent.Fatal():
			if !errors.Is(err, transport.ErrCopied) {
				t.Errorf("it ends because of %v", err)
			}
		case <-time.After(30 * time.Second):
			t.Error("the copy goes on")
		}
		copied.Kill()
		c.Run(20 * time.Second)
		c.Wait("the original works", time.Minute, c.settled)
		select {
		case err := <-original.agent.Fatal():
			t.Errorf("the original has ended: %v", err)
		default:
		}
	})
}
