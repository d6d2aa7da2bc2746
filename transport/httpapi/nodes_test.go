package httpapi

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestNodeStatusNow: what is out of reach shows so at once, and what was said of
// the node stays known.
func TestNodeStatusNow(t *testing.T) {
	w := newWorld(t)
	for n := 1; n <= 4; n++ { // the fake cluster says that n3 is down and n4 suspect
		w.node(n)
	}
	set := func(n string, status model.NodeStatus) {
		w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: n, Status: status, By: "ann@ops"})
	}
	want := func(n int, status, set model.NodeStatus, health string) {
		t.Helper()
		var list api.List[api.Node]
		if err := json.Unmarshal(w.call("GET", "/v1/nodes", nil).Body.Bytes(), &list); err != nil {
			t.Fatal(err)
		}
		if got := list.Items[n-1]; got.Status != status || got.SetStatus != set || got.Health != health {
			t.Errorf("n%d is %s, set to %s, %s; want %s, %s, %s", n, got.Status, got.SetStatus, got.Health, status, set, health)
		}
	}
	want(1, model.NodeReady, model.NodeReady, "ok")
	if body := w.call("GET", "/v1/nodes", nil).Body.String(); strings.Count(body, `"namesakes":["127.0.0.1:99"]`) != 1 {
		t.Errorf("the namesake of n2 is not listed once: %s", body)
	}
	want(3, model.NodeDown, model.NodeReady, "down")
	want(4, model.NodeSuspect, model.NodeReady, "suspect")
	set("id-3", model.NodeDraining)
	want(3, model.NodeDown, model.NodeDraining, "down")
	set("id-3", model.NodeMaintenance) // it may well be switched off
	want(3, model.NodeMaintenance, model.NodeMaintenance, "down")
}

func TestDrainRequests(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	for body, want := range map[string]model.Node{
		`{"status":"draining","by":"ann@ops"}`:           {Status: model.NodeDraining, StatusSetBy: "ann@ops"},
		`{"status":"draining","deadline":"10m"}`:         {Status: model.NodeDraining, StatusSetBy: model.ActorAnonymous, EvictAt: start.Add(model.Duration(10 * time.Minute))},
		`{"status":"maintenance","by":"x","force":true}`: {Status: model.NodeMaintenance, StatusSetBy: "x", EvictAt: start},
		`{"status":"ready","by":"ann@ops"}`:              {Status: model.NodeReady, StatusSetBy: "ann@ops"},
	} {
		if rec := w.call("PUT", "/v1/nodes/n1/status", json.RawMessage(body)); rec.Code != 200 {
			t.Errorf("%s: %d %s", body, rec.Code, rec.Body)
		}
		n := w.store.Read().Node("id-1")
		if n.Status != want.Status || n.StatusSetBy != want.StatusSetBy || n.EvictAt != want.EvictAt || n.StatusSetAt != start {
			t.Errorf("%s: %+v", body, n)
		}
	}
	for _, body := range []string{
		`{"status":"down"}`, `{"status":"draining","deadline":"-1s"}`, `{"status":"draining","deadline":"9000h"}`,
		`{"status":"draining","deadline":"1s","force":true}`, `{"status":"ready","force":true}`, `{"status":"ready","deadline":"1s"}`,
		`{"status":"draining","by":"` + strings.Repeat("x", 129) + `"}`, `{"status":"draining","by":"a\u0007"}`, `{"status":"draining","soon":1}`,
	} {
		if rec := w.call("PUT", "/v1/nodes/n1/status", json.RawMessage(body)); rec.Code != 400 {
			t.Errorf("%s: %d %s", body, rec.Code, rec.Body)
		}
	}
}

func TestConfirmDead(t *testing.T) {
	w := newWorld(t)
	w.node(1)
	w.node(2)
	for _, tc := range []struct {
		node, body string
		status     int
	}{
		{"n2", `{"by":"ann@ops"}`, 200}, {"n1", `{}`, 409}, {"n9", `{}`, 404}, {"n2", `{"by":"a\u0007"}`, 400}, {"n2", `{"sure":true}`, 400},
	} {
		if rec := w.call("POST", "/v1/nodes/"+tc.node+"/confirm-dead", json.RawMessage(tc.body)); rec.Code != tc.status {
			t.Errorf("%s %s: %d %s, want %d", tc.node, tc.body, rec.Code, rec.Body, tc.status)
		}
	}
	if n := w.store.Read().Node("id-2"); n.DeadBy != "ann@ops" || n.DeadLife != 1 || n.DeadAt != start {
		t.Errorf("%+v", n)
	}
}

func TestAPageOfNodesBuildsOnlyItsRows(t *testing.T) {
	allocations := func(nodes int) float64 {
		w := newWorld(t)
		for n := range nodes {
			w.node(n + 1)
		}
		return testing.AllocsPerRun(3, func() { w.call("GET", "/v1/nodes?per_page=2", nil) })
	}
	if few, many := allocations(10), allocations(500); many > few+250 {
		t.Errorf("%.0f allocations among 500 nodes, %.0f among 10", many, few)
	}
}

func TestStatusIsCreditedToTheCaller(t *testing.T) {
	w, _ := secured(t)
	w.node(2)
	for token, want := range map[string]string{"ann": "ann", model.ByAutoscaler: "token " + model.ByAutoscaler} {
		w.token(model.Token{Name: token, Role: model.RoleAdmin})
		node := answer[api.Node](t, w.as(token, "PUT", "/v1/nodes/n2/status", `{"status":"draining"}`), 200)
		if node.StatusSetBy != want {
			t.Errorf("the drain by token %s is credited to %q", token, node.StatusSetBy)
		}
	}
}
