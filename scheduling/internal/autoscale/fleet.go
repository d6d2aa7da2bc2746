package autoscale

import (
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// fleet describes the nodes that the autoscaler measures and may remove: all servers, and the workers that accept the
// same namespaces as one of the provider's machines. It has a key for each such set of namespaces. It is nil, and
// includes all nodes, while none of the provider's machines is known.
type fleet map[string]bool

func (l *Scaler) fleet(v *fsm.View, s *model.Autoscale) fleet {
	var machines []*model.Node
	if s.Buys() {
		machines = boughtNodes(v)
	} else { // the fleet must not change when the last node is taken from standby
		machines = append(l.onStandby(v), addedNodes(v)...)
	}
	if len(machines) == 0 {
		return nil
	}
	f := fleet{}
	for _, n := range machines {
		if n.Enrollment != nil {
			f[namespacesKey(n.Enrollment)] = true
		}
	}
	return f
}

// excludes reports whether a node, which may be nil, is a worker outside the fleet.
func (f fleet) excludes(n *model.Node) bool {
	return f != nil && n != nil && n.Enrollment != nil && !f[namespacesKey(n.Enrollment)]
}

func namespacesKey(e *model.Enrollment) string {
	return strings.Join(slices.Sorted(slices.Values(e.Namespaces)), ",")
}

// addedNodes returns the nodes that the recorded decisions have put into use.
func addedNodes(v *fsm.View) (nodes []*model.Node) {
	for e := range v.ScaleEvents() {
		for i := range e.Steps {
			if n := v.Node(e.Steps[i].Node); n != nil && e.Kind == model.ScaleUp {
				nodes = append(nodes, n)
			}
		}
	}
	return nodes
}
