package api

import (
	"context"
	"fmt"
	"net/url"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Roles by which nodes can be filtered.
const (
	NodeRoleServer = "server"
	NodeRoleWorker = "worker"
)

// Limits on filters and summaries of nodes.
const (
	// MaxNodeIDs is the maximum number of IDs in a NodeFilter.
	MaxNodeIDs = 100
	// MaxNodeGroups is the maximum length of each list in a NodeSummary.
	MaxNodeGroups = 100
	// MaxListedWorkers is the maximum number of workers that Top and Clock list.
	MaxListedWorkers = 20
)

// NodeFilter selects the nodes that match all of its fields. The zero value selects all nodes.
type NodeFilter struct {
	// Role is NodeRoleServer or NodeRoleWorker.
	Role   string
	Region string
	// Labels are KEY=VALUE, or KEY for any value. A node must have all of them.
	Labels []string
	// Statuses, Health and IDs each list alternatives.
	Statuses, Health, IDs []string
	// Text is a part of the name, in any letter case.
	Text string
	// Attention selects the nodes for which [Node.NeedsAttention] is true.
	Attention bool
}

// IsZero reports whether the filter selects all nodes.
func (f *NodeFilter) IsZero() bool { return len(f.query()) == 0 }

func (f *NodeFilter) query() url.Values {
	q := queryOf("role", f.Role, "region", f.Region, "q", f.Text, "attention", ifTrue(f.Attention),
		"state", strings.Join(f.Statuses, ","), "health", strings.Join(f.Health, ","), "id", strings.Join(f.IDs, ","))
	for _, label := range f.Labels {
		q.Add("label", label)
	}
	return q
}

// Unreachable reports whether the node is in use and the leader has lost contact with it.
func (n *Node) Unreachable() bool { return n.Status == model.NodeSuspect || n.Status == model.NodeDown }

// NeedsAttention reports whether the node is unreachable, cannot start work, has quarantined tasks or a lasting error,
// has a nearly full disk or has a wrong clock. It is false for a node that has left.
func (n *Node) NeedsAttention() bool {
	if n.Status == model.NodeLeft {
		return false
	}
	m := n.Measured
	return n.Unreachable() || n.Status == model.NodeFaulty || n.StartsFail() || n.Quarantined > 0 || len(m.Errors()) > 0 ||
		m != nil && (m.DiskNearlyFull || m.OutputCut || max(m.ClockOffset, -m.ClockOffset) > model.ClocksAgree)
}

// NodeSummary counts the nodes by role, and the workers by region, label and version.
type NodeSummary struct {
	// Servers holds the totals of the servers.
	Servers NodeTotals `json:"servers"`
	// Workers holds the totals of the workers.
	Workers NodeTotals `json:"workers"`
	// Regions groups the workers by region. Like the other lists, it has the 100 largest groups, largest first.
	Regions []NodeTotals `json:"regions"`
	// Labels groups the workers by label, as KEY=VALUE. A worker is counted once for each of its labels.
	Labels []NodeTotals `json:"labels"`
	// Versions groups the workers by the version that they report.
	Versions []NodeTotals `json:"versions"`
	// Truncated is true if a list has more groups than are shown.
	Truncated bool `json:"truncated,omitempty"`
}

// NodeTotals holds the totals of a group of nodes. Nodes that have left the cluster are counted only in the field left.
type NodeTotals struct {
	// Name is the region, label or version. It is empty for totals, and for workers without a region.
	Name string `json:"name"`
	// Nodes is the sum of ready, unreachable, faulty and out_of_use.
	Nodes int `json:"nodes"`
	// Ready counts the nodes with the status ready.
	Ready int `json:"ready"`
	// ReadyForJobs counts the ready nodes that run jobs.
	ReadyForJobs int `json:"ready_for_jobs"`
	// Unreachable counts the nodes that are suspect or down.
	Unreachable int `json:"unreachable"`
	// Faulty counts the nodes with the status faulty.
	Faulty int `json:"faulty"`
	// OutOfUse counts the nodes that are draining, in maintenance or on standby.
	OutOfUse int `json:"out_of_use"`
	// Left counts the nodes that have left. It is 0 in the groups by region, label and version.
	Left int `json:"left"`
	// Capacity is the total capacity of the ready nodes that run jobs.
	Capacity int `json:"capacity"`
	// Load is the total weight of the attempts that run on ready nodes.
	Load int `json:"load"`
	// Running counts the attempts that run on the nodes, whatever their status.
	Running int `json:"running"`
}

// Statuses describes the group, as in "498 ready, 2 unreachable".
func (g *NodeTotals) Statuses() string {
	text := fmt.Sprintf("%d ready", g.Ready)
	for _, part := range []struct {
		count int
		name  string
	}{{g.Unreachable, "unreachable"}, {g.Faulty, "faulty"}, {g.OutOfUse, "out of use"}, {g.Left, "left"}} {
		if part.count > 0 {
			text += fmt.Sprintf(", %d %s", part.count, part.name)
		}
	}
	return text
}

// FindNodes lists the nodes that match a filter, in the order of their names.
func (c *Client) FindNodes(ctx context.Context, filter NodeFilter, page Page, opt Read) (List[Node], error) {
	return readList[Node](ctx, c, "/v1/nodes", filter.query(), page, opt)
}

// NodeSummary counts the nodes that match a filter.
func (c *Client) NodeSummary(ctx context.Context, filter NodeFilter) (NodeSummary, error) {
	return readOne[NodeSummary](ctx, c, "/v1/nodes/summary", filter.query(), Read{})
}
