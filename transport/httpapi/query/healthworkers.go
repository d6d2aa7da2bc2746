package query

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const (
	// namedWorkers is how many unreachable workers of a region a problem names.
	namedWorkers = 3
	// maxWorkerAlerts is how many unreachable workers of a region get an alert each. More get one alert together.
	maxWorkerAlerts = 5
)

// regionLoss lists the unreachable workers of a region, out of total workers.
type regionLoss struct {
	region string
	total  int
	lost   []*api.Node
}

// lostWorkers returns the regions that have unreachable workers, the largest loss first.
func (h *Health) lostWorkers() (losses []*regionLoss) {
	regions := map[string]*regionLoss{}
	for i := range h.Nodes {
		n := &h.Nodes[i]
		if !n.Worker {
			continue
		}
		r := regions[n.Region]
		if r == nil {
			r = &regionLoss{region: n.Region}
			regions[n.Region] = r
		}
		if r.total++; n.Unreachable() {
			if r.lost = append(r.lost, n); len(r.lost) == 1 {
				losses = append(losses, r)
			}
		}
	}
	slices.SortFunc(losses, func(a, b *regionLoss) int {
		return cmp.Or(cmp.Compare(len(b.lost), len(a.lost)), cmp.Compare(a.region, b.region))
	})
	return losses
}

func (r *regionLoss) problem() api.Problem {
	var p api.Problem
	var names []string
	for _, n := range r.lost[:min(len(r.lost), namedWorkers)] {
		names = append(names, n.Name)
	}
	place, verb := "in region "+r.region, "are"
	if r.region == "" {
		place = "without a region"
	}
	if len(r.lost) == 1 {
		p.Node, verb = names[0], "is"
	}
	p.Text = fmt.Sprintf("%d of %d workers %s %s unreachable: %s", len(r.lost), r.total, place, verb, strings.Join(names, ", "))
	if more := len(r.lost) - len(names); more > 0 {
		p.Text += fmt.Sprintf(" and %d more", more)
	}
	return p
}

// nodeProblems returns a problem for each unhealthy server, and then for each region with unreachable workers. count is
// the number of nodes. The nodes named in reported have a problem already, and are not counted again.
func (h *Health) nodeProblems(reported map[string]bool) (found []api.Problem, count int) {
	for i := range h.Nodes {
		if n := &h.Nodes[i]; !n.Worker && !reported[n.Name] {
			if text := h.nodeProblem(n); text != "" {
				found = append(found, api.Problem{Node: n.Name, Text: text})
			}
		}
	}
	count = len(found)
	for _, r := range h.lostWorkers() {
		before := count
		for _, n := range r.lost {
			if !reported[n.Name] {
				count++
			}
		}
		if count > before {
			found = append(found, r.problem())
		}
	}
	return found, count
}

// lostWorkerConditions returns a condition for each unreachable worker, or one for a region that has many. A worker
// with an open alert keeps its own condition, because its alerts would otherwise be resolved while it is still lost.
func (h *Health) lostWorkerConditions() (found []model.Condition) {
	losses := h.lostWorkers()
	if len(losses) == 0 {
		return nil
	}
	alerted := map[string]bool{}
	for receiver := range h.View.Receivers() {
		for alert := range h.View.ConditionAlerts(receiver.Spec.Key()) {
			alerted[alert.Subject] = true
		}
	}
	for _, r := range losses {
		together := len(r.lost) > maxWorkerAlerts
		if together {
			found = append(found, model.Condition{Event: model.EventNodeLost, Subject: model.WorkersSubject + r.region, Text: r.problem().Text})
		}
		for _, n := range r.lost {
			if !together || alerted[n.Name] {
				found = append(found, model.Condition{Event: model.EventNodeLost, Subject: n.Name, Text: h.nodeProblem(n)})
			}
		}
	}
	return found
}
