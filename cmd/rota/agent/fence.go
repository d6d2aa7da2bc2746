package agent

import (
	"context"
	"fmt"
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/membership"
	"github.com/rota-scheduler/rota/scheduling/provider"
)

// FenceConfig is how this node, while it leads, ends the machine of a lost node. Without a command
// it does not.
type FenceConfig struct {
	Command []string
	Timeout time.Duration
}

// Bounds of the fence block.
const (
	defaultFenceTimeout = time.Minute
	maxFenceTimeout     = 10 * time.Minute
)

// fenceBlock is the block of the configuration file.
type fenceBlock struct {
	Command []string `hcl:"command"`
	Timeout *string  `hcl:"timeout"`
}

// read returns what the block says, with the default for what it leaves out.
func (b *fenceBlock) read() (FenceConfig, error) {
	if b == nil {
		return FenceConfig{}, nil
	}
	c := FenceConfig{Command: b.Command, Timeout: defaultFenceTimeout}
	if err := parse(&c.Timeout, "timeout", b.Timeout, false, input.Duration); err != nil {
		return c, fmt.Errorf("fence: %w", err)
	}
	if c.Timeout < time.Second || c.Timeout > maxFenceTimeout {
		return c, fmt.Errorf("fence: timeout = %s: want 1s to %s", c.Timeout, maxFenceTimeout)
	}
	if len(c.Command) == 0 || !filepath.IsAbs(c.Command[0]) {
		return c, fmt.Errorf("fence: command = %q: want a program with its whole path, then its arguments, each as an item of its own", c.Command)
	}
	return c, nil
}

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
	ctx, cancel := context.WithTimeout(ctx, hearsTimeout)
	defer cancel()
	var names []string
	if c.identity.incarnations.connected(node) {
		names = append(names, c.self.Name)
	}
	others := slices.DeleteFunc(c.others(), func(m membership.Member) bool { return m.ID == node })
	for _, a := range askAll(others, func(m membership.Member) (bool, error) {
		return fetch[bool](ctx, c, m, pathHears+"?"+url.Values{"node": {node}}.Encode())
	}) {
		if a.value {
			names = append(names, a.node.Name)
		}
	}
	slices.Sort(names)
	return names
}

// ConfirmDead takes a person's word that a machine is off, unless some node is in touch with it.
func (c *cluster) ConfirmDead(ctx context.Context, n *model.Node, by string) (index uint64, err error) {
	if n.ID == c.self.ID {
		return 0, fmt.Errorf("%w: node %s is not dead, it answers this request", model.ErrConflict, n.Name)
	}
	life := c.store.Read().LatestLife(n)
	if names := c.heardBy(ctx, n.ID); len(names) > 0 {
		return 0, fmt.Errorf("%w: node %s is not dead, it is in touch with %s: stop the machine, then repeat this after 10 s", model.ErrConflict, n.Name, strings.Join(names, ", "))
	}
	_, index, err = c.proposer.Propose(ctx, model.OpConfirmDead, fsm.ConfirmDead{At: c.clock.Latest(), ID: n.ID, Life: life, By: by})
	return index, err
}
