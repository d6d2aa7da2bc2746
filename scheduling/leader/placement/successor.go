package placement

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// Successor chooses the server that takes over a call which has been sent (rule 38). It returns nil if no other server is
// ready. The handler is already running, so a server that is full or fails a constraint is better than none.
func (c *Cluster) Successor(s *model.Shard, rules *Rules) *fsm.Placement {
	unfit := func(n *candidate) bool { return n.node.Worker || n.suspect || n.node.ID == s.Current.Node }
	servers := slices.DeleteFunc(slices.Clone(c.eligibleFor(rules).nodes), unfit)
	if len(servers) == 0 {
		servers = slices.DeleteFunc(slices.Clone(c.nodes), unfit)
	}
	if len(servers) == 0 {
		return nil
	}
	best := slices.MaxFunc(servers, func(a, b *candidate) int { return a.free(c.now) - b.free(c.now) })
	c.book(best, c.now, s.Weight)
	return &fsm.Placement{AttemptRef: s.Ref(), Node: best.node.ID, Incarnation: best.incarnation}
}
