package agent

import (
	"fmt"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
)

// gossipSplitAfter is how long gossip may miss a running server before that is an error. It allows for two rounds of
// joining.
const gossipSplitAfter = 30 * time.Second

// gossipCheck finds servers that the leader hears from, but that this node's gossip misses. The leader cannot add, promote
// or check such servers.
type gossipCheck struct {
	*cluster
	// missing holds, by node ID, since when each such server has been missing.
	missing map[string]time.Time
}

// splitGossipCheck returns the check for the lasting error of split gossip.
func (c *cluster) splitGossipCheck() errorCheck {
	return errorCheck{
		kind: model.NodeErrorGossip, every: memoryCheckEvery * c.pace, check: (&gossipCheck{cluster: c}).check,
		text: "gossip is split", fix: `run "rota doctor" on these servers, and check that their gossip ports are open for TCP and UDP`,
	}
}

// check returns an error that names the servers which have been missing for a while. Calls must not overlap.
func (c *gossipCheck) check() error {
	before := c.missing
	c.missing = map[string]time.Time{}
	if !c.CaughtUp() {
		return nil
	}
	var names []string
	unhealthy := c.Health()
	for n := range c.store.Read().Servers() {
		if n.Gone() || unhealthy[n.ID] != "" || c.gossipOf(n.ID) == model.GossipAlive {
			continue
		}
		since, known := before[n.ID]
		if !known {
			since = time.Now()
		}
		c.missing[n.ID] = since
		if time.Since(since) >= gossipSplitAfter*c.pace {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	slices.Sort(names)
	return fmt.Errorf("it does not reach these running servers: %s", model.Few(names, 5))
}
