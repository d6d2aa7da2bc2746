package httpapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAStoredDeclarationIsExemptFromRefusals(t *testing.T) {
	w := newWorld(t)
	receiver := model.ReceiverSpec{Kind: model.ReceiverWebhook, Name: "old", URL: "http://127.0.0.1:1/", Template: "{}{{/* \x00 */}}"}
	receiver.Complete(model.DefaultNamespace)
	put := api.PutJobs{
		Jobs: []model.JobSpec{}, Receivers: []model.ReceiverSpec{receiver},
		Defaults: []model.NamespaceDefaults{{Namespace: model.DefaultNamespace, Defaults: model.Defaults{Retry: model.Retry{Backoff: 1e9}}}},
	}
	w.must(put.Command(&model.PutJobs{At: start}))
	if rec := w.call("PUT", "/v1/jobs", put); rec.Code != http.StatusOK {
		t.Errorf("unchanged: %d %s", rec.Code, rec.Body)
	}
	put.Receivers[0].Template += " "
	if rec := w.call("PUT", "/v1/jobs", put); !strings.Contains(rec.Body.String(), "zero byte") {
		t.Errorf("changed: %d %s", rec.Code, rec.Body)
	}
}

func TestAStoredJobIsExemptWithTheDefaultsOfItsNamespace(t *testing.T) {
	w := newWorld(t)
	defaults := model.NamespaceDefaults{Namespace: model.DefaultNamespace, Defaults: model.Defaults{User: "batch"}}
	w.must((&api.PutJobs{Defaults: []model.NamespaceDefaults{defaults}}).Command(&model.PutJobs{At: start}))
	w.putJob(model.JobSpec{Namespace: model.DefaultNamespace, Name: "a", Tasks: []model.Task{{Name: "t", Command: "rm", Args: []string{"*.log"}, User: "batch"}}}, 0)
	for pattern, want := range map[string]int{"*.log": http.StatusOK, "*.tmp": http.StatusUnprocessableEntity} {
		file := "job \"a\" {\ntask \"t\" {\ncommand = \"rm\"\nargs = [\"" + pattern + "\"]\n}\n}\n"
		if rec := w.call("PUT", "/v1/jobs", file, "Content-Type", "application/hcl"); rec.Code != want {
			t.Errorf("%s: %d %s", pattern, rec.Code, rec.Body)
		}
	}
}
