package sim

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership/raftnode"
	"github.com/rota-scheduler/rota/transport"
)

// TestWipedVoterIsNobody checks that no acknowledged write is lost. A write is on two servers only. One of them dies, and
// the other loses its Raft state. That server must not help to elect the third, which lacks the write.
func TestWipedVoterIsNobody(t *testing.T) {
	tests := map[string]struct {
		damage  func(n, behind *Node)
		refused bool
	}{
		"empty disk":              {damage: func(n, _ *Node) { n.Wipe() }},
		"removed directory":       {damage: func(n, _ *Node) { n.RemoveRaft() }},
		"emptied directory":       {damage: func(n, _ *Node) { n.EmptyRaft() }, refused: true},
		"deleted log":             {damage: func(n, _ *Node) { n.logs = raft.NewInmemStore() }, refused: true},
		"state of another node":   {damage: func(n, behind *Node) { n.logs, n.snaps = behind.logs, behind.snaps }, refused: true},
		"lost installed snapshot": {damage: loseInstalledSnapshot, refused: true},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := NewCluster(t, Options{})
				holder := c.Leader()
				others := slices.DeleteFunc(slices.Clone(c.Nodes()), func(n *Node) bool { return n == holder })
				behind, damaged := others[0], others[1]
				behind.Kill()
				c.Apply(manualJob("kept", func(*model.Task) {}))
				holder.Kill()
				damaged.Kill()
				tt.damage(damaged, behind)
				err := damaged.start()
				if errors.Is(err, raftnode.ErrCorrupt) != tt.refused {
					t.Fatalf("starting the damaged server: %v; want a refusal: %t", err, tt.refused)
				}
				if err != nil {
					damaged.RemoveRaft() // as the error says
					damaged.Start()
				}
				behind.Start()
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
		})
	}
}

// loseInstalledSnapshot replaces the log of a stopped server with a snapshot, as a leader would, and then deletes the
// snapshot.
func loseInstalledSnapshot(n, _ *Node) {
	t := n.cluster.t
	last, _ := n.logs.LastIndex()
	_, addresses := raft.NewInmemTransport("")
	sink, errCreate := n.snaps.Create(1, last+1, 1, raft.Configuration{}, 1, addresses)
	state, errState := n.store.Snapshot()
	if err := errors.Join(errCreate, errState); err != nil {
		t.Fatal(err)
	}
	defer state.Release()
	if err := state.Persist(sink); err != nil {
		t.Fatal(err)
	}
	n.Start()
	n.Kill()
	n.snaps = &snapshots{}
}

// TestTheOnlyServerLosesItsState: it must not create an empty cluster, which would look healthy.
func TestTheOnlyServerLosesItsState(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 1})
		n := c.Nodes()[0]
		n.Kill()
		n.RemoveRaft()
		for range 2 {
			n.Start()
			c.Run(time.Minute)
			if c.Leader() != nil {
				t.Fatal("the server has created another cluster")
			}
			n.Kill()
		}
		if err := os.Truncate(filepath.Join(n.dir, "former-cluster-id"), 0); err != nil {
			t.Fatal(err)
		}
		n.Start()
		c.Wait("a new cluster", time.Minute, func() bool { return c.Leader() != nil })
	})
}

// TestEverybodyMoves checks that the cluster recovers by itself. All machines get new addresses at once, then two
// exchange theirs while the third goes on.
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

// copyOwner gives a server the stores that another one had before its first entry.
func copyOwner(t *testing.T, from, to *Node) {
	t.Helper()
	key := []byte("NodeID")
	owner, err := from.logs.Get(key)
	if err := errors.Join(err, to.logs.Set(key, owner)); err != nil {
		t.Fatal(err)
	}
}

// TestCopyWithoutAVote ends like any other, although it never asks for a vote.
func TestCopyWithoutAVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewCluster(t, Options{Nodes: 4, Founders: 3})
		original, copied := c.Nodes()[0], c.Nodes()[3]
		if err := os.CopyFS(copied.dir, os.DirFS(original.dir)); err != nil {
			t.Fatal(err)
		}
		copyOwner(t, original, copied)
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
