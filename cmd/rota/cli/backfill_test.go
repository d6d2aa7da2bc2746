package cli

import (
	"net/http"
	"strings"
	"testing"

	"github.com/rota-scheduler/rota/cmd/rota/cli/internal/app"
	"github.com/rota-scheduler/rota/fsm/model"
	"github.com/rota-scheduler/rota/transport/api"
)

func TestHealNamesTheProblem(t *testing.T) {
	serve(t, map[string]http.HandlerFunc{"POST /v1/heal": answer(200, api.Backfilled{})})
	for want, args := range map[string][]string{
		"Error: specify the start of the period with --from or --since.": {"heal", "tick"},
		"Error: JOB must not be empty.":                                  {"heal", "", "--since", "5s"},
		"Error: --reason must not be empty.":                             {"heal", "--since", "5s", "--reason", ""},
		`"shadow" or "restored" are included only with --reason`:         {"heal", "--since", "5s"},
	} {
		if r := execute(t.Context(), "", args...); !strings.Contains(r.stderr, want) {
			t.Errorf("%q: want %q, got %s", args, want, r)
		}
	}
}

func TestOptionsAreNotSentToALeaderThatIgnoresThem(t *testing.T) {
	for format, want := range map[int]string{7: "nothing was changed", 8: "has arrived"} {
		serve(t, map[string]http.HandlerFunc{
			"GET /v1/settings":  answer(200, model.Settings{Format: format}),
			"GET /v1/jobs/bill": answer(200, api.Job{}),
			"POST /":            refuse(409, api.CodeConflict, "the request has arrived"),
		})
		for _, args := range [][]string{{"backfill", "bill", "--since", "5d", "--failed"}, {"pause", "--all", "--binding"}} {
			if r := execute(t.Context(), "", args...); r.code == app.ExitDone || !strings.Contains(r.stderr, want) {
				t.Errorf("%q in format %d: %s", args, format, r)
			}
		}
	}
}
