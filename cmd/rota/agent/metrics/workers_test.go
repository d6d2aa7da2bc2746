package metrics

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/scheduling/report/health"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestWorkersAreSummarized(t *testing.T) {
	nodes := []api.Node{{Node: model.Node{Name: "server", Status: model.NodeReady}}}
	for i := range 2000 {
		worker := model.Node{Name: fmt.Sprint("w", i), Worker: true, Region: "east", Status: model.NodeReady}
		if i%4 == 0 {
			worker.Region, worker.Status = "west", model.NodeDown
		}
		nodes = append(nodes, api.Node{Node: worker, Quarantined: i % 2})
	}
	l := newLab(t)
	n := l.node(byJob)
	n.cfg.Health = func(context.Context) *health.Health { return &health.Health{View: l.Store.Read(), Nodes: nodes} }
	n.leading.Store(true)
	p := n.scrape()
	p.want(t, 1500, "rota_workers", `region="east"`, `status="ready"`)
	p.want(t, 500, "rota_workers", `region="west"`, `status="down"`)
	p.want(t, 1000, "rota_workers_quarantined_tasks", `region="east"`)
	p.want(t, 1, "rota_node_status", `node="server"`)
	p.want(t, 1, "rota_node_status", `node="w0"`, `status="down"`)
	series := 0
	for key := range p {
		if strings.Contains(key, `node="w`) {
			series++
		}
	}
	if series != maxNamedWorkers {
		t.Errorf("%d series name a worker, want %d", series, maxNamedWorkers)
	}
}

func TestProblemsOfWorkersNameTheirNodes(t *testing.T) {
	const fullDisks = 3 * maxNamedWorkers
	node := func(name string, worker bool, load model.NodeLoad) api.Node {
		return api.Node{Node: model.Node{Name: name, Worker: worker, Status: model.NodeReady}, Measured: &load}
	}
	nodes := []api.Node{
		node("server", false, model.NodeLoad{DiskNearlyFull: true}), node("healthy", true, model.NodeLoad{}),
		node("late", true, model.NodeLoad{ClockOffset: -model.Day}),
	}
	for i := range fullDisks {
		nodes = append(nodes, node(fmt.Sprint("w", i), true, model.NodeLoad{DiskNearlyFull: true}))
	}
	l := newLab(t)
	n := l.node(byJob)
	n.cfg.Health = func(context.Context) *health.Health {
		return &health.Health{View: l.Store.Read(), Now: l.now, Nodes: nodes}
	}
	n.leading.Store(true)
	p := n.scrape()
	const name = "rota_worker_problems_alerting"
	p.want(t, 1, name, `node="late"`, `kind="clock_off"`)
	p.want(t, 1, name, `node="w0"`, `kind="disk_full"`)
	p.want(t, maxNamedWorkers, name, `kind="disk_full"`)
	p.want(t, fullDisks+1, "rota_problems_alerting", `kind="disk_full"`)
	p.lacks(t, name, `node="server"`)
	p.lacks(t, name, `node="healthy"`)
}
