package httpapi

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// operator stands in the log as the one who set a status through the API.
const operator = "operator"

// cluster is what every row of a listing of nodes needs to know of the group.
type cluster struct {
	leader   string
	voters   map[string]bool
	gossip   map[string]model.Gossip
	same     map[string][]string
	health   map[string]model.Health
	loads    map[string]api.NodeLoad
	contacts map[string]api.NodeContact
	now      model.Time
}

func (a *API) cluster(ctx context.Context) cluster {
	c, known := a.cfg.Cluster, a.clusterFromHere()
	var asking sync.WaitGroup
	asking.Go(func() { known.contacts = c.Contacts(ctx) })
	known.loads = c.Loads(ctx)
	asking.Wait()
	return known
}

// clusterFromHere leaves out loads and contacts, for which the leader would be asked.
func (a *API) clusterFromHere() cluster {
	c := a.cfg.Cluster
	leader, _ := c.Leader()
	return cluster{leader: leader.ID, voters: c.Voters(), gossip: c.Gossip(), same: c.Namesakes(), health: c.Health(), now: a.cfg.Clock()}
}

// members returns the nodes that have not left, in the order of their names.
func (c *cluster) members(v *fsm.View) []api.Node {
	return slices.DeleteFunc(c.nodesOf(v), func(n api.Node) bool { return n.SetStatus == model.NodeLeft })
}

// nodesOf returns all nodes, in the order of their names.
func (c *cluster) nodesOf(v *fsm.View) []api.Node {
	rows := []api.Node{}
	for node := range v.Nodes() {
		rows = append(rows, c.nodeOf(v, node))
	}
	slices.SortFunc(rows, func(a, b api.Node) int { return cmp.Compare(a.Name, b.Name) })
	return rows
}

// listNodes serves GET /v1/nodes, in the order of their names.
func (a *API) listNodes(r *http.Request) (reader, error) {
	p, err := pageOf(r.URL.Query(), 1)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		rows := []api.Node{}
		var newest uint64
		c := a.cluster(r.Context())
		for node := range v.watch.Nodes() {
			if p.after == nil || node.Name > p.after[0] {
				rows = append(rows, c.nodeOf(v.watch, node))
				newest = max(newest, node.ModifyIndex)
			}
		}
		slices.SortFunc(rows, func(a, b api.Node) int { return cmp.Compare(a.Name, b.Name) })
		rows = rows[:min(len(rows), p.size+1)]
		list := listOf(rows, p, v.index(), func(n *api.Node) []string { return []string{n.Name} })
		return reply{body: list, newest: newest}, nil
	}, nil
}

func (c *cluster) nodeOf(v *fsm.View, node *model.Node) api.Node {
	row := api.Node{
		Node: *node, Leader: node.ID == c.leader, Voter: c.voters[node.ID], Gossip: string(c.gossip[node.ID]), Namesakes: c.same[node.ID],
		SetStatus: node.Status, Health: string(cmp.Or(c.health[node.ID], model.HealthOK)), NodeContact: c.contacts[node.ID],
	}
	if load, known := c.loads[node.ID]; known {
		row.Measured, row.ClockOffset = &load, &load.ClockOffset
	}
	row.Status = statusNow(node.Status, model.Health(row.Health))
	for s := range v.HeldBy(node.ID) {
		if s.State == model.ShardRunning {
			row.Running++
			row.Load += s.Weight
			row.Jobs = withJob(row.Jobs, s)
		} else {
			row.Armed++
		}
	}
	for range v.QuarantinesOn(node.ID, c.now) {
		row.Quarantined++
	}
	return row
}

// withJob adds the job of a shard to the few that a node's row names.
func withJob(jobs []string, s *model.Shard) []string {
	if len(jobs) == api.MaxNodeJobs {
		return jobs
	}
	name := s.Job
	if s.Namespace != model.DefaultNamespace {
		name = s.Namespace + "/" + s.Job
	}
	if slices.Contains(jobs, name) {
		return jobs
	}
	return append(jobs, name)
}

// statusNow is what a node is right now. That a node in use is out of reach comes
// before what was said of it; one that was taken out of use may well be switched
// off.
func statusNow(set model.NodeStatus, health model.Health) model.NodeStatus {
	switch {
	case health == model.HealthOK, set != model.NodeReady && set != model.NodeDraining && set != model.NodeFaulty:
		return set
	case health == model.HealthDown:
		return model.NodeDown
	}
	return model.NodeSuspect
}

// setNodeStatus serves PUT /v1/nodes/{name}/status.
func (a *API) setNodeStatus(w http.ResponseWriter, r *http.Request) error {
	var body api.NodeStatus
	if err := decodeBody(r, &body); err != nil {
		return err
	}
	if err := checkNodeStatus(&body); err != nil {
		return err
	}
	node, err := a.nodeNamed(r)
	if err != nil {
		return err
	}
	if node.Status == model.NodeLeft && a.cfg.Cluster.Gossip()[node.ID] != model.GossipAlive {
		return fmt.Errorf("%w: node %s has left the cluster and is not in contact, so it stays as it is: "+
			"start the agent on its machine, and it joins again by itself", model.ErrConflict, node.Name)
	}
	op, command := a.statusCommand(node.ID, &body)
	_, index, err := a.propose(r, op, command)
	if err != nil {
		return err
	}
	return a.answerNode(w, r, node, index)
}

// confirmDead serves POST /v1/nodes/{name}/confirm-dead.
func (a *API) confirmDead(w http.ResponseWriter, r *http.Request) error {
	var body api.ConfirmDead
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
	index, err := a.cfg.Cluster.ConfirmDead(r.Context(), node, cmp.Or(body.By, operator))
	if err != nil {
		return err
	}
	return a.answerNode(w, r, node, index)
}

// nodeNamed returns the node that a request is about, by its name or ID.
func (a *API) nodeNamed(r *http.Request) (*model.Node, error) {
	name, v := r.PathValue("name"), a.cfg.Store.Read()
	node := cmp.Or(v.NodeByName(name), v.Node(name))
	if node == nil {
		return nil, fmt.Errorf("node %s: %w", name, errNoNode)
	}
	return node, nil
}

// answerNode writes what a node is after a change.
func (a *API) answerNode(w http.ResponseWriter, r *http.Request, node *model.Node, index uint64) error {
	v := a.cfg.Store.Read()
	now := v.Node(node.ID)
	if now == nil {
		return fmt.Errorf("node %s: %w", node.Name, errNoNode)
	}
	c := a.cluster(r.Context())
	setIndex(w, max(index, v.Index()))
	return writeJSON(w, http.StatusOK, c.nodeOf(v, now))
}

// statusCommand is what puts a checked body into the log.
func (a *API) statusCommand(id string, body *api.NodeStatus) (model.Opcode, any) {
	now, by := a.cfg.Clock(), cmp.Or(body.By, operator)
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
		return badRequest("status %.40q: want one of %s", string(body.Status), want)
	}
	if err := checkBy(body.By); err != nil {
		return err
	}
	switch {
	case body.Deadline < 0 || body.Deadline > maxDrain:
		return badRequest("deadline %s: want a span from 0 to %s", body.Deadline, maxDrain)
	case body.Force && body.Deadline != 0:
		return badRequest("force and deadline: want one of them; force ends what runs at once")
	case body.Status == model.NodeReady && (body.Force || body.Deadline != 0):
		return badRequest("status ready takes neither deadline nor force: nothing is to end")
	}
	return nil
}
