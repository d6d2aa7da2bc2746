package httpapi

import (
	"fmt"
	"maps"
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// zonedWorld has the jobs plain, night in Berlin, and gone, which was in Tokyo and is deleted.
func zonedWorld(t *testing.T) *world {
	w := newWorld(t)
	w.must(model.OpRaiseFormat, &fsm.RaiseFormat{Format: model.Format})
	night, gone := spec("night"), spec("gone")
	night.Schedules = []model.Schedule{{Cron: "@yearly"}, {Cron: "30 2 * * *", Timezone: "Europe/Berlin"}, {Cron: "@yearly", Timezone: "Asia/Tokyo"}}
	gone.Schedules = night.Schedules[2:]
	next := []model.Time{start + 1e9, start + 1e9, start + 1e9}
	w.must(model.OpPutJobs, &model.PutJobs{At: start, Jobs: []model.PutJob{{Spec: spec("plain")}, {Spec: night, Next: next}, {Spec: gone, Next: next[2:]}}})
	w.must(model.OpDeleteJob, &fsm.DeleteJob{At: start, Job: key("gone")})
	return w
}

func TestTimezones(t *testing.T) {
	w := zonedWorld(t)
	got := get[api.Timezones](w, "/v1/timezones?jobs=default/night,default/plain,default/gone,other/night").Zones
	want := map[string]string{"default/night": "Europe/Berlin", "default/plain": "UTC", "default/gone": "Asia/Tokyo", "other/night": "UTC"}
	if !maps.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
	deleted := get[api.Timezones](w, "/v1/timezones?jobs=default/night,default/gone,other/night").Deleted
	if len(deleted) != 1 || deleted[0] != "default/gone" {
		t.Errorf("deleted jobs: %q, want default/gone", deleted)
	}
	if body := w.call("GET", "/v1/timezones", nil).Body.String(); body != `{"zones":{}}`+"\n" {
		t.Errorf("of no jobs: %s", body)
	}
}

func TestCalendar(t *testing.T) {
	w := zonedWorld(t)
	for path, want := range map[string]string{
		"night/calendar":                     "2026 Europe/Berlin 365 [2026-03-29 2026-10-25]",
		"night/calendar?year=2028&tz=-05:00": "2028 -05:00 366 [2028-03-25 2028-10-28]",
		"plain/calendar":                     "2026 UTC 365 []",
	} {
		c := get[model.Calendar](w, "/v1/jobs/"+path)
		var dates []string
		for _, change := range c.Changes {
			dates = append(dates, change.Date)
		}
		if got := fmt.Sprintf("%d %s %d %s", c.Year, c.Timezone, len(c.Days), dates); got != want {
			t.Errorf("%s: %s, want %s", path, got, want)
		}
	}
	wantError(t, w.call("GET", "/v1/jobs/gone/calendar", nil), http.StatusNotFound, api.CodeNotFound)
}

func TestDueTimes(t *testing.T) {
	w := zonedWorld(t)
	const newYear = "&from=2026-12-30T00:00:00Z&to=2027-01-01T12:00:00Z"
	for path, want := range map[string]string{
		"night/times?n=3" + newYear:        "5 [2026-12-30T01:30:00Z 2026-12-31T01:30:00Z 2026-12-31T15:00:00Z]",
		"night/times?schedule=0" + newYear: "1 [2027-01-01T00:00:00Z]",
		"gone/times?version=1" + newYear:   "1 [2026-12-31T15:00:00Z]",
		"plain/times":                      "0 []",
	} {
		got := get[api.DueTimes](w, "/v1/jobs/"+path)
		if text := fmt.Sprint(got.Count, got.Times); text != want {
			t.Errorf("%s: %s, want %s", path, text, want)
		}
	}
	wantError(t, w.call("GET", "/v1/jobs/night/times?schedule=3", nil), http.StatusBadRequest, api.CodeBadRequest, "has 3")
	wantError(t, w.call("GET", "/v1/jobs/night/times?version=2", nil), http.StatusNotFound, api.CodeNotFound, "no version 2")
}
