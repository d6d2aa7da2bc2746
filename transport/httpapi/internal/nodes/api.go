// Package nodes serves the API routes of nodes and of the leader, and the liveness, readiness and
// version of this node.
package nodes

import (
	"context"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Cluster manages the members of the Raft group. Its methods must be safe for concurrent use.
type Cluster interface {
	health.Cluster
	// CaughtUp reports whether this node has applied, or will in a moment, what it
	// knows to be committed, and has heard from a leader not long ago.
	CaughtUp() bool
	// TransferLeadership gives the leadership to another voter and returns it.
	TransferLeadership(ctx context.Context) (api.Leader, error)
	// ConfirmDead is called on the leader: it takes the word of the person that by names that a node's
	// machine is off. An error wraps model.ErrConflict if some node is in touch with it.
	ConfirmDead(ctx context.Context, n *model.Node, by string) (index uint64, err error)
	// RTT is what this node knows of the round trips in the cluster.
	RTT() api.RTT
}

// API holds the handlers of this package and their dependencies.
type API struct {
	*pipeline.Pipeline
	Cluster Cluster
	// Version is the version of this program.
	Version api.Version
}
