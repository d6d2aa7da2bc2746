package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestAdviceWhenTheClusterRefusesWait(t *testing.T) {
	const job = `job "a" {
  task "main" {
    command      = "true"
    on_node_loss = "wait"
  }
}`
	old := api.Diagnostic{Summary: `job default/a: task "main" on_node_loss: "wait": want one of restart, fail, skip`}
	for code, handler := range map[int]http.HandlerFunc{
		app.ExitUsage:  refuse(422, api.CodeInvalid, old.Summary, old, old),
		app.ExitFailed: refuse(409, api.CodeUpgrading, `job default/a cannot use on_node_loss = "wait": it needs log format 8`),
	} {
		serve(t, map[string]http.HandlerFunc{"/": handler})
		got := execute(t.Context(), job, "apply", "-")
		if got.code != code || strings.Count(got.stderr, `use on_node_loss = "fail"`) != 1 {
			t.Errorf("want exit code %d and the advice once, got %v", code, got)
		}
	}
}
