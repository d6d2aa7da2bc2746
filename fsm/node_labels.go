package fsm

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// SetNodeLabels changes some labels of a worker, and keeps the others. Work that has been placed stays where it is.
type SetNodeLabels struct {
	ID     string            `codec:"id"`
	Set    map[string]string `codec:"s,omitempty"`
	Remove []string          `codec:"r,omitempty"`
}

// details describes the change for the audit log.
func (cmd *SetNodeLabels) details() string {
	changes := (&model.NodeSelection{Labels: cmd.Set}).LabelPairs()
	for _, key := range cmd.Remove {
		changes = append(changes, key+"-")
	}
	return ": labels " + strings.Join(changes, " ")
}

func applySetNodeLabels(c *change, cmd *SetNodeLabels) (any, error) {
	old := c.Node(cmd.ID)
	switch {
	case old == nil:
		return nil, fmt.Errorf("node %s: %w", cmd.ID, model.ErrNotFound)
	case !old.Worker:
		return nil, model.Reason("server_labels").Errorf("%w: node %s is a server, whose labels come from its settings: change them there, and reload the agent", model.ErrConflict, old.Name)
	case old.Removed():
		return nil, fmt.Errorf("%w: worker %s was removed from the cluster", model.ErrConflict, old.Name)
	}
	n := *old
	n.Labels = map[string]string{}
	maps.Copy(n.Labels, old.Labels)
	maps.Copy(n.Labels, cmd.Set)
	maps.DeleteFunc(n.Labels, func(key, _ string) bool { return slices.Contains(cmd.Remove, key) })
	if problem := model.WorkerLabelsProblem(n.Labels); problem != "" {
		return nil, fmt.Errorf("%w: worker %s: %s", model.ErrInvalid, old.Name, problem)
	}
	if len(n.Labels) == 0 {
		n.Labels = nil
	}
	if !maps.Equal(n.Labels, old.Labels) {
		c.putNode(&n)
	}
	return nil, nil
}
