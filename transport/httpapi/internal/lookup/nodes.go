package lookup

import (
	"cmp"
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// FindNode returns the node with the given name or ID.
func FindNode(v *fsm.View, name string) (*model.Node, error) {
	node := cmp.Or(v.NodeByName(name), v.Node(name))
	if node == nil {
		return nil, fmt.Errorf("node %.128s: %w", name, respond.ErrNoNode)
	}
	return node, nil
}
