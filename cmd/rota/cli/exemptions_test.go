package cli

import (
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestApplySendsStoredObjectsThatCouldNotBeCreated(t *testing.T) {
	const (
		job      = "job \"a\" {\ntask \"t\" {\ncommand = \"rm\"\nargs = [\"*.log\"]\n}\n}\n"
		receiver = `{"jobs":[],"receivers":[{"kind":"webhook","name":"old","url":"http://127.0.0.1:1/","template":"{}{{/* \u0000 */}}"}]}`
	)
	stored := api.Job{Spec: &model.JobSpec{Namespace: "default", Name: "a", Tasks: []model.Task{{Name: "t", Command: "rm", Args: []string{"*.log"}, User: "batch"}}}}
	handlers := cluster()
	handlers["GET /v1/jobs/a"] = answer(200, stored)
	handlers["GET /v1/defaults"] = answer(200, api.List[model.NamespaceDefaults]{Items: []model.NamespaceDefaults{{Namespace: "default", Defaults: model.Defaults{User: "batch"}}}})
	handlers["PUT /v1/jobs"] = answer(200, putResults())
	serve(t, handlers)
	for file, want := range map[string]int{job: 0, receiver: 0, strings.Replace(job, "log", "tmp", 1): 2} {
		if r := execute(t.Context(), file, "apply", "-"); r.code != want {
			t.Errorf("%s: %s", file, r)
		}
	}
}
