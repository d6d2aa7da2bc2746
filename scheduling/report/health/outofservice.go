package health

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/transport/api"
)

// addNodesOutOfService adds the nodes that are draining or in maintenance. It leaves out those that another problem
// reports: node_lost, voter_off, no_node, and any problem in reported.
func (h *Health) addNodesOutOfService(c *collector, reported []api.Problem) {
	var lostVoters []string
	var needed map[string][]string
	for i := range h.Nodes {
		n := &h.Nodes[i]
		if !needs.AwaitsReturn(&n.Node) { // a node that is reported as lost has the status suspect or down
			continue
		}
		if needed == nil {
			lostVoters, needed = h.lostVoters(), h.namespacesLackingNodes()
		}
		keptOff := h.survey().KeptOff[n.ID]
		unreported := func(jobs *needs.PerNodeJobs) bool { return !slices.Contains(needed[n.ID], jobs.Namespace) }
		hasNoNode := len(needed[n.ID]) > 0 && !slices.ContainsFunc(keptOff, unreported)
		if hasNoNode || slices.Contains(lostVoters, n.Name) || hasProblem(reported, n.Name) {
			continue
		}
		overdueAt := n.StatusSetAt.Add(forgottenAfter)
		if len(keptOff) > 0 {
			overdueAt = n.StatusSetAt.Add(intendedFor)
		}
		c.add(h.onceOverdue(model.SeverityWarning, overdueAt), func() api.Problem {
			return api.Problem{
				Kind: model.ProblemNodeOutOfService, Node: n.Name, Since: n.StatusSetAt, OverdueAt: overdueAt,
				Text: h.text("node %s has been out of service (%s) since %s", n.Name, h.statusName(n.Status), n.StatusSetAt.Seconds()) + h.describeKeptOff(keptOff),
				Fix:  h.text(`when the node is ready for work, run "rota node ready %s"; to keep it in reserve, run "rota node standby %[1]s"`, n.Name),
			}
		})
	}
}

// namespacesLackingNodes returns, by node ID, the namespaces that have a no_node problem which names that node.
func (h *Health) namespacesLackingNodes() map[string][]string {
	namespaces := map[string][]string{}
	for _, u := range h.survey().Unmet {
		if u.Node != nil {
			namespaces[u.Node.ID] = append(namespaces[u.Node.ID], u.Namespace)
		}
	}
	return namespaces
}

// describeKeptOff continues a sentence with the jobs that omit a node. An alert names no job, because the receivers of all
// namespaces get it.
func (h *Health) describeKeptOff(groups []*needs.PerNodeJobs) string {
	if len(groups) == 0 {
		return ""
	}
	for i := 0; i < len(groups) && !h.forAlerts; i++ {
		if jobs := h.affected(groups[i].Namespace, groups[i].Jobs); jobs != nil {
			return h.text(", so per_node tasks omit it, such as those of job %s", model.JobKey{Namespace: groups[i].Namespace, Name: jobs.Names[0]})
		}
	}
	return h.text(", so per_node tasks omit it")
}

func hasProblem(problems []api.Problem, node string) bool {
	return slices.ContainsFunc(problems, func(p api.Problem) bool { return p.Node == node })
}
