package cli

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestNodesWithManyWorkers(t *testing.T) {
	servers, workers := someNodes(), []api.Node{}
	for i := range 30 {
		workers = append(workers, api.Node{Node: model.Node{Name: fmt.Sprint("w", i), Worker: true, Region: "eu", Status: model.NodeReady}})
	}
	workers[7].Status = model.NodeDown
	group := api.NodeTotals{Name: "eu", Nodes: 30, Ready: 29, Unreachable: 1, Capacity: 2900, Load: 12, Running: 3}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/nodes/summary": answer(200, api.NodeSummary{Workers: group, Regions: []api.NodeTotals{group}}),
		"GET /v1/nodes": func(w http.ResponseWriter, r *http.Request) {
			switch q := r.URL.Query(); {
			case q.Has("attention"):
				pages(workers[7:8])(w, r)
			case q.Get("role") == api.NodeRoleServer:
				pages(servers)(w, r)
			default:
				pages(append(someNodes(), workers...))(w, r)
			}
		},
	})
	for flags, listsAll := range map[string]bool{"": false, "--all": true, "-o json": true, "--region eu": true} {
		r := execute(t.Context(), "", append([]string{"nodes"}, strings.Fields(flags)...)...)
		if r.code != app.ExitDone || !strings.Contains(r.stdout, "w7") || strings.Contains(r.stdout, "w29") != listsAll ||
			strings.Contains(r.stdout, "Workers: 29 ready, 1 unreachable; load 12/2900") == listsAll {
			t.Errorf("rota nodes %s: %s", flags, r)
		}
	}
}

func TestNodesShowsAServerWithoutJobs(t *testing.T) {
	nodes := someNodes()[:1]
	nodes[0].NoJobs = true
	serve(t, map[string]http.HandlerFunc{"GET /v1/nodes": pages(nodes), "GET /v1/nodes/n1/details": answer(200, api.NodeDetails{Node: nodes[0]})})
	for _, args := range [][]string{{"nodes"}, {"nodes", "n1"}} {
		if got := execute(t.Context(), "", args...); !strings.Contains(got.stdout, "no jobs") || strings.Contains(got.stdout, "/100") || strings.Contains(got.stdout, "of 100") {
			t.Errorf("rota %v: want the load %q: %v", args, "no jobs", got)
		}
	}
}

func TestNodesMeasuresContactInClusterTime(t *testing.T) {
	const clusterTime = model.Time(1e18) // years behind the local clock
	lost := api.Node{Node: model.Node{Name: "w", Worker: true, Status: model.NodeDown}, NodeContact: api.NodeContact{LastContact: clusterTime - 7e9}}
	for _, workers := range []int{1, api.MaxListedWorkers + 1} {
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/nodes":         pages(slices.Repeat([]api.Node{lost}, workers)),
			"GET /v1/nodes/summary": answer(200, api.NodeSummary{}),
			"GET /v1/clock":         answer(200, api.Clock{Time: clusterTime}),
		})
		if got := execute(t.Context(), "", "nodes"); strings.Count(got.stdout, " 7s ago") != strings.Count(got.stdout, " ago") || !strings.Contains(got.stdout, " ago") {
			t.Errorf("with %d workers, want the contact %q: %v", workers, "7s ago", got)
		}
	}
}
