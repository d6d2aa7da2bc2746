package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// fleetWorld has the server n1, and the workers w00 to w59 in region eu. Worker w07 is down.
func fleetWorld(t *testing.T) *world {
	w := healthyWorld(t)
	text, _ := model.ParseToken(tokenText("farm"))
	token := joinToken()
	token.ID, token.Digest = text.ID, model.TokenDigest("x")
	token.Place = &model.WorkerPlace{Region: "eu", Labels: map[string]string{"gpu": "yes"}}
	w.must(model.OpPutToken, &fsm.PutToken{At: start, Token: token})
	for i := range 60 {
		w.enroll(fmt.Sprintf("w%02d", i))
	}
	w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: "w07", Status: model.NodeDown})
	return w
}

func TestNodeFilters(t *testing.T) {
	w := fleetWorld(t)
	for query, want := range map[string]int{
		"": 61, "role=server": 1, "role=worker": 60, "region=eu": 60, "region=us": 0, "label=gpu": 60, "label=gpu=yes": 60,
		"label=gpu=no": 0, "state=down,suspect": 1, "health=down": 0, "q=W1": 10, "id=w01,w02": 2, "attention": 1, "q=w0&state=ready": 9,
	} {
		summary := get[api.NodeSummary](w, "/v1/nodes/summary?"+query)
		if got := len(get[api.List[api.Node]](w, "/v1/nodes?"+query).Items); got != want || summary.Servers.Nodes+summary.Workers.Nodes != want {
			t.Errorf("%q: %d nodes are listed, want %d; summary %+v", query, got, want, summary)
		}
	}
	for _, query := range []string{"role=voter", "state=gone", "health=x", "label==x", "id=" + strings.Repeat("a,", api.MaxNodeIDs+1)} {
		wantError(t, w.call("GET", "/v1/nodes?"+query, nil), 400, api.CodeBadRequest, "")
	}
	want := api.NodeTotals{Name: "gpu=yes", Nodes: 60, Ready: 59, ReadyForJobs: 59, Unreachable: 1, Capacity: 590}
	if s := get[api.NodeSummary](w, "/v1/nodes/summary"); len(s.Labels) != 1 || s.Labels[0] != want || s.Regions[0].Name != "eu" {
		t.Errorf("summary %+v, want the label %+v", s, want)
	}
}

func TestSummaryCountsTheNodesThatRunJobs(t *testing.T) {
	w := healthyWorld(t)
	w.must(model.OpRegisterNode, &fsm.RegisterNode{At: start, Node: model.Node{ID: "idle", Name: "idle", Incarnation: 1, Capacity: 10, NoJobs: true}})
	if got := get[api.NodeSummary](w, "/v1/nodes/summary").Servers; got.Ready != 2 || got.ReadyForJobs != 1 {
		t.Errorf("got %+v, want two ready servers, one of which runs jobs", got)
	}
}

func TestViewsListFewWorkers(t *testing.T) {
	w := fleetWorld(t)
	if top := get[api.Top](w, "/v1/top"); len(top.Nodes) != 1+api.MaxListedWorkers || top.Workers == nil || top.Workers.Nodes != 60 {
		t.Errorf("top lists %d nodes, with the totals %+v", len(top.Nodes), top.Workers)
	}
	page := w.call("GET", "/ui/tables", nil).Body.String()
	if n := strings.Count(page, "<td>worker</td>"); n != 50 || strings.Index(page, "w07") > strings.Index(page, "w00") || !strings.Contains(page, "in total: 60") {
		t.Errorf("the status page lists %d workers:\n%s", n, page)
	}
}

func TestRemovalRevokesAStoppedWorker(t *testing.T) {
	w := fleetWorld(t)
	stop := &fsm.SetNodeStatus{At: start, ID: "w01", Status: model.NodeLeft, By: model.ByAutoscaler}
	w.must(model.OpSetNodeStatus, stop)
	answer[api.Node](t, w.call("POST", "/v1/nodes/w01/remove", api.RemoveNode{By: model.ByAutoscaler}), 200)
	w.must(model.OpSetNodeStatus, stop) // a late repeat
	if n := w.store.Read().Node("w01"); !n.Removed() {
		t.Errorf("the worker still has access: %+v", n)
	}
}
