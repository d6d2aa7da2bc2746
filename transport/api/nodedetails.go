package api

import (
	"context"
	"net/url"

	"github.com/rota-scheduler/rota/fsm/model"
)

// MaxNodeJobs is the maximum number of jobs that a Node lists.
const MaxNodeJobs = 5

// StartsFail reports whether the node is faulty, or is ready although its probes fail.
func (n *Node) StartsFail() bool {
	probe := n.Probed(n.Measured)
	return n.Fault != nil && n.SetStatus == model.NodeFaulty || n.SetStatus == model.NodeReady && probe != nil && probe.Error != ""
}

// NodeDetails is a node with its running attempts and its quarantined tasks.
type NodeDetails struct {
	// Node is the node and its health.
	Node Node `json:"node"`
	// Time is the current cluster time.
	Time model.Time `json:"time"`
	// Attempts lists the attempts that have been running longest on the node, at most 100.
	Attempts []TopShard `json:"attempts"`
	// Quarantined lists the tasks that are kept off the node because they could not start there.
	Quarantined []QuarantinedTask `json:"quarantined"`
}

// QuarantinedTask is a task that could not start on a node, and is placed on other nodes for a while.
type QuarantinedTask struct {
	// Namespace is the namespace of the job.
	Namespace string `json:"namespace"`
	// Job is the name of the job.
	Job string `json:"job"`
	// Task is the name of the task.
	Task string `json:"task"`
	// Reason explains why the task could not start.
	Reason string `json:"reason"`
	// Until is the time at which the quarantine ends.
	Until model.Time `json:"until"`
}

// NodeDetails returns the node with the given name or ID, including the work that runs on it and the tasks that are
// quarantined there.
func (c *Client) NodeDetails(ctx context.Context, name string) (NodeDetails, error) {
	return readOne[NodeDetails](ctx, c, "/v1/nodes/"+url.PathEscape(name)+"/details", url.Values{}, Read{})
}
