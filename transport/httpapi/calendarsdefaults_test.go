package httpapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func calendarWith(holiday string) []model.WorkCalendar {
	return []model.WorkCalendar{{Name: "cn", Holidays: []model.DaySpan{{From: holiday}}}}
}

func onWorkdays(name string) model.JobSpec {
	s := spec(name)
	s.Schedules = []model.Schedule{{Every: model.Day, OnlyOn: "cn.workdays"}}
	return s
}

func (w *world) put(who, query string, body api.PutJobs) api.PutAnswer {
	w.t.Helper()
	body.Jobs = append([]model.JobSpec{}, body.Jobs...)
	return answer[api.PutAnswer](w.t, w.as(who, "PUT", "/v1/jobs"+query, body), 200)
}

func (w *world) current(job string) *model.JobVersion {
	v := w.store.Read()
	return v.Version(key(job), v.Job(key(job)).Version)
}

func TestJobsFollowTheirCalendar(t *testing.T) {
	w, _ := secured(t)
	want := func(job string, version uint64, holiday string) {
		t.Helper()
		if v := w.current(job); v.Version != version || v.Spec().Schedules[0].Calendar.Holidays[0].From != holiday {
			t.Fatalf("job %s is at version %d with %+v", job, v.Version, v.Spec().Schedules[0].Calendar)
		}
	}
	if rec := w.as("admin", "PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{onWorkdays("a")}}); rec.Code != 422 || !strings.Contains(rec.Body.String(), "there is no calendar") {
		t.Errorf("without the calendar: %d %s", rec.Code, rec.Body)
	}
	w.put("admin", "", api.PutJobs{Calendars: calendarWith("2026-10-01")})
	w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{onWorkdays("a"), spec("other")}})
	want("a", 1, "2026-10-01")

	next := api.PutJobs{Calendars: calendarWith("2027-10-01")}
	if tried := w.put("applier", "?dry_run", next); len(tried.Completed) != 1 || tried.Completed[0].Name != "a" || !tried.Declared[0].Changed {
		t.Errorf("the dry run answers %+v", tried)
	}
	want("a", 1, "2026-10-01")
	w.put("applier", "", next)
	w.put("applier", "", next)
	want("a", 2, "2027-10-01")
	if back := answer[api.RolledBack](t, w.as("admin", "POST", "/v1/jobs/a/rollback", api.Rollback{Version: 1}), 200); len(back.Changes) > 0 {
		t.Errorf("the calendar is no part of a rollback, which lists %v", back.Changes)
	}
	want("a", 2, "2027-10-01")
	wantError(t, w.as("applier", "DELETE", "/v1/calendars/cn", nil), 409, api.CodeConflict, "named by the jobs a")

	const warning = "calendar cn lists no days of 2026"
	next.Calendars[0].Workdays = []model.DaySpan{{From: "2027-10-09"}}
	if got := w.put("admin", "", next).Warnings; len(got) != 1 || !strings.HasPrefix(got[0], warning) {
		t.Errorf("warnings: %q", got)
	}
	if rec := w.as("viewer", "GET", "/v1/health", nil); !strings.Contains(rec.Body.String(), warning) {
		t.Errorf("health: %s", rec.Body)
	}
}

func TestCopiesOfACalendarAreBounded(t *testing.T) {
	w, _ := secured(t)
	long := model.DaySpan{From: "2026-10-01", Name: strings.Repeat("x", model.MaxDayNameBytes)}
	put := api.PutJobs{Calendars: []model.WorkCalendar{{Name: "cn", Holidays: slices.Repeat([]model.DaySpan{long}, model.MaxDaySpans)}}}
	for i := range 100 {
		put.Jobs = append(put.Jobs, onWorkdays("j"+strings.Repeat("x", i)))
	}
	wantError(t, w.as("admin", "PUT", "/v1/jobs", put), 413, api.CodeTooLarge, "past years out of calendar cn")
}

func TestDefaultsOfANamespace(t *testing.T) {
	w, _ := secured(t)
	job := func(name string) []model.JobSpec {
		s := spec(name)
		s.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "/bin/true"}
		return []model.JobSpec{s}
	}
	w.put("admin", "", api.PutJobs{Jobs: job("old")})
	d := []model.NamespaceDefaults{{Defaults: model.Defaults{User: "www", Notify: []model.Notify{
		{Kind: model.NotifyWebhook, On: []string{model.EventFailure}, URL: "https://host/", Secret: "hidden-value"},
		{Kind: model.NotifyExec, On: []string{model.EventFailure}, Command: "/bin/page", User: "root"},
	}}}}
	wantError(t, w.as("applier", "PUT", "/v1/jobs", api.PutJobs{Defaults: d}), 403, api.CodeForbidden, "only an admin")
	body := `{"jobs": [], "defaults": [{"user": "www", "notify": [{"kind": "webhook", "on": ["failure"], "url": "https://host/", "secret": "hidden-value"},
		{"kind": "exec", "on": ["failure"], "command": "/bin/page", "user": "root"}]}]}`
	if got := answer[api.PutAnswer](t, w.as("admin", "PUT", "/v1/jobs", body, "Content-Type", "application/json"), 200).Warnings; len(got) != 1 || !strings.Contains(got[0], "applied again") {
		t.Errorf("warnings: %q", got)
	}
	for _, rec := range []string{w.as("viewer", "GET", "/v1/defaults", nil).Body.String(), w.as("applier", "PUT", "/v1/jobs?dry_run", api.PutJobs{Jobs: job("new")}).Body.String()} {
		if strings.Contains(rec, "hidden-value") || !strings.Contains(rec, `"user":"www"`) {
			t.Errorf("a client is sent %s", rec)
		}
	}
	w.put("applier", "", api.PutJobs{Jobs: job("new")}) // the user is its own, the notify blocks are an admin's
	if s := w.current("new").Spec(); s.Tasks[0].User != "www" || len(s.Notify) != 2 || s.Notify[0].Secret.Reveal() != "hidden-value" {
		t.Errorf("the new job is %+v", s)
	}
	if user := w.current("old").Spec().Tasks[0].User; user != "" {
		t.Errorf("the old job has got the user %q", user)
	}
	answer[api.RolledBack](t, w.as("applier", "POST", "/v1/jobs/new/rollback", api.Rollback{Version: 1}), 200)
	d[0].Defaults = model.Defaults{User: "root"}
	w.put("admin", "", api.PutJobs{Defaults: d})
	wantError(t, w.as("applier", "PUT", "/v1/jobs", api.PutJobs{Jobs: job("new")}), 403, api.CodeForbidden, "runs as root")
}

func TestShadowIsForNewJobs(t *testing.T) {
	w, _ := secured(t)
	w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{spec("real")}})
	got := w.put("admin", "?shadow", api.PutJobs{Jobs: []model.JobSpec{spec("real"), spec("new")}})
	if got.Items[0].Shadow || !got.Items[1].Shadow || len(got.Warnings) != 1 || !strings.HasSuffix(got.Warnings[0], "keep running: real") {
		t.Errorf("%+v", got)
	}
	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: key("new")})
	if back := answer[api.RolledBack](t, w.as("admin", "POST", "/v1/jobs/new/rollback", nil), 200); !back.Shadow {
		t.Errorf("it has come back real: %+v", back)
	}
	if job := answer[api.Job](t, w.as("operator", "POST", "/v1/jobs/new/release", nil), 200); job.Shadow {
		t.Errorf("released: %+v", job)
	}
}
