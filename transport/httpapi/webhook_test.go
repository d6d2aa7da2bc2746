package httpapi

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const deployCall = "/v1/jobs/deploy/call"

func payloadForm(event string) string { return "payload=" + url.QueryEscape(event) }

func TestWebhooksSetParams(t *testing.T) {
	push := `{"ref": "refs/tags/v2", "before": "00", "after": "a1", "commits": [{"message": "a&b=c; 100%"}]}`
	large := `{"padding": "` + strings.Repeat("x", 3*model.MaxRunParamBytes) + `", "ref": "refs/tags/v2"}`
	for name, c := range map[string]struct{ header, event, body, ref string }{
		"GitHub form":          {"X-GitHub-Event", "push", payloadForm(push), "refs/tags/v2"},
		"large GitHub form":    {"X-GitHub-Event", "push", payloadForm(large), "refs/tags/v2"},
		"GitHub JSON":          {"X-GitHub-Event", "push", push, "refs/tags/v2"},
		"GitLab":               {"X-Gitlab-Event", "Tag Push Hook", push, "refs/tags/v2"},
		"Gitea form":           {"X-Gitea-Event", "push", payloadForm(push), "refs/tags/v2"},
		"event without ref":    {"X-GitHub-Event", "push", payloadForm(`{"action": "opened"}`), ""},
		"field beside payload": {body: payloadForm(push) + "&ref=v3", ref: "v3"},
		"payload of text":      {body: "payload=hello&ref=v3", ref: "v3"},
		"params and comment":   {body: `{"params": {"ref": "v2"}, "comment": "x"}`, ref: "v2"},
		"unrelated params":     {body: `{"params": {"page": 1}, "ref": "v2"}`, ref: "v2"},
		"same value twice":     {body: `{"params": {"ref": "v2"}, "ref": "v2"}`, ref: "v2"},
	} {
		w := callable(t)
		called := answer[api.Called](t, w.as("hook", "POST", deployCall, c.body, cmp.Or(c.header, "X-Other"), c.event), 201)
		if got := w.store.Read().Run(called.RunID).Params["ref"]; got != c.ref {
			t.Errorf("%s: ref is %q, want %q", name, got, c.ref)
		}
		if warns := len(called.Warnings) > 0; warns != (c.ref == "") {
			t.Errorf("%s: the warnings are %q", name, called.Warnings)
		}
	}
	w := callable(t)
	for body, says := range map[string]string{
		`{"params": {"reff": "v2"}, "comment": "x"}`: `may not give "reff"`,
		`{"params": {"force": "yes"}, "ref": "v2"}`:  `may not give "force"`,
		`{"params": {"ref": "v1"}, "ref": "v2"}`:     "remove one of them",
		payloadForm(`{"ref": `):                      "not a valid JSON object",
	} {
		wantError(t, w.as("hook", "POST", deployCall, body), 400, api.CodeBadRequest, says)
	}
	wantError(t, w.as("hook", "POST", deployCall, payloadForm(`{"code": "x; id"}`)), 403, api.CodeForbidden, `param "code"`)
}

func TestAParamNamedPayloadReceivesTheField(t *testing.T) {
	w, s := callable(t), spec("deploy")
	s.Params = []model.Param{{Name: "payload", Default: new("")}}
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"payload"}}}
	w.putJob(s, 0)
	for _, value := range []string{`{"payload": 1}`, `{not JSON`} {
		if called := answer[api.Called](t, w.as("hook", "POST", deployCall, payloadForm(value)), 201); called.Params["payload"] != value {
			t.Errorf("%s: the params are %v", value, called.Params)
		}
	}
}

func TestTestDeliveriesStartNoRun(t *testing.T) {
	w := callable(t)
	giteaTest := `{"ref": "refs/heads/main", "before": "a1", "after": "a1"}`
	for _, c := range [][3]string{
		{"X-GitHub-Event", "ping", `{"hook_id": 1}`},
		{"X-GitHub-Event", "ping", payloadForm(`{"hook_id": 1}`)},
		{"X-Gitea-Event", "push", giteaTest},
		{"X-Gitea-Event", "push", payloadForm(giteaTest)},
	} {
		if called := answer[api.Called](t, w.as("hook", "POST", deployCall, c[2], c[0], c[1]), 200); called.RunID != "" || called.Ignored == "" {
			t.Errorf("%q: the response is %+v", c, called)
		}
	}
	for run := range w.store.Read().Runs(key("deploy")) {
		t.Errorf("run %s was started", run.ID)
	}
	ping := []string{"X-GitHub-Event", "ping"}
	wantError(t, w.as("hook", "POST", "/v1/jobs/other/call", nil, ping...), 403, api.CodeForbidden)
	wantError(t, w.as("admin", "POST", "/v1/jobs/none/call", nil, ping...), 404, api.CodeNotFound)
	w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("deploy"), Paused: true})
	if called := answer[api.Called](t, w.as("hook", "POST", deployCall, nil, ping...), 200); len(called.Warnings) != 1 {
		t.Errorf("the warnings for a paused job are %q", called.Warnings)
	}
	w.putJob(spec("deploy"), 0)
	wantError(t, w.as("hook", "POST", deployCall, nil, ping...), 409, api.CodeConflict, "cannot be called")
}

func TestADeletedBranchStartsOnlyJobsThatAskForIt(t *testing.T) {
	w := callable(t)
	deletion := `{"ref": "refs/heads/old", "before": "a1", "after": "` + strings.Repeat("0", 40) + `"}`
	pushes := [][3]string{
		{"X-GitHub-Event", "push", deletion},
		{"X-Gitlab-Event", "Push Hook", deletion + " "},
		{"X-Gitea-Event", "push", payloadForm(deletion)},
	}
	for _, c := range pushes {
		if called := answer[api.Called](t, w.as("hook", "POST", deployCall, c[2], c[0], c[1]), 200); called.RunID != "" || called.Ignored == "" {
			t.Errorf("%q: the response is %+v", c, called)
		}
	}
	answer[api.Called](t, w.as("hook", "POST", deployCall, "ref=v1&after=0"), 201) // not from a Git service

	s := spec("deploy")
	s.Params = []model.Param{{Name: "deleted", Default: new("false")}}
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"deleted"}}}
	w.putJob(s, 0)
	for _, c := range pushes {
		if called := answer[api.Called](t, w.as("hook", "POST", deployCall, c[2], c[0], c[1]), 201); called.Params["deleted"] != "true" {
			t.Errorf("%q: the params are %v", c, called.Params)
		}
	}
}

func TestGitLabsSecretTokenAuthenticatesOnlyCalls(t *testing.T) {
	w := callable(t)
	answer[api.Called](t, w.call("POST", deployCall, nil, "X-Gitlab-Token", tokenText("hook")), 201)
	answer[api.Called](t, w.as("hook", "POST", deployCall, nil, "X-Gitlab-Token", "for a proxy"), 201)
	wantError(t, w.call("POST", deployCall, nil, "X-Gitlab-Token", "wrong"), 401, api.CodeUnauthorized)
	wantError(t, w.call("GET", "/v1/jobs", nil, "X-Gitlab-Token", tokenText("admin")), 401, api.CodeUnauthorized)
}

func TestAPauseHoldsTheEventsOfGitServices(t *testing.T) {
	for _, overlap := range []string{model.OverlapQueue, model.OverlapForbid, model.OverlapAllow, model.OverlapReplace} {
		w, s := callable(t), spec("deploy")
		s.RunOverlap, s.Params = overlap, []model.Param{{Name: "ref", Default: new("main")}}
		s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"ref"}}}
		w.putJob(s, 0)
		pause, resume := "/v1/jobs/deploy/pause", "/v1/jobs/deploy/resume"
		if overlap == model.OverlapAllow {
			pause, resume = "/v1/pause?namespace=default&binding", "/v1/resume?namespace=default"
		}
		answer[map[string]any](t, w.as("admin", "POST", pause, nil), 200)
		wantError(t, w.as("hook", "POST", deployCall, "ref=v1"), 409, api.CodeConflict)
		for i := range fsm.MaxQueuedRuns {
			called := answer[api.Called](t, w.as("hook", "POST", deployCall, fmt.Sprintf("ref=v%d", i), "X-GitHub-Event", "push"), 201)
			if !called.Held || !w.store.Read().Run(called.RunID).Held {
				t.Fatalf("%s: call %d is not held: %+v", overlap, i, called)
			}
		}
		wantIgnored(t, w.as("hook", "POST", deployCall, "ref=last", "X-GitHub-Event", "push"), "cannot hold more than 100")
		if e := fsm.First(w.store.Read().RefusedCalls(key("deploy"))); e == nil || e.Subject != "last" {
			t.Errorf("%s: the last refusal is %+v", overlap, e)
		}
		released := answer[struct {
			Calls []api.HeldCall `json:"released_calls"`
		}](t, w.as("admin", "POST", resume, nil), 200).Calls
		if len(released) != fsm.MaxQueuedRuns {
			t.Fatalf("%s: %d calls were released", overlap, len(released))
		}
		for i, call := range released {
			if run := w.store.Read().Run(call.RunID); run.Held || run.State.Ended() || call.Params["ref"] != fmt.Sprintf("v%d", i) {
				t.Fatalf("%s: call %d is %+v, and its run is %+v", overlap, i, call, run)
			}
		}
	}
}

func TestRefusedCallsLeaveATrace(t *testing.T) {
	w, s := callable(t), spec("deploy")
	s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "echo", Args: []string{"${params.ref}"}}
	s.Params = []model.Param{{Name: "ref", Required: true}}
	s.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"ref"}}}
	w.putJob(s, 0)
	for range 3 {
		wantIgnored(t, w.as("hook", "POST", deployCall, `{"ref": "refs/heads/fix/#12"}`, "X-GitHub-Event", "push"), `param "ref"`)
	}
	wantError(t, w.as("hook", "POST", deployCall, "hunter2"), 400, api.CodeBadRequest)
	index := w.store.Index()
	wantError(t, w.call("POST", deployCall, "ref=v1"), 401, api.CodeUnauthorized)
	wantError(t, w.as("viewer", "POST", deployCall, "ref=v1"), 403, api.CodeForbidden)
	wantError(t, w.as("hook", "POST", "/v1/jobs/other/call", "ref=v1"), 403, api.CodeForbidden)
	if w.store.Index() != index {
		t.Error("a caller without the right to the job has written to the log")
	}
	events := answer[api.List[model.ClusterEvent]](t, w.as("viewer", "GET", "/v1/cluster-events?kinds=call_refused", nil), 200).Items
	if len(events) != 2 || strings.Contains(events[0].Text, "hunter2") || !strings.Contains(events[1].Text, "for refs/heads/fix/#12 started no run (3 times)") {
		t.Errorf("the events are %+v", events)
	}
	why := strings.Join(answer[api.Why](t, w.as("viewer", "GET", "/v1/jobs/deploy/why", nil), 200).Lines, "\n")
	if !strings.Contains(why, "A call for refs/heads/fix/#12 at ") {
		t.Errorf("why says:\n%s", why)
	}
	for i := range 1100 {
		w.must(model.OpNoteRefusedCall, &fsm.NoteRefusedCall{At: start, Job: key("deploy"), Ref: fmt.Sprint(i)})
	}
	if n := len(slices.Collect(w.store.Read().RefusedCalls(key("deploy")))); n != 1000 {
		t.Errorf("%d refusals are kept", n)
	}
}
