package membership

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"
	"github.com/hashicorp/memberlist"
)

// TestClustersKeepApart: nodes of two clusters that join through each other stay strangers. Only
// the one that is alone, and was started to join the other cluster, is misplaced.
func TestClustersKeepApart(t *testing.T) {
	ours, theirs := uuid.NewString(), uuid.NewString()
	misplaced := make(chan error, 4)
	start := func(name string, host int, cluster string, alone bool, join ...string) *Gossip {
		cfg := node(t, name, host)
		cfg.Attributes.Cluster, cfg.Alone, cfg.Join = cluster, alone, join
		cfg.OnMisplaced = func(err error) { misplaced <- err }
		return launch(t, cfg)
	}
	a := start("a", 31, ours, false)
	b := start("b", 32, ours, false, "127.0.0.31", "127.0.0.33")
	waitFor(t, "a and b to be members", func() bool { return len(a.Members()) == 2 && len(b.Members()) == 2 })

	c := start("c", 33, theirs, true, "127.0.0.31", "127.0.0.39")
	select {
	case err := <-misplaced:
		if !errors.Is(err, ErrOtherCluster) || !strings.Contains(err.Error(), ours) || !strings.Contains(err.Error(), theirs) {
			t.Errorf("c is misplaced because: %v", err)
		}
	case <-time.After(10 * time.Second):
		t.Fatal("c does not notice that it is in the wrong place")
	}
	d := start("d", 34, ours, false, "127.0.0.33")
	waitFor(t, "d to meet c", func() bool { return len(d.local.strangers.among(d.seeds)) == 1 })
	if err := d.misplaced(d.seeds); err != nil {
		t.Errorf("d, whose cluster has other nodes, is misplaced: %v", err)
	}
	// b goes on to look for c, which is in its join list.
	waitFor(t, "b to meet c", func() bool { return len(b.local.strangers.among([]string{c.addr})) == 1 })
	if len(a.Members()) != 2 || len(b.Members()) != 2 || len(c.Members()) != 1 || len(misplaced) != 0 {
		t.Errorf("a knows %d, b %d, c %d; %d more are misplaced", len(a.Members()), len(b.Members()), len(c.Members()), len(misplaced))
	}
}

// TestTakesASide: a node that is in no cluster yet joins through nodes of two. Once it belongs to one
// of them, it and the other are strangers.
func TestTakesASide(t *testing.T) {
	ours, theirs := uuid.NewString(), uuid.NewString()
	start := func(name string, host int, cluster string, join ...string) *Gossip {
		cfg := node(t, name, host)
		cfg.Attributes.Cluster, cfg.Join = cluster, join
		return launch(t, cfg)
	}
	a, c := start("a", 31, ours), start("c", 33, theirs)
	fresh := start("b", 32, "", "127.0.0.31", "127.0.0.33")
	knows := func(g *Gossip, names ...string) func() bool {
		return func() bool {
			var alive []string
			for _, m := range g.Members() {
				if m.Status == StatusAlive {
					alive = append(alive, m.Name)
				}
			}
			return slices.Equal(alive, names)
		}
	}
	waitFor(t, "the new node to know both", knows(fresh, "a", "b", "c"))
	waitFor(t, "both to know the new node", func() bool { return knows(a, "a", "b")() && knows(c, "b", "c")() })
	if err := fresh.UpdateMeta(t.Context(), func(said *Attributes) { said.Cluster = ours }); err != nil {
		t.Fatal(err)
	}
	waitFor(t, "the new node to know its own alone", knows(fresh, "a", "b"))
	waitFor(t, "the other cluster to let it go", knows(c, "c"))
	waitFor(t, "its own to keep it", knows(a, "a", "b"))
}

// TestFollowsANodeThatMoved: a node whose old process is gone is looked for where it says that it
// is, before memberlist gives its old address up; one that runs is not, whatever a copy says.
func TestFollowsANodeThatMoved(t *testing.T) {
	for name, runs := range map[string]bool{"moved": false, "copied": true} {
		t.Run(name, func(t *testing.T) {
			watcher := node(t, "a", 31)
			watcher.Join = nil
			watcher.Timing.ReclaimAfter = time.Hour
			watcher.Runs = func(string) bool { return runs }
			a := launch(t, watcher)
			old := node(t, "b", 32)
			b := launch(t, old)
			waitFor(t, "a to know b", func() bool { return len(a.Members()) == 2 })
			if err := b.Shutdown(); err != nil {
				t.Fatal(err)
			}
			moved := node(t, "b", 33)
			moved.NodeID, moved.Incarnation = old.NodeID, 2
			launch(t, moved)
			if !runs {
				waitFor(t, "a to know where b is", func() bool { m, _ := a.Member(old.NodeID); return m.RaftAddr == moved.Attributes.RaftAddr })
				return
			}
			waitFor(t, "a to hear of the copy", func() bool {
				a.local.mu.Lock()
				defer a.local.mu.Unlock()
				return len(a.local.moving) == 1
			})
			if m, _ := a.Member(old.NodeID); m.RaftAddr != old.Attributes.RaftAddr {
				t.Errorf("the copy took the place of the node that runs: it is at %s", m.RaftAddr)
			}
		})
	}
}

// TestAMovedNodeStaysAlive while memberlist buries its old address, and not for ever if nothing more
// is heard of it.
func TestAMovedNodeStaysAlive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		table := newTable(24 * time.Hour)
		want := func(status Status) {
			t.Helper()
			if m := memberOf(table, 1); m.Status != status {
				t.Errorf("it is %s, want %s", m.Status, status)
			}
		}
		old, moved := &memberlist.Node{Name: uid(1), Port: 1}, &memberlist.Node{Name: uid(1), Port: 2}
		table.alive(old, meta{Name: "n1"}, time.Now())
		table.follow(moved, meta{Name: "n1"}, time.Now())
		table.gone(uid(1), time.Now())
		want(StatusAlive)
		<-time.After(movedFor + time.Second)
		want(StatusFailed)
		table.alive(moved, meta{Name: "n1"}, time.Now())
		want(StatusAlive)
		table.gone(uid(1), time.Now())
		want(StatusFailed)
	})
}
