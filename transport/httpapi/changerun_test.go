package httpapi

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// changeShards makes each change of a run whose shards have failed.
func (w *world) changeShards(succeed func(method, path string, body any) *httptest.ResponseRecorder) {
	w.t.Helper()
	job := spec("cut")
	job.Tasks[0].Shards = &model.Shards{Count: 2}
	w.putJob(job, 0)
	run := w.manual("cut", 77)
	w.arm(run, 1)
	w.failed(run)
	succeed("POST", "/v1/runs/"+run+"/tasks/main/retry", api.RetryShards{Shards: []int{1}})
	succeed("PUT", "/v1/runs/"+run+"/tasks/main/max-parallel", api.SetParallel{MaxParallel: 1})
	job.Description = "changed"
	w.putJob(job, 0)
	got := answer[api.Run](w.t, succeed("POST", "/v1/runs/"+run+"/update", nil), http.StatusOK)
	if task := got.Tasks[0]; got.Version != 2 || task.MaxParallel != 1 || task.Failed != 1 || task.Items[1].State != model.ShardPending {
		w.t.Errorf("after the changes: %+v", got)
	}
	succeed("POST", "/v1/runs/"+run+"/cancel", nil)
}

// A value that was data in one version may be code in the next.
func TestUpdateChecksParamsAnew(t *testing.T) {
	w, _ := secured(t)
	job := spec("a")
	job.Params = []model.Param{{Name: "p", Default: new("d")}}
	w.putJob(job, 0)
	const run = "01JN0000000000000000000001"
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: run, Job: key("a"), Params: map[string]string{"p": "x; reboot"}})
	job.Tasks[0].Driver, job.Tasks[0].Command = model.DriverShell, "echo ${params.p}"
	w.putJob(job, 0)
	if rec := w.as("operator", "POST", "/v1/runs/"+run+"/update", nil); rec.Code != http.StatusForbidden {
		t.Errorf("an operator: %d %s", rec.Code, rec.Body)
	}
	job.Params[0].Pattern = "[a-z]+"
	w.putJob(job, 0)
	if rec := w.as("admin", "POST", "/v1/runs/"+run+"/update", nil); rec.Code < 400 || w.store.Read().Run(run).Version != 1 {
		t.Errorf("against the pattern: %d %s", rec.Code, rec.Body)
	}
}
