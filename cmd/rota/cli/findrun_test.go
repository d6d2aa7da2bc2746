package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestANameThatIsNeitherARunNorAJob(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"/v1/runs/":     refuse(400, api.CodeBadRequest, "not a run ID"),
		"GET /v1/jobs/": refuse(404, api.CodeNotFound, "no such job"),
	})
	for _, command := range []string{"cancel", "retry", "retry --latest"} {
		got := execute(t.Context(), "", append(strings.Fields(command), "hnug")...)
		if got.code != app.ExitUsage || !strings.Contains(got.stderr, `no run or job named "hnug"`) {
			t.Errorf("rota %s: got %v", command, got)
		}
	}
}

// An agent that lacks a route or a field is older: the run is not what is missing.
func TestAnOlderAgentIsNamedAsTheCause(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"/v1/runs/":        refuseFor(api.ReasonUnknownRoute, "", 404, api.CodeNotFound, "there is no path /v1/runs/x; the API begins at /v1/"),
		"GET /v1/jobs/":    refuse(404, api.CodeNotFound, "no such job"),
		"GET /v1/settings": answer(200, model.Settings{}),
		"PUT /v1/settings": refuseFor(api.ReasonUnknownField, "max_per_hour", 400, api.CodeBadRequest, `unknown field "max_per_hour"`),
	})
	for _, command := range []string{"retry 01KJM0DONE --task main", "autoscale set --max-per-hour 2"} {
		if got := execute(t.Context(), "", strings.Fields(command)...); !strings.Contains(got.stderr, "upgrade every node") {
			t.Errorf("rota %s: %q", command, got.stderr)
		}
	}
}
