package agent

import (
	"context"
	"maps"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport/api"
)

// unhealthy is what the leader said of the nodes' health, and when (mono).
type unhealthy struct {
	nodes map[string]model.Health
	at    int64
}

// Health holds, by node ID, the nodes that are not well by the leader's contact
// with them. A node that has no word of a leader has only its gossip.
func (c *cluster) Health() map[string]model.Health {
	found := map[string]model.Health{}
	last, term := c.unhealthy.Load(), c.term.Load()
	switch {
	case c.isBlocked():
		return c.healthByGossip()
	case c.IsLeader():
		if term != nil {
			maps.Copy(found, term.Unhealthy())
		}
	case last != nil && c.clock.Mono()-last.at < int64(c.timing.Lease):
		maps.Copy(found, last.nodes)
	default:
		for _, m := range c.gossip.Members() {
			if m.Status != membership.StatusAlive {
				found[m.ID] = model.HealthSuspect
			}
		}
	}
	return found
}

// isUnhealthy reports whether Health lists a node. On the leader it does not look at the other nodes.
func (c *cluster) isUnhealthy(node string) bool {
	if term := c.term.Load(); term != nil && c.IsLeader() {
		return c.store.Read().Node(node) != nil && term.Health(node) != model.HealthOK
	}
	return c.Health()[node] != ""
}

// gossipOf returns what this node's gossip believes of another.
func (c *cluster) gossipOf(id string) model.Gossip {
	m, _ := c.gossip.Member(id)
	if m.Status == membership.StatusReplaced {
		return model.GossipFailed
	}
	return model.Gossip(m.Status)
}

// pathContacts is where the leader reports its record of heartbeats.
const pathContacts = "/v1/internal/contacts"

// Contacts holds, by node ID, the leader's record of heartbeats. It is empty when there is no leader to ask.
func (c *cluster) Contacts(ctx context.Context) map[string]api.NodeContact {
	return fromLeader(ctx, c, pathContacts, &c.contactsCache, c.heardContacts)
}

// heardContacts is, on the leader, that record in cluster time.
func (c *cluster) heardContacts() map[string]api.NodeContact {
	found, origin := map[string]api.NodeContact{}, c.clock.TimeAt(0)
	for id, n := range c.leases.Contacts() {
		found[id] = api.NodeContact{LastContact: origin + model.Time(n.Heartbeat), LeaseUntil: origin + model.Time(n.LeaseUntil), AppliedIndex: n.Applied}
	}
	return found
}
