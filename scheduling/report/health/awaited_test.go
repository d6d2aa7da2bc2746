package health

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealthNamesARemovedNodeThatAJobWaitsFor(t *testing.T) {
	for policy, awaited := range map[string]bool{model.OnLossWait: true, model.OnLossRestart: false} {
		state := fsmtest.New(t)
		state.Register(1, "gone", 1, 100)
		spec := fsmtest.Spec("backup")
		spec.Tasks[0].OnNodeLoss = policy
		state.Do(model.OpPutJobs, model.PutJobs{At: 1, Jobs: []model.PutJob{{Spec: spec}}})
		state.Do(model.OpStartRun, fsm.StartRun{At: 1, ID: "run", Job: spec.Key()})
		gate := model.AttemptRef{RunID: "run", Task: spec.Tasks[0].Name}
		state.Do(model.OpArmShards, fsm.ArmShards{At: 1, Placements: []fsm.Placement{{AttemptRef: gate, Node: "gone", Incarnation: 1}}})
		state.Do(model.OpRevokeLeases, fsm.RevokeLeases{Nodes: []fsm.SilentNode{{ID: "gone"}}})
		state.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: 1, ID: "gone", Status: model.NodeLeft})
		h := Health{View: state.Store.Read(), Now: 2, Leader: "n1", Nodes: []api.Node{{Node: model.Node{Name: "n1", Status: model.NodeReady}}}}
		f := h.checkNodes()
		named := slices.ContainsFunc(f.Problems, func(p api.Problem) bool { return strings.Contains(p.Text, "backup is waiting for it") })
		if named != awaited || awaited && (f.Status != api.HealthDegraded || !strings.HasSuffix(f.Advice, "confirm-dead gone")) {
			t.Errorf("%s: the finding is %+v", policy, f)
		}
	}
}

func TestHealthSaysWhenTheWorkOfARemovedNodeIsReplaced(t *testing.T) {
	w := newClinic(t)
	w.job("j", nil)
	w.run("j", "run")
	w.Do(model.OpRevokeLeases, fsm.RevokeLeases{At: w.now, Nodes: []fsm.SilentNode{{ID: "n1", Wait: anHour / 6}}})
	w.Do(model.OpSetNodeStatus, fsm.SetNodeStatus{At: w.now, ID: "n1", Status: model.NodeLeft})
	h := Health{View: w.Store.Read(), Now: w.now, Leader: "n2", Nodes: []api.Node{{Node: model.Node{Name: "n2", Status: model.NodeReady}}}}
	f := h.checkNodes()
	same(t, "status", f.Status, api.HealthOK)
	same(t, "text", f.Text, "1 ready; unreachable: n1; its running work will be replaced by "+w.now.Add(anHour/6).Seconds()+
		"; if its machine is off, skip the wait with: rota node confirm-dead n1")
}
