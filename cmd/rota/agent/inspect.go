package agent

import (
	"context"

	"github.com/hashicorp/raft"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
)

// What a simulation looks at from outside.

// ID returns the node's identity.
func (a *Agent) ID() string { return a.self.ID }

// Store returns the node's replica.
func (a *Agent) Store() *fsm.Store { return a.store }

// Now returns cluster time as this node has it.
func (a *Agent) Now() model.Time { return a.clock.Now() }

// Propose has this node, as the leader, change the state.
func (a *Agent) Propose(ctx context.Context, op model.Opcode, command any) (any, uint64, error) {
	return a.proposer.Propose(ctx, op, command)
}

// Ready reports whether this node, as the leader, may give a node work.
func (a *Agent) Ready(node string) bool {
	_, ok := a.leases.Ready(node)
	return ok
}

// Servers are the members of the Raft configuration, as this node knows it.
func (a *Agent) Servers() []raft.Server {
	return a.cluster.raft.Servers()
}
