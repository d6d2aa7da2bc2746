package membership

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

func TestReconcilerOverTheLifeOfACluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		nodes := make([]Member, 10)
		for n := range nodes {
			nodes[n] = member(n, StatusAlive, 0)
		}
		leader, stop := l.found(nodes[1])
		defer stop()
		for n := 2; n <= 7; n++ {
			l.add(nodes[n])
		}
		expect := func(after time.Duration, voters, nonvoters int, absent ...string) string {
			t.Helper()
			time.Sleep(after) // virtual
			got := layout(t, leader)
			if v, nv := countVoters(got); v != voters || nv != nonvoters {
				t.Fatalf("configuration = %s, want %d voters and %d non-voters", got, voters, nonvoters)
			}
			for _, id := range absent {
				if slices.Contains(strings.Fields(got), id) || slices.Contains(strings.Fields(got), "+"+id) {
					t.Fatalf("configuration = %s, still holds %s", got, id)
				}
			}
			return got
		}
		grown := expect(time.Minute, 5, 2)

		// A voter dies: a standby gets its vote; later it is removed.
		var victims []int
		for _, part := range strings.Fields(grown) {
			var n int
			if _, err := fmt.Sscan(part, &n); err != nil {
				t.Fatal(err)
			}
			if !strings.HasPrefix(part, "+") && n != 1 {
				victims = append(victims, n)
			}
		}
		dead, leaver, wiped := nodes[victims[0]], nodes[victims[1]], nodes[victims[2]]
		l.kill(dead, StatusFailed)
		got := expect(time.Minute, 5, 2)
		if !slices.Contains(strings.Fields(got), fmt.Sprintf("+%d", victims[0])) {
			t.Fatalf("configuration = %s, the dead node %d still votes", got, victims[0])
		}
		expect(10*time.Minute, 5, 1, fmt.Sprint(victims[0]))

		// A voter leaves: it goes at once, and the last standby steps up.
		l.kill(leaver, StatusLeft)
		expect(30*time.Second, 5, 0, fmt.Sprint(victims[1]))

		// A voter comes back with an empty disk: never under its old identity.
		l.kill(wiped, StatusFailed)
		again := wiped
		again.ID = uid(20)
		reborn := l.add(again)
		time.Sleep(5 * time.Second) // virtual
		if got := layout(t, leader); !slices.Contains(strings.Fields(got), "+20") {
			t.Fatalf("configuration = %s, want the fresh disk in it without a vote", got)
		}
		got = expect(time.Minute, 5, 0, fmt.Sprint(victims[2]))
		if !slices.Contains(strings.Fields(got), "20") {
			t.Fatalf("configuration = %s, the new identity never got a vote", got)
		}
		if reborn.LastIndex() == 0 {
			t.Error("the new identity received no log")
		}

		// The dead one returns with its disk gone stale: as a standby.
		l.add(dead)
		expect(time.Minute, 5, 1)
	})
}

// TestARefusedNewcomerStaysOut: a node that was started with the name of another one
// gets neither its place nor its own while that one reboots.
func TestARefusedNewcomerStaysOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		leader, stop := l.found(member(1, StatusAlive, 0))
		defer stop()
		for n := 2; n <= 4; n++ {
			l.add(member(n, StatusAlive, 0))
		}
		time.Sleep(time.Minute) // virtual
		misnamed := member(5, StatusAlive, 0)
		misnamed.Name = "n2"
		l.add(misnamed)
		time.Sleep(time.Minute) // virtual
		before := layout(t, leader)
		if _, others := countVoters(before); others != 1 || strings.Contains(before, "5") {
			t.Fatalf("configuration = %s, want 1 to 4", before)
		}
		l.kill(member(2, StatusAlive, 0), StatusFailed)
		time.Sleep(5 * time.Minute) // virtual: a machine with much memory
		if got := layout(t, leader); strings.Contains(got, "5") || !strings.Contains(got, "2") {
			t.Errorf("configuration = %s while node 2 reboots", got)
		}
		time.Sleep(6 * time.Minute) // virtual: it is not coming back
		if got := layout(t, leader); !strings.Contains(got, "5") || strings.Contains(got, "2") {
			t.Errorf("configuration = %s after node 2 was dead for long", got)
		}
	})
}

func TestReconcilerFollowsAnAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		leader, stop := l.found(member(1, StatusAlive, 0))
		defer stop()
		for n := 2; n <= 3; n++ {
			l.add(member(n, StatusAlive, 0))
		}
		time.Sleep(time.Minute) // virtual
		if got := layout(t, leader); got != "1 2 3" {
			t.Fatalf("configuration = %s", got)
		}
		l.kill(member(3, StatusAlive, 0), StatusFailed)
		// Virtual; a machine is away for longer than this when it moves. At the
		// very instant of the loss raft v1.8.0 logs the peer without its lock,
		// which the race detector would report.
		time.Sleep(5 * time.Second)
		moved := member(3, StatusAlive, 0)
		moved.RaftAddr = "10.0.0.33:7701"
		l.add(moved)
		time.Sleep(30 * time.Second) // virtual
		config := leader.GetConfiguration().Configuration()
		i := slices.IndexFunc(config.Servers, func(s raft.Server) bool { return s.ID == raft.ServerID(moved.ID) })
		if i < 0 || config.Servers[i].Address != "10.0.0.33:7701" {
			t.Fatalf("servers = %v, want node 3 at its new address", config.Servers)
		}
	})
}

func TestReconcilerStopsWhenLeadershipIsLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		leader, stop := l.found(member(1, StatusAlive, 0))
		for n := 2; n <= 3; n++ {
			l.add(member(n, StatusAlive, 0))
		}
		time.Sleep(time.Minute) // virtual
		l.kill(member(2, StatusAlive, 0), StatusFailed)
		l.kill(member(3, StatusAlive, 0), StatusLeft) // wants a change that no majority can commit
		for <-leader.LeaderCh() {
		}
		began := time.Now()
		stop()
		if took := time.Since(began); took > 10*time.Second {
			t.Errorf("stopping took %s", took)
		}
	})
}

func TestGuardedRaftPromotesOnlyWhatIsThere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		leader, stop := l.found(member(1, StatusAlive, 0))
		defer stop()
		ghost := member(2, StatusAlive, 0)
		guarded := guardedRaft{boundedRaft: boundedRaft{Raft: leader}, config: newConfigLock()}
		err := guarded.AddVoter(raft.ServerID(ghost.ID), raft.ServerAddress(ghost.RaftAddr), 0, 0).Error()
		if !errors.Is(err, errNotInConfiguration) {
			t.Errorf("error = %v, want %v", err, errNotInConfiguration)
		}
		if got := layout(t, leader); got != "1" {
			t.Errorf("configuration = %s", got)
		}
	})
}

func TestRunLeavesNothingRunning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		me := member(1, StatusAlive, 0)
		leader, stop := l.found(me)
		stop()
		var running atomic.Int32
		slow := func(ctx context.Context, _ map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats {
			running.Add(1)
			defer running.Add(-1)
			<-ctx.Done()
			time.Sleep(time.Second) // virtual: it takes its time to stop
			return nil
		}
		r, err := NewReconciler(ReconcilerConfig{
			Raft: leader, LocalID: raft.ServerID(me.ID), Members: l, Stats: slow, Logger: testLogger(t),
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- r.Run(ctx) }()
		// Virtual: between two ticks, in the middle of a question.
		time.Sleep(10*time.Second + 500*time.Millisecond)
		if running.Load() == 0 {
			t.Fatal("no question is under way")
		}
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
		if n := running.Load(); n != 0 {
			t.Errorf("Run returned while %d questions to the nodes were still under way", n)
		}
	})
}

func TestServerWithoutAnAnswerIsUnhealthy(t *testing.T) {
	silent := func(context.Context, map[raft.ServerID]*autopilot.Server) map[raft.ServerID]*autopilot.ServerStats {
		return nil
	}
	d := pilotDelegate{&Reconciler{cfg: ReconcilerConfig{Stats: silent}}}
	got := d.FetchServerStats(t.Context(), map[raft.ServerID]*autopilot.Server{"x": {ID: "x"}})
	if got["x"] == nil || got["x"].LastContact >= 0 {
		t.Errorf("stats = %+v, want a contact that counts as unhealthy", got["x"])
	}
}

func TestNewReconcilerRefusals(t *testing.T) {
	l := newLab(t)
	full := ReconcilerConfig{Raft: &raft.Raft{}, LocalID: "x", Members: l, Stats: l.stats, Logger: testLogger(t)}
	if _, err := NewReconciler(full); err != nil {
		t.Fatal(err)
	}
	for name, change := range map[string]func(*ReconcilerConfig){
		"raft": func(c *ReconcilerConfig) { c.Raft = nil }, "id": func(c *ReconcilerConfig) { c.LocalID = "" },
		"stats": func(c *ReconcilerConfig) { c.Stats = nil }, "logger": func(c *ReconcilerConfig) { c.Logger = nil },
		"members": func(c *ReconcilerConfig) { c.Members = nil }, "voters": func(c *ReconcilerConfig) { c.MaxVoters = 2 },
	} {
		cfg := full
		change(&cfg)
		if _, err := NewReconciler(cfg); !errors.Is(err, ErrInvalidConfig) {
			t.Errorf("%s: error = %v, want %v", name, err, ErrInvalidConfig)
		}
	}
}
