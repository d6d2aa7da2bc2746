package placement

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// withAwaitedNode returns a shard and its rules as they are to be planned. While the [fsm.AwaitedNode] of a shard is
// absent, the result is a copy that is bound to that node and asks nothing else, so that absent_nodes applies to it.
func (c *Cluster) withAwaitedNode(run *model.Run, s *model.Shard, rules *Rules) (*model.Shard, *Rules) {
	id := fsm.AwaitedNode(c.view, run, s)
	if id == "" || c.has(id) {
		return s, rules
	}
	bound := *s
	bound.NodeID, bound.Weight, bound.Pools, bound.InWorkspace = id, model.DefaultWeight, nil, false
	return &bound, nil
}

// NodesOfCall returns the nodes for which a per_node task would call its job if all of them were available.
func NodesOfCall(v *fsm.View, spec *model.JobSpec, call *model.Task) (nodes []*model.Node) {
	rules := compileRules(spec, call).inAnyFormat()
	for n := range v.Nodes() {
		if getsShard(n, rules, call.Load()) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// Requirements yields each task of a job with a function that returns why a node can never run that task, or "". It
// considers neither the status nor the load of the node.
func Requirements(spec *model.JobSpec) iter.Seq2[*model.Task, func(*model.Node) string] {
	return func(yield func(*model.Task, func(*model.Node) string) bool) {
		kind := kindOf(spec)
		for _, t := range model.InOrder(spec) {
			rules := compileRulesAs(kind, spec, t)
			whyNot := func(n *model.Node) string {
				if mayEverTake(n, rules, t.Load()) {
					return ""
				}
				return whyNever(n, rules, t.Load())
			}
			if !yield(t, whyNot) {
				return
			}
		}
	}
}

// SameWorkNodes returns the sorted names of the nodes on which every call of a per_node task would do the same work, or
// nil. That is the case if all steps of the called job, including nested ones, name their nodes, and no param tells the
// calls apart. specOf returns the job with a name, or nil.
func SameWorkNodes(call *model.Task, specOf func(name string) *model.JobSpec) []string {
	differs := func(name string) bool { return strings.HasPrefix(name, "node.") || strings.HasPrefix(name, "shard.") }
	for _, text := range call.Other.Params {
		if slices.ContainsFunc(call.ReferencesIn(text), differs) {
			return nil
		}
	}
	nodes, seen := map[string]bool{}, map[string]bool{}
	for queue := []string{call.Other.Job}; len(queue) > 0; queue = queue[1:] {
		spec := specOf(queue[0])
		if spec == nil {
			return nil
		}
		for i := range spec.Tasks {
			switch t := &spec.Tasks[i]; {
			case t.CallsJob() && !t.CallsPerNode() && !seen[t.Other.Job]:
				seen[t.Other.Job], queue = true, append(queue, t.Other.Job)
			case !t.FollowsCall():
			case spec.NodeOfCalledStep(t) == "":
				return nil
			default:
				nodes[spec.NodeOfCalledStep(t)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(nodes))
}
