package agent

import (
	"context"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/transport"
)

// others returns the other members that are alive by gossip.
func (c *cluster) others() []membership.Member {
	return slices.DeleteFunc(slices.Clone(c.gossip.Members()), func(m membership.Member) bool {
		return m.ID == c.self.ID || m.Status != membership.StatusAlive
	})
}

// call calls another node, and that one alone: not a machine that has its address by now.
func (c *cluster) call(ctx context.Context, m membership.Member, method, path string, in, out any) error {
	return c.caller.Call(ctx, transport.IdentifiedAddr(m.ID, m.HTTPAddr), method, path, in, out)
}

// fetch gets a value from another node.
func fetch[T any](ctx context.Context, c *cluster, m membership.Member, path string) (value T, err error) {
	err = c.call(ctx, m, http.MethodGet, path, nil, &value)
	return value, err
}

// The following methods resolve their target on each call. Components that are made before gossip or the proposer
// exists receive them as functions.

func (c *cluster) members() []membership.Member { return c.gossip.Members() }

func (c *cluster) member(id string) (membership.Member, bool) { return c.gossip.Member(id) }

func (c *cluster) membersChanged() <-chan struct{} {
	_, changed := c.gossip.Watch()
	return changed
}

func (c *cluster) propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	return c.proposer.Propose(ctx, op, command)
}
