package httpapi

import (
	"fmt"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// wantIncomplete checks the reason for which a list is incomplete. An empty reason means that it is complete.
func (w *world) wantIncomplete(path, reason string) {
	w.t.Helper()
	got := answer[api.List[any]](w.t, w.call("GET", path, nil), 200).Incomplete
	if got == nil && reason != "" || got != nil && got.Reason != reason {
		w.t.Errorf("GET %s: incomplete is %+v; want the reason %q", path, got, reason)
	}
}

func TestAPageIsIncompleteOnlyIfItReachesRemovedRuns(t *testing.T) {
	w := healthyWorld(t)
	job := spec("a")
	job.History.Runs = 2
	w.putJob(job, time.Minute)
	for i := range 3 {
		at, id := start.Add(model.Duration(time.Duration(i)*time.Minute)), fmt.Sprintf("01JN0000000000000000000%03d", i)
		w.must(model.OpStartRun, &fsm.StartRun{At: at, ID: id, Job: key("a")})
		w.must(model.OpCancelRun, &fsm.CancelRun{At: at, ID: id})
	}
	w.advance(time.Hour)
	w.wantIncomplete("/v1/runs", api.IncompleteRemoved)
	w.wantIncomplete("/v1/runs?job=a&state=cancelled", api.IncompleteRemoved)
	w.wantIncomplete("/v1/runs?per_page=1", "")
	w.wantIncomplete("/v1/runs?state=failed", "")
	missing := answer[api.List[any]](t, w.call("GET", "/v1/runs", nil), 200).Incomplete
	w.wantIncomplete("/v1/runs?from="+missing.CompleteFrom.Seconds(), "")
	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start.Add(model.Duration(time.Hour)), Job: key("a")})
	w.wantIncomplete("/v1/runs?job=a&from="+missing.CompleteFrom.Seconds(), api.IncompleteRemoved)
}

func TestListsWithALimitReportWhenTheyAreFull(t *testing.T) {
	w := healthyWorld(t)
	job := spec("a")
	job.History.Runs = 1
	w.putJob(job, time.Minute)
	w.advance(time.Hour)
	paths := []string{"/v1/jobs/a/fires", "/v1/fires", "/v1/outages", "/v1/jobs/a/versions"}
	for _, path := range paths {
		w.wantIncomplete(path, "")
	}
	for i := range 40 {
		w.fire("a", 0)
		w.must(model.OpNoteOutage, &fsm.NoteOutage{Outage: model.Outage{From: start + model.Time(i), Until: start + 100}})
	}
	for i := range model.KeptVersions + 1 {
		job.Description = fmt.Sprint("version ", i)
		w.putJob(job, time.Hour)
	}
	for _, path := range paths {
		w.wantIncomplete(path, api.IncompleteRemoved)
	}
}

func TestTheAuditLogFindsAJobOfALargeApply(t *testing.T) {
	w := healthyWorld(t)
	var put api.PutJobs
	for _, name := range []string{"a", "b", "c", "d", "e", "f", "payroll"} {
		put.Jobs = append(put.Jobs, spec(name))
	}
	answer[any](t, w.call("PUT", "/v1/jobs", put), 200)
	put.Jobs[6].Description = "changed"
	answer[any](t, w.call("PUT", "/v1/jobs", put), 200)
	for _, subject := range []string{"payroll", "default/payroll"} {
		list := answer[api.List[model.AuditRow]](t, w.call("GET", "/v1/audit?subject="+subject, nil), 200)
		if len(list.Items) != 2 || list.Items[0].Subject != "job payroll" || list.Incomplete != nil {
			t.Errorf("the changes of %s are %+v", subject, list)
		}
	}
}

func TestTheAuditLogOfOneNamespace(t *testing.T) {
	w := healthyWorld(t)
	put := api.PutJobs{Jobs: []model.JobSpec{spec("a"), spec("a")}}
	put.Jobs[0].Namespace, put.Jobs[1].Namespace = "web", "web-shop"
	answer[any](t, w.call("PUT", "/v1/jobs", put), 200)
	if list := answer[api.List[model.AuditRow]](t, w.call("GET", "/v1/audit?namespace=web", nil), 200); len(list.Items) != 1 || list.Items[0].Subject != "job web/a" {
		t.Errorf("got %+v", list)
	}
}
