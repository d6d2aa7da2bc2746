package api

import (
	"context"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxNodeJobs bounds the jobs that a Node names.
const MaxNodeJobs = 5

// StartsFail reports whether the node is faulty, or is ready although its probes fail.
func (n *Node) StartsFail() bool {
	probe := n.Probed(n.Measured)
	return n.Fault != nil && n.SetStatus == model.NodeFaulty || n.SetStatus == model.NodeReady && probe != nil && probe.Error != ""
}

// NodeDetails is the answer of GET /v1/nodes/{name}/details.
type NodeDetails struct {
	Node Node `json:"node"`
	// Time is cluster time.
	Time model.Time `json:"time"`
	// Attempts are those that have run longest there, at most DefaultTopRows.
	Attempts    []TopShard        `json:"attempts"`
	Quarantined []QuarantinedTask `json:"quarantined"`
}

// QuarantinedTask is a task that could not start on a node, and goes to others until a time.
type QuarantinedTask struct {
	Namespace string     `json:"namespace"`
	Job       string     `json:"job"`
	Task      string     `json:"task"`
	Reason    string     `json:"reason"`
	Until     model.Time `json:"until"`
}

// NodeDetails returns one node, by its name or ID, with what runs there and what may not.
func (c *Client) NodeDetails(ctx context.Context, name string) (NodeDetails, error) {
	return readOne[NodeDetails](ctx, c, "/v1/nodes/"+url.PathEscape(name)+"/details", url.Values{}, Read{})
}
