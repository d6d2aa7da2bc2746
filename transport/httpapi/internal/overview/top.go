package overview

import (
	"cmp"
	"net/http"
	"slices"

	"github.com/rota-scheduler/rota/fsm/input"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/lookup"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/pipeline"
)

// Top serves GET /v1/top.
func (a *API) Top(r *http.Request) (pipeline.Reader, error) {
	q := r.URL.Query()
	jobs, badJobs := decode.ClusterSelectorOf(q)
	limit, badLimit := decode.NumberOf(q, "limit", api.DefaultTopRows, api.MaxTopRows)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		lookup.WatchRuns(v.Watch, model.JobKey{})
		t := report.Top{View: v.Now, Now: a.Clock(), Waiting: a.Lookup.WaitingIn(v.Now), Jobs: jobs, Limit: int(limit)}
		if name := input.Name(q.Get("node")); name != "" {
			node, err := lookup.FindNode(v.Now, name)
			if err != nil {
				return pipeline.Reply{}, err
			}
			t.NodeID = node.ID
		}
		top, c := t.Shards(), a.Lookup.NodeStates(r.Context())
		var targets lookup.ProgressTargets
		for i := range top.Running {
			s := &top.Running[i]
			targets.Add(s.AttemptRef, top.Time.Sub(s.Since), &s.Progress)
		}
		a.Lookup.FillProgress(r.Context(), &targets)
		top.Nodes = slices.DeleteFunc(c.Members(v.Now), func(n api.Node) bool { return t.NodeID != "" && n.ID != t.NodeID })
		if workers := report.SummariseNodes(top.Nodes).Workers; workers.Nodes > 0 && t.NodeID == "" {
			top.Workers = &workers
			top.Nodes = report.LimitWorkers(top.Nodes, api.MaxListedWorkers, func(n *api.Node) int { return n.Load })
		}
		return pipeline.Reply{Body: top}, nil
	}, cmp.Or(badJobs, badLimit)
}

// ReadyTasks serves GET /v1/tasks/ready.
func (a *API) ReadyTasks(r *http.Request) (pipeline.Reader, error) {
	jobs, err := decode.ClusterSelectorOf(r.URL.Query())
	limit, badLimit := decode.NumberOf(r.URL.Query(), "limit", api.DefaultTopRows, api.MaxTopRows)
	return func(v pipeline.Views) (pipeline.Reply, error) {
		lookup.WatchRuns(v.Watch, model.JobKey{})
		t := report.Top{View: v.Now, Now: a.Clock(), Waiting: a.Lookup.WaitingIn(v.Now), Jobs: jobs, Limit: int(limit)}
		return pipeline.Reply{Body: t.Ready()}, nil
	}, cmp.Or(err, badLimit)
}
