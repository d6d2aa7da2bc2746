package membership

import (
	"cmp"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	autopilot "github.com/hashicorp/raft-autopilot"
)

// Successor is a voter that could take over the leadership: it is reachable, and its log is up to date.
type Successor struct {
	Server raft.Server
	Region string
	// Settled means that both this voter and the leader have been healthy for at least three times StabilizationTime.
	Settled bool
}

// Successors returns the healthy voters other than this node, starting with the voter that has been healthy the
// longest. It returns nil unless Run is running. It may be called concurrently.
func (r *Reconciler) Successors() []Successor {
	state := r.state.Load()
	if state == nil {
		return nil
	}
	now, settle := time.Now(), settleFactor*r.cfg.StabilizationTime
	self := state.Servers[r.cfg.LocalID]
	var found []Successor
	for id, server := range state.Servers {
		if id == r.cfg.LocalID || server.State != autopilot.RaftVoter || !server.Health.Healthy {
			continue
		}
		found = append(found, Successor{
			Server: raft.Server{ID: id, Address: server.Server.Address}, Region: r.regionOf(id),
			Settled: self != nil && self.Health.IsStable(now, settle) && server.Health.IsStable(now, settle),
		})
	}
	slices.SortFunc(found, func(a, b Successor) int {
		x, y := state.Servers[a.Server.ID], state.Servers[b.Server.ID]
		return cmp.Or(x.Health.StableSince.Compare(y.Health.StableSince), cmp.Compare(a.Server.ID, b.Server.ID))
	})
	return found
}

// regionOf returns the region that a server announces, or its last known region if gossip does not know the server.
func (r *Reconciler) regionOf(id raft.ServerID) string {
	members, _ := r.cfg.Members.Watch()
	if i := slices.IndexFunc(members, func(m Member) bool { return raft.ServerID(m.ID) == id }); i >= 0 {
		return members[i].Region
	}
	return r.cfg.RegionOf(id)
}
