package health

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// lostWorkers returns a group for each region that has unreachable workers, the largest group first.
func (h *Health) lostWorkers() (groups []*model.WorkerGroup) {
	regions := map[string]*model.WorkerGroup{}
	for i := range h.Nodes {
		n := &h.Nodes[i]
		if !n.Worker {
			continue
		}
		g := regions[n.Region]
		if g == nil {
			g = &model.WorkerGroup{Event: model.EventNodeLost, Regions: []string{n.Region}}
			regions[n.Region] = g
		}
		if g.Total++; n.Unreachable() {
			if g.Names = append(g.Names, n.Name); len(g.Names) == 1 {
				groups = append(groups, g)
			}
		}
	}
	slices.SortFunc(groups, func(a, b *model.WorkerGroup) int {
		return cmp.Or(cmp.Compare(len(b.Names), len(a.Names)), cmp.Compare(a.Regions[0], b.Regions[0]))
	})
	return groups
}

// describeLostWorkers describes the unreachable workers of one region. The English message is shared with notifications.
func (h *Health) describeLostWorkers(g *model.WorkerGroup) string {
	if h.locale() == nil {
		return g.String()
	}
	names := slices.Sorted(slices.Values(g.Names))[:min(len(g.Names), maxProblems)]
	text := h.text("%d of %d workers are unreachable (%s): %s", len(g.Names), g.Total, cmp.Or(g.Regions[0], h.text("no region")), strings.Join(names, ", "))
	if more := len(g.Names) - len(names); more > 0 {
		text += h.text(" and %d more", more)
	}
	return text
}

// nodeProblems appends to found a problem for each unhealthy server, and then for each region with unreachable workers.
// count is the number of nodes. Nodes that already have a problem in found are not counted again.
func (h *Health) nodeProblems(found []api.Problem) (_ []api.Problem, count int) {
	reported := map[string]bool{}
	for _, p := range found {
		reported[p.Node] = true
	}
	for i := range h.Nodes {
		if n := &h.Nodes[i]; h.forAlerts || !n.Worker && !reported[n.Name] {
			if p, has := h.nodeProblem(n); has {
				found = append(found, p)
			}
		}
	}
	count = len(found)
	if h.forAlerts {
		return found, count
	}
	for _, region := range h.lostWorkers() {
		before := count
		for _, name := range region.Names {
			if !reported[name] {
				count++
			}
		}
		if count > before {
			problem := api.Problem{Subject: model.WorkersSubject + region.Regions[0], Text: h.describeLostWorkers(region) + h.describeLossWait(region.Names...)}
			if len(region.Names) == 1 {
				problem.Node, problem.Subject = region.Names[0], ""
			}
			found = append(found, problem)
		}
	}
	return found, count
}
