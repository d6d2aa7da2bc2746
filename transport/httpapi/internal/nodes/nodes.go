package nodes

import (
	"cmp"
	"net/http"
	"slices"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// ListNodes serves GET /v1/nodes, in the order of their names.
func (a *API) ListNodes(r *http.Request) (pipeline.Reader, error) {
	p, badPage := decode.PageOf(r.URL.Query(), 1)
	f, badFilter := filterOf(r.URL.Query())
	return func(v pipeline.Views) (pipeline.Reply, error) {
		c := a.Lookup.NodeStates(r.Context())
		var nodes []*model.Node
		var newest uint64
		for node := range v.Watch.Nodes() {
			if p.After == nil || node.Name > p.After[0] {
				newest = max(newest, node.ModifyIndex) // also of a node that no longer matches
				if f.matches(node, &c) {
					nodes = append(nodes, node)
				}
			}
		}
		slices.SortFunc(nodes, func(a, b *model.Node) int { return cmp.Compare(a.Name, b.Name) })
		// Only the nodes of the page get a row, because a row reads and watches all that its node holds.
		rows := []api.Node{}
		for _, node := range nodes {
			if f.attention {
				if row := c.NodeOf(v.Now, node); !row.NeedsAttention() {
					continue
				}
			}
			if rows = append(rows, c.NodeOf(v.Watch, node)); len(rows) > p.Size {
				break
			}
		}
		list := decode.ListOf(rows, p, v.Index(), func(n *api.Node) []string { return []string{n.Name} })
		return pipeline.Reply{Body: list, Newest: newest}, nil
	}, cmp.Or(badPage, badFilter)
}

// SetNodeStatus serves PUT /v1/nodes/{name}/status.
func (a *API) SetNodeStatus(w http.ResponseWriter, r *http.Request) error {
	var body api.NodeStatus
	if err := decode.Body(r, &body); err != nil {
		return err
	}
	if err := checkNodeStatus(&body); err != nil {
		return err
	}
	node, err := lookup.FindNode(a.Store.Read(), r.PathValue("name"))
	if err != nil {
		return err
	}
	if node.Status == model.NodeLeft && !node.Removed() && a.Cluster.Gossip()[node.ID] != model.GossipAlive { // Apply refuses a removed worker
		return model.Reason("node_left").Errorf("%w: node %s has left the cluster and is unreachable, so its status cannot be changed: "+
			"start the agent on its machine, and it rejoins automatically", model.ErrConflict, node.Name)
	}
	body.By = auth.CallerOf(r).Author(body.By)
	op, command := a.statusCommand(node.ID, &body)
	_, index, err := a.Propose(r, op, command)
	if err != nil {
		return err
	}
	return a.answerNode(w, r, node, index)
}

// ConfirmDead serves POST /v1/nodes/{name}/confirm-dead.
func (a *API) ConfirmDead(w http.ResponseWriter, r *http.Request) error {
	var body api.ConfirmDead
	if err := auth.BodyBy(r, &body, &body.By); err != nil {
		return err
	}
	node, err := lookup.FindNode(a.Store.Read(), r.PathValue("name"))
	if err != nil {
		return err
	}
	index, err := a.Cluster.ConfirmDead(r.Context(), node, body.By)
	if err != nil {
		return err
	}
	return a.answerNode(w, r, node, index)
}

// answerNode writes what a node is after a change.
func (a *API) answerNode(w http.ResponseWriter, r *http.Request, node *model.Node, index uint64) error {
	v := a.Store.Read()
	now := v.Node(node.ID)
	if now == nil {
		return model.Reason("no_node").Errorf("node %s: %w", node.Name, respond.ErrNoNode)
	}
	c := a.Lookup.NodeStates(r.Context())
	return respond.JSONAt(w, http.StatusOK, max(index, v.Index()), c.NodeOf(v, now))
}

// statusCommand is what puts a checked body into the log.
func (a *API) statusCommand(id string, body *api.NodeStatus) (model.Opcode, any) {
	now, by := a.Clock(), body.By
	if body.Deadline == 0 && !body.Force {
		return model.OpSetNodeStatus, &fsm.SetNodeStatus{At: now, ID: id, Status: body.Status, By: by}
	}
	return model.OpDrainNode, &fsm.DrainNode{
		At: now, ID: id, Status: body.Status, By: by, EvictAt: now.Add(body.Deadline),
	}
}

// maxDrain bounds the deadline of a drain.
const maxDrain = model.Duration(30 * 24 * time.Hour)

func checkNodeStatus(body *api.NodeStatus) error {
	if body.Status != model.NodeReady && !body.Status.Drains() {
		want := string(model.NodeReady)
		for _, status := range model.NodeStatuses() {
			if status.Drains() {
				want += ", " + string(status)
			}
		}
		return respond.BadRequest("status %.40q: use one of %s", string(body.Status), want)
	}
	if err := decode.CheckBy(body.By); err != nil {
		return err
	}
	switch {
	case body.Deadline < 0 || body.Deadline > maxDrain:
		return model.Reason("drain_deadline").Wrap(respond.BadRequest("deadline %s is out of range: use a duration from 0 to %s", body.Deadline, maxDrain), maxDrain)
	case body.Force && body.Deadline != 0:
		return respond.BadRequest("force and deadline cannot be combined: force stops running work immediately")
	case body.Status == model.NodeReady && (body.Force || body.Deadline != 0):
		return respond.BadRequest("status ready accepts neither deadline nor force, because it stops no work")
	}
	return nil
}

// NodesRTT serves GET /v1/nodes/rtt: this node's estimates.
func (a *API) NodesRTT(w http.ResponseWriter, _ *http.Request) error {
	return respond.JSON(w, http.StatusOK, a.Cluster.RTT())
}
