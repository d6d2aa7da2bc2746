package decode

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// NodeSelection checks the selection of a request, and returns it with sorted names. It returns nil if the request has none.
// An empty selection is refused, because a client that has lost its list must not run a job on all nodes.
func NodeSelection(given *model.NodeSelection) (*model.NodeSelection, error) {
	if given == nil {
		return nil, nil
	}
	if given.IsEmpty() {
		return nil, respond.BadRequest("nodes has neither names nor labels: give at least one, or omit nodes")
	}
	selection := &model.NodeSelection{Labels: given.Labels}
	for _, name := range given.Names {
		selection.Names = append(selection.Names, input.Name(name))
	}
	slices.Sort(selection.Names)
	selection.Names = slices.Compact(selection.Names)
	if err := selection.Validate(); err != nil {
		return nil, err
	}
	return selection, nil
}
