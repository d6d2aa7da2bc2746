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
	// Leader returns the leader, if one is known. It returns this node only once the node accepts writes, because a
	// write would otherwise be forwarded to this node forever. HTTP is "ip:port".
	Leader() (api.Leader, bool)
	// NoLeader returns the zero value while a leader is known.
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

// NoLeader describes a period in which a node knows no leader.
type NoLeader struct {
	// Since is when the node last heard from a leader, or when it started. Its state may be that old.
	Since time.Time
	// Outside explains why the node has not joined a cluster yet. It is empty for a member.
	Outside string
}
