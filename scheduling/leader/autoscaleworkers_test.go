package leader

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/autoscale"
)

// scalingWorkers manages the workers w1 to w3. Each has a join token with its own name.
func scalingWorkers(lo, hi int) model.Autoscale {
	s := scaling(lo, hi)
	s.WorkerTokens = []string{"w1", "w2", "w3"}
	return s
}

func TestWorkersAreRemovedBeforeServers(t *testing.T) {
	for name, tt := range map[string]struct {
		n      int
		noJobs bool
		want   string
	}{
		"workers first":                        {3, false, "w1 w2 w3"},
		"then a server":                        {9, false, "w1 w2 w3 n2"},
		"the last worker of a namespace stays": {9, true, "w1"},
	} {
		bubble(t, func(w *world) {
			for _, id := range []string{"n1", "n2"} {
				w.apply(model.OpRegisterNode, fsm.RegisterNode{At: w.now(), Node: model.Node{ID: id, Name: id, Incarnation: 1, Capacity: 100, NoJobs: tt.noJobs}})
			}
			for id, namespace := range map[string]string{"w1": "web", "w2": "web", "w3": "data"} {
				w.state.Enroll(w.now(), id, model.Format, namespace)
			}
			w.open("n1", "n2", "w1", "w2", "w3")
			p, s := &autoscale.ScalePlan{}, scalingWorkers(1, 9)
			w.leader().scaler().PlanRemovals(p, w.store.Read(), &s, tt.n)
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

// A provider may only switch a machine off, and later start the same machine for another request.
func TestStoppedWorkerReturns(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.state.Enroll(w.now(), "w1", model.Format, "*")
		w.open("n1", "w1")
		p := &fakeProvider{}
		defer w.lead(scaled(w, scalingWorkers(1, 1), p).scaler().Run, w.beating("n1"))()
		w.after(2 * time.Minute)
		if n := w.store.Read().Node("w1"); n.Status != model.NodeLeft || n.Removed() || len(p.requests) != 1 {
			t.Fatalf("after scaling in: %+v, requests %v", n, p.requests)
		}
		w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now(), Settings: model.ClusterSettings{Autoscale: scalingWorkers(2, 2)}})
		w.after(10 * time.Minute)
		w.apply(model.OpRegisterWorker, fsm.RegisterWorker{At: w.now(), ID: "w1", Replaces: "w1", Worker: model.WorkerDescription{
			Name: "w1", Incarnation: 2, Host: "rebooted", Capacity: 100, Format: model.Format,
		}})
		w.after(5 * time.Second)
		if e := w.lastScale(); e.Kind != model.ScaleUp || e.Steps[0].State != model.ScaleDone || e.Steps[0].Name != "w1" {
			t.Errorf("after scaling out: %+v", e)
		}
	})
}

func TestDemandCountsOnlyAcceptedNamespaces(t *testing.T) {
	for namespace, want := range map[string]int{model.DefaultNamespace: 7, "other": 0} {
		bubble(t, func(w *world) {
			w.state.Enroll(w.now(), "w1", model.Format, namespace)
			w.open("w1")
			w.heavy(7, "work")
			s := scalingWorkers(1, 9)
			if got := w.leader().scaler().Sample(w.store.Read(), &s, w.now()); got.Waiting != want || got.Uncounted != 7-want {
				t.Errorf("workers for %s: %+v, want a waiting weight of %d", namespace, got, want)
			}
		})
	}
}

func TestWorkersOfOtherTokensAreIgnored(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		for _, id := range []string{"a1", "a2"} {
			w.state.Enroll(w.now(), id, model.Format, "web")
		}
		w.open("n1", "a1", "a2", "a3", "w1")
		w.after(time.Second)
		s := scalingWorkers(2, 2)
		defer w.lead(scaled(w, s, &fakeProvider{}).scaler().Run, w.beating("n1"), w.beating("a1"), w.beating("a2"), w.beating("a3"), w.beating("w1"))()
		for _, id := range []string{"a3", "w1"} { // both enroll while a machine is expected
			w.after(10 * time.Second)
			w.state.Enroll(w.now(), id, model.Format, "web")
		}
		w.after(5 * time.Second)
		if e := w.lastScale(); e.Kind != model.ScaleUp || len(e.Steps) != 1 || e.Steps[0].Name != "w1" {
			t.Errorf("got %+v, want one request, which w1 has fulfilled", e)
		}
		v, scaler := w.store.Read(), w.leader().scaler()
		if got := scaler.Sample(v, &s, w.now()); got.Nodes != 2 || got.Capacity != 200 {
			t.Errorf("got %+v, want only n1 and w1", got)
		}
		p := &autoscale.ScalePlan{}
		if scaler.PlanRemovals(p, v, &s, 9); !slices.Equal(p.Names(), []string{"w1"}) {
			t.Errorf("%q would be removed, want only w1", p.Names())
		}
	})
}

func TestIgnoredWorkersStayOnStandby(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		for _, id := range []string{"a1", "w1"} {
			w.state.Enroll(w.now(), id, model.Format, "*")
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: id, Status: model.NodeStandby})
		}
		w.open("n1", "a1", "w1")
		s := scalingWorkers(3, 3)
		s.Provider, s.Command = model.ProviderStandby, nil
		defer w.lead(scaled(w, s, nil).scaler().Run, w.beating("n1"), w.beating("a1"), w.beating("w1"))()
		w.after(10 * time.Minute)
		if v := w.store.Read(); v.Node("a1").Status != model.NodeStandby || v.Node("w1").Status != model.NodeReady {
			t.Errorf("a1 is %s and w1 is %s, want only w1 in use", v.Node("a1").Status, v.Node("w1").Status)
		}
	})
}

func TestARemovalIsCalledOffOnceItsWorkerIsIgnored(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.state.Enroll(w.now(), "w1", model.Format, "*")
		w.open("n1", "w1")
		p := &fakeProvider{}
		defer w.lead(scaled(w, scalingWorkers(1, 1), p).scaler().Run, w.beating("n1"), w.beating("w1"))()
		for i := 0; i < 1000 && w.store.Read().Node("w1").Status != model.NodeDraining; i++ {
			w.after(10 * time.Millisecond)
		}
		w.apply(model.OpPutSettings, fsm.PutSettings{At: w.now(), Settings: model.ClusterSettings{Autoscale: scaling(1, 1)}})
		w.after(time.Minute)
		if n := w.store.Read().Node("w1"); n.Status != model.NodeReady || len(p.requests) > 0 || w.lastScale().Steps[0].State != model.ScaleFailed {
			t.Errorf("w1 is %s after the requests %v and the decision %+v", n.Status, p.requests, w.lastScale())
		}
	})
}
