package leader

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
)

func TestTheLeastLoadedOfFive(t *testing.T) {
	bubble(t, func(w *world) {
		for i, running := range []int{40, 30, 70, 10, 60} {
			id := fmt.Sprint("n", i+1)
			w.register(id, 1, 100)
			w.open(id)
			w.running(id, running)
		}
		w.open("n1", "n2", "n3", "n4", "n5")
		w.heavy(5, "next")
		c := placement.NewCluster(w.store.Read(), placement.Facts{Ready: w.leases.Ready}, w.now())
		p := c.Place(&placement.Request{Ref: w.gate("next").Ref(), Weight: 5, Start: w.now()})
		if p == nil || p.Node != "n4" || !strings.Contains(p.Reason, "90/100") {
			t.Errorf("placed %+v, want the least loaded, n4", p)
		}
	})
}

// running has a node hold an attempt of that weight.
func (w *world) running(node string, weight int) {
	w.t.Helper()
	s := specOf("on-" + node)
	s.Tasks[0].Weight = weight
	w.put(s)
	w.apply(model.OpStartRun, fsm.StartRun{At: w.now(), ID: "run-" + node, Job: s.Key()})
	w.apply(model.OpArmShards, fsm.ArmShards{At: w.now(), Placements: []fsm.Placement{{AttemptRef: w.gate("run-" + node).Ref(), Node: node, Incarnation: 1}}})
	w.report(node, fsm.AttemptReport{AttemptRef: w.gate("run-" + node).Ref(), Kind: fsm.ReportStarted})
}

func TestANodeInMaintenanceGetsNothing(t *testing.T) {
	bubble(t, func(w *world) {
		w.register("n1", 1, 1000)
		w.register("n2", 1, 10)
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeMaintenance})
		w.open("n1", "n2")
		defer w.lead(w.leader().placeShards, w.beating("n1"), w.beating("n2"))()
		w.sharded("many", model.Shards{Count: 30}, 1)
		w.after(5e9)
		placed := map[string]int{}
		for s := range w.store.Read().Held() {
			placed[s.Current.Node]++
		}
		if diff := cmp.Diff(map[string]int{"n2": 10}, placed); diff != "" {
			t.Error(diff)
		}
		w.apply(model.OpSetNodeStatus, fsm.SetNodeStatus{ID: "n1", Status: model.NodeReady})
		w.after(1e6)
		if got := w.shards("many-1"); got[model.ShardArmed] != 30 {
			t.Errorf("after maintenance: %v", got)
		}
	})
}
