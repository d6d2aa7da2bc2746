package cli

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const childID = "01JN000000000000000000CHLD"

// pipelineRun returns a run with a task in each state that pipelines add.
func pipelineRun() api.Run {
	run := api.Run{Time: at(-time.Hour), Timezone: "Asia/Tokyo", WorkspaceNode: "n1", Run: model.Run{
		ID: waitingID, Namespace: "default", Job: "nightly", Version: 2, State: model.RunRunning, Opened: true, StartedAt: at(-time.Minute),
		Trigger: model.TriggerJob, UpstreamRunID: "01JN00000000000000000PARNT", Caller: &model.Caller{Task: "qa", Depth: 1},
		Workspace: &model.Workspace{ID: "w1", Node: "id-1"},
	}}
	add := func(name, driver string, state model.TaskState, shard api.Shard) *api.Task {
		shard.RunID, shard.Task = run.ID, name
		run.Tasks = append(run.Tasks, api.Task{RunTask: model.RunTask{Name: name, State: state, Shards: 1}, WaitDriver: driver, Items: []api.Shard{shard}})
		return &run.Tasks[len(run.Tasks)-1]
	}
	begun := model.Attempt{Number: 3, StartedAt: at(-time.Minute)}
	polled := model.Attempt{Number: 7, Node: "n1", StartedAt: at(-time.Minute), EndedAt: at(-time.Minute + time.Second), ExitResult: model.ExitResult{Outcome: model.AttemptNotYet, ExitCode: 1}}
	add("partition", "", model.TaskRunning, api.Shard{Shard: model.Shard{
		State: model.ShardPending, Past: []model.Attempt{polled}, Wait: &model.Wait{Kind: model.WaitPoll, Until: at(time.Minute)},
	}})
	add("qa", model.DriverJob, model.TaskRunning, api.Shard{
		Shard: model.Shard{State: model.ShardPending, Current: begun, Wait: &model.Wait{Kind: model.WaitChild, Job: "qa", RunID: childID}}, Waiting: "waiting for run " + childID,
	}).Child = childID
	add("sign-off", model.DriverApproval, model.TaskRunning, api.Shard{
		Shard: model.Shard{State: model.ShardPending, Current: begun, Wait: &model.Wait{Kind: model.WaitApproval}}, Waiting: "waiting for approval (ship it?)",
	})
	run.Tasks = append(run.Tasks, api.Task{RunTask: model.RunTask{Name: "test", State: model.TaskSkipped, Reason: "its condition is false: params.test"}})
	return run
}

func pipelineJob() api.Job {
	return api.Job{Job: model.Job{Namespace: "default", Name: "nightly", Version: 1, UpdatedAt: at(-time.Hour)}, Spec: &model.JobSpec{
		Timezone: "Asia/Tokyo", Workspace: true, Files: []model.File{{Name: "load.py", Content: "pass"}},
		Tasks: []model.Task{
			{
				Name: "dump", Command: "/bin/dump", Args: []string{"${expr.0}"}, When: "${expr.1}", Exprs: []model.Expr{{Source: "unixtime(run.time)"}, {Source: "params.n > 1"}},
				Poll: &model.Poll{Every: model.MinPollEvery, Timeout: model.Day}, ExitCodes: &model.ExitCodes{Skip: []int{3, 4}},
			},
			{Name: "qa", Driver: model.DriverJob, Other: &model.OtherJob{Job: "qa", Params: map[string]string{"n": "${expr.0}"}}, Exprs: []model.Expr{{Source: "params.n + 1"}}},
		},
	}}
}

// servePipelines starts a fake agent of the given log format, and returns the requests that would change something.
func servePipelines(t *testing.T) <-chan string {
	requests := make(chan string, 10)
	record := func(response any) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			requests <- r.URL.Path[strings.LastIndex(r.URL.Path, "/")+1:] + " " + strings.TrimSpace(string(body))
			answer(200, response)(w, r)
		}
	}
	delayed := api.Run{Run: model.Run{ID: waitingID, Namespace: "default", Job: "nightly", State: model.RunPending, WakeAt: at(2 * time.Hour)}}
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/runs/{id}":                       answer(200, pipelineRun()),
		"GET /v1/runs/01JN000000000000000000CHLD": answer(200, failedRun()),
		"GET /v1/runs/{id}/logs":                  func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "from the called run\n") },
		"GET /v1/jobs/nightly":                    answer(200, pipelineJob()),
		"DELETE /v1/jobs/nightly":                 answer(200, api.Empty{}),
		"POST /v1/jobs/nightly/run":               record(delayed),
		"POST /v1/jobs/nightly/backfill":          record(api.Backfilled{}),
		"POST /v1/runs/{id}/retry":                record(pipelineRun()),
		"POST /v1/runs/{id}/tasks/sign-off/{do}":  record(pipelineRun()),
		"POST /v1/runs/{id}/retry/plan": record(model.RetryPlan{RunID: waitingID, FromVersion: 1, ToVersion: 2, Tasks: []model.TaskRetry{
			{Name: "fetch", Action: model.RetryKeeps, Reason: "it succeeded", Changed: true},
			{Name: "hosts", Action: model.RetryMarks},
		}, Unstarted: map[string][]model.UnstartedStep{"hosts": {{RunID: "01CHILD", Job: "host", For: "b", Task: "start"}}}, NewWorkspace: "its node has left"}),
	})
	return requests
}

func TestAPlainRetryPointsToThePlanOfAnUpdate(t *testing.T) {
	requests := servePipelines(t)
	got := execute(t.Context(), "", "retry", waitingID)
	if !strings.Contains(got.stderr, `--update --dry-run" shows whether`) || len(requests) != 2 { // the plan, and the retry
		t.Errorf("got %v after %d requests", got, len(requests))
	}
}

func TestARetryWarnsOfAnEmptyWorkspace(t *testing.T) {
	args := []string{"retry", waitingID, "--update", "--from-task", "a", "--from-task", "b"}
	requests := servePipelines(t)
	got := execute(t.Context(), "", args...)
	if !strings.Contains(got.stdout, "resumed with version 2") || !strings.Contains(got.stderr, "an empty workspace, because its node has left") || len(requests) != 2 {
		t.Fatalf("got %v", got)
	}
	for _, route := range []string{"plan", "retry"} {
		if request, want := <-requests, route+` {"update":true,"from_tasks":["a","b"]}`; request != want {
			t.Errorf("sent %s, want %s", request, want)
		}
	}
}

func TestMarkUnstartedListsTheSteps(t *testing.T) {
	args := []string{"retry", waitingID, "--mark-done", "hosts", "--mark-unstarted"}
	const steps = " these steps, which never ran:\n  start in run 01CHILD (job host, for b)\n"
	requests := servePipelines(t)
	if got := execute(t.Context(), "", append(args, "--dry-run")...); !strings.Contains(got.stdout, "would pass"+steps) {
		t.Fatalf("the dry run: %v", got)
	}
	if request := <-requests; request != `plan {"mark_done":["hosts"],"mark_unstarted":true}` {
		t.Errorf("sent %s", request)
	}
	if got := execute(t.Context(), "", args...); !strings.Contains(got.stderr, "has passed"+steps) {
		t.Errorf("the retry: %v", got)
	}
}

func TestGoldenMarkedTask(t *testing.T) {
	run := pipelineRun()
	failed := model.Attempt{Number: 1, StartedAt: at(-time.Hour), EndedAt: at(-time.Hour), ExitResult: model.ExitResult{Outcome: model.AttemptFailed, ExitCode: 1}, Tail: []byte("old")}
	run.Tasks = []api.Task{{
		RunTask: model.RunTask{Name: "migrate", State: model.TaskSucceeded, Shards: 1, Failed: 1, Reason: "marked as done by ada", MarkedDone: &model.DoneMark{By: "ada", At: at(-time.Minute)}},
		Items:   []api.Shard{{Shard: model.Shard{Task: "migrate", State: model.ShardFailed, Current: failed}}},
	}}
	serve(t, map[string]http.HandlerFunc{"GET /v1/runs/{id}": answer(200, run)})
	golden(t, "status with a marked task", execute(t.Context(), "", "status", waitingID).String())
}

func TestPipelineRequests(t *testing.T) {
	for _, c := range []struct{ args, request, output string }{
		{"run nightly --time 2026-03-01", `run {"time":"2026-03-01"}`, waitingID},
		{"run nightly --in 2h", `run {"at":"2h0m0s"}`, "will start at"},
		{"run nightly --at 2030-01-01T00:00:00Z", `run {"at":"2030-01-01T00:00:00Z"}`, "rota cancel"},
		{"retry " + waitingID + " --dry-run", "plan {}", "--from-task fetch would repeat it"},
		{"retry " + waitingID + " --dry-run --mark-done a --mark-done b", `plan {"mark_done":["a","b"]}`, "would continue"},
		{"approve " + waitingID + " --comment ok", `approve {"comment":"ok","attempt":3}`, "Approved task sign-off"},
		{"reject " + waitingID + " sign-off", `reject {"attempt":3}`, "Rejected task sign-off"},
		{"backfill nightly --from 2h --param a=1", `backfill {"params":{"a":"1"}}`, "Queued"},
	} {
		requests := servePipelines(t)
		if got := execute(t.Context(), "", strings.Fields(c.args)...); got.code != 0 || !strings.Contains(got.stdout, c.output) || len(requests) != 1 {
			t.Errorf("%s: %v", c.args, got)
		} else if request := <-requests; request != c.request {
			t.Errorf("%s: sent %s, want %s", c.args, request, c.request)
		}
	}
}

func TestPipelineFlagsAreChecked(t *testing.T) {
	requests := servePipelines(t)
	for _, args := range []string{
		"run nightly --time soon", "run nightly --time=", "run nightly --at 18:00 --in 1h", "run nightly --in 0s", "run nightly --at=",
		"retry R --update --latest", "retry R --dry-run --task a", "retry R --from-task a --shard 1", "retry R --dry-run --wait", "retry R --from-task=",
		"retry R --mark-done a --latest", "retry R --mark-done a --task b", "retry R --mark-done=", "retry R --mark-unstarted",
		"backfill nightly --param a=1", "backfill nightly --from 2h --param a", "approve",
	} {
		if got := execute(t.Context(), "", strings.Fields(args)...); got.code != app.ExitUsage || len(requests) != 0 {
			t.Errorf("%s: %v", args, got)
		}
	}
}

func TestGoldenPipelines(t *testing.T) {
	servePipelines(t)
	for name, args := range map[string]string{
		"status of a pipeline": "status " + waitingID, "job with pipeline settings": "job nightly",
		"logs of a call": "logs " + waitingID + " qa",
	} {
		golden(t, name, execute(t.Context(), "", strings.Fields(args)...).String())
	}
}
