package cli

import (
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

// jobWithParams returns a job with one parameter of each kind.
func jobWithParams() api.Job {
	return api.Job{Job: model.Job{Namespace: "default", Name: "report", Version: 1, UpdatedAt: model.At(present)}, Spec: &model.JobSpec{
		Params: []model.Param{
			{Name: "day", Required: true, Pattern: `\d{8}`, Description: "The day to report on"},
			{Name: "env", Default: new("test"), OneOf: []string{"test", "prod", "$(date)"}},
			{Name: "dry", Type: "bool", Default: new("false")},
			{Name: "note", Default: new("")},
		},
		Tasks: []model.Task{{Name: "main", Command: "true"}},
	}}
}

func TestGoldenJobWithParams(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"GET /v1/jobs/report": answer(200, jobWithParams())})
	golden(t, "job with params", execute(t.Context(), "", "job", "report").String())
}
