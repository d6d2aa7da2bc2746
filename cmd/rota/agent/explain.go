package agent

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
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
		if query.WaitsForNode(v, s) {
			return fmt.Sprintf("node %s is unreachable, and the task is waiting for it (on_node_loss = \"wait\"); "+
				"if the machine is off, run: rota node confirm-dead %s", n.Name, n.Name)
		}
		run := v.Run(s.RunID)
		return outOfReach(n.Name, c.replacedAt(v, n, s), run != nil && run.Cancelling)
	}
}

// replacedAt returns when the leader will replace an attempt on a silent node, or 0 if the log does not show that yet.
func (c *cluster) replacedAt(v *fsm.View, n *model.Node, s *model.Shard) model.Time {
	if n.Revoked == nil || n.Revoked.Since == 0 {
		return 0
	}
	wait, limited := c.timing.LossWait(v, s, n.Revoked.Since)
	if !limited {
		return 0
	}
	return n.Revoked.Since.Add(model.Duration(wait))
}

// outOfReach explains what an attempt on a silent node waits for. until is 0 if the end of the wait is not known.
func outOfReach(node string, until model.Time, cancelled bool) string {
	var wait string
	switch {
	case until == 0:
		wait = "its attempts are marked as lost once they must have stopped"
	case cancelled:
		wait = "the attempt may still be running, so the run does not end until " + until.Seconds()
	default:
		wait = "the attempt may still be running, so it is not replaced until " + until.Seconds()
	}
	return fmt.Sprintf("node %s is unreachable; %s; if the machine is off, skip the wait with: rota node confirm-dead %s", node, wait, node)
}
