package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// removeNode serves POST /v1/nodes/{name}/remove: it marks a node that is gone as left. The
// reconciler then takes it out of Raft, and the leader's loops give up the work that it held,
// each in its own time.
func (a *API) removeNode(w http.ResponseWriter, r *http.Request) error {
	var body api.RemoveNode
	if err := decodeBody(r, &body); err != nil {
		return err
	}
	if err := checkBy(body.By); err != nil {
		return err
	}
	node, err := a.nodeNamed(r)
	if err != nil {
		return err
	}
	index := uint64(0)
	if node.Status != model.NodeLeft {
		c := a.cluster(r.Context())
		if err := c.mayRemove(node); err != nil {
			return err
		}
		if _, index, err = a.propose(r, model.OpSetNodeStatus, &fsm.SetNodeStatus{
			At: a.cfg.Clock(), ID: node.ID, Status: model.NodeLeft, By: cmp.Or(body.By, operator), Seen: node.ModifyIndex,
		}); err != nil {
			return err
		}
		a.awaitVoteless(r.Context(), node.ID)
	}
	return a.answerNode(w, r, node, index)
}

// How long a removal waits for the reconciler to take the node out of Raft, and how often it looks.
const (
	votelessWait = 5 * time.Second
	votelessPoll = 50 * time.Millisecond
)

// awaitVoteless returns once a node is no voter, or after a while.
func (a *API) awaitVoteless(ctx context.Context, id string) {
	ctx, cancel := context.WithTimeout(ctx, votelessWait)
	defer cancel()
	for ctx.Err() == nil && a.cfg.Cluster.Voters()[id] {
		select {
		case <-ctx.Done():
		case <-time.After(votelessPoll):
		}
	}
}

// mayRemove refuses a node that is in contact, and one without which no majority of the
// voters would be left.
func (c *cluster) mayRemove(node *model.Node) error {
	if c.gossip[node.ID] == model.GossipAlive || c.health[node.ID] == "" {
		return fmt.Errorf("%w: node %s is in contact with the cluster, and only one that is gone is removed: "+
			"empty it (rota node drain %s --wait), stop its agent for good, and repeat this a few seconds later", model.ErrConflict, node.Name, node.Name)
	}
	if !c.voters[node.ID] {
		return nil
	}
	left, alive := len(c.voters)-1, 0
	for id := range c.voters {
		if id != node.ID && (id == c.leader || c.gossip[id] == model.GossipAlive) {
			alive++
		}
	}
	if alive <= left/2 {
		return fmt.Errorf("%w: without node %s the cluster would have %d voters, of which %d are in contact, and that is no majority: "+
			"bring another voter back first", model.ErrConflict, node.Name, left, alive)
	}
	return nil
}
