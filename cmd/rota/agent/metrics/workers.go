package metrics

import (
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// maxNamedWorkers bounds, for each kind of problem, the workers that have series of their own.
const maxNamedWorkers = 50

// namedNodes returns the nodes that have series of their own: all servers, and the first workers that are unreachable
// or cannot start work. Alerts on the series of nodes therefore also fire for workers.
func namedNodes(nodes []api.Node) (named []api.Node) {
	lost, failing := 0, 0
	for i := range nodes {
		switch n := &nodes[i]; {
		case !n.Worker:
		case (n.Status == model.NodeSuspect || n.Status == model.NodeDown) && lost < maxNamedWorkers:
			lost++
		case n.StartsFail() && failing < maxNamedWorkers:
			failing++
		default:
			continue
		}
		named = append(named, nodes[i])
	}
	return named
}

// exportWorkers adds the sums of all workers by region. A cluster without workers has none of these series.
func exportWorkers(p Page, nodes []api.Node) {
	counts, failing, quarantined := map[[2]string]float64{}, map[string]float64{}, map[string]float64{}
	for i := range nodes {
		if n := &nodes[i]; n.Worker {
			counts[[2]string{n.Region, string(n.Status)}]++
			failing[n.Region] += Bool(n.StartsFail())
			quarantined[n.Region] += float64(n.Quarantined)
		}
	}
	workers := p.Gauges("rota_workers", "Workers by region, and by the status that rota nodes shows.", "region", "status")
	for labels, count := range counts {
		workers(count, labels[:]...)
	}
	startsFailing := p.Gauges("rota_workers_starts_failing", "Workers in use that are faulty, or whose probes fail.", "region")
	tasks := p.Gauges("rota_workers_quarantined_tasks", "Quarantined tasks, summed over the workers on which they could not start.", "region")
	for region := range failing {
		startsFailing(failing[region], region)
		tasks(quarantined[region], region)
	}
}

// exportWorkerProblems names the workers that have problems, because workers serve no metrics themselves. It leaves out
// the problems of namespaces, because every reader gets these series.
func exportWorkerProblems(p Page, findings []api.Finding, nodes []api.Node, now model.Time) {
	workers := map[string]bool{}
	for i := range nodes {
		if nodes[i].Worker {
			workers[nodes[i].Name] = true
		}
	}
	counts, named := map[[2]string]float64{}, map[string]int{}
	for _, f := range findings {
		for i := range f.Problems {
			problem := &f.Problems[i]
			if !workers[problem.Node] || problem.Namespace != "" || !isAlerting(problem, now) {
				continue
			}
			labels := [2]string{problem.Node, problem.Kind}
			if counts[labels] == 0 {
				if named[problem.Kind] == maxNamedWorkers {
					continue
				}
				named[problem.Kind]++
			}
			counts[labels]++
		}
	}
	alerting := p.Gauges("rota_worker_problems_alerting", "Problems of a worker that need an alert and are not silenced.", "node", "kind")
	for labels, n := range counts {
		alerting(n, labels[:]...)
	}
}
