package httpapi

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/mask"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func nodesNamed(names ...string) *model.NodeSelection { return &model.NodeSelection{Names: names} }

func TestASelectionIsCheckedAndKept(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	w.node(2)
	w.putJob(spec("a"), 0)
	const path = "/v1/jobs/a/run"
	wantError(t, w.as("operator", "POST", path, json.RawMessage(`{"nodes": {"names": []}}`)), http.StatusBadRequest, api.CodeBadRequest)
	wantError(t, w.as("operator", "POST", path, json.RawMessage(`{"nodes": {"labels": {"role": ""}}}`)), http.StatusUnprocessableEntity, api.CodeInvalid)
	wantError(t, w.as("operator", "POST", path, api.StartRun{Nodes: nodesNamed("n9")}), http.StatusUnprocessableEntity, api.CodeInvalid, `no node "n9"`)
	if w.proposed.Load() != 0 {
		t.Fatal("a refused request has reached the log")
	}
	run := w.startAs("operator", "a", api.StartRun{Nodes: nodesNamed("n2")}, "Idempotency-Key", "k").ID
	wantError(t, w.as("operator", "POST", path, nil, "Idempotency-Key", "k"), http.StatusUnprocessableEntity, api.CodeInvalid, "other nodes")
	for _, retry := range []api.RetryRun{{}, {Latest: true}} {
		w.arm(run, 2)
		w.failed(run)
		got := answer[api.Run](t, w.as("operator", "POST", "/v1/runs/"+run+"/retry", retry), http.StatusOK)
		if !got.Selection.Chosen().Equal(nodesNamed("n2")) {
			t.Errorf("after the retry %+v, the selection is %+v", retry, got.Selection)
		}
	}
}

func TestAnAdHocCommandNeedsTheRightToApplyIt(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	w.must(model.OpApplyDeclared, &model.ApplyDeclared{Defaults: []model.NamespaceDefaults{
		{Namespace: "default", Defaults: model.Defaults{Retry: model.Retry{Attempts: 3}, Timeout: model.Day}},
	}})
	for _, path := range []string{"/v1/commands", "/v1/commands/plan"} {
		command := api.RunCommand{Args: []string{"id"}, AllNodes: true}
		wantError(t, w.as("operator", "POST", path, command), http.StatusForbidden, api.CodeForbidden)
		wantError(t, w.as("applier", "POST", path+"?namespace=ops", command), http.StatusForbidden, api.CodeForbidden)
		command.User = "root"
		wantError(t, w.as("applier", "POST", path, command), http.StatusForbidden, api.CodeForbidden, "only as www")
		command.AllNodes = false
		wantError(t, w.as("admin", "POST", path, command), http.StatusBadRequest, api.CodeBadRequest, "nodes or all_nodes")
	}
	command := api.RunCommand{Args: []string{"echo", "${secret.db}"}, Nodes: nodesNamed("n1")}
	if plan := answer[api.RunNodes](t, w.as("applier", "POST", "/v1/commands/plan", command), http.StatusOK); len(plan.Items) != 1 || w.proposed.Load() != 0 {
		t.Errorf("the plan is %+v, after %d proposals", plan, w.proposed.Load())
	}
	run := answer[api.Run](t, w.as("applier", "POST", "/v1/commands", command), http.StatusCreated)
	job := w.store.Read().Spec(&run.Run)
	if task := job.Tasks[0]; task.User != "www" || task.Retry.Attempts != 0 || task.Timeout != model.Day || len(job.Secrets()) > 0 {
		t.Errorf("the task is %+v", task)
	}
	if jobs := answer[api.JobList](t, w.as("admin", "GET", "/v1/jobs", nil), http.StatusOK); len(jobs.Items) > 0 {
		t.Errorf("an export or a prune would find %+v", jobs.Items)
	}
}

func TestAnAdHocCommandIsCheckedLikeAJob(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	for want, command := range map[string]api.RunCommand{
		"remove the &":                       {Script: "sleep 9 &"},
		"started line 1 with &":              {Args: []string{"sh", "-c", "sleep 9 &"}},
		"set --parallel (max_parallel)":      {Script: "id", MaxFailures: new(0)},
		"as one argument, which is a script": {Args: []string{"ls", "|", "wc"}},
		"$HOME is not expanded: give the":    {Args: []string{"ls", "$HOME"}},
		"is a command line: give the":        {Args: []string{"ls -l", "/"}},
		"divide its braces":                  {Script: "grep '{{ ds }}' dag.py"},
	} {
		command.AllNodes = true
		for _, path := range []string{"/v1/commands", "/v1/commands/plan"} {
			rec := w.as("admin", "POST", path, command)
			wantError(t, rec, http.StatusUnprocessableEntity, api.CodeInvalid, want)
			if body := rec.Body.String(); strings.Contains(body, "driver") || strings.Contains(body, "literal(") || strings.Contains(body, "params.") {
				t.Errorf("the advice is for a job file: %s", body)
			}
		}
	}
	command := api.RunCommand{Args: []string{"sh", "-c", "[[ -e /tmp ]]"}, AllNodes: true}
	plan := answer[api.RunNodes](t, w.as("admin", "POST", "/v1/commands/plan", command), http.StatusOK)
	run := answer[api.Run](t, w.as("admin", "POST", "/v1/commands", command), http.StatusCreated)
	if len(run.Warnings) != 1 || !strings.HasSuffix(run.Warnings[0], "use bash") || !slices.Equal(plan.Warnings, run.Warnings) {
		t.Errorf("the warnings are %q, and in the plan %q", run.Warnings, plan.Warnings)
	}
}

func TestACommandWaitsOnlyBrieflyForALostNode(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	stopAfter := func() model.Duration {
		run := answer[api.Run](t, w.as("admin", "POST", "/v1/commands", api.RunCommand{Script: "id", Nodes: nodesNamed("n1")}), http.StatusCreated)
		return w.store.Read().Spec(&run.Run).Tasks[0].StopAfter
	}
	if got := stopAfter(); got != model.Duration(40*time.Second) {
		t.Errorf("stop_after is %s", got)
	}
	w.must(model.OpApplyDeclared, &model.ApplyDeclared{Defaults: []model.NamespaceDefaults{{Namespace: "default", Defaults: model.Defaults{StopAfter: model.Day}}}})
	if got := stopAfter(); got != model.Day {
		t.Errorf("with a default of the namespace, stop_after is %s", got)
	}
}

func TestTheInputOfACommandIsNeverShown(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	command := api.RunCommand{Script: "cat >/etc/key", AllNodes: true, Stdin: strings.Repeat("x", api.MaxCommandInput+1)}
	wantError(t, w.as("admin", "POST", "/v1/commands", command), http.StatusBadRequest, api.CodeBadRequest, "stdin has more than")
	command.Stdin = "hunter22"
	run := answer[api.Run](t, w.as("admin", "POST", "/v1/commands", command), http.StatusCreated)
	job, ofRun := "/v1/jobs/"+run.Job, "/v1/runs/"+run.ID
	for _, path := range []string{
		job, job + "/versions", job + "/source", job + "/diff?from=1&to=1", job + "/definition", ofRun, ofRun + "/tasks/command/values", "/v1/runs", "/v1/audit",
	} {
		if rec := w.as("admin", "GET", path, nil); rec.Code != http.StatusOK || strings.Contains(rec.Body.String(), command.Stdin) {
			t.Errorf("%s: %d %s", path, rec.Code, rec.Body)
		}
	}
	if files := w.store.Read().Spec(&run.Run).Tasks[0].Files; files[0].Content != command.Stdin {
		t.Errorf("the nodes get %+v", files)
	}
}

func TestASensitiveParamIsNeverRepeated(t *testing.T) {
	const password = "hunter22"
	w, _ := secured(t)
	w.node(1)
	job := spec("a")
	job.Params = []model.Param{{Name: "password", Default: new(""), Sensitive: true, Pattern: "[a-z0-9]*"}, {Name: "url", Default: new("")}}
	job.Triggers = []model.Trigger{{Kind: model.TriggerCall, Params: []string{"password"}}}
	job.RunOverlap = model.OverlapAllow
	w.putJob(job, time.Hour)
	with := func(value string) json.RawMessage {
		return json.RawMessage(`{"params": {"password": "` + value + `", "url": "db://ann:` + value + `@host"}}`)
	}
	run := w.startAs("admin", "a", with(password)).ID
	w.arm(run, 1)
	w.failed(run)
	for _, c := range []struct {
		request string
		body    any
		status  int
	}{
		{"POST /v1/jobs/a/run", with(password + "!"), http.StatusUnprocessableEntity},
		{"POST /v1/jobs/a/run", with("abc"), http.StatusUnprocessableEntity},
		{"POST /v1/jobs/a/backfill?from=-3h", with(password), http.StatusUnprocessableEntity},
		{"POST /v1/jobs/a/call", map[string]string{"password": password}, http.StatusCreated},
		{"POST /v1/runs/" + run + "/retry", api.RetryRun{Latest: true}, http.StatusOK},
		{"GET /v1/runs", nil, http.StatusOK},
		{"GET /v1/runs/" + run + "/tasks/main/values", nil, http.StatusOK},
		{"GET /v1/audit", nil, http.StatusOK},
	} {
		method, path, _ := strings.Cut(c.request, " ")
		if rec := w.as("admin", method, path, c.body); rec.Code != c.status || strings.Contains(rec.Body.String(), password) {
			t.Errorf("%s: %d %s", c.request, rec.Code, rec.Body)
		}
	}
	for run := range w.store.Read().Runs(key("a")) {
		if got := run.ExactParams()["password"]; got != password {
			t.Errorf("the tasks of run %s get %q", run.ID, got)
		}
	}
}

// runCommandAndLabel makes a successful request to the routes for ad hoc commands and for labels.
func (w *world) runCommandAndLabel(succeed func(method, path string, body any) *httptest.ResponseRecorder) {
	w.token(model.Token{Name: "farm", Role: model.RoleWorker, Namespaces: []string{"*"}})
	token, _ := model.ParseToken(tokenText("farm"))
	worker := model.WorkerDescription{Name: "w1", Incarnation: 1, Host: "host", Capacity: 100, Format: model.Format}
	w.must(model.OpRegisterWorker, &fsm.RegisterWorker{At: start, ID: "w1", Token: token.ID, Worker: worker})
	succeed("POST", "/v1/nodes/w1/labels", api.NodeLabels{Set: map[string]string{"role": "web"}})
	command := api.RunCommand{Script: "uptime", Nodes: &model.NodeSelection{Labels: map[string]string{"role": "web"}}}
	succeed("POST", "/v1/commands/plan", command)
	succeed("POST", "/v1/commands", command)
}

func TestAnUpdateCannotMakeAStoredValueSensitive(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	job := spec("a")
	job.Params = []model.Param{{Name: "password", Required: true}}
	w.putJob(job, 0)
	run := w.startAs("admin", "a", json.RawMessage(`{"params": {"password": "hunter22"}}`)).ID
	job.Params[0].Sensitive = true
	w.putJob(job, 0)
	wantError(t, w.as("admin", "POST", "/v1/runs/"+run+"/update", nil), http.StatusConflict, api.CodeConflict, "is now sensitive")
	w.arm(run, 1)
	w.failed(run)
	wantError(t, w.as("admin", "POST", "/v1/runs/"+run+"/retry", api.RetryRun{Update: true}), http.StatusConflict, api.CodeConflict, "is now sensitive")
	if latest := answer[api.Run](t, w.as("admin", "POST", "/v1/runs/"+run+"/retry", api.RetryRun{Latest: true}), http.StatusOK); latest.Params["password"] != mask.Marker {
		t.Errorf("the new run shows %v", latest.Params)
	}
}

func TestAnIdempotencyKeyIsForOneTime(t *testing.T) {
	w, _ := secured(t)
	w.putJob(spec("a"), 0)
	for _, at := range []string{"2026-01-01", "2026-01-01T09:00", "2h"} {
		if first, again := w.startAs("admin", "a", api.StartRun{Time: at}, "Idempotency-Key", at), w.startAs("admin", "a", api.StartRun{Time: at}, "Idempotency-Key", at); first.ID != again.ID {
			t.Errorf("%s: a repeat has started another run", at)
		}
		other := w.as("admin", "POST", "/v1/jobs/a/run", api.StartRun{Time: "2026-01-02"}, "Idempotency-Key", at)
		wantError(t, other, http.StatusUnprocessableEntity, api.CodeInvalid, "another time")
	}
}

func TestARetryDoesNotExcuseANamedNode(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	w.node(2)
	job := spec("a", "main", "check")
	for i := range job.Tasks {
		job.Tasks[i].Shards = &model.Shards{PerNode: true}
	}
	w.putJob(job, 0)
	run := w.startAs("admin", "a", api.StartRun{Nodes: nodesNamed("n1", "n2")}).ID
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	job.Tasks[0].Constraints = []model.Constraint{{Attribute: "name", Value: "n1"}}
	w.putJob(job, 0)
	wantError(t, w.as("admin", "POST", "/v1/runs/"+run+"/retry", api.RetryRun{Latest: true}), http.StatusConflict, api.CodeConflict, "node n2 was selected")
}

func TestACommandDoesNotWaitForANodeThatIsDown(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	w.node(3) // the fake cluster reports it as down
	command := api.RunCommand{Args: []string{"id"}, AllNodes: true}
	if plan := answer[api.RunNodes](t, w.as("admin", "POST", "/v1/commands/plan", command), http.StatusOK); plan.Items[1].Status != model.NodeDown {
		t.Errorf("the plan is %+v", plan)
	}
	command.AllNodes, command.Nodes = false, nodesNamed("n3")
	wantError(t, w.as("admin", "POST", "/v1/commands", command), http.StatusConflict, api.CodeConflict, "no selected node is ready")
}
