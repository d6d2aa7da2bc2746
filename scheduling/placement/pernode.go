package placement

import (
	"fmt"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// cutFor returns the nodes that the per_node task of a shard is cut for; none while no node that may take it can work.
// Nodes that have left, or that a person has taken out of use, never count.
func (c *Cluster) cutFor(s *fsm.Shard, rules *Rules) fsm.Cut {
	cut, rule, working := fsm.Cut{AttemptRef: s.Ref()}, c.shardsOf(s), 0
	for n := range c.view.Nodes() {
		byPerson := n.Status.Drains() && n.StatusLife == 0
		if n.Status == fsm.NodeLeft || byPerson || !mayEverTake(n, rules, s.Weight) || len(cut.Nodes) == fsm.MaxShards {
			continue
		}
		switch {
		case c.works(n):
			working++
		case rule == nil || rule.SkipsAbsent():
			cut.LeftOut = append(cut.LeftOut, n.Name)
			continue
		}
		cut.Nodes = append(cut.Nodes, n.ID)
	}
	if working == 0 {
		cut.Nodes = nil
	}
	return cut
}

// works reports whether nothing is known against a node. A new leader knows nothing against one that it has yet to hear of.
func (c *Cluster) works(n *fsm.Node) bool {
	return n.Status == fsm.NodeReady && (c.facts.Suspect == nil || !c.facts.Suspect(n.ID)) && c.faultOf(n) == nil
}

func (c *Cluster) faultOf(n *fsm.Node) *model.Cause {
	if c.facts.Fault == nil {
		return nil
	}
	return c.facts.Fault(n.ID)
}

// shardsOf returns how the task of a shard is cut; nil if it is not.
func (c *Cluster) shardsOf(s *fsm.Shard) *fsm.Shards {
	if version := c.view.Version(s.JobKey(), s.Version); version != nil {
		if t := version.Spec().Task(s.Task); t != nil {
			return t.Shards
		}
	}
	return nil
}

// orphaned returns why a shard that is bound to a node is not to wait for it any longer; "" if it is.
func (c *Cluster) orphaned(s *fsm.Shard, rules *Rules) string {
	if s.NodeID == "" {
		return ""
	}
	n := c.view.Node(s.NodeID)
	if n != nil && c.byID[n.ID] == nil && n.Status != fsm.NodeLeft && c.view.Settings().Format >= model.FleetFormat {
		if rule := c.shardsOf(s); rule != nil && rule.AbsentNodes == model.AbsentWait {
			return ""
		} else if why := c.away(n); rule != nil && why != "" {
			return fmt.Sprintf("its node %s is %s", n.Name, why)
		}
	}
	switch {
	case n == nil || n.Gone():
		return "its node has left the cluster"
	case !mayEverTake(n, rules, s.Weight):
		return "its node no longer meets what the task asks for"
	}
	return ""
}

// away returns why a node has not been able to work for model.AbsentAfter, in words that follow "the node is"; "" if that is not so.
func (c *Cluster) away(n *fsm.Node) string {
	switch fault := c.faultOf(n); {
	case n.Gone(), c.facts.LastContact != nil && c.facts.LastContact(n.ID) >= time.Duration(model.AbsentAfter):
		return "out of reach"
	case n.Status != fsm.NodeReady && n.StatusSetAt.Add(model.AbsentAfter) <= c.now:
		return "set to " + string(n.Status)
	case fault.Is(model.CauseClockOff): // which is known only once it has lasted
		return "out of use, as its clock is off"
	}
	return ""
}
