// Package scan selects and counts rows of the state for the reports and the health checks. It changes nothing.
package scan

import (
	"cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// LookBack is how many outcomes of a job are searched for earlier failures.
const LookBack = 200

// JobChooser returns the test of whether a selector chooses a job.
func JobChooser(v *fsm.View, s model.Selector) func(model.JobKey) bool {
	return func(k model.JobKey) bool {
		one := s
		one.Namespace, one.Name = cmp.Or(s.Namespace, k.Namespace), cmp.Or(s.Name, k.Name)
		if named := one.Namespace == k.Namespace && one.Name == k.Name; !named || s.Text == "" && len(s.Labels) == 0 {
			return named
		}
		return fsm.First(v.Catalog().Jobs(one, model.JobKey{})) != nil
	}
}

// CountNode adds a node to the totals.
func CountNode(g *api.NodeTotals, n *api.Node) {
	switch {
	case n.Status == model.NodeLeft:
		g.Left++
		return
	case n.Status == model.NodeReady:
		g.Ready++
		g.Load += n.Load
		if !n.NoJobs {
			g.ReadyForJobs++
			g.Capacity += n.Capacity
		}
	case n.Unreachable():
		g.Unreachable++
	case n.Status == model.NodeFaulty:
		g.Faulty++
	default:
		g.OutOfUse++
	}
	g.Nodes++
	g.Running += n.Running
}
