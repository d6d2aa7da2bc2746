package httpapi

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// TestRemoveNode: only a node that is gone is removed, again as often as one likes.
func TestRemoveNode(t *testing.T) {
	w := newWorld(t)
	for n := 1; n <= 3; n++ { // the fake cluster says that n3 is down
		w.node(n)
	}
	for name, want := range map[string]int{"n1": 409, "n9": 404, "n3": 200, "id-3": 200} {
		rec := w.call("POST", "/v1/nodes/"+name+"/remove", nil)
		if rec.Code != want {
			t.Errorf("%s: %d %s, want %d", name, rec.Code, rec.Body, want)
		}
		if want == 409 && !strings.Contains(rec.Body.String(), "rota node drain n1") {
			t.Errorf("the refusal does not say what to do: %s", rec.Body)
		}
	}
	if n := w.store.Read().Node("id-3"); n.Status != model.NodeLeft || n.StatusSetBy != model.ActorAnonymous {
		t.Errorf("n3 is %s, set by %s", n.Status, n.StatusSetBy)
	}
	if n := w.store.Read().Node("id-1"); n.Status != model.NodeReady {
		t.Errorf("n1, which was refused, is %s", n.Status)
	}
}

// TestRemovalStands: a node that is gone is not put into use by its name alone.
func TestRemovalStands(t *testing.T) {
	w := newWorld(t)
	for n := 3; n <= 5; n++ { // n5 is in contact
		w.node(n)
		w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: fmt.Sprint("id-", n), Status: model.NodeLeft})
	}
	for _, status := range []string{"ready", "draining"} {
		body := json.RawMessage(`{"status":"` + status + `"}`)
		wantError(t, w.call("PUT", "/v1/nodes/n3/status", body), 409, api.CodeConflict, "start the agent")
	}
	if n := w.store.Read().Node("id-3"); n.Status != model.NodeLeft {
		t.Errorf("n3 is %s", n.Status)
	}
	if rec := w.call("PUT", "/v1/nodes/n5/status", json.RawMessage(`{"status":"ready"}`)); rec.Code != 200 {
		t.Errorf("n5, which is in contact: %d %s", rec.Code, rec.Body)
	}
	rec := w.call("PUT", "/v1/nodes/n9/status", json.RawMessage(`{"status":"ready"}`))
	wantError(t, rec, 404, api.CodeNotFound, "rota nodes")
	if strings.Contains(rec.Body.String(), "namespace") {
		t.Errorf("a node has no namespace: %s", rec.Body)
	}
}
