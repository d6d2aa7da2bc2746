package health

import (
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
	"github.com/rota-scheduler/rota/transport/api"
)

// awaitedNodes returns a problem for each silent node that holds a task with on_node_loss = "wait". That includes
// nodes that were drained or removed, because no timeout ends such a wait.
func (h *Health) awaitedNodes() (found []api.Problem) {
	for n := range h.View.RevokedNodes() {
		var jobs []string
		for s := range h.View.HeldBy(n.ID) {
			if query.WaitsForNode(h.View, s) {
				jobs = append(jobs, s.JobKey().String())
			}
		}
		slices.Sort(jobs)
		if jobs = slices.Compact(jobs); len(jobs) == 0 {
			continue
		}
		text := h.text("node %s is unreachable, and job %s is waiting for it with no time limit", n.Name, jobs[0])
		if len(jobs) > 1 {
			text += h.text(" (%d jobs in total; see rota nodes %s)", len(jobs), n.Name)
		}
		if h.forAlerts {
			text = alertOfAwaitedNode(n)
		}
		i := slices.IndexFunc(h.Nodes, func(member api.Node) bool { return member.ID == n.ID })
		switch lost := i >= 0 && h.Nodes[i].Unreachable(); {
		case !lost:
			found = append(found, api.Problem{Kind: model.ProblemNodeAwaited, Node: n.Name, Text: text})
		case !h.forAlerts: // the node has its own alert
			found = append(found, api.Problem{Node: n.Name, Text: text})
		}
	}
	return found
}

// describeUnreportedLossWait is describeLossWait for the silent nodes that are not reported as lost, because they were
// removed or taken out of use.
func (h *Health) describeUnreportedLossWait() string {
	lost := map[string]bool{}
	for i := range h.Nodes {
		if n := &h.Nodes[i]; n.Unreachable() {
			lost[n.ID] = true
		}
	}
	var names []string
	for n := range h.View.RevokedNodes() {
		if !lost[n.ID] && query.WorkReplacedBy(h.View, n.Name) != 0 {
			names = append(names, n.Name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return h.text("; unreachable: %s", model.Few(names, namedNodes)) + h.describeLossWait(names...)
}

// describeLossWait says when the work of silent nodes will be replaced, and how to end that wait. The result continues a
// sentence, and is empty if no work waits for a time.
func (h *Health) describeLossWait(nodes ...string) string {
	by := query.WorkReplacedBy(h.View, nodes...)
	switch {
	case by == 0:
		return ""
	case len(nodes) == 1:
		return h.text("; its running work will be replaced by %s; if its machine is off, skip the wait with: rota node confirm-dead %s", by.Seconds(), nodes[0])
	}
	return h.text("; their running work will be replaced by %s; for each machine that is off, skip the wait with: rota node confirm-dead NODE", by.Seconds())
}
