package httpapi

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func (w *world) rollBack(job string, version uint64) api.RolledBack {
	w.t.Helper()
	return answer[api.RolledBack](w.t, w.as("admin", "POST", "/v1/jobs/"+job+"/rollback", api.Rollback{Version: version}), http.StatusOK)
}

func TestRollbackIgnoresVersionsOfCalendars(t *testing.T) {
	w, _ := secured(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
	job := onWorkdays("a")
	w.put("admin", "", api.PutJobs{Calendars: calendarWith("2026-10-01"), Jobs: []model.JobSpec{job}})
	w.put("admin", "", api.PutJobs{Calendars: calendarWith("2026-10-02")})
	wantError(t, w.as("admin", "POST", "/v1/jobs/a/rollback", nil), http.StatusNotFound, api.CodeNotFound, "except in its calendar")
	if done := w.rollBack("a", 1); done.Changed || !strings.Contains(strings.Join(done.Warnings, ""), "only in its calendar") {
		t.Errorf("a rollback to version 1: %+v", done)
	}
	job.Description = "bad"
	w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{job}})
	for day := range model.KeptVersions + 2 {
		w.put("admin", "", api.PutJobs{Calendars: calendarWith(fmt.Sprint("2026-11-", 10+day))})
	}
	if done := w.rollBack("a", 0); done.RollbackOf != 2 || w.current("a").Spec().Description != "" {
		t.Errorf("the rollback: %+v", done)
	}
	if w.rollBack("a", 0); w.current("a").Spec().Description != "bad" {
		t.Error("a second rollback does not undo the first")
	}
}

func TestDeletedJobComesBackAsItWas(t *testing.T) {
	const pause, all = "POST /v1/jobs/a/pause", "/v1/pause?namespace=default"
	const remove, back, resumeAll = "DELETE /v1/jobs/a", "POST /v1/jobs/a/rollback", "POST /v1/resume?namespace=default"
	for name, tt := range map[string]struct {
		calls  []string
		paused bool
	}{
		"running":                            {[]string{remove, back}, false},
		"paused":                             {[]string{pause, remove, back}, true},
		"paused by name during a bulk pause": {[]string{pause, "POST " + all, remove, back, resumeAll}, true},
		"in a bulk pause":                    {[]string{"POST " + all, remove, back}, true},
		"in a bulk pause that ends later":    {[]string{"POST " + all, remove, back, resumeAll}, false},
		"in a bulk pause that has ended":     {[]string{"POST " + all, remove, resumeAll, back}, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, _ := secured(t)
			w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.Format})
			w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{spec("a")}, Shadow: true})
			for _, call := range tt.calls {
				method, path, _ := strings.Cut(call, " ")
				if rec := w.as("admin", method, path, nil); rec.Code/100 != 2 {
					t.Fatalf("%s: %d %s", call, rec.Code, rec.Body)
				}
			}
			if job := w.store.Read().Job(key("a")); job.Paused != tt.paused || !job.Shadow {
				t.Errorf("the job is %+v", job)
			}
		})
	}
}

func TestDeletedJobComesBackPausedDuringAnUpgrade(t *testing.T) {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, fsm.RaiseFormat{Format: model.FeatureNodeFaults.Format()})
	w.putJob(spec("a"), 0)
	w.must(model.OpSetPaused, fsm.SetPaused{At: start, Job: key("a"), Paused: true})
	w.must(model.OpDeleteJob, fsm.DeleteJob{At: start, Job: key("a")})
	done := answer[api.RolledBack](t, w.call("POST", "/v1/jobs/a/rollback", nil), http.StatusOK)
	if v := w.store.Read(); !done.Paused || !v.Job(key("a")).Paused || v.Settings().Supports(model.FeatureRevivePaused) {
		t.Errorf("%+v, in format %d", done, v.Settings().Format)
	}
}
