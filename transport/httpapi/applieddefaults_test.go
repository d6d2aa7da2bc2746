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

// jobWithOmissions returns a job that omits values whose defaults are filled in when it is applied.
func jobWithOmissions() model.JobSpec {
	job := spec("a", "each", "parts")
	job.Timezone, job.Schedules = "America/New_York", []model.Schedule{{Every: model.Day}}
	job.Triggers = []model.Trigger{{Kind: model.TriggerCall}}
	job.Tasks[0].Shards = &model.Shards{PerNode: true}
	job.Tasks[1].Shards = &model.Shards{PerNode: true, Items: []string{"x", "y"}}
	return job
}

func TestDefaultsAreFilledInAtApply(t *testing.T) {
	w, _ := secured(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{jobWithOmissions()}})
	got := w.current("a").Spec()
	if each, parts := got.Tasks[0].Shards.AbsentNodes, got.Tasks[1].Shards.AbsentNodes; each != model.AbsentFail || parts != "" {
		t.Errorf("absent_nodes is %q, and %q with a list", each, parts)
	}
	if calls, scheduled := got.RunOverlap, got.Schedules[0].Overlap; calls != model.OverlapQueue || scheduled != model.OverlapForbid {
		t.Errorf("overlap is %q, and %q in the schedule", calls, scheduled)
	}
	if from := got.Schedules[0].From; !strings.HasSuffix(from, "T00:00") {
		t.Errorf("from is %q, want a local midnight", from)
	}
}

func TestWritingBackAStoredJobChangesNothing(t *testing.T) {
	w, _ := secured(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	job := jobWithOmissions()
	job.Tasks[1].DependsOn, job.Tasks[1].RunIf = []string{"each"}, model.RunIfAllDone
	job.Schedules[0].Timezone = job.Timezone
	w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: job, Next: []model.Time{start.Add(model.Day)}}}})

	read := w.current("a").ExplicitSpec()
	if w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{*read}}).Items[0].Changed {
		t.Error("the job has changed")
	}
	read.Description = "edited"
	w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{*read}})
	got := w.current("a").Spec()
	if got.Schedules[0].From != "" || got.Tasks[0].Shards.AbsentNodes == model.AbsentFail || got.Overlap() != model.OverlapForbid {
		t.Errorf("an edit of the description has changed the behavior: %+v", got)
	}
}

func TestJSONMustChooseRunIfStopped(t *testing.T) {
	w, _ := secured(t)
	put := func(choice string) json.RawMessage {
		return json.RawMessage(`{"jobs": [{"name": "a", "tasks": [{"name": "a", "command": "a"}, ` +
			`{"name": "b", "command": "b", "depends_on": ["a"], "run_if": "all_done"` + choice + `}]}]}`)
	}
	if rec := w.as("admin", "PUT", "/v1/jobs", put("")); rec.Code == http.StatusOK || !strings.Contains(rec.Body.String(), "run_if_stopped") {
		t.Errorf("without a choice: %d %s", rec.Code, rec.Body)
	}
	answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", put(`, "run_if_stopped": false`)), http.StatusOK)
}
