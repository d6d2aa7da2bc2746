package httpapi

import (
	"cmp"
	"fmt"
	"net/http"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/query"
)

// getNodeDetails serves GET /v1/nodes/{name}/details.
func (a *API) getNodeDetails(r *http.Request) (reader, error) {
	name := input.Name(r.PathValue("name"))
	return func(v views) (reply, error) {
		node := cmp.Or(v.watch.NodeByName(name), v.watch.Node(name))
		if node == nil {
			return reply{}, fmt.Errorf("node %.128s: %w", name, errNoNode)
		}
		c := a.cluster(r.Context())
		top := query.Top{View: v.now, Now: c.now, Waiting: func(*model.Shard) string { return "" }, NodeID: node.ID, Limit: api.DefaultTopRows}
		details := api.NodeDetails{Node: c.nodeOf(v.watch, node), Time: c.now, Attempts: top.Shards().Running, Quarantined: []api.QuarantinedTask{}}
		for q, on := range v.watch.QuarantinesOn(node.ID, c.now) {
			details.Quarantined = append(details.Quarantined, api.QuarantinedTask{Namespace: q.Namespace, Job: q.Job, Task: q.Task, Reason: on.Reason, Until: on.Until})
		}
		return reply{body: details}, nil
	}, nil
}
