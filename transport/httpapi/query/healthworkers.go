package query

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// namedWorkers is how many workers the description of a group names.
const namedWorkers = 3

// workerVerbs completes "1 of 10 workers" and "2 of 10 workers" for each event that workers can cause.
var workerVerbs = map[string]struct{ one, many string }{
	model.EventNodeLost:   {"is unreachable", "are unreachable"},
	model.EventNodeFaulty: {"cannot start work", "cannot start work"},
	model.EventClockOff:   {"has a clock that is out of sync", "have a clock that is out of sync"},
	model.EventDiskFull:   {"has a nearly full disk", "have a nearly full disk"},
}

// workerGroup lists the workers that have the same problem, out of total workers.
type workerGroup struct {
	// subject is the subject of the group's alert, and place completes "10 workers".
	subject, place string
	total          int
	affected       []*api.Node
}

// affectedRegions returns a group for each region that has affected workers, the largest group first.
func (h *Health) affectedRegions(isAffected func(*api.Node) bool) (groups []*workerGroup) {
	regions := map[string]*workerGroup{}
	for i := range h.Nodes {
		n := &h.Nodes[i]
		if !n.Worker {
			continue
		}
		g := regions[n.Region]
		if g == nil {
			g = &workerGroup{subject: model.WorkersSubject + n.Region, place: "in region " + n.Region}
			if regions[n.Region] = g; n.Region == "" {
				g.place = "without a region"
			}
		}
		if g.total++; isAffected(n) {
			if g.affected = append(g.affected, n); len(g.affected) == 1 {
				groups = append(groups, g)
			}
		}
	}
	slices.SortFunc(groups, func(a, b *workerGroup) int {
		return cmp.Or(cmp.Compare(len(b.affected), len(a.affected)), cmp.Compare(a.subject, b.subject))
	})
	return groups
}

// problem describes the group. It quotes no error, because an error may belong to another namespace than the reader's.
func (g *workerGroup) problem(event string) api.Problem {
	var p api.Problem
	var names []string
	for _, n := range g.affected[:min(len(g.affected), namedWorkers)] {
		names = append(names, n.Name)
	}
	verb := workerVerbs[event].many
	if len(g.affected) == 1 {
		p.Node, verb = names[0], workerVerbs[event].one
	}
	p.Text = fmt.Sprintf("%d of %d workers %s %s: %s", len(g.affected), g.total, g.place, verb, strings.Join(names, ", "))
	if more := len(g.affected) - len(names); more > 0 {
		p.Text += fmt.Sprintf(" and %d more", more)
	}
	return p
}

// nodeProblems returns a problem for each unhealthy server, and then for each region with unreachable workers. count is
// the number of nodes. The nodes named in reported have a problem already, and are not counted again.
func (h *Health) nodeProblems(reported map[string]bool) (found []api.Problem, count int) {
	for i := range h.Nodes {
		if n := &h.Nodes[i]; !n.Worker && !reported[n.Name] {
			if text := h.nodeProblem(n); text != "" {
				found = append(found, api.Problem{Node: n.Name, Text: text})
			}
		}
	}
	count = len(found)
	for _, region := range h.affectedRegions((*api.Node).Unreachable) {
		before := count
		for _, n := range region.affected {
			if !reported[n.Name] {
				count++
			}
		}
		if count > before {
			found = append(found, region.problem(model.EventNodeLost))
		}
	}
	return found, count
}
