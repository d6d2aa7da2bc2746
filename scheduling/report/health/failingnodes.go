package health

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/suspects"
	"github.com/rota-scheduler/rota/transport/api"
)

// addFailingNodes adds the nodes on which every job fails, unless they are reported as lost or faulty.
func (h *Health) addFailingNodes(c *collector) {
	for _, s := range suspects.Find(h.View, h.Now) {
		works := func(n api.Node) bool { return n.Name == s.Node && !n.Unreachable() && !n.StartsFail() }
		if !slices.ContainsFunc(h.Nodes, works) {
			continue
		}
		c.add(model.SeverityDegraded, func() api.Problem {
			return api.Problem{
				Kind: model.ProblemNodeFailing, Node: s.Node, Since: s.Since,
				Text: h.text("several jobs have failed on node %s, and nothing has succeeded there since %s, although other nodes work", s.Node, s.Since.Seconds()) +
					h.describeFailedJobs(s.Jobs),
				Fix: h.text(`take the node out of service with "rota node drain %s", and check its machine, for example its mounts; "rota runs --node %[1]s" lists its runs`, s.Node),
			}
		})
	}
}

// describeFailedJobs continues a sentence with those of some jobs that the reader may see. An alert names no job, because
// the receivers of all namespaces get it.
func (h *Health) describeFailedJobs(jobs []model.JobKey) string {
	var names []string
	for _, job := range jobs {
		if !h.forAlerts && h.shows(job.Namespace) && len(names) < model.MaxCauseItems {
			names = append(names, job.String())
		}
	}
	if len(names) == 0 {
		return ""
	}
	return h.text("; the jobs include %s", model.Few(names, len(names)))
}
