package leader

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// bought counts the requests that a provider has had.
func (p *fakeProvider) bought() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(slices.Compact(slices.Sorted(slices.Values(p.requests))))
}

// overloaded is a world of one node, whose load stays far above its capacity.
func overloaded(w *world, s model.Autoscale, p *fakeProvider) (l *Leader, stop func()) {
	w.register("n1", 1, 100)
	w.open("n1")
	w.heavy(100, "a", "b", "c", "d", "e", "f")
	l = scaled(w, s, p)
	return l, w.lead(l.scaler().Run, w.beating("n1"))
}

func TestMachinesThatDoNotJoinStopTheBuying(t *testing.T) {
	for _, p := range []*fakeProvider{{}, {hangs: true}} {
		bubble(t, func(w *world) {
			l, stop := overloaded(w, scaling(1, 50), p)
			defer stop()
			w.after(2 * time.Hour)
			e := w.lastScale()
			if plan := l.Plan(scaling(1, 50)); p.bought() != 1 || e.Steps[0].State != model.ScaleMissing || !strings.Contains(plan.Reason, "have not joined") {
				t.Fatalf("%d were bought: %+v; %q", p.bought(), e, plan.Explanation)
			}
			off := fsm.AdvanceScaling{At: w.now(), Index: e.Index, From: model.ScaleMissing, Tries: e.Steps[0].Tries, To: model.ScaleStep{State: model.ScaleWrittenOff}}
			w.apply(model.OpAdvanceScaling, off)
			if w.after(time.Hour); p.bought() != 2 {
				t.Fatalf("%d were bought after the first was written off", p.bought())
			}
			w.register("late", 1, 100)
			if w.after(10 * time.Second); p.bought() != 3 {
				t.Errorf("%d were bought after the second has joined after all", p.bought())
			}
		})
	}
}

func TestBoundsOfBuying(t *testing.T) {
	t.Run("by the hour, also what fails", func(t *testing.T) {
		bubble(t, func(w *world) {
			s, p := scaling(1, 50), &fakeProvider{failing: 1 << 30}
			s.MaxPerHour = 2
			_, stop := overloaded(w, s, p)
			defer stop()
			if w.after(110 * time.Minute); p.bought() != 4 {
				t.Errorf("%d were asked for in two hours", p.bought())
			}
		})
	})
	t.Run("by machines, also those out of use", func(t *testing.T) {
		bubble(t, func(w *world) {
			p := &fakeProvider{}
			w.register("n2", 1, 100)
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "n2", Status: model.NodeDown, By: "cluster"})
			_, stop := overloaded(w, scaling(1, 2), p)
			defer stop()
			if w.after(20 * time.Minute); p.bought() != 0 {
				t.Errorf("%d were bought beside two", p.bought())
			}
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "n2", Status: model.NodeLeft, By: "ann"})
			if w.after(time.Minute); p.bought() != 1 {
				t.Errorf("%d were bought in the place of one that has left", p.bought())
			}
		})
	})
}

func TestBoundsByHours(t *testing.T) {
	s := scaling(1, 3)
	s.Hours = []model.ScaleHours{{Hours: model.Hours{From: "22:00", To: "06:00", Days: []string{"fri"}, Timezone: "Asia/Shanghai"}, Min: 4, Max: 9}}
	for text, want := range map[string]bool{"2026-03-06T13:59:00Z": false, "2026-03-06T14:00:00Z": true, "2026-03-06T21:59:00Z": true, "2026-03-07T14:00:00Z": false} {
		at, _ := time.Parse(time.RFC3339, text)
		bubble(t, func(w *world) {
			p := w.leader().scaler().PlanScaling(w.store.Read(), s, []autoscale.LoadSample{{At: model.At(at), Nodes: 2, Capacity: 200}}, 0)
			if (p.Want == 4) != want {
				t.Errorf("at %s: %q", text, p.Explanation)
			}
		})
	}
}

// A node on standby is used for work that it can take, and is not for work that it cannot.
func TestStandbyForWhatWaits(t *testing.T) {
	for label, want := range map[string]string{"b": "s2", "used": ""} {
		bubble(t, func(w *world) {
			for id, has := range map[string]string{"n1": "used", "s1": "a", "s2": "b"} {
				w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 1, Labels: map[string]string{"kind": has}}})
				if id != "n1" {
					w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: id, Status: model.NodeStandby, By: "ann"})
				}
			}
			job := specOf("j")
			job.Constraints = []model.Constraint{{Attribute: "label.kind", Value: label}}
			w.put(job)
			w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r", Job: job.Key()})
			if p := w.leader().Plan(model.Autoscale{Provider: model.ProviderStandby, Min: 1, Max: 3}); strings.Join(p.Names(), "") != want {
				t.Errorf("for %s: %q", label, p.Explanation)
			}
		})
	}
}

// What held when a node was chosen may not hold when it is empty.
func TestScaleDownIsCheckedAgain(t *testing.T) {
	for want, meanwhile := range map[string]func(w *world, cutOffN3 func()){
		"the quorum needs its vote": func(_ *world, cutOffN3 func()) { cutOffN3() },
		"autoscaling was turned off": func(w *world, _ func()) {
			w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now()})
		},
	} {
		bubble(t, func(w *world) {
			for _, id := range []string{"n1", "n2", "n3"} {
				w.register(id, 1, 100)
				w.heavy(1, id)
				w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate(id).Ref(), Node: id, Incarnation: 1}}})
				w.report(id, fsm.AttemptReport{AttemptRef: w.gate(id).Ref(), Kind: fsm.ReportStarted})
			}
			w.open("n1", "n2", "n3")
			p := &fakeProvider{}
			l := scaled(w, scaling(2, 2), p)
			l.Voters = func() map[string]bool { return map[string]bool{"n1": true, "n2": true, "n3": true} }
			ctx, cutOff := context.WithCancel(context.Background())
			defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"), func(context.Context) error { return w.beating("n3")(ctx) })()
			defer cutOff()
			w.after(10 * time.Second)
			meanwhile(w, cutOff)
			w.after(5 * time.Second)
			step := slices.Collect(w.store.Read().ScaleEvents())[0].Steps[0]
			if n := w.store.Read().Node("n2"); n.Status != model.NodeReady || step.Node != "n2" || !strings.Contains(step.Error, want) || p.bought() != 0 {
				t.Errorf("n2 is %s: %+v", n.Status, step)
			}
		})
	}
}

func TestALargeClusterGrowsInBoundedChanges(t *testing.T) {
	bubble(t, func(w *world) {
		p := w.leader().scaler().PlanScaling(w.store.Read(), scaling(3000, 5000), []autoscale.LoadSample{{At: w.now(), Nodes: 3, Capacity: 300}}, 0)
		if len(p.Steps) != model.MaxNodes {
			t.Errorf("%d steps, want %d: %q", len(p.Steps), model.MaxNodes, p.Explanation)
		}
	})
}

func TestMachinesThatJoinTogetherAreNotedTogether(t *testing.T) {
	bubble(t, func(w *world) {
		p := &fakeProvider{}
		_, stop := overloaded(w, scaling(21, 21), p)
		defer stop()
		w.after(5 * time.Minute)
		w.addWorkers(p.bought())
		w.after(3 * time.Second)
		if e := w.lastScale(); len(e.Steps) != 20 || !e.Ended() {
			t.Errorf("after all machines have joined: %+v", e)
		}
	})
}
