package executor

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// claimRig is a rig whose node announces claims. The test is the leader that takes them.
type claimRig struct {
	*rig
	claimMu sync.Mutex
	// calls has the size of each call, and callsAt its time.
	calls   []int
	callsAt []time.Time
	// A call takes commit, and is then lost if lose is true.
	commit time.Duration
	lose   bool
}

func withClaims(t *testing.T, test func(r *claimRig)) {
	synctest.Test(t, func(t *testing.T) {
		r := &claimRig{rig: newRig(t)}
		r.cfg.Claim = r.claim
		r.apply(model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{ID: self, Name: self, Incarnation: incarnation, Capacity: 100, Format: model.Format}})
		r.grant()
		r.run()
		defer r.end()
		test(r)
	})
}

func (r *claimRig) claim(_ context.Context, attempts []model.AttemptRef) error {
	r.claimMu.Lock()
	r.calls, r.callsAt = append(r.calls, len(attempts)), append(r.callsAt, time.Now())
	commit, lose := r.commit, r.lose
	r.claimMu.Unlock()
	<-time.After(commit)
	if lose {
		return nil
	}
	var cmd fsm.ClaimAttempts
	for _, ref := range attempts {
		cmd.Claims = append(cmd.Claims, fsm.Claim{AttemptRef: ref, Node: self, Incarnation: incarnation})
	}
	r.apply(model.OpClaimAttempts, cmd)
	return nil
}

func (r *claimRig) setLeader(commit time.Duration, lose bool) {
	r.claimMu.Lock()
	defer r.claimMu.Unlock()
	r.commit, r.lose = commit, lose
}

func (r *claimRig) received() ([]int, []time.Time) {
	r.claimMu.Lock()
	defer r.claimMu.Unlock()
	return slices.Clone(r.calls), slices.Clone(r.callsAt)
}

// keepLease lets seconds pass while the lease is renewed.
func (r *claimRig) keepLease(seconds int) {
	for range seconds {
		r.grant()
		r.after(time.Second)
	}
}

func TestNothingIsDecidedBeforeTheClaim(t *testing.T) {
	for want, arm := range map[fsm.ReportKind]func(*claimRig) model.AttemptRef{
		fsm.ReportStarted: func(r *claimRig) model.AttemptRef { return r.fire(job{name: "a"}) },
		fsm.ReportEnded:   func(r *claimRig) model.AttemptRef { return r.fire(job{name: "a", driver: model.DriverNoop}) },
		fsm.ReportMissed:  func(r *claimRig) model.AttemptRef { return r.fire(job{name: "a", deadline: 6 * time.Second}) },
		fsm.ReportSkipped: func(r *claimRig) model.AttemptRef {
			j := job{name: "a", overlap: model.OverlapForbid}
			r.put(j)
			r.arm(j, elsewhere, 1)
			return r.arm(j, self, incarnation)
		},
	} {
		t.Run(string(want), func(t *testing.T) {
			withClaims(t, func(r *claimRig) {
				r.setLeader(0, true)
				ref := arm(r)
				r.keepLease(8)
				if state, kinds := r.procs.state(ref), r.kinds(ref); state != "" || len(kinds) > 0 {
					t.Fatalf("without a claim, the attempt is %q and was reported as %v", state, kinds)
				}
				r.setLeader(0, false)
				r.keepLease(2)
				if !r.reported(ref, want) {
					t.Errorf("after the claim, the attempt was reported as %v", r.kinds(ref))
				}
			})
		})
	}
}

func TestAnUnclaimedAttemptIsReturnedWithoutAClaim(t *testing.T) {
	withClaims(t, func(r *claimRig) {
		r.setLeader(0, true)
		j := job{name: "a"}
		ref := r.fire(j)
		r.apply(model.OpSetPaused, fsm.SetPaused{At: r.clock.Now(), Job: j.key(), Paused: true})
		r.after(step)
		if !r.reported(ref, fsm.ReportNever) {
			t.Errorf("the attempt was reported as %v", r.kinds(ref))
		}
	})
}

func TestTheLeadFollowsTheCommitTime(t *testing.T) {
	for commit, want := range map[time.Duration]time.Duration{
		time.Millisecond: fsm.MinClaimLead, 200 * time.Millisecond: 400 * time.Millisecond, 700 * time.Millisecond: maxClaimLead,
	} {
		withClaims(t, func(r *claimRig) {
			r.setLeader(commit, false)
			r.fire(job{name: "first"})
			r.keepLease(2)
			ref, due := r.fire(job{name: "second"}), time.Now().Add(time.Second)
			r.keepLease(2)
			_, at := r.received()
			if lead := due.Sub(at[len(at)-1]); (lead - want).Abs() > step {
				t.Errorf("with a commit time of %s, the lead is %s, want %s", commit, lead, want)
			}
			if started, _ := r.procs.started(ref); !started.Equal(due) {
				t.Errorf("with a commit time of %s, the start is %s late", commit, started.Sub(due))
			}
		})
	}
}

func TestClaimsShareACall(t *testing.T) {
	withClaims(t, func(r *claimRig) {
		for _, name := range []string{"a", "b", "c"} {
			r.fire(job{name: name})
		}
		r.keepLease(2)
		if calls, _ := r.received(); !slices.Equal(calls, []int{3}) || r.procs.tries() != 3 {
			t.Errorf("the calls had %v claims, and %d attempts have started", calls, r.procs.tries())
		}
	})
}

func TestANodeWithoutALeaseClaimsNothing(t *testing.T) {
	withClaims(t, func(r *claimRig) {
		r.after(leaseLength)
		ref := r.fire(job{name: "a"})
		r.after(2 * time.Second)
		if calls, _ := r.received(); len(calls) > 0 {
			t.Errorf("the node has made %d calls", len(calls))
		}
		r.keepLease(1)
		if _, started := r.procs.started(ref); !started {
			t.Error("the attempt has not started after the lease was renewed")
		}
	})
}

// TestWhatAnEarlierAgentMayHaveStarted gives a new agent an attempt of its predecessor that it has no record of.
func TestWhatAnEarlierAgentMayHaveStarted(t *testing.T) {
	for name, tt := range map[string]struct {
		claimed, rebooted, clockRestarted bool
		want                              fsm.ReportKind
	}{
		"unclaimed before a reboot":             {rebooted: true, want: fsm.ReportNever},
		"claimed before a reboot":               {claimed: true, rebooted: true, want: fsm.ReportKilled},
		"claimed without a reboot":              {claimed: true, want: fsm.ReportNever},
		"claimed before a restart of the clock": {claimed: true, clockRestarted: true, want: fsm.ReportKilled},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				r := newRig(t)
				r.apply(model.OpRegisterNode, fsm.RegisterNode{Node: model.Node{ID: self, Name: self, Incarnation: incarnation, Capacity: 100, Format: model.Format}})
				ref := r.fire(job{name: "a"})
				if tt.claimed {
					r.apply(model.OpClaimAttempts, fsm.ClaimAttempts{Claims: []fsm.Claim{{AttemptRef: ref, Node: self, Incarnation: incarnation}}})
				}
				if tt.clockRestarted {
					r.apply(model.OpNoteClockRestart, fsm.NoteClockRestart{})
				}
				r.after(time.Hour)
				if tt.rebooted { // the rig's uptime begins at 1,000 s
					r.clock.began = time.Now()
					r.cfg.Clock = r.clock
				}
				r.cfg.Incarnation++
				r.grant()
				r.run()
				defer r.end()
				r.after(step)
				if kinds := r.kinds(ref); len(kinds) == 0 || kinds[0] != tt.want {
					t.Errorf("the attempt was reported as %v, want %s", kinds, tt.want)
				}
			})
		})
	}
}
