package lookup

import (
	"cmp"
	"context"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/limits"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// FindNode returns the node with the given name or ID.
func FindNode(v *fsm.View, name string) (*model.Node, error) {
	node := cmp.Or(v.NodeByName(name), v.Node(name))
	if node == nil {
		return nil, model.Reason("no_node").Errorf("node %.128s: %w", name, respond.ErrNoNode)
	}
	return node, nil
}

// RunNodes describes the results of placement.Select.
func (l *Reader) RunNodes(selection *model.RunSelection, nodes []*model.Node) api.RunNodes {
	list, states := api.RunNodes{Items: make([]api.RunNode, len(nodes))}, l.LocalNodeStates()
	for i, n := range nodes {
		status, _ := states.StatusOf(n)
		list.Items[i] = api.RunNode{Name: n.Name, Status: status, Labels: n.Labels}
	}
	if selection != nil {
		list.Elsewhere = selection.Elsewhere
	}
	return list
}

// NodeStates is like the method of the Monitor, but lets other readers work while it waits for the leader.
func (l *Reader) NodeStates(ctx context.Context) health.NodeStates {
	defer limits.Pause(ctx)()
	return l.Monitor.NodeStates(ctx)
}
