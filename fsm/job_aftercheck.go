package fsm

import (
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// afterGraph is the graph of after lists as it would be once a request is applied. It finds the cycles with Tarjan's
// algorithm for strongly connected components, so that all checks of one request together visit each job once.
type afterGraph struct {
	view *View
	// specs are the jobs of the request.
	specs map[model.JobKey]*model.JobSpec
	nodes map[model.JobKey]*afterNode
	stack []*afterNode
}

// afterNode is a job that the search has visited.
type afterNode struct {
	// number counts the visits. lowest is the lowest number on the stack that can be reached from this job.
	number, lowest   int
	onStack, inCycle bool
}

func newAfterGraph(v *View, specs map[model.JobKey]*model.JobSpec) *afterGraph {
	return &afterGraph{view: v, specs: specs, nodes: map[model.JobKey]*afterNode{}}
}

// spec returns nil if there is no such job.
func (g *afterGraph) spec(k model.JobKey) *model.JobSpec {
	if spec := g.specs[k]; spec != nil {
		return spec
	}
	return g.view.currentSpec(k)
}

// after returns the jobs in a job's after list. It includes those that are no longer shared, so that sharing a job again
// cannot close a cycle.
func (g *afterGraph) after(k model.JobKey) (jobs []model.JobKey) {
	if spec := g.spec(k); spec != nil {
		for _, name := range spec.After {
			jobs = append(jobs, model.KeyIn(k.Namespace, name))
		}
	}
	return jobs
}

// check refuses an after list that names an unknown job or is part of a cycle.
func (g *afterGraph) check(spec *model.JobSpec) error {
	for _, name := range spec.After {
		link := model.Link{Kind: model.LinkAfter, To: model.KeyIn(spec.Namespace, name), Foreign: model.IsForeign(name)}
		if g.specs[link.To] == nil && g.view.Job(link.To) == nil || link.Foreign && !g.spec(link.To).Admits(spec.Namespace) {
			return &model.FieldError{Path: "after", Message: link.Obstacle(nil, model.Reads{})}
		}
	}
	if g.visit(spec.Key()).inCycle {
		return &model.FieldError{Path: "after", Message: "the jobs wait for each other: " + strings.Join(hideForeign(g.cycleOf(spec)), " -> ")}
	}
	return nil
}

// visit searches from a job unless it has been visited before.
func (g *afterGraph) visit(key model.JobKey) *afterNode {
	if n := g.nodes[key]; n != nil {
		return n
	}
	n, depth := &afterNode{number: len(g.nodes), lowest: len(g.nodes), onStack: true}, len(g.stack)
	g.nodes[key], g.stack = n, append(g.stack, n)
	for _, upstream := range g.after(key) {
		// A job that is still on the stack leads back to this one.
		if next := g.visit(upstream); next.onStack {
			n.lowest, n.inCycle = min(n.lowest, next.lowest), true
		}
	}
	if n.lowest == n.number {
		for _, member := range g.stack[depth:] {
			member.onStack = false
		}
		g.stack = g.stack[:depth]
	}
	return n
}

// cycleOf returns the names on a shortest path from a job back to itself, or nil.
func (g *afterGraph) cycleOf(spec *model.JobSpec) []string {
	from := map[string]string{} // the job from which each job was first reached
	queue := []string{spec.Name}
	for len(queue) > 0 {
		name := queue[0]
		queue = queue[1:]
		for _, upstream := range g.after(model.KeyIn(spec.Namespace, name)) {
			n := upstream.NameIn(spec.Namespace)
			if n == spec.Name {
				way := []string{n}
				for at := name; at != spec.Name; at = from[at] {
					way = append(way, at)
				}
				return append(way, spec.Name)
			}
			if _, seen := from[n]; !seen {
				from[n] = name
				queue = append(queue, n)
			}
		}
	}
	return nil
}
