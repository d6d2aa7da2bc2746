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
