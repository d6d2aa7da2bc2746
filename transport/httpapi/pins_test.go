package httpapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// payday returns a job that runs on Monday, 2 March, or on the workday before it, and a calendar with one holiday.
func payday(holiday string) api.PutJobs {
	job := spec("a")
	job.Schedules = []model.Schedule{{Cron: "0 9 2 * *", OnlyOn: "cn.workdays", Otherwise: model.OtherwisePrevious}}
	return api.PutJobs{Calendars: calendarWith(holiday), Jobs: []model.JobSpec{job}}
}

func TestApplyPinsMovedTimes(t *testing.T) {
	w, _ := secured(t)
	w.put("admin", "", payday("2026-10-01"))
	body := payday("2026-03-02")
	warnsOfPin := func(warning string) bool { return strings.Contains(warning, "which has passed, so it runs at") }
	if dry := w.put("admin", "?dry_run=true", body); len(dry.Upcoming) != 1 || !slices.ContainsFunc(dry.Warnings, warnsOfPin) {
		t.Errorf("the dry run reports %+v", dry)
	}
	if done := w.put("admin", "", body); !w.current("a").Spec().HasPins() || !slices.ContainsFunc(done.Warnings, warnsOfPin) {
		t.Errorf("the apply reports %+v", done)
	}
}

func TestApplyGivesUpOnPinsThatAreAlwaysStale(t *testing.T) {
	w, _ := secured(t)
	w.put("admin", "", payday("2026-10-01"))
	w.beforePropose = func() { // someone else edits the job first
		edited := *w.current("a").Spec()
		edited.Description += "x"
		w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: edited, Next: []model.Time{start.Add(model.Day)}}}})
	}
	wantError(t, w.as("admin", "PUT", "/v1/jobs", payday("2026-03-02")), 409, api.CodeConflict, "repeat the request")
}
