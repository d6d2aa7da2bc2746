package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestMarkDonePassesUnstartedStepsOnlyOnRequest(t *testing.T) {
	for _, format := range []int{model.MinFormat, model.Format} {
		w := newWorld(t)
		w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: format})
		w.node(1)
		called := spec("host", "main", "start")
		called.Tasks[1].DependsOn = []string{"main"}
		w.putJob(called, 0)
		run := w.waitingRun("roll", 1, model.Task{Driver: model.DriverJob, Other: &model.OtherJob{Job: "host"}})
		w.decide(run, fsm.WaitCall, "")
		child := w.store.Read().Task(run, "main").Child
		w.arm(child, 1)
		w.failed(child)
		w.decide(run, fsm.WaitCollect, "")

		path, body := "/v1/runs/"+run+"/retry", api.RetryRun{MarkUnstarted: true}
		wantError(t, w.call("POST", path, body), http.StatusBadRequest, api.CodeBadRequest, "requires mark_done")
		body = api.RetryRun{MarkDone: []string{"main"}}
		for _, route := range []string{path, path + "/plan"} {
			wantError(t, w.call("POST", route, body), http.StatusConflict, api.CodeConflict, "rota retry "+child+" --mark-done main")
		}
		body.MarkUnstarted = true
		plan := answer[model.RetryPlan](t, w.call("POST", path+"/plan", body), http.StatusOK)
		if got := plan.Unstarted[plan.Tasks[0].Name]; len(got) != 1 || got[0] != (model.UnstartedStep{RunID: child, Job: "host", Task: "start"}) {
			t.Errorf("format %d: the plan lists %v", format, got)
		}
		if got := answer[api.Run](t, w.call("POST", path, body), http.StatusOK); got.State != model.RunSucceeded {
			t.Errorf("format %d: the run is %s", format, got.State)
		}
		audit := w.call("GET", "/v1/audit", nil).Body.String()
		if !strings.Contains(audit, "steps that never ran") {
			t.Errorf("format %d: the audit log is %s", format, audit)
		}
	}
}
