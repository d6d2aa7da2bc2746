package report

import (
	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/internal/needs"
	"github.com/rota-scheduler/rota/scheduling/report/internal/translation"
)

// maxOmissionLines bounds the lines of an explanation that name nodes without a shard.
const maxOmissionLines = 3

// OmittedNodes returns the nodes that have no shard of a per_node task because they are out of service or no longer meet
// its requirements, grouped by reason. It does not repeat the nodes in the task's LeftOut.
func OmittedNodes(v *fsm.View, run *model.Run, task *model.RunTask) (groups []model.NodeGroup) {
	for _, o := range needs.Omissions(v, run, task) {
		kind := model.CauseNoNode
		switch {
		case o.Status != "":
			kind = model.CauseDrained
		case o.Unmet != "", o.Unapproved:
			kind = model.CauseConstraint
		}
		names := o.Nodes[:min(len(o.Nodes), model.MaxRunNodes)]
		groups = append(groups, model.NodeGroup{Kind: kind, Reason: describeOmission(nil, o.OmissionReason), Count: len(o.Nodes), Names: names})
	}
	return groups
}

func describeOmission(l translation.Locale, reason needs.OmissionReason) string {
	switch {
	case reason.Status != "":
		return l.Text("the node is out of service (%s)", l.Word(string(reason.Status)))
	case reason.Unapproved:
		return l.Text("the node was not among the hosts of the approval")
	case reason.Unmet != "":
		return l.Text("the node had a shard in an earlier run, but no longer matches: %s", reason.Unmet)
	}
	return l.Text("the node was out of service or did not match when the task began")
}

// omittedNodes names the nodes that have no shard of a run's per_node tasks. Tasks that omit the same nodes for the same
// reason share the line of the first.
func (e *explanation) omittedNodes(r *model.Run) {
	added := map[[2]string]bool{}
	add := func(task string, nodes []string, reason string) {
		key := [2]string{e.fewNodes(nodes), reason}
		if !added[key] && len(added) < maxOmissionLines {
			added[key] = true
			e.line("Task %s omits %s: %s", task, key[0], reason)
		}
	}
	for t := range e.state.Tasks(r.ID) {
		if len(added) == maxOmissionLines {
			return
		}
		for _, o := range needs.Omissions(e.state.View, r, t) {
			add(t.Name, o.Nodes, describeOmission(e.locale, o.OmissionReason))
		}
		if len(t.LeftOut) > 0 {
			add(t.Name, t.LeftOut, e.text("the node was unavailable"))
		}
	}
}

// fewNodes lists the first names, and counts the others.
func (e *explanation) fewNodes(names []string) string {
	shown := min(len(names), model.MaxCauseItems)
	text := model.Few(names[:shown], shown)
	if len(names) > shown {
		text += e.text(" and %d more", len(names)-shown)
	}
	return text
}
