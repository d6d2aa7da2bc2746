package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

const carriedRun = "01JN0000000000000000000001"

// shellJob returns job a with one shell task, and a param p that has the given default.
func shellJob(user, command, fallback string) model.JobSpec {
	job := spec("a")
	job.Params = []model.Param{{Name: "p", Default: &fallback}}
	job.Tasks[0] = model.Task{Name: "main", Driver: model.DriverShell, Command: command, User: user}
	return job
}

// TestAdminDoesNotCarryAnOperatorsParamIntoCode moves a run through versions of its job. Only the last move may fail.
func TestAdminDoesNotCarryAnOperatorsParamIntoCode(t *testing.T) {
	const data, code, value = `echo "$ROTA_PARAM_P"`, "echo ${params.p}", "x; id"
	given := map[string]string{"p": value}
	for name, c := range map[string]struct {
		given         map[string]string
		versions      []model.JobSpec
		update, retry int
	}{
		"data becomes code":          {given, []model.JobSpec{shellJob("root", data, "d"), shellJob("root", code, "d")}, 409, 409},
		"code gains a user":          {given, []model.JobSpec{shellJob("www", code, "d"), shellJob("root", code, "d")}, 409, 409},
		"an operator's default":      {nil, []model.JobSpec{shellJob("www", code, value), shellJob("root", code, "d")}, 409, 200},
		"that default, in two steps": {nil, []model.JobSpec{shellJob("www", data, value), shellJob("root", data, "d"), shellJob("root", code, "d")}, 409, 200},
		"data stays data":            {given, []model.JobSpec{shellJob("www", data, "d"), shellJob("root", data, "d")}, 200, 200},
		"an admin's value":           {given, []model.JobSpec{shellJob("root", code, "d"), shellJob("www", code, "d")}, 200, 200},
		"an admin's default":         {nil, []model.JobSpec{shellJob("root", code, value), shellJob("root", code, "d")}, 200, 200},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := secured(t)
			w.putJob(c.versions[0], 0)
			w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: carriedRun, Job: key("a"), Params: c.given})
			last := len(c.versions) - 1
			for _, between := range c.versions[1:last] {
				w.putJob(between, 0)
				answer[api.Run](t, w.as("admin", "POST", "/v1/runs/"+carriedRun+"/update", nil), http.StatusOK)
			}
			w.putJob(c.versions[last], 0)
			if rec := w.as("admin", "POST", "/v1/runs/"+carriedRun+"/update", nil); rec.Code != c.update {
				t.Errorf("update: %d %s", rec.Code, rec.Body)
			}
			w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: carriedRun})
			if rec := w.as("admin", "POST", "/v1/runs/"+carriedRun+"/retry", api.RetryRun{Latest: true}); rec.Code != c.retry {
				t.Errorf("retry --latest: %d %s", rec.Code, rec.Body)
			}
		})
	}
}

// pickAndUse returns job a, whose second task runs the output of the first.
func pickAndUse(user string) model.JobSpec {
	job := shellJob(user, "pick", "d")
	job.Tasks = append(job.Tasks, model.Task{Name: "use", DependsOn: []string{"main"}, Driver: model.DriverShell, Command: "echo ${tasks.main.output}", User: user})
	return job
}

func TestUpdateDoesNotCarryOutputsToAnotherUser(t *testing.T) {
	for _, format := range []int{model.FeatureTrustedUpdates.Format() - 1, model.Format} {
		w := newWorld(t)
		w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: format})
		w.node(1)
		w.putJob(pickAndUse("www"), 0)
		run := w.manual("a", 1)
		w.arm(run, 1)
		w.report(run, fsm.AttemptReport{Kind: fsm.ReportEnded, StartedAt: start, EndedAt: start + 1, ExitResult: model.ExitResult{Outcome: model.AttemptSucceeded}, Output: "x; id"})
		w.putJob(pickAndUse("root"), 0)
		if rec := w.call("POST", "/v1/runs/"+run+"/update", nil); rec.Code != http.StatusConflict || !strings.Contains(rec.Body.String(), "runs as root") {
			t.Errorf("format %d: %d %s", format, rec.Code, rec.Body)
		}
		// The request may have been checked before the task began, so Apply checks again where the format allows it.
		if _, _, err := w.Try(model.OpUpdateRun, &fsm.UpdateRun{At: start, ID: run, Version: 2}); (err != nil) != model.FeatureTrustedUpdates.InFormat(format) {
			t.Errorf("format %d: Apply: %v", format, err)
		}
		same := pickAndUse("www")
		same.Description = "the same user"
		w.putJob(same, 0)
		answer[api.Run](t, w.call("POST", "/v1/runs/"+run+"/update", nil), http.StatusOK)
	}
}

func TestUpdateDoesNotDropAParamThatMayBeInAnOutput(t *testing.T) {
	w, _ := secured(t)
	job := pickAndUse("root")
	job.Tasks[1].Command, job.Tasks[1].Env = "use", map[string]string{"TEXT": "${tasks.main.output}"}
	w.putJob(job, 0)
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: carriedRun, Job: key("a"), Params: map[string]string{"p": "x; id"}})
	job = pickAndUse("root")
	job.Params = nil
	w.putJob(job, 0)
	if rec := w.as("operator", "POST", "/v1/runs/"+carriedRun+"/update", nil); rec.Code != http.StatusConflict || !strings.Contains(rec.Body.String(), "no longer has the param") {
		t.Errorf("%d %s", rec.Code, rec.Body)
	}
}

func TestRetryKeepsAParamMasked(t *testing.T) {
	w, _ := secured(t)
	w.putJob(shellJob("www", "true", "d"), 0)
	exact := map[string]string{"p": "pw=hunter2"}
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: carriedRun, Job: key("a"), Params: exact, Masked: &model.MaskedParams{
		Exact: exact, Shown: map[string]string{"p": "pw=(redacted)"}, Secrets: []string{"hunter2"},
	}})
	w.putJob(shellJob("www", "false", "d"), 0)
	updated := answer[api.Run](t, w.as("operator", "POST", "/v1/runs/"+carriedRun+"/update", nil), http.StatusOK)
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: carriedRun})
	retried := answer[api.Run](t, w.as("operator", "POST", "/v1/runs/"+carriedRun+"/retry", api.RetryRun{Latest: true}), http.StatusOK)
	for _, run := range []api.Run{updated, retried} {
		if stored := w.store.Read().Run(run.ID).ExactParams(); run.Params["p"] != "pw=(redacted)" || stored["p"] != exact["p"] {
			t.Errorf("shown %q, exact %q", run.Params, stored)
		}
	}
}
