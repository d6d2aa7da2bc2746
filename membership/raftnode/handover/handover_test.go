package handover

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
)

// world is a cluster that prefers region eu, whose only other voter is the node "eu1".
type world struct {
	state      *fsmtest.State
	now        model.Time
	successors []membership.Successor
	noLease    bool
	refuse     error // of proposals
	failTo     error // of transfers to a chosen voter
	transfers  []string
}

func newWorld(t *testing.T) *world {
	w := &world{state: fsmtest.New(t), now: model.Time(time.Hour)}
	w.state.Do(model.OpRegisterNode, fsm.RegisterNode{At: w.now, Node: model.Node{ID: "eu1", Name: "eu1", Region: "eu", Incarnation: 1, Capacity: 1}})
	w.prefer("eu")
	w.successors = []membership.Successor{{Server: raft.Server{ID: "eu1"}, Region: "eu", Settled: true}}
	return w
}

func (w *world) prefer(region string) {
	w.state.Do(model.OpPutSettings, fsm.PutSettings{At: w.now, Settings: model.ClusterSettings{LeaderRegion: region}})
}

func (w *world) IsLeader() bool { return true }

func (w *world) TransferLeadership(context.Context) error {
	w.transfers = append(w.transfers, "any")
	return nil
}

func (w *world) TransferLeadershipTo(_ context.Context, voter raft.Server) error {
	w.transfers = append(w.transfers, string(voter.ID))
	return w.failTo
}

// leaderIn returns the Mover of a new leader, which remembers nothing of its predecessors.
func (w *world) leaderIn(region string) *Mover {
	return New(Config{
		Region: region, Store: w.state.Store, Raft: w, Logger: slog.New(slog.DiscardHandler),
		Now:        func() model.Time { return w.now },
		Successors: func() []membership.Successor { return w.successors },
		Ready:      func(string) (uint64, bool) { return 1, !w.noLease },
		Propose: func(_ context.Context, op model.Opcode, command any) (any, uint64, error) {
			if w.refuse == nil {
				w.state.Do(op, command)
			}
			return nil, 0, w.refuse
		},
	})
}

// minutesUntilHandover advances time until a leader in region us hands over.
func (w *world) minutesUntilHandover(t *testing.T) int {
	for before, minutes := len(w.transfers), 0; minutes < 1000; minutes++ {
		if _ = w.leaderIn("us").handOverIfDue(t.Context()); len(w.transfers) > before {
			return minutes
		}
		w.now += model.Time(time.Minute)
	}
	return -1
}

func TestPausesGrowAcrossLeaders(t *testing.T) {
	w := newWorld(t)
	w.failTo = errors.New("failed attempts count too")
	var got []int
	for range 9 {
		got = append(got, w.minutesUntilHandover(t))
	}
	w.now += model.Time(7 * time.Hour)
	got = append(got, w.minutesUntilHandover(t), w.minutesUntilHandover(t))
	w.prefer("")
	w.prefer("eu")
	got = append(got, w.minutesUntilHandover(t))
	if diff := cmp.Diff([]int{0, 10, 20, 40, 80, 160, 320, 360, 360, 0, 10, 0}, got); diff != "" {
		t.Errorf("minutes between handovers (-want +got):\n%s", diff)
	}
}

func TestNoHandover(t *testing.T) {
	for name, change := range map[string]func(*world){
		"no preference":             func(w *world) { w.prefer(""); w.successors[0].Region = "" },
		"the leader is there":       func(w *world) { w.prefer("us"); w.successors[0].Region = "us" },
		"no voter in the region":    func(w *world) { w.prefer("ap") },
		"the voter has just healed": func(w *world) { w.successors[0].Settled = false },
		"the voter has no lease":    func(w *world) { w.noLease = true },
		"the pause is not logged":   func(w *world) { w.refuse = errors.New("no quorum") },
		"the voter is drained": func(w *world) {
			w.state.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "eu1", Status: model.NodeDraining})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			change(w)
			if minutes := w.minutesUntilHandover(t); minutes >= 0 {
				t.Errorf("handed over to %v after %d minutes", w.transfers, minutes)
			}
		})
	}
}

func TestManualTransfer(t *testing.T) {
	w := newWorld(t)
	if err := w.leaderIn("eu").Transfer(t.Context()); err != nil || w.state.Store.Read().Settings().HandoverPause != nil {
		t.Errorf("a transfer within the region failed or paused handovers: %v", err)
	}
	eu := w.successors
	w.successors = []membership.Successor{{Server: raft.Server{ID: "us1"}, Region: "us"}}
	if err := w.leaderIn("eu").Transfer(t.Context()); err != nil {
		t.Fatal(err)
	}
	w.successors = eu
	if minutes := w.minutesUntilHandover(t); minutes != 60 {
		t.Errorf("the leadership returned after %d minutes, want 60", minutes)
	}
	w.failTo = errors.New("the voter has just died")
	if err := w.leaderIn("eu").StepDown(t.Context()); err != nil {
		t.Error(err)
	}
	if diff := cmp.Diff([]string{"eu1", "any", "eu1", "eu1", "any"}, w.transfers); diff != "" {
		t.Errorf("transfers (-want +got):\n%s", diff)
	}
}

func TestTransferIntoTheRegionEndsOnlyAManualPause(t *testing.T) {
	for manual, want := range map[bool]int{true: 0, false: 60} {
		w := newWorld(t)
		leader := w.leaderIn("us")
		if err := errors.Join(leader.pause(t.Context(), "eu", manualPause, manual), leader.Transfer(t.Context())); err != nil {
			t.Fatal(err)
		}
		if got := w.minutesUntilHandover(t); got != want {
			t.Errorf("manual %t: the next handover came after %d minutes, want %d", manual, got, want)
		}
	}
}

func TestPauseKeepsItsLengthWhenClusterTimeIsSet(t *testing.T) {
	w := newWorld(t)
	w.now += model.Time(48 * time.Hour)
	w.minutesUntilHandover(t)
	back := model.Duration(-24 * time.Hour)
	w.state.Do(model.OpSetClock, fsm.SetClock{At: w.now, Correction: back})
	w.now = w.now.Add(back)
	if got := w.state.Store.Read().Settings().HandoverPause.Until.Sub(w.now); got != 10*time.Minute {
		t.Errorf("the pause ends in %s, want 10m", got)
	}
}
