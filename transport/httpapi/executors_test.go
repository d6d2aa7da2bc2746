package httpapi

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func billingApp(namespace string) []model.ExecutorApp {
	return []model.ExecutorApp{{Namespace: namespace, Name: "billing", TokenSecret: "xxl", Networks: []string{"10.0.0.0/24"}}}
}

func (w *world) registerExecutor(namespace, app string) {
	w.must(model.OpChangeExecutors, &fsm.ChangeExecutors{At: start, Changes: []fsm.ExecutorRegistration{{App: model.JobKey{Namespace: namespace, Name: app}, Address: "http://10.0.0.1"}}})
}

func callingJob(handler string) model.JobSpec {
	s := spec("a")
	s.Params = []model.Param{{Name: "p"}}
	s.Tasks = []model.Task{{Name: "main", Driver: model.DriverXXLJob, Handler: &model.Handler{App: "billing", Name: handler, Params: "${params.p}"}}}
	return s
}

func TestOnlyAdminsDeclareExecutorApps(t *testing.T) {
	w, _ := secured(t)
	file := api.PutJobs{Apps: billingApp(""), Jobs: []model.JobSpec{callingJob("settle")}}
	wantError(t, w.as("applier", "PUT", "/v1/jobs", file), 403, api.CodeForbidden, "only an admin may change executor apps")
	if got := strings.Join(w.put("applier", "", api.PutJobs{Jobs: file.Jobs}).Warnings, "\n"); !strings.Contains(got, "executor app billing is not declared") {
		t.Errorf("warnings of a job without its app: %s", got)
	}
	if got := strings.Join(w.put("admin", "", file).Warnings, "\n"); !strings.Contains(got, "its executors cannot register") {
		t.Errorf("warnings of an app without its secret: %s", got)
	}
	w.put("applier", "", file) // the app is unchanged
	w.registerExecutor(model.DefaultNamespace, "billing")
	moved, thief := billingApp(""), spec("thief")
	moved[0].Networks, thief.Tasks[0].Env = []string{"10.9.0.0/24"}, map[string]string{"TOKEN": "${secrets.xxl}"}
	got := strings.Join(w.put("admin", "?dry_run", api.PutJobs{Apps: moved, Jobs: []model.JobSpec{thief}}).Warnings, "\n")
	for _, want := range []string{"networks change from 10.0.0.0/24 to 10.9.0.0/24", "executor http://10.0.0.1 is outside", "job thief: its tasks cannot read secret xxl"} {
		if !strings.Contains(got, want) {
			t.Errorf("no warning with %q: %s", want, got)
		}
	}
	if err := w.store.Read().CheckSecretUsers(model.DefaultNamespace, "xxl", []string{"www"}); err == nil {
		t.Error("an isolated operator may replace the token")
	}
	wantError(t, w.as("admin", "DELETE", "/v1/executor-apps/billing", nil), 409, api.CodeConflict, "called by the jobs a")
	for network, want := range map[string]string{"0.0.0.0/0": "any address", "10.0.0.1/24": "ambiguous", "intranet": "not an IP address"} {
		file.Apps[0].Networks = []string{network}
		if rec := w.as("admin", "PUT", "/v1/jobs", file); rec.Code < 400 || !strings.Contains(rec.Body.String(), want) {
			t.Errorf("%s: %d %s", network, rec.Code, rec.Body)
		}
	}
}

func TestOperatorsPassNoCommandToAHandler(t *testing.T) {
	given := map[string]json.RawMessage{"p": []byte(`"day=2; reboot"`)}
	for handler, allowed := range map[string]bool{"settle": true, "commandJobHandler": false} {
		w, _ := secured(t)
		w.put("admin", "", api.PutJobs{Jobs: []model.JobSpec{callingJob(handler)}})
		if rec := w.as("operator", "POST", "/v1/jobs/a/run", api.StartRun{Params: given}); (rec.Code < 300) != allowed {
			t.Errorf("%s: %d %s", handler, rec.Code, rec.Body)
		}
	}
}
