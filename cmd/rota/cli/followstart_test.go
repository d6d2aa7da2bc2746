package cli

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestRunIsDeletedBeforeAnAttemptHasItsTurn(t *testing.T) {
	var deleted atomic.Bool
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
			if deleted.Load() {
				refuse(404, api.CodeNotFound, "check the name")(w, r)
				return
			}
			answer(200, stateOf(model.RunRunning, true))(w, r)
		},
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
			deleted.Store(true)
			refuse(404, api.CodeNotFound, "check the name")(w, r)
		},
	})
	got := execute(t.Context(), "", "logs", "-f", waitingID)
	if got.code != 1 || !strings.Contains(got.stderr, "its job was deleted") || strings.Contains(got.stderr, "check the name") {
		t.Errorf("got %v", got)
	}
}
