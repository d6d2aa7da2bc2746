package leader

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

func scaling(lo, hi int) model.Autoscale {
	return model.Autoscale{Provider: model.ProviderExec, Min: lo, Max: hi, Command: []string{"x"}}
}

func TestPickRemovals(t *testing.T) {
	for name, tt := range map[string]struct {
		n        int
		down     string // a voter that is out of reach
		provider string
		regions  map[string]string
		want     string
	}{
		"the least loaded without a vote": {1, "", model.ProviderExec, nil, "m5"},
		"then at most one with a vote":    {4, "", model.ProviderExec, nil, "m5 m4 v3"},
		"none while one is down already":  {4, "v3", model.ProviderExec, nil, "m5 m4"},
		"parked nodes go on voting":       {4, "v3", model.ProviderStandby, nil, "v2 m5 m4"},
		"never the leader":                {9, "", model.ProviderStandby, nil, "v3 v2 m5 m4"},
		"never the last of a region":      {9, "", model.ProviderStandby, map[string]string{"m4": "us", "m5": "us", "v2": "cn"}, "v3 m5"},
	} {
		bubble(t, func(w *world) {
			var loops []func(context.Context) error
			for id, held := range map[string]int{"n1": 0, "v2": 1, "v3": 0, "m4": 50, "m5": 9} {
				w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Region: tt.regions[id]}})
				if held > 0 {
					w.heavy(held, id)
					w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate(id).Ref(), Node: id, Incarnation: 1}}})
				}
				if id != tt.down {
					loops = append(loops, w.beating(id))
				}
			}
			w.open("n1", "v2", "v3", "m4", "m5")
			defer w.lead(loops...)()
			w.after(time.Minute)
			l, p := w.leader(), &autoscale.ScalePlan{}
			l.Voters = func() map[string]bool { return map[string]bool{"n1": true, "v2": true, "v3": true} }
			l.scaler().PlanRemovals(p, w.store.Read(), &model.Autoscale{Provider: tt.provider}, tt.n)
			var got []string
			for _, step := range p.Steps {
				got = append(got, step.Name)
			}
			if !slices.Equal(got, strings.Fields(tt.want)) {
				t.Errorf("%s: %v, want %s; %q", name, got, tt.want, p.Explanation)
			}
		})
	}
}

// fakeProvider keeps requests; it fails as often as it is told to.
type fakeProvider struct {
	mu       sync.Mutex
	requests []string
	failing  int
	// hangs: no call ends before its time is up.
	hangs bool
}

func (p *fakeProvider) call(kind, request string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests = append(p.requests, kind+" "+request)
	if p.failing > 0 {
		p.failing--
		return errors.New("no answer")
	}
	return nil
}

func (p *fakeProvider) Add(ctx context.Context, request string) error {
	err := p.call("add", request)
	if p.hangs {
		<-ctx.Done()
		return errors.New("killed")
	}
	return err
}

func (p *fakeProvider) Remove(_ context.Context, request string, n *model.Node) error {
	return p.call("remove "+n.Name, request)
}

// scaled is a world whose leader scales it.
func scaled(w *world, s model.Autoscale, p *fakeProvider) *Leader {
	w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now(), Settings: model.ClusterSettings{Autoscale: s}})
	l := w.leader()
	l.Provider = func(*model.Autoscale) (autoscale.NodeProvider, error) { return p, nil }
	return l
}

func (w *world) lastScale() (last *model.ScaleEvent) {
	for e := range w.store.Read().ScaleEvents() {
		last = e
	}
	return last
}

// TestScaleUpSurvivesFailover: a provider that does not answer is asked again, by
// the next leader too, with the same names; each step is recorded once.
func TestScaleUpSurvivesFailover(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.open("n1")
		p := &fakeProvider{failing: 3}
		l := scaled(w, scaling(3, 9), p)
		stop := w.lead(l.scaler().Run, w.beating("n1"))
		w.after(5 * time.Second)
		stop() // the leader is gone after a failure
		if e := w.lastScale(); e == nil || e.Ended() || e.Want != 3 || len(e.Steps) != 2 || e.Reason == "" {
			t.Fatalf("%+v", e)
		}
		defer w.lead(scaled2(w, p).scaler().Run, w.beating("n1"))()
		w.after(20 * time.Second)
		w.register("n2", 1, 100)
		w.register("n3", 1, 100)
		w.after(10 * time.Second)
		e := w.lastScale()
		if !e.Ended() || e.Steps[0].Name != "n2" || e.Steps[1].Name != "n3" || e.Steps[0].State != model.ScaleDone || e.Steps[1].State != model.ScaleDone {
			t.Fatalf("%+v", e)
		}
		seen := map[string]int{}
		for _, r := range p.requests {
			seen[r]++
		}
		if len(seen) != 2 || len(p.requests) != 5 || w.proposed(model.OpStartScaling) != 1 {
			t.Errorf("requests %v, %d decisions", p.requests, w.proposed(model.OpStartScaling))
		}
	})
}

// scaled2 is another leader of a world that has its settings.
func scaled2(w *world, p *fakeProvider) *Leader {
	l := w.leader()
	l.Provider = func(*model.Autoscale) (autoscale.NodeProvider, error) { return p, nil }
	return l
}

// TestScaleDown drains first, asks the provider once the node is empty, and lets
// it go only once it is silent.
func TestScaleDown(t *testing.T) {
	bubble(t, func(w *world) {
		ctx, silence := context.WithCancel(context.Background())
		for _, id := range []string{"n1", "n2", "n3"} {
			w.register(id, 1, 100)
		}
		w.open("n1", "n2", "n3")
		w.heavy(1, "work")
		ref := w.gate("work").Ref()
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: ref, Node: "n2", Incarnation: 1}}})
		ref.Attempt++
		w.report("n2", fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportStarted})
		w.heavy(5, "more") // so that n3 holds more than n2
		more := w.gate("more").Ref()
		w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: more, Node: "n3", Incarnation: 1}}})
		more.Attempt++
		w.report("n3", fsm.AttemptReport{AttemptRef: more, Kind: fsm.ReportStarted})
		p := &fakeProvider{}
		s := scaling(1, 3)
		s.Window = model.Duration(10 * time.Second)
		l := scaled(w, s, p)
		beatN2 := func(outer context.Context) error {
			both, cancel := context.WithCancel(outer)
			defer cancel()
			defer context.AfterFunc(ctx, cancel)()
			return w.beating("n2")(both)
		}
		defer w.lead(l.scaler().Run, w.beating("n1"), beatN2, w.beating("n3"))()
		w.after(30 * time.Second)
		n2 := func() *model.Node { return w.store.Read().Node("n2") }
		if n := n2(); n.Status != model.NodeDraining || n.StatusSetBy != model.ByAutoscaler || n.EvictAt == 0 || len(p.requests) != 0 {
			t.Fatalf("%+v, asked %v", n, p.requests)
		}
		w.report("n2", fsm.AttemptReport{AttemptRef: ref, Kind: fsm.ReportEnded, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}})
		w.after(10 * time.Second)
		if n := n2(); n.Status != model.NodeDraining || len(p.requests) != 1 {
			t.Fatalf("%s while it beats, asked %v", n.Status, p.requests)
		}
		silence()
		w.after(time.Minute)
		e := w.lastScale()
		if n := n2(); n.Status != model.NodeLeft || !e.Ended() || e.Steps[0].State != model.ScaleDone || len(p.requests) != 1 {
			t.Errorf("%s, %+v, asked %v", n.Status, e, p.requests)
		}
	})
}

// TestScaleDownTakenBack: who uses the node again meanwhile is not overruled.
func TestScaleDownTakenBack(t *testing.T) {
	bubble(t, func(w *world) {
		for _, id := range []string{"n1", "n2"} {
			w.register(id, 1, 100)
		}
		w.open("n1", "n2")
		p := &fakeProvider{failing: 1000}
		l := scaled(w, scaling(1, 1), p)
		defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
		w.after(5 * time.Second)
		w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now(), Settings: model.ClusterSettings{Autoscale: scaling(1, 2)}})
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "n2", Status: model.NodeReady, By: "ann@ops"})
		w.after(10 * time.Second)
		e := w.lastScale()
		if n := w.store.Read().Node("n2"); n.Status != model.NodeReady || e == nil || e.Steps[0].State != model.ScaleFailed || e.Steps[0].Error != autoscale.ErrTakenBack.Error() {
			t.Fatalf("%s %+v", n.Status, e)
		}
		if code := e.Steps[0].ErrorCode; code != model.ScaleErrorCalledOff {
			t.Errorf("the error has the code %q", code)
		}
	})
}

// TestStandby wakes and parks nodes, and never the leader.
func TestStandby(t *testing.T) {
	bubble(t, func(w *world) {
		var beats []func(context.Context) error
		for i := range 5 {
			id := fmt.Sprintf("n%d", i+1)
			w.register(id, 1, 100)
			beats = append(beats, w.beating(id))
			if i >= 2 {
				w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: id, Status: model.NodeStandby, By: "ann"})
			}
		}
		w.open("n1", "n2", "n3", "n4", "n5")
		s := model.Autoscale{Provider: model.ProviderStandby, Min: 4, Max: 9}
		defer w.lead(append(beats, scaled(w, s, nil).scaler().Run)...)()
		used := func() (n int) {
			for node := range w.store.Read().Nodes() {
				if node.Status == model.NodeReady {
					n++
				}
			}
			return n
		}
		w.after(10 * time.Second)
		if got := used(); got != 4 {
			t.Fatalf("%d nodes are used, want 4", got)
		}
		s.Min, s.Max = 1, 1
		w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now(), Settings: model.ClusterSettings{Autoscale: s}})
		w.after(20 * time.Second)
		if got := used(); got != 1 || w.store.Read().Node("n1").Status != model.NodeReady {
			t.Errorf("%d nodes are used; the leader is %s", got, w.store.Read().Node("n1").Status)
		}
	})
}

func TestScaleDownWaitsForCopiesOfOutput(t *testing.T) {
	bubble(t, func(w *world) {
		for _, id := range []string{"n1", "n2"} {
			w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, Format: model.Format}})
		}
		w.open("n1", "n2")
		p := &fakeProvider{}
		l := scaled(w, scaling(1, 1), p)
		var finished atomic.Bool
		l.Load = func(string) (model.NodeLoad, bool) {
			return model.NodeLoad{Copies: &model.OutputCopies{Finished: finished.Load(), NodeStatus: model.NodeDraining}}, true
		}
		defer w.lead(l.scaler().Run, w.beating("n1"), w.beating("n2"))()
		w.after(time.Minute)
		if n := w.store.Read().Node("n2"); n.Status != model.NodeDraining || len(p.requests) != 0 {
			t.Fatalf("while the node copies: it is %s, and the provider got %v", n.Status, p.requests)
		}
		finished.Store(true)
		if w.after(5 * time.Second); len(p.requests) != 1 {
			t.Errorf("after the copies, the provider got %v", p.requests)
		}
	})
}
