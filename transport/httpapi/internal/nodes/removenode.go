package nodes

import (
	"context"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/tick"
)

// RemoveNode serves POST /v1/nodes/{name}/remove: it marks a node that is gone as left. The
// reconciler then takes it out of Raft, and the leader's loops give up the work that it held,
// each in its own time.
func (a *API) RemoveNode(w http.ResponseWriter, r *http.Request) error {
	var body api.RemoveNode
	if err := auth.BodyBy(r, &body, &body.By); err != nil {
		return err
	}
	node, err := lookup.FindNode(a.Store.Read(), r.PathValue("name"))
	if err != nil {
		return err
	}
	index := uint64(0)
	if node.Status != model.NodeLeft || node.Worker && !node.Removed() {
		command := &fsm.SetNodeStatus{At: a.Clock(), ID: node.ID, Status: model.NodeLeft, By: body.By}
		// Removing a worker revokes its access, so the worker must not be able to prevent it by staying in contact or
		// by registering again.
		if !node.Worker {
			if err := a.awaitRemovable(r.Context(), node); err != nil {
				return err
			}
			if a.Lookup.Archive != nil && !body.Force {
				if err := a.Lookup.Archive.CheckRemoval(r.Context(), node.ID); err != nil {
					return err
				}
			}
			command.Seen = node.ModifyIndex
		} else if command.By == model.ByAutoscaler { // that name would let the worker keep its access
			command.By += " (API)"
		}
		if _, index, err = a.Propose(r, model.OpSetNodeStatus, command); err != nil {
			return err
		}
		a.awaitVoteless(r.Context(), node.ID)
	}
	return a.answerNode(w, r, node, index)
}

const (
	// exitWait is how long a removal waits for the leader to notice that a drained server has just been stopped.
	exitWait = 3 * time.Second
	// votelessWait is how long a removal waits for the reconciler to take the node out of Raft.
	votelessWait = 10 * time.Second
	removalPoll  = 50 * time.Millisecond
)

// awaitRemovable returns nil if a server may be removed.
func (a *API) awaitRemovable(ctx context.Context, node *model.Node) error {
	ctx, cancel := context.WithTimeout(ctx, exitWait)
	defer cancel()
	for {
		states := a.Lookup.LocalNodeStates()
		if !node.Status.Drains() || !states.IsReachable(node) || !tick.Sleep(ctx, removalPoll) {
			return states.MayRemove(node)
		}
	}
}

// awaitVoteless returns once a node is no voter, or after a while.
func (a *API) awaitVoteless(ctx context.Context, id string) {
	ctx, cancel := context.WithTimeout(ctx, votelessWait)
	defer cancel()
	for ctx.Err() == nil && a.Cluster.Voters()[id] {
		tick.Sleep(ctx, removalPoll)
	}
}
