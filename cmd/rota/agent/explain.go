package agent

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/placement"
)

// waiting returns what says what a shard of a snapshot that does not get on waits
// for, as far as this node can tell: it may not lead, and then knows of the others'
// health by gossip only.
func (c *cluster) waiting(v *fsm.View) func(s *model.Shard) string {
	alive := map[string]bool{}
	unhealthy := c.Health()
	for _, m := range c.gossip.Members() {
		alive[m.ID] = m.Status == membership.StatusAlive && unhealthy[m.ID] != model.HealthDown
	}
	for n := range v.Nodes() {
		if n.Worker { // it does not gossip
			alive[n.ID] = n.Revoked == nil && unhealthy[n.ID] != model.HealthDown
		}
	}
	ready := func(id string) (uint64, bool) {
		n := v.Node(id)
		return n.Incarnation, alive[id]
	}
	explainer := placement.NewExplainer(v, placement.Facts{Ready: ready, Latency: placement.LatencyOf(c.regions)}, c.clock.Now())
	return func(s *model.Shard) string {
		if !s.State.Held() {
			return explainer.WhyPending(s)
		}
		n := v.Node(s.Current.Node)
		if n == nil || alive[n.ID] && n.Revoked == nil {
			return ""
		}
		if v.WaitsForNode(s) {
			return fmt.Sprintf("node %s is unreachable, and the task is waiting for it (on_node_loss = \"wait\"); "+
				"if the machine is off, run: rota node confirm-dead %s", n.Name, n.Name)
		}
		return outOfReach(n.Name)
	}
}

// outOfReach says what an attempt on a silent node waits for: up to the stop_after of its task,
// unless a person knows better.
func outOfReach(node string) string {
	return fmt.Sprintf("node %s is unreachable; its attempts are marked as lost once they must have stopped; "+
		"if the machine is off, skip the wait with: rota node confirm-dead %s", node, node)
}
