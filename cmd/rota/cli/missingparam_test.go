package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestMissingParamNamesTheFlag(t *testing.T) {
	spec := model.JobSpec{Name: "deploy", Params: []model.Param{{Name: "ref", Required: true}}}
	_, err := spec.ResolveParams(nil)
	missing := refuseFor(api.ReasonMissingParam, "ref", http.StatusBadRequest, api.CodeInvalid, err.Error())
	serve(t, map[string]http.HandlerFunc{"POST /v1/jobs/deploy/run": missing, "POST /v1/jobs/deploy/backfill": missing})
	for _, command := range []string{"run deploy", "backfill deploy --since 1h"} {
		if r := execute(t.Context(), "", strings.Fields(command)...); r.code != app.ExitUsage || !strings.Contains(r.stderr, "use --param ref=VALUE") {
			t.Errorf("%s: %s", command, r)
		}
	}
}
