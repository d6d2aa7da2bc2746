package report

import (
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
)

func TestAFailoverIsNoLackOfNodes(t *testing.T) {
	moved := model.Cause{Kind: model.CauseNodeLost, Node: "n1"}
	waited := model.Cause{Kind: model.CauseNodeLost, Node: "n1", Nodes: []model.NodeGroup{{Kind: model.CauseNodeLost, Count: 1}}}
	if lackedANode(&moved) || !lackedANode(&waited) {
		t.Error("only a run that no reachable node could take has waited for a node")
	}
}
