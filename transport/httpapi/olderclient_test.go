package httpapi

import (
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestOlderClientsRemoveNoUnknownAttributes(t *testing.T) {
	sensitive, edited := spec("a"), spec("a")
	sensitive.Tasks[0] = model.Task{Name: "main", Driver: model.DriverExec, Command: "/bin/true"}
	edited.Tasks[0] = sensitive.Tasks[0]
	sensitive.Tasks[0].Sensitive, edited.Tasks[0].Sensitive, edited.Description = true, true, "edited"
	jobs := func(s model.JobSpec) api.PutJobs { return api.PutJobs{Jobs: []model.JobSpec{s}} }
	defaults := func(d model.Defaults) api.PutJobs {
		return api.PutJobs{Jobs: []model.JobSpec{}, Defaults: []model.NamespaceDefaults{{Namespace: "web", Defaults: d}}}
	}
	knowing := func(format int) []string { return []string{api.HeaderClientFormat, strconv.Itoa(format)} }
	undeclared := []string{"User-Agent", "rota"}
	for name, c := range map[string]struct {
		stored, sent api.PutJobs
		header       []string
		refusal      string
	}{
		"an old client":          {jobs(sensitive), jobs(spec("a")), undeclared, "remove sensitive from job a"},
		"a declared old format":  {jobs(sensitive), jobs(spec("a")), knowing(8), "remove sensitive from job a"},
		"a client that knows it": {jobs(sensitive), jobs(spec("a")), knowing(9), ""},
		"another program":        {jobs(sensitive), jobs(spec("a")), nil, ""},
		"nothing is removed":     {jobs(sensitive), jobs(edited), undeclared, ""},
		"defaults":               {defaults(model.Defaults{User: "www", StopAfter: 60e9}), defaults(model.Defaults{User: "www"}), knowing(9), "remove stop_after from the defaults"},
		"defaults, up-to-date":   {defaults(model.Defaults{User: "www", StopAfter: 60e9}), defaults(model.Defaults{User: "www"}), knowing(model.Format), ""},
	} {
		w, _ := secured(t)
		w.put("admin", "", c.stored)
		for _, path := range []string{"/v1/jobs?dry_run=true", "/v1/jobs"} {
			rec := w.as("admin", "PUT", path, c.sent, c.header...)
			want := http.StatusConflict
			if c.refusal == "" {
				want = http.StatusOK
			}
			if rec.Code != want || !strings.Contains(rec.Body.String(), c.refusal) {
				t.Errorf("%s, %s: %d %s", name, path, rec.Code, rec.Body)
			}
		}
	}
}
