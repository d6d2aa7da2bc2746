package httpapi

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// top serves GET /v1/top.
func (a *API) top(r *http.Request) (reader, error) {
	q := r.URL.Query()
	jobs, err := clusterSelectorOf(q)
	if err != nil {
		return nil, err
	}
	limit, err := numberOf(q, "limit", api.DefaultTopRows, api.MaxTopRows)
	if err != nil {
		return nil, err
	}
	return func(v views) (reply, error) {
		watchRuns(v.watch, model.JobKey{})
		t := query.Top{View: v.now, Now: a.cfg.Clock(), Waiting: a.waitingIn(v.now), Jobs: jobs, Limit: int(limit)}
		if name := input.Name(q.Get("node")); name != "" {
			node := cmp.Or(v.now.NodeByName(name), v.now.Node(name))
			if node == nil {
				return reply{}, fmt.Errorf("node %.128s: %w", name, errNoNode)
			}
			t.NodeID = node.ID
		}
		top, c := t.Shards(), a.cluster(r.Context())
		top.Nodes = slices.DeleteFunc(c.members(v.now), func(n api.Node) bool { return t.NodeID != "" && n.ID != t.NodeID })
		return reply{body: top}, nil
	}, nil
}

// readyTasks serves GET /v1/tasks/ready.
func (a *API) readyTasks(r *http.Request) (reader, error) {
	jobs, err := clusterSelectorOf(r.URL.Query())
	limit, badLimit := numberOf(r.URL.Query(), "limit", api.DefaultTopRows, api.MaxTopRows)
	return func(v views) (reply, error) {
		watchRuns(v.watch, model.JobKey{})
		t := query.Top{View: v.now, Now: a.cfg.Clock(), Waiting: a.waitingIn(v.now), Jobs: jobs, Limit: int(limit)}
		return reply{body: t.Ready()}, nil
	}, cmp.Or(err, badLimit)
}

// waitingIn returns what explains the wait of a shard; never nil.
func (a *API) waitingIn(v *fsm.View) func(*model.Shard) string {
	if a.cfg.Waiting == nil {
		return func(*model.Shard) string { return "" }
	}
	return a.cfg.Waiting(v)
}
