package placement

import (
	"iter"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// withAwaitedNode returns a shard and its rules as they are to be planned. While the [fsm.AwaitedNode] of a shard is
// absent, the result is a copy that is bound to that node and asks nothing else, so that absent_nodes applies to it.
func (c *Cluster) withAwaitedNode(run *model.Run, s *model.Shard, rules *Rules) (*model.Shard, *Rules) {
	id := fsm.AwaitedNode(c.view, run, s)
	if id == "" || c.byID[id] != nil {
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
