package runs

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/leader/placement"
	"github.com/rota-scheduler/rota/scheduling/report"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/decode"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/respond"
)

// selectNodes limits a checked command to the nodes that the request has chosen. A retry must not excuse a node from a task
// that it was named for.
func (req *runRequest) selectNodes(v *fsm.View, cmd *fsm.StartRun) (err error) {
	if req.nodes == nil || cmd.Version == uncheckedVersion {
		return nil
	}
	if cmd.Selection, _, err = placement.Select(v, v.Version(cmd.Job, cmd.Version).Spec(), req.nodes); err != nil {
		return err
	}
	repeated := v.Run(cmd.RetryOf)
	if repeated == nil {
		return nil
	}
	for _, step := range slices.Sorted(maps.Keys(cmd.Selection.Unsuited)) {
		job, task, _ := strings.Cut(step, "/")
		for _, node := range cmd.Selection.Unsuited[step] {
			if repeated.Selection.Requires(job, task, node) {
				return model.Reason("selected_node_unfit").Errorf(`%w: node %s was selected for run %s, but cannot run task %s now: correct that, or choose the nodes again with "rota run %s --node NAME"`,
					model.ErrConflict, node, repeated.ID, task, cmd.Job)
			}
		}
	}
	return nil
}

// GetJobNodes serves GET /v1/jobs/{name}/nodes.
func (a *API) GetJobNodes(r *http.Request, s *report.State) (any, error) {
	key, err := decode.JobKeyOf(r)
	if err != nil {
		return nil, err
	}
	given := &model.NodeSelection{Names: r.URL.Query()["node"], Labels: map[string]string{}}
	for _, pair := range r.URL.Query()["node_label"] {
		name, value, ok := strings.Cut(pair, "=")
		if _, twice := given.Labels[name]; !ok || twice {
			return nil, respond.BadRequest("node_label=%.64q: use the form KEY=VALUE, and each key only once", pair)
		}
		given.Labels[name] = value
	}
	if given.IsEmpty() {
		given = nil
	}
	selection, err := decode.NodeSelection(given)
	if err != nil {
		return nil, err
	}
	if s.Job(key) == nil {
		return nil, model.Reason("no_job").Errorf("job %s: %w", key, model.ErrNotFound)
	}
	checked, nodes, err := placement.Select(s.View, s.LatestVersion(key).Spec(), selection)
	return a.Lookup.RunNodes(checked, nodes), err
}
