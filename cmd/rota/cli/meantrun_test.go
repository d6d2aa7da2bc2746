package cli

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAJobStandsForItsOnlyCandidate(t *testing.T) {
	var runs []model.Run
	ofRun := func(w http.ResponseWriter, r *http.Request) {
		if id := r.PathValue("id"); id == "load" {
			refuse(400, api.CodeBadRequest, "not an ID")(w, r)
		} else {
			run := pipelineRun()
			run.ID = id
			if id == "busy" {
				run.Tasks = nil
			}
			answer(200, run)(w, r)
		}
	}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/{id}": ofRun, "POST /v1/runs/{id}/{do...}": ofRun, "GET /v1/jobs/load": answer(200, pipelineJob()),
		"GET /v1/runs": func(w http.ResponseWriter, r *http.Request) {
			q := r.URL.Query()
			answer(200, api.List[model.Run]{Items: slices.DeleteFunc(slices.Clone(runs), func(run model.Run) bool {
				return q.Get("namespace") != "data" || q.Has("state") && !strings.Contains(q.Get("state"), string(run.State))
			})})(w, r)
		},
	})
	running, busy := model.Run{ID: "one", State: model.RunRunning}, model.Run{ID: "busy", State: model.RunRunning}
	failed, fixed := model.Run{ID: "bad", State: model.RunFailed}, model.Run{ID: "good", State: model.RunSucceeded}
	other := model.Run{ID: "other", State: model.RunFailed, Params: map[string]string{"customer": "b"}}
	for _, tt := range []struct {
		command string
		runs    []model.Run
		code    int
		want    string
	}{
		{"cancel", []model.Run{{ID: "next", State: model.RunPending, ScheduledAt: at(1e9)}, running, failed}, 0, "Run one of"},
		{"cancel", []model.Run{running, busy}, 1, "name one by its ID: one (running"},
		{"cancel", []model.Run{failed}, 1, "job data/load has no recent run that is active"},
		{"approve", []model.Run{busy, running}, 1, `nothing was approved: check the run, and then run "rota approve one `},
		{"reject", []model.Run{busy, running}, 0, "of run one "},
		{"retry", []model.Run{failed, fixed, {ID: "old", State: model.RunFailed}}, 0, "Run bad of"},
		{"retry", []model.Run{failed, fixed, other}, 1, "other (failed"},
	} {
		runs = tt.runs
		if got := execute(t.Context(), "", tt.command, "data/load"); got.code != tt.code || !strings.Contains(got.String(), tt.want) {
			t.Errorf("%s: want exit code %d and %q, got %v", tt.command, tt.code, tt.want, got)
		}
	}
}

func TestFailedRunsMentionOtherNamespaces(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"GET /v1/runs": func(w http.ResponseWriter, r *http.Request) {
		runs := []model.Run{{ID: failedID, Namespace: "default"}}
		if r.URL.Query().Get("namespace") == api.AllNamespaces {
			runs = append(runs, model.Run{Namespace: "payroll"})
		}
		answer(200, api.List[model.Run]{Items: runs})(w, r)
	}})
	for args, mentions := range map[string]bool{"runs --failed": true, "runs --failed --csv": true, "runs": false} {
		if got := execute(t.Context(), "", strings.Fields(args)...); got.code != 0 || strings.Contains(got.stderr, "payroll") != mentions {
			t.Errorf("%s: got %v", args, got)
		}
	}
}
