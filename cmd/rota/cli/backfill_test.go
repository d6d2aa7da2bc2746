package cli

import (
	"net/http"
	"strings"
	"testing"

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
