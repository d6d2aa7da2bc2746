package httpapi

import (
	"net/http"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestJobFilterMatchesEveryWord(t *testing.T) {
	w := newWorld(t)
	for _, name := range []string{"export-orders-eu", "export-orders-us", "import-orders-eu"} {
		w.putJob(spec(name), time.Hour)
	}
	for q, want := range map[string]int{"orders": 3, "EU+export": 1, "+eu++orders+": 2, "default/+us": 1, "default+us": 0, "eu+us": 0} {
		if got := len(get[api.JobList](w, "/v1/jobs?q="+q).Items); got != want {
			t.Errorf("%s: %d jobs, want %d", q, got, want)
		}
	}
	// A blank filter must not select every job for a change.
	wantError(t, w.call("POST", "/v1/heal?from=-1h&q=+", nil), http.StatusBadRequest, api.CodeBadRequest, "1 to 32 words")
}

func TestDeletedJobsAreListed(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	for _, name := range []string{"a", "b", "c"} {
		w.putJob(spec(name), time.Hour)
	}
	for _, name := range []string{"a", "c"} {
		w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: model.JobKey{Namespace: model.DefaultNamespace, Name: name}})
	}
	for query, want := range map[string]string{"": "b", "state=deleted": "ac", "state=deleted,active&sort=next": "bac", "state=deleted&q=c": "c", "state=deleted&namespace=x": ""} {
		var got string
		for _, job := range get[api.JobList](w, "/v1/jobs?"+query).Items {
			got += job.Name
			if deleted := job.Name != "b"; job.Deleted != deleted || (job.DeletedAt != 0) != deleted || job.Deleting {
				t.Errorf("%s: the row is %+v", query, job)
			}
		}
		if got != want {
			t.Errorf("%s lists %q, want %q", query, got, want)
		}
	}
}

func TestJobListHasRecentResults(t *testing.T) {
	w := ledgerWorld(t)
	w.ended(w.fire("b", 1))
	got := map[string][]model.RunState{}
	for _, job := range get[api.JobList](w, "/v1/jobs?recent=2").Items {
		for _, run := range job.Recent {
			got[job.Name] = append(got[job.Name], run.State)
		}
	}
	if diff := cmp.Diff(map[string][]model.RunState{"a": {model.RunSucceeded}, "b": {model.RunSucceeded, model.RunFailed}}, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

const jobWithSchedules = `
calendar "office" { holidays = ["12-25"] }
job "a" {
  schedule { every = "1h" }
  schedule {
    cron      = "0 3 1-7 * MON"
    day_match = "both"
  }
  schedule {
    cron      = "30 2 1 * *"
    timezone  = "Europe/Berlin"
    only_on   = "office.workdays"
    otherwise = "next"
  }
  task "t" { command = "true" }
}`

func TestSchedulesInWordsAndTheInventory(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	if diff := cmp.Diff(api.Inventory{Namespaces: []string{}, Features: []string{}}, get[api.Inventory](w, "/v1/inventory")); diff != "" {
		t.Errorf("the inventory of an empty cluster (-want +got):\n%s", diff)
	}
	answer[api.PutAnswer](t, w.call("PUT", "/v1/jobs?namespace=team", jobWithSchedules, "Content-Type", "application/hcl"), http.StatusOK)
	want := []string{
		"", "at 03:00, on day 1 to 7 of the month if that falls on Monday (UTC)",
		"at 02:30, on day 1 of the month (Europe/Berlin), or on the next day in office.workdays",
	}
	listed := get[api.JobList](w, "/v1/jobs?namespace=team&lang=en").Items[0]
	if diff := cmp.Diff([][]string{want, want}, [][]string{listed.ScheduleWords, get[api.Job](w, "/v1/jobs/a?namespace=team&lang=en").ScheduleWords}); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	if diff := cmp.Diff(api.Inventory{Namespaces: []string{"team"}, Features: []string{"calendars"}}, get[api.Inventory](w, "/v1/inventory")); diff != "" {
		t.Errorf("the inventory (-want +got):\n%s", diff)
	}
}
