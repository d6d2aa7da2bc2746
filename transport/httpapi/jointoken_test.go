package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
)

func joinToken() model.Token {
	return model.Token{Name: "farm", Role: model.RoleWorker, Namespaces: []string{"*"}}
}

// enroll registers a worker with the token of joinToken. Its ID is its name.
func (w *world) enroll(name string) {
	w.t.Helper()
	text, _ := model.ParseToken(tokenText("farm"))
	w.must(model.OpRegisterWorker, &fsm.RegisterWorker{At: start, ID: name, Token: text.ID, Worker: model.WorkerDescription{
		Name: name, Incarnation: 1, Host: "h", Capacity: 10, Format: model.Format,
	}})
}

func TestCreateJoinToken(t *testing.T) {
	w, access := secured(t)
	w.pin(strings.Repeat("p", 26))
	const decomposed, composed = "zu\u0308rich", "z\u00fcrich"
	body := api.CreateToken{
		Name: "farm", Role: model.RoleWorker, Namespaces: []string{decomposed}, Digest: model.TokenDigest("x"),
		Place: &model.WorkerPlace{Region: decomposed, Zone: decomposed, Labels: map[string]string{decomposed: decomposed, composed: ""}},
	}
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 400, api.CodeBadRequest, "given twice")
	delete(body.Place.Labels, composed)
	access.required.Store(false)
	wantError(t, w.as("admin", "POST", "/v1/tokens", body), 409, api.CodeConflict, "secured cluster", "rota secure")
	access.required.Store(true)
	made := answer[api.NewToken](t, w.as("admin", "POST", "/v1/tokens", body), 201)
	want := &model.WorkerPlace{Region: composed, Zone: composed, Labels: map[string]string{composed: composed}}
	if diff := cmp.Diff(want, made.Place); diff != "" || made.Namespaces[0] != composed {
		t.Errorf("namespaces %q, place (-want +got):\n%s", made.Namespaces, diff)
	}
}

func TestJoinTokenGivesNoAccess(t *testing.T) {
	w := withSessions(t, testCluster, SignIn{})
	w.token(joinToken())
	path := strings.NewReplacer("{$}", "", "{name}", "x", "{id}", "01AAAAAA", "{run}", "x", "{task}", "x", "{shard}", "0", "{attempt}", "1")
	for _, row := range w.api.table() {
		if row.needs == auth.Anybody {
			continue
		}
		method := row.method
		if method == anyMethod {
			method = "POST"
		}
		if rec := w.as("farm", method, path.Replace(row.path), nil); rec.Code != http.StatusForbidden {
			t.Errorf("%s %s: %d %s", method, row.path, rec.Code, rec.Body)
		}
	}
	if rec := w.postLogin(tokenText("farm"), ""); rec.Code != http.StatusForbidden || cookieOf(rec) != "" || !strings.Contains(rec.Body.String(), "join token") {
		t.Errorf("sign-in: %d %v %s", rec.Code, rec.Header(), rec.Body)
	}
}

func TestRevokingJoinTokenCountsItsWorkers(t *testing.T) {
	w, _ := secured(t)
	w.token(joinToken())
	for _, name := range []string{"w1", "w2", "w3"} {
		w.enroll(name)
	}
	w.must(model.OpSetNodeStatus, &fsm.SetNodeStatus{At: start, ID: "w3", Status: model.NodeLeft})
	if got := answer[api.RevokedToken](t, w.as("admin", "DELETE", "/v1/tokens/farm", nil), 200); got.Workers != 2 || got.RevokedAt == 0 {
		t.Errorf("got %+v, want a revoked token with 2 workers", got)
	}
}

func TestRemoveWorkerThatIsInContact(t *testing.T) {
	w, _ := secured(t)
	w.token(joinToken())
	w.enroll("w1")
	for range 2 {
		if got := answer[api.Node](t, w.as("admin", "POST", "/v1/nodes/w1/remove", api.RemoveNode{}), 200); got.Status != model.NodeLeft {
			t.Errorf("the worker is %s", got.Status)
		}
	}
	wantError(t, w.as("admin", "PUT", "/v1/nodes/w1/status", api.NodeStatus{Status: model.NodeReady}), 409, api.CodeConflict, "worker w1 was removed")
}
