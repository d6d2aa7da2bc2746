package cli

import (
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestDeleteOfAReceiver(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{
		"GET /v1/receivers": answer(200, api.List[api.Receiver]{Items: []api.Receiver{{Spec: model.ReceiverSpec{Name: "ops"}}}}),
		"/":                 refuse(404, api.CodeNotFound, "not found"),
	})
	for name, advice := range map[string]string{
		"ops":     `; to delete the receiver with that name, run "rota receivers delete ops"`,
		"web/ops": `; to delete the receiver with that name, run "rota receivers delete ops --namespace web"`,
		"other":   "",
	} {
		if got := execute(t.Context(), "", "delete", name); got.code != app.ExitFailed || got.stderr != "Error: not found"+advice+".\n" {
			t.Errorf("rota delete %s: %v", name, got)
		}
	}
}
