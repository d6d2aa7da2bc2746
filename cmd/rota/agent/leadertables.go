package agent

import (
	"context"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport"
)

// loadsTimeout bounds asking the leader for what it knows of the nodes.
const loadsTimeout = 500 * time.Millisecond

// pathLoads is where the leader says what it knows of the nodes' loads.
const pathLoads = "/v1/internal/loads"

// heardLoads holds, on the leader, the loads that count.
func (c *cluster) heardLoads() map[string]model.NodeLoad {
	found := c.loads.All(c.clock.Mono())
	for id, load := range found {
		load.ClockOffset -= c.store.Clock().Correction
		found[id] = load
	}
	return found
}

// Loads holds, by node ID, the loads that the leader has heard of. It is empty when
// there is no leader to ask.
func (c *cluster) Loads(ctx context.Context) map[string]model.NodeLoad {
	return fromLeader(ctx, c, pathLoads, c.heardLoads)
}

// fromLeader returns a table of the leader's, which is local if this node leads; nil if there is no leader to ask.
func fromLeader[T any](ctx context.Context, c *cluster, path string, local func() map[string]T) (found map[string]T) {
	if c.IsLeader() {
		return local()
	}
	ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(loadsTimeout))
	defer cancel()
	leader, ok := c.Leader()
	if !ok || leader.ID == c.self.ID || c.caller.Call(ctx, transport.IdentifiedAddr(leader.ID, leader.HTTP), http.MethodGet, path, nil, &found) != nil {
		return nil
	}
	return found
}
