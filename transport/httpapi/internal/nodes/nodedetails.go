package nodes

import (
	"net/http"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// GetNodeDetails serves GET /v1/nodes/{name}/details.
func (a *API) GetNodeDetails(r *http.Request) (pipeline.Reader, error) {
	name := input.Name(r.PathValue("name"))
	return func(v pipeline.Views) (pipeline.Reply, error) {
		node, err := lookup.FindNode(v.Watch, name)
		if err != nil {
			return pipeline.Reply{}, err
		}
		c := a.Lookup.NodeStates(r.Context())
		top := report.Top{View: v.Now, Now: c.Now, Waiting: func(*model.Shard) string { return "" }, NodeID: node.ID, Limit: api.DefaultTopRows}
		details := api.NodeDetails{Node: c.NodeOf(v.Watch, node), Time: c.Now, Attempts: top.Shards().Running, Quarantined: []api.QuarantinedTask{}}
		for q, on := range query.QuarantinesOn(v.Watch, node.ID, c.Now) {
			details.Quarantined = append(details.Quarantined, api.QuarantinedTask{Namespace: q.Namespace, Job: q.Job, Task: q.Task, Reason: on.Reason, Until: on.Until})
		}
		return pipeline.Reply{Body: details}, nil
	}, nil
}
