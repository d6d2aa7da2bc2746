package leader

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// A provider may switch on again a machine that it has switched off.
func TestAMachineThatComesBackHasJoined(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n2", 1, 100)
		leave := func() {
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "n2", Status: model.NodeLeft, By: model.ByAutoscaler})
		}
		leave()
		_, stop := overloaded(w, scaling(1, 2), &fakeProvider{})
		defer stop()
		for life := range uint64(2) {
			w.after(5 * time.Minute)
			w.register("n2", life+2, 100)
			w.after(10 * time.Second)
			if step := w.lastScale().Steps[0]; step.State != model.ScaleDone || step.Name != "n2" || w.proposed(model.OpStartScaling) != int(life)+1 {
				t.Fatalf("life %d: %+v", life+2, step)
			}
			leave()
		}
	})
}

func TestTheHourlyBoundOutlastsAHundredDecisions(t *testing.T) {
	bubble(t, func(w *world) {
		s, p := scaling(2, 500), &fakeProvider{failing: 1 << 30}
		s.MaxPerHour, s.UpCooldown = 105, model.Duration(time.Second)
		_, stop := overloaded(w, s, p)
		defer stop()
		if w.after(59 * time.Minute); p.bought() != 105 {
			t.Errorf("%d were asked for in an hour", p.bought())
		}
	})
}

// hangsOnce does not answer its first call, and refuses the others.
type hangsOnce struct{ fakeProvider }

func (p *hangsOnce) Add(ctx context.Context, request string) error {
	first := p.bought() == 0
	if _ = p.call("add", request); first {
		<-ctx.Done()
	}
	return errors.New("that request is under way")
}

func TestAnyCallWithoutAnAnswerMayHaveBought(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		l, p := scaled(w, scaling(2, 50), nil), &hangsOnce{}
		l.Provider = func(*model.Autoscale) (autoscale.NodeProvider, error) { return p, nil }
		defer w.lead(l.scaler().Run, w.beating("n1"))()
		if w.after(time.Hour); p.bought() != 1 || w.lastScale().Steps[0].State != model.ScaleMissing {
			t.Errorf("%d were asked for: %+v", p.bought(), w.lastScale())
		}
	})
}

// oneTooMany is a world of two nodes, of which n2 is to be given up to a provider that fails.
func oneTooMany(w *world) (*Leader, *fakeProvider) {
	w.register("n1", 1, 100)
	w.register("n2", 1, 100)
	w.open("n1", "n2")
	p := &fakeProvider{failing: 1 << 30}
	return scaled(w, scaling(1, 1), p), p
}

func TestANodeThatWasNotGivenUpRestsForTheCooldown(t *testing.T) {
	bubble(t, func(w *world) {
		l, _ := oneTooMany(w)
		defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
		if w.after(15 * time.Minute); w.proposed(model.OpDrainNode) != 2 {
			t.Errorf("drained %d times", w.proposed(model.OpDrainNode))
		}
	})
}

func TestANewLeaderDoesNotGiveItselfUp(t *testing.T) {
	bubble(t, func(w *world) {
		l, p := oneTooMany(w)
		defer w.lead(w.beating("n1"), w.beating("n2"))()
		stop := w.lead(l.scaler().Run)
		w.after(11 * time.Second)
		stop()
		if step := w.lastScale().Steps[0]; step.State != model.ScaleRemoving || step.Tries == 0 {
			t.Fatalf("%+v", step)
		}
		p.failing, p.requests = 0, nil
		next := scaled2(w, p)
		next.Self = "n2"
		defer w.lead(next.scaler().Run)()
		if w.after(3 * time.Second); p.bought() != 0 || w.status("n2") != model.NodeReady {
			t.Errorf("n2 is %s, asked %v", w.status("n2"), p.requests)
		}
	})
}

func TestANodeThatAPersonHasJustDrainedIsKept(t *testing.T) {
	bubble(t, func(w *world) {
		l, p := oneTooMany(w)
		defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
		w.after(3 * time.Second)
		w.apply(model.OpDrainNode, fsm.DrainNode{At: w.now(), ID: "n2", Status: model.NodeDraining, By: "ann"})
		if w.after(time.Minute); p.bought() != 0 || w.store.Read().Node("n2").StatusSetBy != "ann" {
			t.Errorf("%+v, asked %v", w.lastScale(), p.requests)
		}
	})
}

// refusesOnce fails the first change of a node's status.
type refusesOnce struct {
	*world
	refused bool
}

func (r *refusesOnce) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	if op == model.OpSetNodeStatus && !r.refused {
		r.refused = true
		return nil, 0, errors.New("timed out")
	}
	return r.world.Propose(ctx, op, command)
}

func TestNoNodeIsLeftDraining(t *testing.T) {
	bubble(t, func(w *world) {
		l, _ := oneTooMany(w)
		l.Proposer = &refusesOnce{world: w}
		defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
		w.after(time.Minute)
		if first := slices.Collect(w.store.Read().ScaleEvents())[0]; !first.Ended() || w.status("n2") != model.NodeReady {
			t.Errorf("n2 is %s: %+v", w.status("n2"), first)
		}
	})
}

// A node that is parked now would be taken from standby again for the work that waits.
func TestWhatWaitsCountsWhenNoNodeIsOnStandby(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("n2", 1, 100)
		w.open("n1", "n2")
		w.heavy(100, "a", "b", "c")
		if p := w.leader().Plan(model.Autoscale{Provider: model.ProviderStandby, Min: 1, Max: 3}); len(p.Steps) > 0 || p.Waiting != 300 {
			t.Errorf("%q", p.Explanation)
		}
	})
}
