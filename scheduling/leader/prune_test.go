package leader

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// TestMachinesThatComeAndGo: their rows do not pile up, and one that a kept run names
// stays until that run is forgotten.
func TestMachinesThatComeAndGo(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 100)
		w.register("worker", 1, 100)
		w.register("voter", 1, 100)
		w.open("n1", "worker")
		l := w.leader()
		l.Voters = func() map[string]bool { return map[string]bool{"n1": true, "voter": true} }
		s := specOf("j")
		s.Constraints = []model.Constraint{{Attribute: "name", Value: "worker"}}
		s.History = model.History{Age: model.Duration(20 * 24 * time.Hour)}
		w.put(s)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r1", Job: s.Key()})
		stop := w.lead(l.placeShards, w.beating("worker"), w.node("worker"))
		w.after(time.Second)
		stop()
		left := func(id string) {
			w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: id, Status: model.NodeLeft, By: "cluster"})
		}
		left("worker")
		left("voter")
		defer w.lead(l.pruneHistory)()
		nodes := func() (ids []string) {
			for n := range w.store.Read().Nodes() {
				ids = append(ids, n.ID)
			}
			return ids
		}
		for day := range 15 {
			for i := range 3 {
				id := fmt.Sprintf("x%02d-%d", day, i)
				w.register(id, 1, 1)
				left(id)
			}
			w.after(24 * time.Hour)
		}
		if ids := nodes(); len(ids) > 3+8*3 || !slices.Contains(ids, "worker") || !slices.Contains(ids, "voter") {
			t.Errorf("after two weeks %d rows: %v", len(ids), ids)
		}
		w.after(10 * 24 * time.Hour)
		if diff := cmp.Diff([]string{"n1", "voter"}, nodes()); diff != "" {
			t.Errorf("once the run is forgotten as well (-want +got):\n%s", diff)
		}
	})
}

func TestTheRunOfARareJobStaysWithoutFurtherWork(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("worker", 1, 100)
		w.open("worker")
		l, s := w.leader(), specOf("j")
		w.put(s)
		w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "r1", Job: s.Key()})
		stop := w.lead(l.placeShards, w.beating("worker"), w.node("worker"))
		w.after(time.Second)
		stop()
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now(), ID: "worker", Status: model.NodeLeft, By: "cluster"})
		defer w.lead(l.pruneHistory)()
		w.after(9*24*time.Hour + 3*time.Hour)
		v := w.store.Read()
		if n := w.proposed(model.OpPruneHistory); n > 0 || v.Run("r1") == nil || v.Node("worker") != nil {
			t.Errorf("%d proposals, run %+v, node %+v; want only the run", n, v.Run("r1"), v.Node("worker"))
		}
		var quiet quietJobs
		l.overdue(&quiet)
		if !quiet.has(v.Catalog().Job(s.Key())) {
			t.Error("the job would be examined every minute")
		}
		s.History.Age = model.Day
		w.put(s)
		w.after(2 * pruneEvery)
		if w.store.Read().Run("r1") != nil {
			t.Error("the run stays although the job now limits its age")
		}
	})
}
