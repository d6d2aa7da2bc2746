package httpapi

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
)

func invoicing() model.JobSpec {
	job := spec("a")
	job.History.Runs = 1
	job.Params = []model.Param{{Name: "n", Default: new("")}, {Name: "password", Default: new(""), Sensitive: true}}
	return job
}

func (w *world) startWithKey(key string, body api.StartRun) *httptest.ResponseRecorder {
	return w.call("POST", "/v1/jobs/a/run", body, runs.IdempotencyHeader, key)
}

// pushOutOfMemory ends a run, and later ones until it has left memory.
func (w *world) pushOutOfMemory(run string) {
	w.t.Helper()
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	for range 3 {
		w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: answer[api.Run](w.t, w.call("POST", "/v1/jobs/a/run", nil), 201).ID})
	}
	if w.store.Read().Run(run) != nil {
		w.t.Fatalf("run %s is still in memory", run)
	}
}

func TestAKeyRefusesEveryDifference(t *testing.T) {
	param := func(name, value string) map[string]json.RawMessage {
		return map[string]json.RawMessage{name: json.RawMessage(`"` + value + `"`)}
	}
	requests := []api.StartRun{
		{}, {At: "2h"}, {At: "3h"}, {Time: "2026-01-01"}, {Time: "2026-01-02"}, {Time: "2026-01-01", Again: true}, {Time: "2026-01-01", At: "2h"},
		{Params: param("n", "1")}, {Params: param("n", "2")},
		{Params: param("password", "one-secret")}, {Params: param("password", "another-secret")},
	}
	for i, first := range requests {
		w := pipelineWorld(t)
		w.putJob(invoicing(), 0)
		run := answer[api.Run](t, w.startWithKey("k", first), 201).ID
		w.advance(time.Minute)
		refusesOthers := func() {
			for j, other := range requests {
				if j != i {
					wantError(t, w.startWithKey("k", other), http.StatusUnprocessableEntity, api.CodeInvalid, run)
				}
			}
		}
		refusesOthers()
		if again := answer[api.Run](t, w.startWithKey("k", first), 201); again.ID != run || !again.Repeated {
			t.Errorf("%+v: the repetition of run %s is %s", first, run, again.ID)
		}
		w.pushOutOfMemory(run)
		refusesOthers()
		wantError(t, w.startWithKey("k", first), http.StatusConflict, api.CodeEnded, run, "no new run") // this server has no archive
	}
}

func TestAKeyOutlastsItsJob(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(invoicing(), 0)
	first := answer[api.Run](t, w.startWithKey("k", api.StartRun{}), 201).ID
	answer[map[string]any](t, w.call("DELETE", "/v1/jobs/a", nil), 200)
	w.putJob(invoicing(), 0)
	wantError(t, w.startWithKey("k", api.StartRun{}), http.StatusConflict, api.CodeEnded, first)

	w.must(model.OpForgetKeys, &fsm.ForgetKeys{At: start.Add(2 * model.Day), Namespace: "default", Keep: model.KeyLifetime})
	if second := answer[api.Run](t, w.startWithKey("k", api.StartRun{}), 201); second.ID == first || second.Repeated {
		t.Errorf("the new job has taken over run %s", first)
	}
}

func TestANewKeyIsRefusedAtTheLimit(t *testing.T) {
	w := pipelineWorld(t)
	w.api.limits.Keys = 2
	w.putJob(invoicing(), 0)
	first := answer[api.Run](t, w.startWithKey("k1", api.StartRun{}), 201).ID
	answer[api.Run](t, w.startWithKey("k2", api.StartRun{}), 201)
	wantError(t, w.startWithKey("k3", api.StartRun{}), http.StatusConflict, api.CodeQuota, "2 idempotency keys", "no run was started")
	if again := answer[api.Run](t, w.startWithKey("k1", api.StartRun{}), 201); again.ID != first {
		t.Errorf("the repetition of run %s is %s", first, again.ID)
	}
	answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", nil), 201)
}
