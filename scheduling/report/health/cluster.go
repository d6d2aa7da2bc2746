package health

import (
	"context"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Cluster reports what this node knows about the other nodes. Its methods must be safe for concurrent
// use.
type Cluster interface {
	// Leader returns who leads, if that is known; this node only once IsLeader
	// holds, or a write would be forwarded to itself for ever. HTTP is "ip:port".
	Leader() (api.Leader, bool)
	// NoLeader says since when this node has known no leader, and why if it is in no
	// cluster. It is the zero value while one is known.
	NoLeader() NoLeader
	// Voters holds the IDs of the nodes that vote.
	Voters() map[string]bool
	// Gossip holds, by node ID, what this node's gossip says of each:
	// "alive", "suspect", "failed" or "left".
	Gossip() map[string]model.Gossip
	// Namesakes holds, by node ID, the HTTP addresses of the other live nodes that
	// have its name, as far as this node's gossip knows.
	Namesakes() map[string][]string
	// Health holds, by node ID, the nodes that are not well by the leader's own
	// contact with them: "suspect" or "down".
	Health() map[string]model.Health
	// Loads holds, by node ID, what the nodes last told the leader of their
	// machines. It takes half a second at most, and is empty without a leader.
	Loads(ctx context.Context) map[string]api.NodeLoad
	// Contacts holds, by node ID, the leader's record of heartbeats. It is bounded as Loads is.
	Contacts(ctx context.Context) map[string]api.NodeContact
	// Survey asks the members of Raft's configuration. It takes half a second at most, and needs no leader.
	Survey(ctx context.Context) []Peer
	// Replayed returns nil once this node has applied everything that was committed when its process started.
	Replayed(ctx context.Context) error
}

// NoLeader is what a node knows of the leader's absence.
type NoLeader struct {
	// Since is when the node last heard from a leader, or when it started. What it
	// shows is as old as that.
	Since time.Time
	// Outside says what a node waits for, or needs, that is in no cluster yet.
	Outside string
}
