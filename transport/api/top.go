package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Limits on the length of each list of shards in a Top.
const (
	DefaultTopRows = 100
	MaxTopRows     = 1000
)

// Top shows the shards that are running or waiting now, and the load of the nodes.
type Top struct {
	// Time is the current cluster time.
	Time model.Time `json:"time"`
	// Nodes lists the servers, followed by the 20 busiest workers. Their load includes all jobs, not only the selected
	// jobs.
	Nodes []Node `json:"nodes"`
	// Workers holds the totals of all workers. It is omitted if there are none, or if one node was requested.
	Workers *NodeTotals `json:"workers,omitempty"`
	// Running lists the shards that have been running longest.
	Running []TopShard `json:"running"`
	// RunningTotal is the number of running shards, including those that are not listed.
	RunningTotal int `json:"running_total"`
	// Waiting lists the first shards that are due and have not started: shards without a node in queue order, then
	// shards that are assigned to a node, then shards that wait for a poll, a condition, another run or an approval. The
	// last group has the weight 0.
	Waiting []TopShard `json:"waiting"`
	// WaitingTotal is the number of waiting shards, including those that are not listed.
	WaitingTotal int `json:"waiting_total"`
	// Truncated is true if there were too many shards to examine. More than waiting_total may then be waiting.
	Truncated bool `json:"truncated,omitempty"`
}

// TopShard is a shard that is running or waiting.
type TopShard struct {
	model.AttemptRef
	// Namespace is the namespace of the job.
	Namespace string `json:"namespace"`
	// Job is the name of the job.
	Job string `json:"job"`
	// Shards is the number of shards of the task.
	Shards int `json:"shards"`
	// Weight is the amount of a node's capacity that the shard takes.
	Weight int `json:"weight"`
	// Node is the name of the node to which the shard is assigned, if any.
	Node string `json:"node,omitempty"`
	// Since is the time at which the shard started, or began to wait.
	Since model.Time `json:"since"`
	// Waiting explains why the shard is waiting. It is omitted for a running shard.
	Waiting string `json:"waiting,omitempty"`
	// WaitingCause gives the same explanation as waiting, as a cause. Its kind is "waiting" if only the text is known.
	WaitingCause *model.Cause `json:"waiting_cause,omitempty"`
	// Progress is the latest progress that the running attempt has reported. A change does not end a blocking query.
	Progress *model.Progress `json:"progress,omitempty"`
}

// TopQuery selects what a Top contains. Fields with zero values are ignored.
type TopQuery struct {
	// Jobs selects the jobs. An empty namespace means all namespaces.
	Jobs Selection
	// Node is the name of a node. If it is set, shards that are waiting for a node are omitted.
	Node string
	// Limit is the maximum length of each list of shards. Zero means DefaultTopRows.
	Limit int
}

// Top returns the shards that are running, with their nodes, and the shards that are waiting.
func (c *Client) Top(ctx context.Context, q TopQuery) (Top, error) {
	return readOne[Top](ctx, c, "/v1/top", q.Jobs.query("node", q.Node, "limit", unless0(int64(q.Limit))), Read{})
}
