package agent

import (
	"slices"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm/model"
)

// nameOf returns the name of a node by the log, "" if it has none.
func (c *cluster) nameOf(id raft.ServerID) string {
	if n := c.store.Read().Node(string(id)); n != nil {
		return n.Name
	}
	return ""
}

// keepsName reports whether a node that is away keeps its name while another one wants
// it: for as long as it is a server of Raft, unless the other runs at its address.
func (c *cluster) keepsName(holder, other *model.Node) bool {
	if holder.RaftAddr == other.RaftAddr {
		return false
	}
	return slices.ContainsFunc(c.raft.Servers(), func(s raft.Server) bool {
		return s.ID == raft.ServerID(holder.ID)
	})
}
