package httpapi

import (
	"slices"
	"testing"
	"time"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// PinMovedTimes pins one time of a job that is described as "pinned". Its basis is out of date unless the job is at
// version 1.
func (fakeCompiler) PinMovedTimes(_ *fsm.View, job *model.PutJob, _ model.Time) ([]string, error) {
	if job.Spec.Description != "pinned" {
		return nil, nil
	}
	job.Spec.Schedules[0].Pins, job.Basis = []model.Pin{{Original: 2, Due: 1}}, &model.PinBasis{Version: 1}
	return []string{"a time is pinned"}, nil
}

func TestApplyPinsMovedTimes(t *testing.T) {
	w, _ := secured(t)
	job := onWorkdays("a")
	w.put("admin", "", api.PutJobs{Calendars: calendarWith("2026-10-01"), Jobs: []model.JobSpec{job}})
	job.Description = "pinned"
	body := api.PutJobs{Jobs: []model.JobSpec{job}}
	if dry := w.put("admin", "?dry_run=true", body); len(dry.Upcoming) != 1 || !slices.Contains(dry.Warnings, "a time is pinned") {
		t.Errorf("the dry run reports %+v", dry)
	}
	if done := w.put("admin", "", body); !w.current("a").Spec().HasPins() || !slices.Contains(done.Warnings, "a time is pinned") {
		t.Errorf("the apply reports %+v", done)
	}
	body.Jobs[0].ExpectedDuration = model.Duration(time.Hour)
	wantError(t, w.as("admin", "PUT", "/v1/jobs", body), 409, api.CodeConflict, "repeat the request")
}
