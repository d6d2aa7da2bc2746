package agent

import (
	"cmp"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/transport"
	"github.com/rota-scheduler/rota/transport/api"
)

// regions makes the table of round trips between regions, by what this node has
// measured and heard. It is the same question for the leader and for who asks the
// API: every node has its own estimates, so that they survive a change of leader.
func (c *cluster) regions() *placement.Regions {
	v := c.store.Read()
	return placement.NewRegions(knownNodes(v), c.gossip.Distances().RTT, v.Settings().RegionLatency)
}

// regionOf returns the region of a node according to the log, or "" if it has none.
func (c *cluster) regionOf(id raft.ServerID) string {
	if n := c.store.Read().Node(string(id)); n != nil {
		return n.Region
	}
	return ""
}

// voterRoundTrip returns the round trip from this node to the farthest voter, or zero if it is not known. Gossip
// measures it between all nodes. Raft adds links that are too slow for gossip's pings, and is quicker on the leader.
func (c *cluster) voterRoundTrip() time.Duration {
	longest := c.raft.RoundTrip()
	for id := range c.Voters() {
		longest = max(longest, c.gossip.RoundTrip(id))
	}
	return longest
}

// knownNodes lists the servers that have not left, by name. Workers do not gossip, so their round trips are unknown.
func knownNodes(v *fsm.View) []*model.Node {
	var nodes []*model.Node
	for n := range v.Servers() {
		if n.Status != model.NodeLeft {
			nodes = append(nodes, n)
		}
	}
	slices.SortFunc(nodes, func(a, b *model.Node) int { return cmp.Compare(a.Name, b.Name) })
	return nodes
}

// RTT is what this node knows of the round trips in the cluster.
func (c *cluster) RTT() api.RTT {
	d := c.gossip.Distances()
	out := api.RTT{Nodes: []string{}, Milliseconds: [][]*float64{}, Regions: []api.RegionRTT{}}
	nodes, gossip := knownNodes(c.store.Read()), c.Gossip()
	for _, n := range nodes {
		out.Nodes = append(out.Nodes, n.Name)
		row := make([]*float64, len(nodes))
		for j, other := range nodes {
			// The estimate for a node that no longer responds is kept for placement, but is no round trip any more.
			rtt, known := d.RTT(n.ID, other.ID)
			if known && gossip[n.ID] == model.GossipAlive && gossip[other.ID] == model.GossipAlive {
				row[j] = new(milliseconds(rtt))
			}
		}
		out.Milliseconds = append(out.Milliseconds, row)
	}
	for pair, trip := range c.regions().Trips {
		r := api.RegionRTT{Regions: pair, Milliseconds: milliseconds(trip.RTT), Source: "measured"}
		if trip.Declared {
			r.Source = "declared"
		}
		out.Regions = append(out.Regions, r)
	}
	slices.SortFunc(out.Regions, func(a, b api.RegionRTT) int { return slices.Compare(a.Regions[:], b.Regions[:]) })
	return out
}

// PlanScale is what settings of the autoscaler would do right now.
func (c *cluster) PlanScale(s model.Autoscale) (api.ScalePlan, error) {
	term := c.term.Load()
	if term == nil || !c.IsLeader() {
		return api.ScalePlan{}, transport.ErrNoLeader
	}
	p := term.Plan(s)
	return api.ScalePlan{
		Nodes: p.Nodes, Delta: p.Want - p.Nodes, Load: p.Load, Running: p.Running, Waiting: p.Waiting,
		Capacity: p.Capacity, Reason: p.Reason, Names: p.Names(), Steps: p.Explanation,
	}, nil
}

func milliseconds(d time.Duration) float64 {
	return float64(d.Round(10*time.Microsecond)) / float64(time.Millisecond)
}
