package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestClientsBelowTheFloorAreRefused(t *testing.T) {
	w := newWorld(t)
	w.lenient = true
	for name, c := range map[string]struct {
		path   string
		header []string
		want   int
	}{
		"version 0.5.0":      {"/v1/jobs", []string{api.HeaderClientFormat, "10"}, http.StatusConflict},
		"version 0.3.0":      {"/v1/jobs", []string{"User-Agent", "rota", "Accept", "application/json"}, http.StatusConflict},
		"asks for a version": {"/v1/version", []string{api.HeaderClientFormat, "9"}, http.StatusOK},
		"version 0.6.0":      {"/v1/jobs", []string{api.HeaderClientFormat, "11"}, http.StatusOK},
		"a webhook of rota":  {"/v1/jobs", []string{"User-Agent", "rota"}, http.StatusOK},
		"another program":    {"/v1/jobs", []string{"Accept", "application/json"}, http.StatusOK},
	} {
		rec := w.call("GET", c.path, nil, c.header...)
		namesVersions := strings.Contains(rec.Body.String(), "older than version 0.6.0, and the cluster runs version 1.2.3")
		if rec.Code != c.want || namesVersions != (c.want != http.StatusOK) {
			t.Errorf("%s: %d %s", name, rec.Code, rec.Body)
		}
	}
}

func TestJobsForANewerLeaderAreRefused(t *testing.T) {
	w := newWorld(t)
	for format, want := range map[int]int{model.Format: http.StatusOK, model.Format + 1: http.StatusConflict} {
		if rec := w.call("PUT", "/v1/jobs", api.PutJobs{Jobs: []model.JobSpec{spec("a")}, MinFormat: format}); rec.Code != want {
			t.Errorf("format %d: %d %s", format, rec.Code, rec.Body)
		}
	}
}
