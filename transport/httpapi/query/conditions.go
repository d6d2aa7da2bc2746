package query

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// Conditions returns the problems of nodes that receivers can get, as the checks word them, and the names of the
// nodes that report to the leader. It needs only View, Nodes and Now.
func (h *Health) Conditions() (found []model.Condition, reporting map[string]bool) {
	add := func(event string, f api.Finding) {
		for _, p := range f.Problems {
			found = append(found, model.Condition{Event: event, Subject: p.Node, Text: p.Text})
		}
	}
	add(model.EventNodeLost, wording{}.ofNodes(h.Nodes, func(n *api.Node) string {
		if !n.Unreachable() {
			return ""
		}
		contact := ""
		if n.LastContact != 0 { // not a relative time, because reminders repeat this text
			contact = ", last heartbeat at " + n.LastContact.Seconds()
		}
		return h.describeNodeProblem(n, contact)
	}))
	reporting = map[string]bool{}
	for _, n := range h.measured() {
		reporting[n.Name] = true
	}
	if h.View.Settings().Supports(model.FeatureFleetEvents) { // older nodes would give it to no receiver
		add(model.EventScalingStuck, h.checkScaling())
	}
	if len(reporting) > 0 {
		add(model.EventNodeFaulty, h.checkStarts())
		add(model.EventClockOff, h.checkClocks())
		add(model.EventDiskFull, h.checkDisks())
	}
	return found, reporting
}
