package httpapi

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/events"
	"github.com/rota-scheduler/rota/transport/httpapi/internal/runs"
)

// pipelineWorld returns a world with one node and the newest log format.
func pipelineWorld(t *testing.T) *world {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	w.node(1)
	return w
}

// waitingRun applies a job whose only task waits without a node, and starts a run of it up to that wait.
func (w *world) waitingRun(name string, n int, task model.Task) string {
	w.t.Helper()
	task.Name, task.Timeout = "main", model.Duration(time.Hour)
	w.putJob(model.JobSpec{Namespace: "default", Name: name, Tasks: []model.Task{task}}, 0)
	run := w.manual(name, n)
	if task.When == "" { // a condition is evaluated before the run starts
		w.arm(run, 1)
		w.ended(run)
	}
	return run
}

// decide commits a decision of the leader about the task main.
func (w *world) decide(run string, action fsm.WaitAction, text string) {
	w.t.Helper()
	d := fsm.DecisionOn(w.store.Read().Shard(run, "main", 0), action, text)
	d.Version = 1
	w.must(model.OpDecideWaits, &fsm.DecideWaits{At: start, Decisions: []fsm.WaitDecision{d}})
}

func (w *world) approvalRun(n int) string {
	w.t.Helper()
	run := w.waitingRun(fmt.Sprint("gate", n), n, model.Task{Driver: model.DriverApproval, Message: "ship it?"})
	w.decide(run, fsm.WaitEvaluated, "ship it?")
	return run
}

// decideAndPlan rejects a task, plans a retry, and approves a task.
func (w *world) decideAndPlan(succeed func(method, path string, body any) *httptest.ResponseRecorder) {
	w.t.Helper()
	rejected, approved := w.approvalRun(78), w.approvalRun(79)
	succeed("POST", "/v1/runs/"+rejected+"/tasks/main/reject", api.Decision{Comment: "no"})
	succeed("POST", "/v1/runs/"+rejected+"/retry/plan", api.RetryRun{Update: true})
	succeed("POST", "/v1/jobs/"+w.store.Read().Run(rejected).Job+"/run/plan", api.StartRun{Tasks: []string{"main"}})
	succeed("POST", "/v1/runs/"+approved+"/tasks/main/approve", nil)
}

// wantWhy checks that the explanation at a path has a cause of the given kind, and contains the texts.
func (w *world) wantWhy(path, kind string, texts ...string) {
	w.t.Helper()
	why := get[api.Why](w, path+"/why")
	all := strings.Join(why.Lines, "\n")
	if kind != "" && !why.Cause.Is(kind) {
		w.t.Errorf("the cause is %+v, want the kind %s:\n%s", why.Cause, kind, all)
	}
	for _, text := range texts {
		if !strings.Contains(all, text) {
			w.t.Errorf("the explanation lacks %q:\n%s", text, all)
		}
	}
}

func TestRunAtAGivenTime(t *testing.T) {
	w := pipelineWorld(t)
	job := spec("a")
	job.Timezone = "Europe/Berlin"
	w.putJob(job, 0)
	for text, want := range map[string]string{
		"2026-02-01":                "2026-01-31T23:00:00Z",
		"2026-03-29 02:30":          "2026-03-29T01:00:00Z", // the clocks skip it
		"2025-10-26 02:30":          "2025-10-26T00:30:00Z", // the clocks show it twice
		"02:30":                     "2026-03-01T01:30:00Z",
		"2026-02-01T00:00:00+09:00": "2026-01-31T15:00:00Z",
		"2h":                        "2026-03-01T00:00:00Z",
	} {
		run := answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", api.StartRun{Time: text}), http.StatusCreated)
		if run.Time.Seconds() != want || run.Timezone != job.Timezone || run.Delayed() {
			t.Errorf("%s: run.time is %s in %q, want %s", text, run.Time, run.Timezone, want)
		}
		w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run.ID})
	}
	if fires := get[api.List[model.Fire]](w, "/v1/jobs/a/fires"); len(fires.Items) > 0 {
		t.Errorf("the ledger has rows: %+v", fires.Items)
	}
	for _, bad := range []api.StartRun{{Time: "soon"}, {Time: "1970-01-01T00:00:00Z"}, {At: "now"}, {At: "2026-02-01"}, {At: "x"}} {
		wantError(t, w.call("POST", "/v1/jobs/a/run", bad), http.StatusBadRequest, api.CodeBadRequest)
	}
}

func TestDelayedRun(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(spec("a"), 0)
	before := w.store.Read()
	run := answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", api.StartRun{At: "2h"}, runs.IdempotencyHeader, "k"), http.StatusCreated)
	if due := start.Add(model.Duration(2 * time.Hour)); run.WakeAt != due || run.Time != due || !run.Cause.Is(model.CauseDelayed) {
		t.Errorf("got %+v", run)
	}
	if again := answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", api.StartRun{At: "2h"}, runs.IdempotencyHeader, "k"), http.StatusCreated); again.ID != run.ID {
		t.Errorf("the repeated request has started run %s", again.ID)
	}
	if changes := events.Changes(before, w.store.Read()); len(changes) != 1 || changes[0].Run == nil {
		t.Errorf("events: %+v", changes)
	}
	if list := get[api.List[model.Run]](w, "/v1/runs"); len(list.Items) != 1 || !list.Items[0].Cause.Is(model.CauseDelayed) {
		t.Errorf("runs: %+v", list.Items)
	}
	if job := get[api.Job](w, "/v1/jobs/a"); job.Delayed != 1 || job.NextDelayed.ID != run.ID || job.LastRun != nil || job.Waiting != 0 {
		t.Errorf("job: %+v", job)
	}
	if ready := get[api.Ready](w, "/v1/tasks/ready"); len(ready.Items) != 1 || ready.Items[0].WaitsFor != api.WaitsTime {
		t.Errorf("ready: %+v", ready)
	}
	if top := get[api.Top](w, "/v1/top"); top.WaitingTotal != 0 {
		t.Errorf("top: %+v", top.Waiting)
	}
	w.wantWhy("/v1/jobs/a", model.CauseDelayed, "starts in 2h", "rota cancel "+run.ID)
	if got := answer[api.Run](t, w.call("POST", "/v1/runs/"+run.ID+"/cancel", nil), http.StatusOK); got.State != model.RunCancelled {
		t.Errorf("after the cancellation: %+v", got)
	}
}

func TestRetryWithTheCurrentVersion(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(spec("a"), 0)
	run := w.manual("a", 1)
	w.arm(run, 1)
	w.failed(run)
	job := spec("a", "main", "more")
	job.Tasks[1].DependsOn = []string{"main"}
	w.putJob(job, 0)
	path := "/v1/runs/" + run
	w.wantWhy(path, "", "current version: rota retry "+run+" --update")
	plan := answer[model.RetryPlan](t, w.call("POST", path+"/retry/plan", api.RetryRun{Update: true}), http.StatusOK)
	want := model.RetryPlan{RunID: run, FromVersion: 1, ToVersion: 2, Tasks: []model.TaskRetry{
		{Name: "main", Action: model.RetryContinues, Reason: "it failed"}, {Name: "more", Action: model.RetryAdds, Reason: "it is new"},
	}}
	if diff := cmp.Diff(want, plan); diff != "" {
		t.Error(diff)
	}
	for _, bad := range []api.RetryRun{{Latest: true, Update: true}, {FromTasks: make([]string, api.MaxFromTasks+1)}} {
		wantError(t, w.call("POST", path+"/retry", bad), http.StatusBadRequest, api.CodeBadRequest)
	}
	wantError(t, w.call("POST", path+"/retry?dry_run", nil), http.StatusBadRequest, api.CodeBadRequest, "retry/plan")
	wantError(t, w.call("POST", path+"/retry", api.RetryRun{FromTasks: []string{"more"}}), http.StatusUnprocessableEntity, api.CodeInvalid, "version 1")
	if n := w.proposed.Load(); n != 0 {
		t.Errorf("%d commands were proposed", n)
	}
	got := answer[api.Run](t, w.call("POST", path+"/retry", api.RetryRun{Update: true, FromTasks: []string{"main"}}), http.StatusOK)
	if got.ID != run || got.Version != 2 || got.State.Ended() || len(got.Tasks) != 2 {
		t.Errorf("got %+v", got)
	}
}

func TestMarkDone(t *testing.T) {
	w, _ := secured(t)
	w.putJob(spec("a"), 0)
	run := answer[api.Run](t, w.as("operator", "POST", "/v1/jobs/a/run", nil), http.StatusCreated).ID
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	path, body := "/v1/runs/"+run+"/retry", api.RetryRun{MarkDone: []string{"main", "main"}}
	wantError(t, w.as("viewer", "POST", path, body), http.StatusForbidden, api.CodeForbidden)
	for _, bad := range []api.RetryRun{{Latest: true, MarkDone: body.MarkDone}, {MarkDone: make([]string, api.MaxFromTasks+1)}} {
		wantError(t, w.as("operator", "POST", path, bad), http.StatusBadRequest, api.CodeBadRequest, "mark_done")
	}
	got := answer[api.Run](t, w.as("operator", "POST", path, body), http.StatusOK)
	if mark := got.Tasks[0].MarkedDone; got.State != model.RunSucceeded || mark == nil || !strings.Contains(mark.By, "operator") {
		t.Errorf("got %+v with the mark %+v", got, mark)
	}
	if why := answer[json.RawMessage](t, w.as("viewer", "GET", "/v1/runs/"+run+"/why", nil), http.StatusOK); !strings.Contains(string(why), "marked as done: main") {
		t.Errorf("the explanation is %s", why)
	}
	if audit := answer[json.RawMessage](t, w.as("admin", "GET", "/v1/audit", nil), http.StatusOK); !strings.Contains(string(audit), `marked as done: main"`) {
		t.Errorf("the audit log is %s", audit)
	}
}

// A value that was data in the run's version must not become code through a retry.
func TestRetryWithUpdateChecksParams(t *testing.T) {
	w, _ := secured(t)
	w.putJob(shellJob("root", `echo "$ROTA_PARAM_P"`, "d"), 0)
	body := json.RawMessage(`{"params": {"p": "x; id"}}`)
	run := answer[api.Run](t, w.as("operator", "POST", "/v1/jobs/a/run", body), http.StatusCreated).ID
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	byAdmin := answer[api.Run](t, w.as("admin", "POST", "/v1/jobs/a/run", body), http.StatusCreated).ID
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: byAdmin})
	if v := w.store.Read(); v.Run(run).ParamsTrusted || !v.Run(byAdmin).ParamsTrusted {
		t.Error("want only the admin's params to be trusted")
	}
	w.putJob(shellJob("root", "echo ${params.p}", "d"), 0)
	for _, route := range []string{"/retry", "/retry/plan"} {
		wantError(t, w.as("operator", "POST", "/v1/runs/"+run+route, api.RetryRun{Update: true}), http.StatusForbidden, api.CodeForbidden)
		wantError(t, w.as("admin", "POST", "/v1/runs/"+run+route, api.RetryRun{Update: true}), http.StatusConflict, api.CodeConflict, "an operator may have chosen")
	}
}

func TestApproval(t *testing.T) {
	w, _ := secured(t)
	w.token(model.Token{Name: "other", Role: model.RoleOperator, Namespaces: []string{"web"}})
	w.token(model.Token{Name: "isolated", Role: model.RoleOperator, Namespaces: []string{"web"}, Isolated: true})
	w.node(1)
	path := "/v1/runs/" + w.approvalRun(1) + "/tasks/main/"
	for name, want := range map[string]int{"viewer": http.StatusForbidden, "other": http.StatusForbidden, "isolated": http.StatusNotFound} {
		if rec := w.as(name, "POST", path+"approve", nil); rec.Code != want {
			t.Errorf("%s: %d %s", name, rec.Code, rec.Body)
		}
	}
	wantError(t, w.as("operator", "POST", path+"approve", api.Decision{Comment: "a\nb"}), http.StatusBadRequest, api.CodeBadRequest)
	wantError(t, w.as("operator", "POST", path+"approve", api.Decision{Attempt: 99}), http.StatusConflict, api.CodeConflict)
	run := answer[api.Run](t, w.as("operator", "POST", path+"approve", api.Decision{Comment: "fine"}), http.StatusOK)
	if a := run.Tasks[0].Approval; run.State != model.RunSucceeded || !a.Approved || !strings.Contains(a.By, "operator") || a.Comment != "fine" {
		t.Errorf("the run is %s, with the decision %+v", run.State, a)
	}
	wantError(t, w.as("admin", "POST", path+"reject", nil), http.StatusConflict, api.CodeConflict, "it was approved")
	if audit := w.as("admin", "GET", "/v1/audit?principal=operator", nil).Body.String(); !strings.Contains(audit, "task main: approved") {
		t.Errorf("audit: %s", audit)
	}
}

func TestBackfillWithParams(t *testing.T) {
	w, _ := secured(t)
	w.putJob(shellJob("root", "echo ${params.p}", "d"), time.Hour)
	const path = "/v1/jobs/a/backfill?from=-3h"
	code := json.RawMessage(`{"params": {"p": "x; id"}}`)
	wantError(t, w.as("operator", "POST", path, code), http.StatusForbidden, api.CodeForbidden)
	if rec := w.as("admin", "POST", path, json.RawMessage(`{"params": {"q": 1}}`)); rec.Code < 400 || w.proposed.Load() != 0 {
		t.Errorf("an unknown param: %d %s", rec.Code, rec.Body)
	}
	if done := answer[api.Backfilled](t, w.as("admin", "POST", path, code), http.StatusOK); done.Queued == 0 {
		t.Fatalf("got %+v", done)
	}
	for run := range w.store.Read().Runs(key("a")) {
		if run.Params["p"] == "x; id" && run.ParamsTrusted {
			return
		}
	}
	t.Error("no run has the admin's value")
}

// TestWaitsHaveTheirCauses asks each route that reports waiting work about each kind of wait.
func TestWaitsHaveTheirCauses(t *testing.T) {
	for kind, c := range map[string]struct {
		text  string
		setUp func(w *world) string
	}{
		model.CauseApproval:  {"ship it?", func(w *world) string { return w.approvalRun(1) }},
		model.CauseCondition: {"its condition", func(w *world) string { return w.waitingRun("a", 1, model.Task{Driver: model.DriverNoop, When: "true"}) }},
		model.CauseOtherJob: {"of job child", func(w *world) string {
			w.putJob(spec("child"), 0)
			run := w.waitingRun("a", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}})
			w.decide(run, fsm.WaitCall, "")
			return run
		}},
		model.CausePoll: {"the next poll", func(w *world) string {
			job := shellJob("", "false", "d")
			job.Tasks[0].Poll = &model.Poll{Every: model.MinPollEvery, Timeout: model.Day}
			w.putJob(job, 0)
			run := w.manual("a", 1)
			w.arm(run, 1)
			w.failed(run)
			return run
		}},
	} {
		t.Run(kind, func(t *testing.T) {
			w := pipelineWorld(t)
			id := c.setUp(w)
			w.api.cfg.Clock = func() model.Time { return start.Add(2 * model.LateAfter) }
			w.api = New(w.api.cfg)
			run := get[api.Run](w, "/v1/runs/"+id)
			if got := run.Tasks[0].Items[0].Waiting; !strings.Contains(got, c.text) {
				t.Errorf("the shard waits for %q", got)
			}
			w.wantWhy("/v1/runs/"+id, kind, c.text)
			if ready := get[api.Ready](w, "/v1/tasks/ready?job="+run.Job).Items; len(ready) != 1 || ready[0].WaitsFor != kind || !strings.Contains(ready[0].Reason, c.text) {
				t.Errorf("ready: %+v", ready)
			}
			if top := get[api.Top](w, "/v1/top?job="+run.Job).Waiting; len(top) != 1 || top[0].Weight != 0 || !strings.Contains(top[0].Waiting, c.text) {
				t.Errorf("top: %+v", top)
			}
		})
	}
}

func TestCallerAndChildAreLinked(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(spec("child"), 0)
	id := w.waitingRun("a", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}})
	w.decide(id, fsm.WaitCall, "")
	child := get[api.Run](w, "/v1/runs/"+id).Tasks[0].Child
	w.wantWhy("/v1/runs/"+child, "", "called by task main of run "+id)
	wantError(t, w.call("GET", "/v1/runs/"+id+"/logs?follow", nil), http.StatusNotFound, api.CodeNotFound, "see the output of run "+child)
	if got := get[api.Job](w, "/v1/jobs/child?used_by").UsedBy; !cmp.Equal(got, []string{"a"}) {
		t.Errorf("the job is used by %q", got)
	}
}

func TestWhyExplainsARetryThatWaitsForAPausedJob(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(spec("child"), 0)
	id := w.waitingRun("a", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "child"}})
	w.decide(id, fsm.WaitCall, "")
	child := w.store.Read().Task(id, "main").Child
	w.arm(child, 1)
	w.failed(child)
	w.decide(id, fsm.WaitCollect, "")
	answer[api.Job](t, w.call("POST", "/v1/jobs/child/pause", nil), http.StatusOK)
	answer[api.Run](t, w.call("POST", "/v1/runs/"+id+"/retry", nil), http.StatusOK)
	w.wantWhy("/v1/runs/"+id, model.CauseOtherJob, "waiting to resume run "+child, "rota resume child")
	w.wantWhy("/v1/jobs/child", "", "Runs that are waiting for the resume: 1")
}

func TestWhyNamesAFalseCondition(t *testing.T) {
	w := pipelineWorld(t)
	id := w.waitingRun("a", 1, model.Task{Driver: model.DriverNoop, When: "false"})
	w.decide(id, fsm.WaitSkip, "")
	w.arm(id, 1) // a node starts the run, and the condition is then evaluated again
	w.ended(id)
	w.decide(id, fsm.WaitSkip, "")
	w.wantWhy("/v1/runs/"+id, "", "Task main was skipped: its condition is false")
}

func TestAFailedBackfillIsNotRepeatedWithoutItsParams(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(shellJob("", "true", "real"), time.Hour)
	dry := json.RawMessage(`{"params": {"p": "dry"}}`)
	answer[api.Backfilled](t, w.as("", "POST", "/v1/jobs/a/backfill?from=-3h", dry), http.StatusOK)
	for run := range w.store.Read().ActiveRuns(key("a")) {
		w.arm(run.ID, 1)
		w.failed(run.ID)
	}
	if got := answer[api.Backfilled](t, w.as("", "POST", "/v1/jobs/a/backfill?failed", nil), http.StatusOK); got.Queued != 0 || got.Undecided != 1 {
		t.Errorf("without the params, the response is %+v", got)
	}
	answer[api.Backfilled](t, w.as("", "POST", "/v1/jobs/a/backfill?failed", dry), http.StatusOK)
}

func TestApplyWarnsOfACallThatWouldBeRefused(t *testing.T) {
	w, caller := pipelineWorld(t), spec("caller")
	for value, warned := range map[string]bool{"two words": true, "${run.id}": false} {
		caller.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "a", Params: map[string]string{"p": value}}}
		got := w.put("", "", api.PutJobs{Jobs: []model.JobSpec{shellJob("", "echo ${params.p}", "d"), caller}}).Warnings
		if strings.Contains(strings.Join(got, "\n"), "which will fail") != warned {
			t.Errorf("%s: the warnings are %q", value, got)
		}
	}
}
