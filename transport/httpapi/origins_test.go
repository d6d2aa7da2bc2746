package httpapi

import (
	"net/http"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestRetryLatestKeepsTheScheduledTime(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("a"), time.Minute)
	failed := w.fire("a", 1)
	w.failed(failed)
	w.putJob(spec("a", "fixed"), time.Hour)
	due := w.store.Read().Run(failed).ScheduledAt
	again := answer[api.Run](t, w.call("POST", "/v1/runs/"+failed+"/retry", api.RetryRun{Latest: true}), http.StatusOK)
	if again.RetryOf != failed || again.For != due || again.Trigger != model.TriggerSchedule || again.Version != 2 {
		t.Errorf("the new run: %+v", again.Run)
	}
	wantError(t, w.call("POST", "/v1/runs/"+failed+"/retry", api.RetryRun{Latest: true}), http.StatusConflict, api.CodeConflict, again.ID)
	w.arm(again.ID, 1)
	w.ended(again.ID)
	w.wantHealth("", api.HealthOK, "")
}

func TestRetryLatestChecksParamsAnew(t *testing.T) {
	w, _ := secured(t)
	job := spec("a")
	job.Params = []model.Param{{Name: "p", Default: new("d")}}
	w.putJob(job, 0)
	const run = "01JN0000000000000000000001"
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: run, Job: key("a"), Params: map[string]string{"p": "x; reboot"}})
	w.must(model.OpCancelRun, &fsm.CancelRun{At: start, ID: run})
	job.Tasks[0].Driver, job.Tasks[0].Command = model.DriverShell, "echo ${params.p}"
	w.putJob(job, 0)
	for _, who := range []struct {
		role   string
		status int
	}{{"viewer", http.StatusForbidden}, {"operator", http.StatusForbidden}, {"admin", http.StatusConflict}} {
		if rec := w.as(who.role, "POST", "/v1/runs/"+run+"/retry", api.RetryRun{Latest: true}); rec.Code != who.status {
			t.Errorf("%s: %d %s", who.role, rec.Code, rec.Body)
		}
	}
}

func TestCancelWithForceSkipsTheCleanup(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("a"), 0)
	got := answer[api.Run](t, w.call("POST", "/v1/runs/"+w.manual("a", 1)+"/cancel", api.CancelRun{Force: true}), http.StatusOK)
	if got.State != model.RunCancelled || got.Cleanup != model.CleanupOff {
		t.Errorf("%+v", got.Run)
	}
}

func TestHealthNamesAStalledJob(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("up"), 0)
	down := spec("down")
	down.After = []string{"up"}
	w.putJob(down, 0)
	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: key("up")})
	w.wantHealth("", api.HealthDegraded, "job down is stalled: it runs after a job that has been deleted (up)")
	if jobs := get[api.List[api.Job]](w, "/v1/jobs?state=failing").Items; len(jobs) != 1 {
		t.Errorf("%d jobs are failing", len(jobs))
	}
}

func TestABulkPauseCountsHeldRunsSeparately(t *testing.T) {
	w := healthyWorld(t)
	w.putJob(spec("a"), 0)
	w.manual("a", 1)
	w.must(model.OpStartRun, &fsm.StartRun{At: start, ID: "notified", Job: key("a"), Notified: true})
	if got := answer[api.PauseChange](t, w.call("POST", "/v1/pause?namespace=default", nil), http.StatusOK); got.Active != 1 || got.Waiting != 1 {
		t.Errorf("%+v", got)
	}
	w.wantHealth("skip=pauses", api.HealthOK, "")
}
