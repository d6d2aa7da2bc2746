package agent

import (
	"cmp"
	"context"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/scheduling/report/health"
)

// pathBackups is where a node reports on the backups that it writes by itself.
const pathBackups = "/v1/internal/backups"

// Survey asks each member of Raft's configuration for its backups, and so finds out which are in reach. It does
// not wait for those that the leader has lost.
func (c *cluster) Survey(ctx context.Context) []health.Peer {
	ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(loadsTimeout))
	defer cancel()
	var lost map[string]model.Health
	if _, known := c.Leader(); known {
		lost = c.Health()
	}
	servers := c.raft.Servers()
	peers := make([]health.Peer, len(servers))
	for i, a := range fanout.Ask(c.membersOf(servers), func(m membership.Member) (*health.PeerBackups, error) {
		if m.HTTPAddr == "" || lost[m.ID] != "" {
			return nil, nil
		}
		return fetch[*health.PeerBackups](ctx, c, m, pathBackups)
	}) {
		peers[i] = health.Peer{
			ID: a.Node.ID, Name: a.Node.Name, Voter: servers[i].Suffrage == raft.Voter,
			Reachable: a.Value != nil || a.Node.ID == c.self.ID, Backups: a.Value,
		}
	}
	return peers
}

// membersOf returns what is known of each server. A node that has restarted alone may know only its Raft address.
func (c *cluster) membersOf(servers []raft.Server) (members []membership.Member) {
	for _, s := range servers {
		m, known := c.gossip.Member(string(s.ID))
		if n := c.store.Read().Node(string(s.ID)); n != nil && !known {
			m.Name, m.HTTPAddr = n.Name, n.HTTPAddr
		}
		m.ID, m.Name = string(s.ID), cmp.Or(m.Name, string(s.Address))
		members = append(members, m)
	}
	return members
}
