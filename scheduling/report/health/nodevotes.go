package health

import (
	"fmt"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// otherReachableVoters counts the voters, apart from one node, that both the leader and gossip are in contact with.
func (c *NodeStates) otherReachableVoters(node *model.Node) (count int) {
	for id := range c.voters {
		if id != node.ID && c.health[id] == "" && (id == c.leader || c.gossip[id] == model.GossipAlive) {
			count++
		}
	}
	return count
}

// neededForQuorum reports whether the cluster would lose its quorum if a running node were stopped.
func (c *NodeStates) neededForQuorum(node *model.Node) bool {
	return c.voters[node.ID] && c.health[node.ID] == "" && c.otherReachableVoters(node) <= len(c.voters)/2
}

// votesAreMoving reports whether the leader is about to change the votes in a way that may free a node: the node gives up
// its vote, or another running server gets one.
func (c *NodeStates) votesAreMoving(v *fsm.View, node *model.Node) bool {
	if retiring := model.RetiringVoter(v.Servers()); retiring != nil && retiring.ID == node.ID {
		return true
	}
	for n := range v.Servers() {
		if !n.Gone() && !c.voters[n.ID] && c.health[n.ID] == "" {
			return true
		}
	}
	return false
}

// IsReachable reports whether a server may still be running. Gossip takes several seconds to notice that an agent has
// exited, so it decides only about a server that is merely silent.
func (c *NodeStates) IsReachable(node *model.Node) bool {
	health := c.health[node.ID]
	return health == "" || health != model.HealthDown && c.gossip[node.ID] == model.GossipAlive
}

// MayRemove refuses a node that is in contact, and one without which no majority of the voters would be left.
func (c *NodeStates) MayRemove(node *model.Node) error {
	if c.IsReachable(node) {
		return fmt.Errorf(`%w: node %s is still reachable, and only a node that is gone can be removed: `+
			`run "rota node drain %[2]s --wait", then run "systemctl disable --now rota" on its machine, and try again`, model.ErrConflict, node.Name)
	}
	if left, alive := len(c.voters)-1, c.otherReachableVoters(node); c.voters[node.ID] && alive <= left/2 {
		return fmt.Errorf("%w: without node %s the cluster would have %d voters, of which %d are reachable, which is not a majority: "+
			"bring another voter back first", model.ErrConflict, node.Name, left, alive)
	}
	return nil
}
