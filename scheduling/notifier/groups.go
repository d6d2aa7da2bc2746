package notifier

import (
	"maps"
	"slices"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/fsm/query"
)

const (
	// maxRegionAlerts is how many workers of a region get an alert each for one event. Further workers share one alert.
	maxRegionAlerts = 5
	// maxWorkerAlerts is how many alerts the workers of all regions get for one event. Further alerts are merged into one.
	maxWorkerAlerts = 10
)

// workerNamed returns the worker with the given name, or nil.
func workerNamed(v *fsm.View, name string) *model.Node {
	if n := v.NodeByName(name); n != nil && n.Worker {
		return n
	}
	return nil
}

// groupWorkers replaces the conditions of many workers with conditions of groups, so that the number of open alerts is
// bounded. It must be given only conditions that have lasted, so that short problems neither open nor prolong an alert.
func groupWorkers(v *fsm.View, receivers []*model.Receiver, all []model.Condition, now model.Time) (grouped []model.Condition) {
	byEvent := map[string]map[string][]model.Condition{}
	for _, cond := range all {
		n := workerNamed(v, cond.Node())
		if n == nil {
			grouped = append(grouped, cond)
			continue
		}
		// A silenced worker raises neither a group's alert nor its own, which would escape the limits when the silence
		// ends. It is grouped like any other worker then. An alert that is already open stays open.
		if v.SilenceOfNode(n.Name, now) != nil {
			continue
		}
		if byEvent[cond.Event] == nil {
			byEvent[cond.Event] = map[string][]model.Condition{}
		}
		byEvent[cond.Event][n.Region] = append(byEvent[cond.Event][n.Region], cond)
	}
	for _, event := range slices.Sorted(maps.Keys(byEvent)) {
		grouped = append(grouped, newGrouper(v, receivers, event, byEvent[event]).conditions()...)
	}
	return grouped
}

// grouper chooses the subjects under which the workers with one event are reported.
type grouper struct {
	view  *fsm.View
	event string
	// affected has the conditions of the workers by region, and totals the number of workers in each region.
	affected map[string][]model.Condition
	totals   map[string]int
	// open has the workers and groups that have an open alert. openIn counts these workers by region.
	open   map[string]bool
	openIn map[string]int
}

func newGrouper(v *fsm.View, receivers []*model.Receiver, event string, affected map[string][]model.Condition) *grouper {
	g := &grouper{view: v, event: event, affected: affected, totals: map[string]int{}, open: map[string]bool{}, openIn: map[string]int{}}
	for _, r := range receivers {
		for a := range v.ConditionAlerts(r.Spec.Key()) {
			if a.Name == event && (model.IsWorkersSubject(a.Subject) || workerNamed(v, a.Subject) != nil) {
				g.open[a.Subject] = true
			}
		}
	}
	for n := range v.Nodes() {
		if n.Worker && n.Status != model.NodeLeft {
			g.totals[n.Region]++
			if g.open[n.Name] {
				g.openIn[n.Region]++
			}
		}
	}
	return g
}

// conditions returns the conditions to report. A subject with an open alert keeps its own condition, because that alert
// would otherwise be resolved while the problem lasts. The members of a group that is no longer needed are left out until
// its alert has ended.
func (g *grouper) conditions() []model.Condition {
	regions := slices.Sorted(maps.Keys(g.affected))
	var found []model.Condition
	for _, region := range regions {
		subject := model.WorkersSubject + region
		alerted, others := g.split(g.affected[region])
		if len(others) > 0 && g.openIn[region]+len(others) > maxRegionAlerts {
			others = []model.Condition{g.merge(subject, []string{region})}
		} else if g.open[subject] {
			others = nil
		}
		found = append(append(found, alerted...), others...)
	}
	alerted, others := g.split(found)
	open := len(g.open)
	if g.open[model.AllWorkersSubject] {
		open--
	}
	if len(others) > 0 && open+len(others) > maxWorkerAlerts {
		others = []model.Condition{g.merge(model.AllWorkersSubject, regions)}
	} else if g.open[model.AllWorkersSubject] {
		others = nil
	}
	return append(alerted, others...)
}

// split separates the conditions that have an open alert from the others.
func (g *grouper) split(list []model.Condition) (alerted, others []model.Condition) {
	for _, cond := range list {
		if g.open[cond.Subject] {
			alerted = append(alerted, cond)
		} else {
			others = append(others, cond)
		}
	}
	return alerted, others
}

// merge returns the condition of a group. Its text counts all affected workers of the regions.
func (g *grouper) merge(subject string, regions []string) model.Condition {
	group := model.WorkerGroup{Event: g.event, Regions: regions}
	for _, region := range regions {
		group.Total += g.totals[region]
		for _, cond := range g.affected[region] {
			group.Names = append(group.Names, cond.Subject)
		}
	}
	text := group.String()
	if by := query.WorkReplacedBy(g.view, group.Names...); by != 0 && g.event == model.EventNodeLost {
		text += "; their running work will be replaced by " + by.Seconds() + "; for each machine that is off, skip the wait with: rota node confirm-dead NODE"
	}
	return model.Condition{Event: g.event, Subject: subject, Text: text}
}
