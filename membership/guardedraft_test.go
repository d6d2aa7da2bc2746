package membership

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

func serverID(n int) raft.ServerID { return raft.ServerID(member(n, StatusAlive, 0).ID) }

// delayedRaft holds back each removal and demotion until released is closed.
type delayedRaft struct {
	*raft.Raft
	released chan struct{}
}

func (d delayedRaft) RemoveServer(id raft.ServerID, index uint64, timeout time.Duration) raft.IndexFuture {
	<-d.released
	return d.Raft.RemoveServer(id, index, timeout)
}

func (d delayedRaft) DemoteVoter(id raft.ServerID, index uint64, timeout time.Duration) raft.IndexFuture {
	<-d.released
	return d.Raft.DemoteVoter(id, index, timeout)
}

// withVoters runs a test on a cluster whose servers all vote. The reconciler is not running, and autopilot has made
// a decision from the current configuration.
func withVoters(t *testing.T, voters int, test func(*lab, delayedRaft, *Reconciler, guardedRaft)) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		defer l.close()
		leader, stop := l.found(member(1, StatusAlive, 0))
		stop()
		state := &autopilot.State{Voters: []raft.ServerID{serverID(1)}}
		for n := 2; n <= voters; n++ {
			m := member(n, StatusAlive, 0)
			l.add(m)
			if err := leader.AddVoter(serverID(n), raft.ServerAddress(m.RaftAddr), 0, 0).Error(); err != nil {
				t.Fatal(err)
			}
			state.Voters = append(state.Voters, serverID(n))
		}
		delayed := delayedRaft{leader, make(chan struct{})}
		r, err := NewReconciler(ReconcilerConfig{
			Raft: delayed, LocalID: serverID(1), Members: l, Stats: l.stats, Logger: testLogger(t),
			RemoveDeadAfter: func() time.Duration { return 0 },
		})
		if err != nil {
			t.Fatal(err)
		}
		decider, guarded := r.newPromoter(t.Context())
		decider.CalculatePromotionsAndDemotions(&autopilot.Config{}, state)
		test(l, delayed, r, guarded)
	})
}

func TestOneStateAllowsOneDemotion(t *testing.T) {
	for _, voters := range []int{4, 6} {
		withVoters(t, voters, func(l *lab, leader delayedRaft, _ *Reconciler, guarded guardedRaft) {
			close(leader.released)
			for i, want := range []error{nil, errVotersChanged} {
				if err := guarded.DemoteVoter(serverID(i+2), 0, 0).Error(); !errors.Is(err, want) {
					l.t.Errorf("demotion %d: error = %v, want %v; configuration = %s", i+1, err, want, layout(l.t, leader.Raft))
				}
			}
		})
	}
}

func TestRemovalOverlapsWithAutopilot(t *testing.T) {
	dead := member(4, StatusAlive, 0)
	for _, c := range []struct{ first, second, want string }{
		{"remove", "demote", "1 2 3"},
		{"demote", "remove", "1 2 +3 4"},
		{"remove", "promote", "1 2 3"},
	} {
		t.Run(c.first+" and "+c.second, func(t *testing.T) {
			withVoters(t, 4, func(l *lab, leader delayedRaft, r *Reconciler, guarded guardedRaft) {
				l.kill(dead, StatusFailed)
				members, _ := l.Watch()
				changes := map[string]func() error{
					"remove":  func() error { return r.pass(l.t.Context(), members) },
					"demote":  func() error { return guarded.DemoteVoter(serverID(3), 0, 0).Error() },
					"promote": func() error { return guarded.AddVoter(serverID(4), raft.ServerAddress(dead.RaftAddr), 0, 0).Error() },
				}
				done := make(chan error)
				for _, name := range []string{c.first, c.second} {
					go func() { done <- changes[name]() }()
					synctest.Wait()
				}
				close(leader.released)
				err := errors.Join(<-done, <-done)
				if got := layout(l.t, leader.Raft); got != c.want || (err != nil) != (c.first == "remove") {
					l.t.Errorf("configuration = %s, want %s; error = %v", got, c.want, err)
				}
			})
		})
	}
}
