package httpapi

import (
	"maps"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/auth"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
)

// callable is a secured world with the job "deploy", and the token "hook" for it.
func callable(t *testing.T) *world {
	w, _ := secured(t)
	for _, name := range []string{"deploy", "other"} {
		s := spec(name)
		s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverShell, Command: "deploy ${params.code}"}
		s.Params = []model.Param{{Name: "ref", Default: new("main")}, {Name: "force", Default: new("no")}, {Name: "code", Default: new("x")}}
		s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"ref", "code"}}}
		w.putJob(s, 0)
	}
	w.token(model.Token{Name: "hook", Role: model.RoleCaller, Job: new(key("deploy"))})
	return w
}

func TestACallerCanDoNothingElse(t *testing.T) {
	w := callable(t)
	for _, r := range w.api.table() {
		if r.needs == auth.Anybody || r.needs == auth.Callers {
			continue
		}
		path := strings.NewReplacer("{name}", "deploy", "{id}", "x", "{$}", "").Replace(r.path)
		wantError(t, w.as("hook", strings.Replace(r.method, anyMethod, "POST", 1), path, nil), 403, api.CodeForbidden)
	}
	for _, path := range []string{"/v1/jobs/other/call", "/v1/jobs/deploy/call?namespace=ops", "/v1/jobs/none/call"} {
		wantError(t, w.as("hook", "POST", path, nil), 403, api.CodeForbidden, "may call the job deploy")
	}
	wantError(t, w.as("viewer", "POST", "/v1/jobs/deploy/call", nil), 403, api.CodeForbidden, "is a viewer")
	wantError(t, w.as("hook", "POST", "/v1/jobs/deploy/call", "code=x%3B+id"), 403, api.CodeForbidden, "is a caller", `param "code"`)
}

func TestBodiesOfCalls(t *testing.T) {
	w := callable(t)
	for body, ref := range map[string]string{
		``: "main", `{}`: "main", `{"params": {}}`: "main", `{"ref": null, "code": "x"}`: "main",
		`ref=v1&other=2`:               "v1",
		`{"params": {"ref": "v2"}}`:    "v2",
		"\uFEFF" + `{"ref": 3}` + "\n": "3",
		`{"ref": "refs/heads/数据", "params": {}, "commits": [{"id": 1}]}`: "refs/heads/数据",
	} {
		called := answer[api.Called](t, w.as("hook", "POST", "/v1/jobs/deploy/call", body, "Content-Type", "text/plain"), 201)
		run := w.store.Read().Run(called.RunID)
		if want := map[string]string{"ref": ref, "force": "no", "code": "x"}; run.Trigger != model.TriggerCall || !maps.Equal(run.Params, want) {
			t.Errorf("%s: %s with %v", body, run.Trigger, run.Params)
		}
	}
	wantError(t, w.as("hook", "POST", "/v1/jobs/deploy/call?ref=v1", nil), 400, api.CodeBadRequest, "takes its params from the body")
	if called := answer[api.Called](t, w.as("hook", "POST", "/v1/jobs/deploy/call", `{"ref": "v1", "reff": "v2"}`), 201); !maps.Equal(called.Params, map[string]string{"ref": "v1"}) {
		t.Errorf("the answer has the params %v", called.Params)
	}
	for body, says := range map[string]string{
		`{"params": {"force": "yes"}}`: "allows: ref, code", `{"ref": `: "neither", `[1]`: "neither", `{"ref": {}}`: "use a string",
	} {
		wantError(t, w.as("hook", "POST", "/v1/jobs/deploy/call", body), 400, api.CodeBadRequest, says)
	}
}

func TestACallNeverRunsWithADefaultInPlaceOfItsValue(t *testing.T) {
	w := callable(t)
	for body, says := range map[string]string{
		`tag=v2`:               `the field "tag", but sets none of the trigger's params (ref, code)`,
		`v2`:                   `the field "v2"`,
		`{"ref": null}`:        `the field "ref"`,
		`{"params": ["v2"]}`:   `the field "params"`,
		`ref=v2&force=yes`:     `may not give "force"`,
		payloadForm(`{"a":1}`): `the field "a"`,
	} {
		wantError(t, w.as("hook", "POST", deployCall, body), 400, api.CodeBadRequest, says)
	}
	s := spec("deploy")
	s.Params = []model.Param{{Name: "ref", Default: new("main")}}
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall}}
	w.putJob(s, 0)
	for _, body := range []string{`ref=v2`, `{"ref": "v2"}`} {
		wantError(t, w.as("hook", "POST", deployCall, body), 400, api.CodeBadRequest, `may not give "ref": add it to the params`)
	}
	for run := range w.store.Read().Runs(key("deploy")) {
		t.Errorf("run %s was started", run.ID)
	}
	answer[api.Called](t, w.as("hook", "POST", deployCall, `{"status": "firing"}`), 201)
	answer[api.Called](t, w.as("hook", "POST", deployCall, `{"ref": "refs/heads/x"}`, "X-GitHub-Event", "push"), 201)
}

func TestARepeatedCallIsOneRun(t *testing.T) {
	w := callable(t)
	call := func() string {
		return answer[api.Called](t, w.as("hook", "POST", "/v1/jobs/deploy/call", nil, runs.IdempotencyHeader, "k"), 201).RunID
	}
	byHand := answer[api.Run](t, w.as("admin", "POST", "/v1/jobs/deploy/run", nil, runs.IdempotencyHeader, "k"), 201).ID
	if first, again := call(), call(); first != again || first == byHand {
		t.Errorf("the runs are %s and %s, that of a person is %s", first, again, byHand)
	}
	w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("deploy"), Paused: true})
	wantError(t, w.as("hook", "POST", "/v1/jobs/deploy/call", nil), 409, api.CodeConflict, "is paused")
	w.putJob(spec("deploy"), 0)
	wantError(t, w.as("hook", "POST", "/v1/jobs/deploy/call", nil), 409, api.CodeConflict, "cannot be called")
}

func TestAKeyCannotBeReusedWithOtherParams(t *testing.T) {
	w := callable(t)
	for _, route := range [][2]string{{"hook", deployCall}, {"operator", "/v1/jobs/deploy/run"}} {
		send := func(params string) *httptest.ResponseRecorder {
			return w.as(route[0], "POST", route[1], `{"params": {`+params+`}}`, runs.IdempotencyHeader, "k")
		}
		repeated := func(params string) bool { return answer[map[string]any](t, send(params), 201)["repeated"] == true }
		if repeated(`"ref": "v1"`) || !repeated(`"ref": "v1"`) || !repeated(`"ref": "v1", "code": "x"`) {
			t.Errorf("%s: only the later requests are repeats", route[1])
		}
		for _, params := range []string{`"ref": "v2"`, ``, `"ref": "v1", "code": "y"`} {
			response := send(params)
			wantError(t, response, 422, api.CodeInvalid, "use a new key")
			if strings.Contains(response.Body.String(), "v1") {
				t.Errorf("the error shows a value of the run: %s", response.Body)
			}
		}
	}
	w.putJob(spec("deploy"), 0) // a repeat is compared with the version of its run
	if called := answer[api.Called](t, w.as("hook", "POST", deployCall, "ref=v1", runs.IdempotencyHeader, "k"), 201); !called.Repeated {
		t.Errorf("after an update the response is %+v", called)
	}
}
