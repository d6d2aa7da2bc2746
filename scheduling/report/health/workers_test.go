package health

import (
	"fmt"
	"testing"

	"github.com/rota-scheduler/rota/fsm/fsmtest"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestLostWorkersAreSummarised(t *testing.T) {
	h := Health{View: fsmtest.New(t).Store.Read(), Now: 100e9, Leader: "n1", Peers: []Peer{{ID: "n1", Name: "n1", Voter: true}}, Nodes: []api.Node{
		{Node: model.Node{ID: "n1", Name: "n1", Status: model.NodeReady}, Health: string(model.HealthOK), Measured: &api.NodeLoad{}},
	}}
	add := func(region string, status model.NodeStatus, count int) {
		for range count {
			h.Nodes = append(h.Nodes, api.Node{Node: model.Node{Name: fmt.Sprint("w", len(h.Nodes)), Worker: true, Region: region, Status: status}})
		}
	}
	add("x", model.NodeSuspect, 500)
	add("y", model.NodeDown, 1)
	add("y", model.NodeReady, 9)
	got := h.Check()
	const summary = "501 nodes are unhealthy; 500 of 500 workers in region x are unreachable: w1, w10, w100 and 497 more"
	if problems := got.Findings[0].Problems; got.Summary != summary || got.Quorum.Reachable != 1 || got.Quorum.Voters != 1 ||
		len(problems) != 2 || problems[1].Text != "1 of 10 workers in region y is unreachable: w501" {
		t.Errorf("health: %+v", got)
	}
	if found, _ := h.Conditions(); len(found) != 501 {
		t.Errorf("%d conditions, want one for each unreachable worker", len(found))
	}
}
