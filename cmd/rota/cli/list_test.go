package cli

import (
	"net/http"
	"testing"

	"github.com/rota-scheduler/rota/transport/api"
)

// TestEmptyListing: a person gets a note beside the empty table, a script nothing but its JSON.
func TestEmptyListing(t *testing.T) {
	server := serve(t, map[string]http.HandlerFunc{"GET /v1/runs": answer(http.StatusOK, api.List[int]{})})
	for output, want := range map[string]string{"table": "No runs match.\n", "json": ""} {
		if got := execute(t.Context(), "", "--addr", server.URL, "runs", "-o", output); got.stderr != want {
			t.Errorf("-o %s: %s", output, got)
		}
	}
}
