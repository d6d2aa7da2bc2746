package query

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// maxRegionAlerts is how many workers of a region get an alert each for one event. More share one alert.
	maxRegionAlerts = 5
	// maxWorkerAlerts is how many alerts the workers of all regions get for one event. More are replaced by one alert.
	maxWorkerAlerts = 10
)

// Conditions returns the problems of nodes that receivers can get, as the checks word them, and the names of the
// nodes that report to the leader. It needs only View, Nodes and Now.
func (h *Health) Conditions() (found []model.Condition, reporting map[string]bool) {
	add := func(event string, f api.Finding) { found = append(found, h.conditionsOf(event, f.Problems)...) }
	add(model.EventNodeLost, wording{}.ofNodes(h.Nodes, func(n *api.Node) string {
		if !n.Unreachable() {
			return ""
		}
		return h.nodeProblem(n)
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

// conditionsOf returns a condition for each problem of a server or of the cluster, and a bounded number of conditions
// for the problems of workers.
func (h *Health) conditionsOf(event string, problems []api.Problem) (found []model.Condition) {
	if len(problems) == 0 {
		return nil
	}
	workers := map[string]bool{}
	for i := range h.Nodes {
		workers[h.Nodes[i].Name] = h.Nodes[i].Worker
	}
	_, groupable := workerVerbs[event]
	ofWorkers := map[string]string{}
	for _, p := range problems {
		if groupable && workers[p.Node] {
			ofWorkers[p.Node] = p.Text
		} else {
			found = append(found, model.Condition{Event: event, Subject: p.Node, Text: p.Text})
		}
	}
	if len(ofWorkers) > 0 {
		found = append(found, h.workerConditions(event, ofWorkers)...)
	}
	return found
}

// workerConditions returns a condition for each worker in problems, which maps names to descriptions. It merges them by
// region if a region has many, and into one condition if there are still many. A worker or region with an open alert
// keeps its own condition, because that alert would otherwise be resolved while the problem lasts.
func (h *Health) workerConditions(event string, problems map[string]string) (found []model.Condition) {
	alerted := h.alertedSubjects(event)
	regions := h.affectedRegions(func(n *api.Node) bool { return problems[n.Name] != "" })
	all := workerGroup{subject: model.AllWorkersSubject, place: fmt.Sprintf("in %d regions", len(regions))}
	for _, region := range regions {
		all.total, all.affected = all.total+region.total, append(all.affected, region.affected...)
		merged := len(region.affected) > maxRegionAlerts
		if merged {
			found = append(found, model.Condition{Event: event, Subject: region.subject, Text: region.problem(event).Text})
		}
		for _, n := range region.affected {
			if !merged || alerted[n.Name] {
				found = append(found, model.Condition{Event: event, Subject: n.Name, Text: problems[n.Name]})
			}
		}
	}
	if len(found) <= maxWorkerAlerts || len(regions) == 1 {
		return found
	}
	slices.SortFunc(all.affected, func(a, b *api.Node) int { return cmp.Compare(a.Name, b.Name) })
	found = slices.DeleteFunc(found, func(c model.Condition) bool { return !alerted[c.Subject] })
	return append(found, model.Condition{Event: event, Subject: all.subject, Text: all.problem(event).Text})
}

// alertedSubjects returns the subjects that have an open alert for an event. For node_lost, an alert for any event counts:
// the notifier keeps the other alerts of a lost worker open only while that worker has a node_lost condition of its own.
func (h *Health) alertedSubjects(event string) map[string]bool {
	alerted := map[string]bool{}
	for receiver := range h.View.Receivers() {
		for alert := range h.View.ConditionAlerts(receiver.Spec.Key()) {
			if alert.Name == event || event == model.EventNodeLost && !model.IsWorkersSubject(alert.Subject) {
				alerted[alert.Subject] = true
			}
		}
	}
	return alerted
}
