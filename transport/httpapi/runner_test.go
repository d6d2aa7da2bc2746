package httpapi

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func (w *world) runner(name string, jobs ...model.JobKey) {
	w.t.Helper()
	w.token(model.Token{Name: name, Role: model.RoleRunner, Jobs: jobs})
}

func (w *world) startAs(name, job string, body any, header ...string) api.Run {
	w.t.Helper()
	return answer[api.Run](w.t, w.as(name, "POST", "/v1/jobs/"+job+"/run", body, header...), http.StatusCreated)
}

// TestARunnerReadsOnlyItsJobsAndRuns reads every route, so it also covers routes that are opened to runners later.
func TestARunnerReadsOnlyItsJobsAndRuns(t *testing.T) {
	w := newTwoTeams(t)
	w.lenient = true
	neighbor := spec("zqneighbor")
	neighbor.After = []string{"job"}
	w.putJob(neighbor, 0)
	w.runner("sam", key("job"))
	own := w.startAs("sam", "job", nil).ID
	others := []string{w.own, w.other, w.manual("zqneighbor", 300)}
	for _, r := range w.api.table() {
		for i, job := range []string{"job", "zqjob", "zqneighbor"} {
			for _, query := range []string{"", "?namespace=*", "?namespace=zqteam", "?used_by=true&recent=5"} {
				if r.method != "GET" {
					continue
				}
				path := fillPath(r.path, job, others[i]) + query
				status, body := w.read("sam", path)
				if status == http.StatusOK && (strings.Contains(body, "zq") || strings.Contains(body, "01JN0000") || strings.Contains(r.path, "{id}")) {
					t.Errorf("a runner reads too much in %s: %.300s", path, body)
				}
			}
		}
	}
	for _, path := range []string{"/v1/jobs", "/v1/jobs/job", "/v1/runs", "/v1/runs/" + own} {
		if status, body := w.read("sam", path); status != http.StatusOK || !strings.Contains(body, `"job"`) {
			t.Errorf("%s: %d %s", path, status, body)
		}
	}
}

func TestARunnerChangesOnlyItsOwnRuns(t *testing.T) {
	w, _ := secured(t)
	w.putJob(shellJob("root", "echo ${params.p}", "d"), 0)
	w.putJob(spec("b"), 0)
	w.runner("sam", key("a"))
	w.runner("kim", key("a"))
	forbidden := func(path string, body any, text string) {
		t.Helper()
		wantError(t, w.as("sam", "POST", path, body), http.StatusForbidden, api.CodeForbidden, text)
	}
	forbidden("/v1/jobs/b/run", nil, "it can start a,")
	forbidden("/v1/jobs/a/run", json.RawMessage(`{"params": {"p": "x; id"}}`), `param "p"`)
	forbidden("/v1/jobs/a/run", api.StartRun{Time: "2026-01-01"}, "only an operator")

	run := w.startAs("sam", "a", nil, "Idempotency-Key", "k").ID
	if again, other := w.startAs("sam", "a", nil, "Idempotency-Key", "k").ID, w.startAs("kim", "a", nil, "Idempotency-Key", "k").ID; again != run || other == run {
		t.Errorf("the key of run %s gives its owner run %s, and another runner run %s", run, again, other)
	}
	wantError(t, w.as("kim", "POST", "/v1/runs/"+run+"/cancel", nil), http.StatusNotFound, api.CodeNotFound)
	forbidden("/v1/runs/"+run+"/cancel", api.CancelRun{Force: true}, "without force")
	answer[api.Run](t, w.as("sam", "POST", "/v1/runs/"+run+"/cancel", nil), http.StatusOK)
	forbidden("/v1/runs/"+run+"/retry", nil, "is a runner")

	w.must(model.OpSetPaused, &fsm.SetPaused{At: start, Job: key("a"), Paused: true})
	wantError(t, w.as("sam", "POST", "/v1/jobs/a/run", nil), http.StatusConflict, api.CodeConflict, "only an operator may start it")
}

func TestNamedApprovers(t *testing.T) {
	w, access := secured(t)
	w.node(1)
	w.token(model.Token{Name: "lead", Role: model.RoleViewer, Groups: []string{"leads"}})
	w.runner("ann", key("elsewhere"))
	w.runner("sam", key("gate"))
	task := model.Task{Driver: model.DriverApproval, Approvers: []string{"group:leads", "ann"}}
	for i, who := range []string{"lead", "ann"} {
		run := w.waitingRun("gate", i, task)
		path := "/v1/runs/" + run + "/tasks/main/"
		for _, verb := range []string{"approve", "reject"} {
			for _, other := range []string{"viewer", "operator", "admin"} {
				wantError(t, w.as(other, "POST", path+verb, nil), http.StatusForbidden, api.CodeForbidden, "only by group:leads, ann")
			}
			wantError(t, w.as("sam", "POST", path+verb, nil), http.StatusNotFound, api.CodeNotFound)
			claim := w.call("POST", path+verb, nil, "Authorization", "Bearer key", api.HeaderUser, "ann")
			wantError(t, claim, http.StatusForbidden, api.CodeForbidden, "use a token, or sign in")
		}
		if got := answer[api.Run](t, w.as(who, "POST", path+"approve", nil), http.StatusOK); got.State != model.RunSucceeded {
			t.Errorf("after the approval of %s, the run is %s", who, got.State)
		}
	}
	access.required.Store(false)
	answer[api.Run](t, w.call("POST", "/v1/runs/"+w.waitingRun("gate", 3, task)+"/tasks/main/approve", nil, api.HeaderUser, "ann"), http.StatusOK)
}

func TestWhoeverAskedForARunCannotApproveIt(t *testing.T) {
	w, _ := secured(t)
	w.node(1)
	job := spec("a")
	job.Params = []model.Param{{Name: "ref", Default: new("v1")}}
	job.Tasks[0] = model.Task{Name: "main", Driver: model.DriverApproval, Timeout: model.Day, ExcludeStarter: true}
	w.putJob(job, 0)
	ask := func(run string, excluded ...string) (path string) {
		t.Helper()
		if w.store.Read().Shard(run, "main", 0).Wait == nil {
			w.arm(run, 1)
			w.ended(run)
		}
		path = "/v1/runs/" + run
		for _, who := range excluded {
			wantError(t, w.as(who, "POST", path+"/tasks/main/approve", nil), http.StatusForbidden, api.CodeForbidden, "another person")
			task := answer[api.Run](t, w.as(who, "GET", path, nil), http.StatusOK).Tasks[0]
			if task.MayNotApprove == "" || !task.MayReject || len(task.Request.RequestedBy) != len(excluded) || task.Request.Params["ref"] != "v1" {
				t.Errorf("%s sees the task as %+v with the request %+v", who, task, task.Request)
			}
		}
		return path
	}
	run := w.startAs("operator", "a", nil).ID
	path := ask(run, "operator")
	answer[api.Run](t, w.as("operator", "POST", path+"/tasks/main/reject", nil), http.StatusOK)
	answer[api.Run](t, w.as("applier", "POST", path+"/retry", nil), http.StatusOK)
	ask(run, "operator", "applier")
	answer[api.Run](t, w.as("admin", "POST", path+"/cancel", nil), http.StatusOK)
	latest := answer[api.Run](t, w.as("applier", "POST", path+"/retry", api.RetryRun{Latest: true}), http.StatusOK).ID
	answer[api.Run](t, w.as("admin", "POST", ask(latest, "operator", "applier")+"/tasks/main/approve", nil), http.StatusOK)
}
