package health

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/api"
)

// NodeStates is a snapshot of the information about nodes that is not replicated, such as their votes and load.
type NodeStates struct {
	leader   string
	voters   map[string]bool
	gossip   map[string]model.Gossip
	same     map[string][]string
	health   map[string]model.Health
	loads    map[string]api.NodeLoad
	contacts map[string]api.NodeContact
	Now      model.Time
}

// NodeStates returns the current state of the nodes. It asks the leader for loads and contacts.
func (m *Monitor) NodeStates(ctx context.Context) NodeStates {
	c, known := m.Cluster, m.LocalNodeStates()
	var asking sync.WaitGroup
	asking.Go(func() { known.contacts = c.Contacts(ctx) })
	known.loads = c.Loads(ctx)
	asking.Wait()
	return known
}

// LocalNodeStates leaves out loads and contacts, for which the leader would be asked.
func (m *Monitor) LocalNodeStates() NodeStates {
	c := m.Cluster
	leader, _ := c.Leader()
	return NodeStates{leader: leader.ID, voters: c.Voters(), gossip: c.Gossip(), same: c.Namesakes(), health: c.Health(), Now: m.Clock()}
}

// Members returns the nodes that have not left, in the order of their names.
func (c *NodeStates) Members(v *fsm.View) []api.Node {
	return slices.DeleteFunc(c.NodesOf(v), func(n api.Node) bool { return n.SetStatus == model.NodeLeft })
}

// NodesOf returns all nodes, in the order of their names.
func (c *NodeStates) NodesOf(v *fsm.View) []api.Node {
	rows := []api.Node{}
	for node := range v.Nodes() {
		rows = append(rows, c.NodeOf(v, node))
	}
	slices.SortFunc(rows, func(a, b api.Node) int { return cmp.Compare(a.Name, b.Name) })
	return rows
}

// StatusOf returns the status and the health that NodeOf would report.
func (c *NodeStates) StatusOf(node *model.Node) (model.NodeStatus, model.Health) {
	health := cmp.Or(c.health[node.ID], model.HealthOK)
	return statusNow(node.Status, health), health
}

// NodeOf returns the API representation of a node.
func (c *NodeStates) NodeOf(v *fsm.View, node *model.Node) api.Node {
	row := api.Node{
		Node: *node, Leader: node.ID == c.leader, Voter: c.voters[node.ID], Gossip: string(c.gossip[node.ID]), Namesakes: c.same[node.ID],
		SetStatus: node.Status, Health: string(cmp.Or(c.health[node.ID], model.HealthOK)), NodeContact: c.contacts[node.ID],
		Silence: v.SilenceOfNode(node.Name, c.Now),
	}
	if load, known := c.loads[node.ID]; known {
		load = v.VisibleLoad(load)
		row.Measured, row.ClockOffset = &load, &load.ClockOffset
	}
	row.Status = statusNow(node.Status, model.Health(row.Health))
	for s := range v.Whole().HeldBy(node.ID) {
		if s.State == model.ShardRunning {
			row.Running++
			row.Load += s.Weight
			if v.Scope().Has(s.Namespace) {
				row.Jobs = withJob(row.Jobs, s)
			}
		} else {
			row.Armed++
		}
	}
	row.NeededForQuorum = c.neededForQuorum(node)
	row.AwaitingVotes = row.NeededForQuorum && node.Status.Drains() && c.votesAreMoving(v, node)
	row.CopyingOutput = row.Health == string(model.HealthOK) && node.AwaitsCopies(row.Measured)
	row.WorkspaceRuns = query.AwaitedWorkspaceRuns(v.Whole(), node, c.Now)
	for range query.QuarantinesOn(v, node.ID, c.Now) {
		row.Quarantined++
	}
	return row
}

// withJob adds the job of a shard to the few that a node's row names.
func withJob(jobs []string, s *model.Shard) []string {
	if len(jobs) == api.MaxNodeJobs {
		return jobs
	}
	name := s.Job
	if s.Namespace != model.DefaultNamespace {
		name = s.Namespace + "/" + s.Job
	}
	if slices.Contains(jobs, name) {
		return jobs
	}
	return append(jobs, name)
}

// statusNow returns the status to report for a node. For a node that is in use, being unreachable takes precedence over
// the status that was set. A node that is out of use keeps its status, because it may have been switched off.
func statusNow(set model.NodeStatus, health model.Health) model.NodeStatus {
	switch {
	case health == model.HealthOK, set != model.NodeReady && set != model.NodeDraining && set != model.NodeFaulty:
		return set
	case health == model.HealthDown:
		return model.NodeDown
	}
	return model.NodeSuspect
}
