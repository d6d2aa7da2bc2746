package cli

import (
	"fmt"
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

func TestTailFallsBackToTheWholeOutputOfAnOlderNode(t *testing.T) {
	run := stateOf(model.RunRunning, true)
	second := run.Tasks[0].Items[0]
	second.Index = 1
	run.Tasks[0].Items = append(run.Tasks[0].Items, second)
	ended := run
	ended.State, ended.EndedAt = model.RunSucceeded, at(0)
	var printed atomic.Bool
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/" + waitingID: func(w http.ResponseWriter, r *http.Request) {
			answer(200, map[bool]api.Run{false: run, true: ended}[printed.Load()])(w, r)
		},
		"GET /v1/runs/" + waitingID + "/logs": func(w http.ResponseWriter, r *http.Request) {
			printed.Store(true)
			if r.URL.Query().Has("since") {
				refuse(409, api.CodeUpgrading, "its version cannot select lines")(w, r)
				return
			}
			fmt.Fprintf(w, "tail=%q\n", r.URL.Query().Get("tail"))
		},
	})
	got := execute(t.Context(), "", "logs", "-f", "--tail", "5", waitingID)
	if got.code != 0 || !strings.Contains(got.stdout, "tail=\"5\"\n") || !strings.HasSuffix(got.stdout, "tail=\"\"\n") {
		t.Errorf("got %v", got)
	}
}
