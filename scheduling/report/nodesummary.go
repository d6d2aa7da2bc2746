package report

import (
	"cmp"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/scan"
	"github.com/rota-scheduler/rota/transport/api"
)

// SummariseNodes counts nodes by role, and workers by region, label and version.
func SummariseNodes(nodes []api.Node) api.NodeSummary {
	var s api.NodeSummary
	regions, labels, versions := nodeGroups{}, nodeGroups{}, nodeGroups{}
	for i := range nodes {
		n := &nodes[i]
		if !n.Worker {
			scan.CountNode(&s.Servers, n)
			continue
		}
		if scan.CountNode(&s.Workers, n); n.Status == model.NodeLeft {
			continue
		}
		regions.add(n.Region, n)
		versions.add(n.Version, n)
		for key, value := range n.Labels {
			labels.add(key+"="+value, n)
		}
	}
	s.Regions, s.Labels, s.Versions = regions.largest(), labels.largest(), versions.largest()
	s.Truncated = max(len(regions), len(labels), len(versions)) > api.MaxNodeGroups
	return s
}

// nodeGroups holds groups by name.
type nodeGroups map[string]*api.NodeTotals

func (groups nodeGroups) add(name string, n *api.Node) {
	if groups[name] == nil {
		groups[name] = &api.NodeTotals{Name: name}
	}
	scan.CountNode(groups[name], n)
}

func (groups nodeGroups) largest() []api.NodeTotals {
	list := make([]api.NodeTotals, 0, len(groups))
	for _, g := range groups {
		list = append(list, *g)
	}
	slices.SortFunc(list, func(a, b api.NodeTotals) int {
		return cmp.Or(cmp.Compare(b.Nodes, a.Nodes), cmp.Compare(a.Name, b.Name))
	})
	return list[:min(len(list), api.MaxNodeGroups)]
}

// LimitWorkers returns all servers, followed by at most limit workers: those with the highest rank. Nodes of equal
// rank keep their order.
func LimitWorkers(nodes []api.Node, limit int, rank func(*api.Node) int) []api.Node {
	kept := []api.Node{}
	var workers []*api.Node
	for i := range nodes {
		if n := &nodes[i]; n.Worker {
			workers = append(workers, n)
		} else {
			kept = append(kept, *n)
		}
	}
	slices.SortStableFunc(workers, func(a, b *api.Node) int { return cmp.Compare(rank(b), rank(a)) })
	for _, n := range workers[:min(len(workers), limit)] {
		kept = append(kept, *n)
	}
	return kept
}
