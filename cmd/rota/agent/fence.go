package agent

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/membership/fanout"
	"github.com/rota-scheduler/rota/scheduling/leader/provider"
)

// fencer returns what the leader's loops fence nodes with; nil if nothing is set.
func (a *Agent) fencer() func(context.Context, *model.Node) error {
	cfg := a.cfg.Fence
	if len(cfg.Command) == 0 {
		return nil
	}
	return func(ctx context.Context, n *model.Node) error {
		ctx, cancel := context.WithTimeout(ctx, cfg.Timeout)
		defer cancel()
		return provider.Fence(ctx, cfg.Command, n)
	}
}

// pathHears is where a node answers if it is in touch with another.
const pathHears = "/v1/internal/hears"

// hearsTimeout bounds the question to all nodes. One that does not answer counts as out of touch.
const hearsTimeout = 2 * time.Second

// heardBy returns the names of the nodes, this one included, that are in touch with another.
func (c *cluster) heardBy(ctx context.Context, node string) []string {
	ctx, cancel := context.WithTimeout(ctx, c.raft.Extend(hearsTimeout))
	defer cancel()
	var names []string
	if c.incarnations.Connected(node) {
		names = append(names, c.self.Name)
	}
	others := slices.DeleteFunc(c.others(), func(m membership.Member) bool { return m.ID == node })
	for _, a := range fanout.Ask(others, func(m membership.Member) (bool, error) {
		return fetch[bool](ctx, c, m, pathHears+"?"+url.Values{"node": {node}}.Encode())
	}) {
		if a.Value {
			names = append(names, a.Node.Name)
		}
	}
	slices.Sort(names)
	return names
}

// ConfirmDead takes a person's word that a machine is off, unless some node is in touch with it.
func (c *cluster) ConfirmDead(ctx context.Context, n *model.Node, by string) (index uint64, err error) {
	if n.ID == c.self.ID {
		return 0, fmt.Errorf("%w: node %s is not dead, because it is serving this request", model.ErrConflict, n.Name)
	}
	life := query.LatestLife(c.store.Read(), n)
	if heard, _ := c.leases.LastHeartbeat(n.ID); n.Worker && heard != 0 && time.Duration(c.clock.Mono()-heard) < c.timing.Lease {
		return 0, fmt.Errorf("%w: worker %s is not dead, because it sends heartbeats: stop the machine, then try again after 10 s", model.ErrConflict, n.Name)
	}
	if names := c.heardBy(ctx, n.ID); len(names) > 0 {
		return 0, fmt.Errorf("%w: node %s is not dead, because %s can reach it: stop the machine, then try again after 10 s", model.ErrConflict, n.Name, strings.Join(names, ", "))
	}
	_, index, err = c.proposer.Propose(ctx, model.OpConfirmDead, fsm.ConfirmDead{At: c.clock.Latest(), ID: n.ID, Life: life, By: by})
	return index, err
}
