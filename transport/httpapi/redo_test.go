package httpapi

import (
	"net/http"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestARetryOfASuccessStartsANewRunOfSomeTasks(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("a"), time.Minute)
	first := w.fire("a", 1)
	w.started(first)
	w.ended(first)
	path, body := "/v1/runs/"+first+"/retry", api.RetryRun{FromTasks: []string{"main"}}
	wantError(t, w.call("POST", path, nil), http.StatusConflict, api.CodeConflict, "--from-task")
	wantError(t, w.call("POST", path, api.RetryRun{FromTasks: []string{"mian"}}), http.StatusUnprocessableEntity, api.CodeInvalid, `no task "mian"`)
	if plan := answer[model.RetryPlan](t, w.call("POST", path+"/plan", body), http.StatusOK); !plan.NewRun || plan.RunID != first {
		t.Errorf("the plan is %+v", plan)
	}
	if run := answer[api.Run](t, w.call("POST", path, body), http.StatusOK); run.ID == first || run.Side || run.Part.Source != first {
		t.Errorf("the new run is %+v", run.Run)
	}
}

func TestAPartThatLeavesOutAnAncestorNeedsKeep(t *testing.T) {
	w, job := healthyWorld(t), spec("a")
	load := job.Tasks[0]
	load.Name, load.DependsOn = "load", []string{"main"}
	job.Tasks = append(job.Tasks, load)
	w.putJob(job, 0)
	body := api.StartRun{FromTasks: []string{"load"}}
	for _, path := range []string{"/v1/jobs/a/run/plan", "/v1/jobs/a/run"} {
		wantError(t, w.call("POST", path, body), http.StatusConflict, api.CodeConflict, "choose task main too; otherwise add --keep")
	}
	body.Keep = true
	if run := answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", body), http.StatusCreated); run.Part == nil {
		t.Errorf("the run is %+v", run.Run)
	}
}

func TestAPartOfADryRunIsRefusedOnceItsParamIsGone(t *testing.T) {
	w, job := healthyWorld(t), spec("a")
	job.Params = []model.Param{{Name: "dry_run", Default: new("no")}}
	w.putJob(job, 0)
	id := answer[api.Run](t, w.call("POST", "/v1/jobs/a/run", `{"params": {"dry_run": "yes"}}`), http.StatusCreated).ID
	w.arm(id, 1)
	w.ended(id)
	w.putJob(spec("a"), 0)
	wantError(t, w.call("POST", "/v1/runs/"+id+"/retry", api.RetryRun{FromTasks: []string{"main"}}), http.StatusConflict, api.CodeConflict, `"dry_run"`)
}

func TestARunnerCannotStartAPartOfAJob(t *testing.T) {
	w, _ := secured(t)
	w.putJob(spec("a"), 0)
	w.runner("sam", key("a"))
	for _, body := range []api.StartRun{{Tasks: []string{"main"}}, {FromTasks: []string{"main"}}} {
		wantError(t, w.as("sam", "POST", "/v1/jobs/a/run", body), http.StatusForbidden, api.CodeForbidden, "only an operator")
	}
}

func TestContradictoryAnswersAreRefused(t *testing.T) {
	w := newWorld(t)
	w.putJob(spec("a"), 0)
	tasks := model.Answer{FromTasks: []string{"main"}}
	wantError(t, w.call("POST", "/v1/heal?from=-1h&undone=true&again=true", model.Answer{Keep: true}), http.StatusBadRequest, api.CodeBadRequest, "again")
	wantError(t, w.call("POST", "/v1/heal?from=-1h&undone=true", tasks), http.StatusUnprocessableEntity, api.CodeInvalid, "one job")
	wantError(t, w.call("POST", "/v1/heal?from=-1h&undone=true&job=a", model.Answer{FromTasks: []string{"x"}}), http.StatusUnprocessableEntity, api.CodeInvalid, `no task "x"`)
	wantError(t, w.call("POST", "/v1/jobs/a/backfill?from=-1h", tasks), http.StatusBadRequest, api.CodeBadRequest, "requires again or failed")
	wantError(t, w.call("POST", "/v1/heal?from=-1h&undone=true", model.Answer{Done: true, Keep: true}), http.StatusBadRequest, api.CodeBadRequest, "runs nothing")
	wantError(t, w.call("POST", "/v1/jobs/a/backfill?from=-1h&again=true", model.Answer{Done: true}), http.StatusBadRequest, api.CodeBadRequest, "runs nothing")
	wantError(t, w.call("POST", "/v1/jobs/a/run", api.StartRun{Keep: true}), http.StatusBadRequest, api.CodeBadRequest, "requires tasks")
}
