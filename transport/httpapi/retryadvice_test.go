package httpapi

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestWhyConsidersTheCalledJob(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(spec("inner"), 0)
	middle := spec("middle")
	middle.Tasks[0] = model.Task{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "inner"}}
	w.putJob(middle, 0)
	runs := []string{w.waitingRun("a", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "middle"}})}
	for i := range 2 {
		w.decide(runs[i], fsm.WaitCall, "")
		runs = append(runs, w.store.Read().Task(runs[i], "main").Child)
		w.arm(runs[i+1], 1)
		if i == 0 {
			w.ended(runs[1]) // its gate
		}
	}
	w.failed(runs[2])
	w.decide(runs[1], fsm.WaitCollect, "")
	w.decide(runs[0], fsm.WaitCollect, "")
	w.wantWhy("/v1/runs/"+runs[0], "", "To retry it: rota retry "+runs[0])

	w.putJob(spec("inner", "main", "more"), 0)
	for _, id := range runs[:2] {
		w.wantWhy("/v1/runs/"+id, "", "The called job inner has changed", "current version: rota retry "+id+" --update")
	}
	strict := spec("inner")
	strict.Params = []model.Param{{Name: "required"}}
	w.putJob(strict, 0)
	w.wantWhy("/v1/runs/"+runs[1], "", `would fail with the current versions: param "required"`, "After you have corrected")

	middle.Tasks[0].Other = &model.OtherJob{Job: "inner", Params: map[string]string{"required": "x"}}
	w.putJob(middle, 0)
	w.wantWhy("/v1/runs/"+runs[1], "", "To retry it with the current version")

	strict.Params[0].Pattern = "y"
	w.putJob(strict, 0)
	w.wantWhy("/v1/runs/"+runs[1], "", `"x" does not match`)

	strict.Params[0].Default = new("y")
	w.putJob(strict, 0)
	w.wantWhy("/v1/runs/"+runs[1], "", `"x" does not match`, "To retry it with version 1")

	answer[api.Run](t, w.call("POST", "/v1/runs/"+runs[1]+"/retry", api.RetryRun{Update: true}), http.StatusOK)
	w.decide(runs[1], fsm.WaitFail, "refused")
	if got := fmt.Sprint(get[api.Why](w, "/v1/runs/"+runs[1]+"/why").Lines); strings.Contains(got, "To retry it") || !strings.Contains(got, "corrected") {
		t.Errorf("after the updated call was refused: %s", got)
	}

	for i := range model.KeptVersions + 1 {
		w.putJob(model.JobSpec{Namespace: "default", Name: "a", Description: fmt.Sprint(i), History: model.History{Age: model.Day}, Tasks: []model.Task{
			{Name: "main", Driver: model.DriverJob, Other: &model.OtherJob{Job: "middle"}},
		}}, 0)
	}
	w.must(model.OpPruneHistory, &fsm.PruneHistory{At: start, Jobs: []model.JobKey{key("a")}})
	w.wantWhy("/v1/runs/"+runs[0], "", "no longer keeps version 1")

	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: key("inner")})
	for _, id := range runs[:2] {
		w.wantWhy("/v1/runs/"+id, "", "of job middle needs job inner, which is missing")
	}
	plan := answer[model.RetryPlan](t, w.call("POST", "/v1/runs/"+runs[1]+"/retry/plan", nil), http.StatusOK)
	if got := fmt.Sprint(plan.Tasks); !strings.Contains(got, "it needs job inner, which is missing") {
		t.Errorf("the plan is %s", got)
	}
}

func TestWhyConsidersACallThatStartedNoRun(t *testing.T) {
	w, called := pipelineWorld(t), spec("called")
	called.Params = []model.Param{{Name: "p", Pattern: "y"}}
	w.putJob(called, 0)
	run := w.waitingRun("a", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "called", Params: map[string]string{"p": "x"}}})
	w.decide(run, fsm.WaitFail, "refused")
	w.wantWhy("/v1/runs/"+run, "", `"x" does not match`, "After you have corrected")
}

func TestARefusedParameterOfARetryNamesANextStep(t *testing.T) {
	w, _ := secured(t)
	w.putJob(shellJob("root", `echo "$ROTA_PARAM_P"`, "d"), 0)
	run := answer[api.Run](t, w.as("operator", "POST", "/v1/jobs/a/run", json.RawMessage(`{"params": {"p": "x y"}}`)), http.StatusCreated).ID
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	const ending = `start a new run with "rota run --param"`
	for _, c := range []struct {
		pattern string
		oneOf   []string
		status  int
	}{
		{"", nil, http.StatusForbidden},
		{"d", nil, http.StatusUnprocessableEntity},
		{"", []string{"d"}, http.StatusUnprocessableEntity},
	} {
		job := shellJob("root", "echo ${params.p}", "d")
		job.Params[0].Pattern, job.Params[0].OneOf = c.pattern, c.oneOf
		w.putJob(job, 0)
		for _, how := range []api.RetryRun{{Update: true}, {Latest: true}} {
			got := answer[api.Error](t, w.as("operator", "POST", "/v1/runs/"+run+"/retry", how), c.status).Error.Message
			if !strings.HasSuffix(got, ending) {
				t.Errorf("%+v: the error is %q, want the ending %q", how, got, ending)
			}
		}
	}
}

func TestHealthDoesNotNameARepairedRun(t *testing.T) {
	w := pipelineWorld(t)
	w.putJob(shellJob("", "true", "d"), time.Hour)
	finish := func(end func(id string)) {
		for run := range w.store.Read().ActiveRuns(key("a")) {
			w.arm(run.ID, 1)
			end(run.ID)
		}
	}
	unrepaired := w.manual("a", 1)
	finish(w.failed)
	answer[api.Backfilled](t, w.call("POST", "/v1/jobs/a/backfill?from=-3h&to=-2h", nil), http.StatusOK)
	finish(w.failed)
	if got := w.call("GET", "/v1/health", nil).Body.String(); !strings.Contains(got, "in a run for") {
		t.Fatalf("the failed backfill is not named: %s", got)
	}
	for b := range w.store.Read().Backfills(key("a"), 0) {
		answer[api.Run](t, w.call("POST", "/v1/runs/"+b.RunID+"/retry", api.RetryRun{Latest: true}), http.StatusOK)
	}
	finish(w.ended)
	if got := w.call("GET", "/v1/health", nil).Body.String(); strings.Contains(got, "in a run for") || !strings.Contains(got, unrepaired) {
		t.Errorf("want only run %s to be named: %s", unrepaired, got)
	}
}
