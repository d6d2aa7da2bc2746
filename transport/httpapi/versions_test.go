package httpapi

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// changeAndRollBack gives the job "told" more versions, and adds one that is due.
func changeAndRollBack(succeed func(method, path string, body any) *httptest.ResponseRecorder) {
	due := spec("due")
	due.Schedules = []model.Schedule{{Every: model.Duration(time.Minute)}}
	succeed("POST", "/v1/plan?with_body", api.PlanRequest{Files: []api.JobFile{{Text: jobFile("told")}}})
	succeed("POST", "/v1/dry-run", api.PutJobs{Jobs: []model.JobSpec{due}})
	succeed("POST", "/v1/print", api.PrintJob{Job: due})
	succeed("POST", "/v1/parse", api.PlanRequest{Files: []api.JobFile{{Name: "a.hcl", Text: `pool "db" { limit = 1 }`}}})
	succeed("PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{spec("told", "other"), due}})
	succeed("POST", "/v1/jobs/told/rollback", nil)
	succeed("GET", "/v1/upcoming?step=10m&group=job", nil)
}

func TestSourcesAreMaskedBeforeTheyAreStored(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	job := spec("a")
	job.Notify = []model.Notify{{Kind: model.NotifyWebhook, On: []string{"failure"}, URL: "http://127.0.0.1/", Secret: "hunter2"}}
	put := api.PutJobs{Jobs: []model.JobSpec{job}, Sources: []model.JobSource{{Text: "job \"a\" {\n notify \"webhook\" { secret = \"hunter2\" }\n}\n"}}}
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs", put), http.StatusOK)
	if text := w.store.Read().Version(key("a"), 1).Source.Text; !strings.Contains(text, `secret = "(redacted)" }`) {
		t.Errorf("stored: %s", text)
	}
	if got := get[api.VersionSource](w, "/v1/jobs/a/source"); got.Form != api.FormBlock || got.Verified || strings.Contains(got.Text, "hunter") {
		t.Errorf("of a block that does not match its spec: %+v", got)
	}
	put.Sources = append(put.Sources, put.Sources...)
	wantError(t, w.call("PUT", "/v1/jobs", put), http.StatusBadRequest, api.CodeBadRequest, "2 sources for 1 jobs")
}

func TestSourceIsShownAfterADefaultHasChanged(t *testing.T) {
	const text = "# Runbook: wiki/nightly\njob \"a\" {\n  task \"t\" {\n    driver  = \"shell\"\n    command = \"echo hi\"\n  }\n}\n"
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	old := model.JobSpec{Namespace: "default", Name: "a", Tasks: []model.Task{{Name: "t", Driver: model.DriverShell, Command: "echo hi"}}}
	w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: old, Source: &model.JobSource{Text: text}}}})
	if got := get[api.VersionSource](w, "/v1/jobs/a/source"); got.Text != text || got.Verified {
		t.Errorf("%+v", got)
	}
}

func TestVersionsFromBeforeTheirFormat(t *testing.T) {
	w := newWorld(t)
	for i := range model.KeptVersions + 2 {
		w.putJob(spec("a", fmt.Sprint("t", i)), time.Minute)
	}
	if list := get[api.List[api.JobVersion]](w, "/v1/jobs/a/versions").Items; len(list) != model.KeptVersions || list[0].Version != 12 {
		t.Errorf("%+v", list)
	}
	if diff := get[api.JobDiff](w, "/v1/jobs/a/diff?to=5"); diff.From.Version != 4 || !strings.Contains(diff.Unified, `"t3"`) {
		t.Errorf("%+v", diff)
	}
	wantError(t, w.call("GET", "/v1/jobs/a/diff?from=1", nil), http.StatusNotFound, api.CodeNotFound, "from 3 to 12")
	if done := answer[api.RolledBack](t, w.call("POST", "/v1/jobs/a/rollback", nil), http.StatusOK); done.RollbackOf != 11 || done.Version != 13 {
		t.Errorf("%+v", done)
	}
}

func TestUpcomingRefuses(t *testing.T) {
	w := newWorld(t)
	for query, text := range map[string]string{
		"step=0s": "above 0", "group=ns": "step=60s", "step=1m&group=node": "label:KEY", "within=1h&to=2h": "one of them", "per_page=10000": "limit",
	} {
		wantError(t, w.call("GET", "/v1/upcoming?"+query, nil), http.StatusBadRequest, api.CodeBadRequest, text)
	}
	wantError(t, w.call("GET", "/v1/upcoming?within=401d", nil), http.StatusUnprocessableEntity, api.CodeInvalid, "400 days")
}
