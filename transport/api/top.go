package api

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
)

// Bounds of each list of shards in a Top.
const (
	DefaultTopRows = 100
	MaxTopRows     = 1000
)

// Top is the answer of GET /v1/top: what runs where now, and what waits.
type Top struct {
	// Time is cluster time.
	Time model.Time `json:"time"`
	// Nodes have their whole load, whichever jobs are chosen. Only the 20 busiest workers are listed, after the servers.
	Nodes []Node `json:"nodes"`
	// Workers has the totals of all workers. It is absent if there are none, or if one node was requested.
	Workers *NodeTotals `json:"workers,omitempty"`
	// Running has those that have run longest, of RunningTotal.
	Running      []TopShard `json:"running"`
	RunningTotal int        `json:"running_total"`
	// Waiting has the first of WaitingTotal that are due and have not started: those without a node in the
	// order of the queue, then those that a node holds, then those that wait for a poll, a condition, another run or
	// an approval. The last group has the weight 0.
	Waiting      []TopShard `json:"waiting"`
	WaitingTotal int        `json:"waiting_total"`
	// Truncated: there were too many to look at, and more than WaitingTotal may wait.
	Truncated bool `json:"truncated,omitempty"`
}

// TopShard is a shard that runs or waits.
type TopShard struct {
	model.AttemptRef
	Namespace string `json:"namespace"`
	Job       string `json:"job"`
	// Shards is how many its task has.
	Shards int `json:"shards"`
	Weight int `json:"weight"`
	// Node is the name of the node that holds it.
	Node string `json:"node,omitempty"`
	// Since is when it started, or began to wait.
	Since model.Time `json:"since"`
	// Waiting is what it waits for.
	Waiting string `json:"waiting,omitempty"`
	// Progress is the latest progress that the running attempt has reported. A change does not end a blocking query.
	Progress *model.Progress `json:"progress,omitempty"`
}

// TopQuery chooses what a Top shows. Zero fields do not restrict.
type TopQuery struct {
	// Jobs without a namespace means all.
	Jobs Selection
	// Node is a name. What waits for a node is then left out.
	Node string
	// Limit bounds each list of shards; 0 means DefaultTopRows.
	Limit int
}

// Top returns what runs where now, and what waits.
func (c *Client) Top(ctx context.Context, q TopQuery) (Top, error) {
	return readOne[Top](ctx, c, "/v1/top", q.Jobs.query("node", q.Node, "limit", unless0(int64(q.Limit))), Read{})
}
